#include "log.h"

#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* The file is opened for each line, so the library holds no descriptor that the application could close or inherit. */
static int open_target(const struct ch_config *config, enum ch_log_target target) {
    switch (target) {
        case CH_LOG_NONE:
            return -1;
        case CH_LOG_STDERR:
            return STDERR_FILENO;
        case CH_LOG_FILE:
            return open(config->log_file, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    }
    return -1;
}

static void write_line(const struct ch_config *config, enum ch_log_target where, const char *format, va_list arguments) {
    char line[512];
    struct timespec now;
    struct tm utc;
    clock_gettime(CLOCK_REALTIME, &now);
    gmtime_r(&now.tv_sec, &utc);
    int head = (int)strftime(line, sizeof line, "%Y-%m-%dT%H:%M:%SZ ", &utc);
    head += snprintf(line + head, sizeof line - (size_t)head, "craton-hsm[%d]: ", (int)getpid());
    int body = vsnprintf(line + head, sizeof line - (size_t)head - 1, format, arguments);
    if (body < 0) {
        return;
    }
    size_t length = strnlen(line, sizeof line - 2);
    line[length++] = '\n';
    int target = open_target(config, where);
    if (target < 0) {
        return;
    }
    if (write(target, line, length) < 0) {
        /* There is nowhere to report this, and a logging failure must not fail the call. */
    }
    if (where == CH_LOG_FILE) {
        close(target);
    }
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
