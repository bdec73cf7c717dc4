#include "log.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "clock.h"
#include "this_process.h"

/* The file is opened for each line, so the library holds no descriptor that the application could close or inherit. */
__attribute__((format(CH_PRINTF, 3, 0))) static void write_line(const struct ch_config *config, enum ch_log_target where, const char *format, va_list arguments) {
    char line[512];
    struct tm utc;
    size_t head = ch_utc_now(&utc) ? strftime(line, sizeof line, "%Y-%m-%dT%H:%M:%SZ ", &utc) : 0;
    head += (size_t)snprintf(line + head, sizeof line - head, "craton-hsm[%u]: ", ch_process_id());
    if (vsnprintf(line + head, sizeof line - head - 1, format, arguments) < 0) {
        return;
    }
    size_t length = strnlen(line, sizeof line - 2);
    line[length++] = '\n';
    /* There is nowhere to report a failure, and it must not fail the call. */
    (void)(where == CH_LOG_FILE ? ch_file_append(config->log_file, line, length) : ch_write_error_output(line, length));
}

void ch_log(const struct ch_config *config, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    if (config->log != CH_LOG_NONE) {
        write_line(config, config->log, format, arguments);
    }
    va_end(arguments);
}

void ch_warn(const struct ch_config *config, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    write_line(config, config->log == CH_LOG_NONE ? CH_LOG_STDERR : config->log, format, arguments);
    va_end(arguments);
}

bool ch_check_permissions(const struct ch_config *config, const char *path, enum ch_file_use use) {
    const char *exposure = ch_file_exposure(path, use);
    if (exposure != NULL) {
        ch_warn(config, "%s is not used: %s", path, exposure);
    }
    return exposure == NULL;
}
