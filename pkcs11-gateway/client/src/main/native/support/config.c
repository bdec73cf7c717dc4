#include "config.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "file.h"
#include "network.h"
#include "text.h"
#include "this_process.h"

#define MAX_LINE 1024
#define MAX_SETTING 24

static const char UNKNOWN_SETTING[] = "unknown setting";

bool ch_is_remote(const char *gateway) {
    return strncmp(gateway, CH_REMOTE_PREFIX, sizeof CH_REMOTE_PREFIX - 1) == 0;
}

static bool copy(char *target, size_t room, const char *from, size_t size) {
    if (size == 0 || size >= room) {
        return false;
    }
    memcpy(target, from, size);
    target[size] = '\0';
    return true;
}

bool ch_remote_parse(const char *gateway, char host[CH_HOST_BYTES], char port[CH_PORT_BYTES]) {
    if (!ch_is_remote(gateway)) {
        return false;
    }
    const char *name = gateway + sizeof CH_REMOTE_PREFIX - 1;
    const char *colon = strrchr(name, ':');
    if (colon == NULL || !copy(port, CH_PORT_BYTES, colon + 1, strlen(colon + 1))
        || strspn(port, "0123456789") != strlen(port) || atoi(port) < 1 || atoi(port) > 65535) {
        return false;
    }
    size_t size = (size_t)(colon - name);
    if (size > 2 && name[0] == '[' && name[size - 1] == ']') {
        return copy(host, CH_HOST_BYTES, name + 1, size - 2);
    }
    return copy(host, CH_HOST_BYTES, name, size) && strpbrk(host, ":[]/@ ") == NULL;
}

static char *trim(char *text) {
    while (isspace((unsigned char)*text)) {
        text++;
    }
    size_t length = strlen(text);
    while (length > 0 && isspace((unsigned char)text[length - 1])) {
        text[--length] = '\0';
    }
    return text;
}

/* Parses a number from min to max. Returns an error message, or NULL on success. */
static const char *number(const char *text, unsigned long min, unsigned long max, unsigned long *value) {
    char *end = NULL;
    errno = 0;
    unsigned long parsed = strtoul(text, &end, 10);
    if (!isdigit((unsigned char)*text) || errno != 0 || *end != '\0') {
        return "not a number";
    }
    if (parsed < min || parsed > max) {
        return "number out of range";
    }
    *value = parsed;
    return NULL;
}

static const char *milliseconds(const char *text, uint32_t *value) {
    unsigned long parsed = 0;
    const char *problem = number(text, 10, 600000, &parsed);
    if (problem == NULL) {
        *value = (uint32_t)parsed;
    }
    return problem;
}

static const char *add_socket(struct ch_config *config, const char *gateway) {
    char host[CH_HOST_BYTES];
    char port[CH_PORT_BYTES];
    if (ch_is_remote(gateway)) {
        if (!ch_remote_parse(gateway, host, port)) {
            return "a remote gateway must have the form tls://host:port";
        }
        config->has_certificates = true;
    } else if (!ch_has_local_sockets) {
        return "a gateway must have the form tls://host:port";
    } else if (!ch_path_is_absolute(gateway)) {
        return "the socket path must be absolute";
    } else if (strlen(gateway) >= CH_SOCKET_PATH_BYTES) {
        return "the socket path is longer than 107 bytes";
    }
    if (config->nodes == CH_MAX_NODES) {
        return "more than 16 sockets";
    }
    memcpy(config->sockets[config->nodes++], gateway, strlen(gateway) + 1);
    return NULL;
}

/* A relative path is resolved against the directory of the configuration file. */
static const char *set_file(const struct ch_config *config, char target[CH_FILE_BYTES], const char *path) {
    size_t head = ch_path_is_absolute(path) ? 0 : strlen(config->directory) + 1;
    size_t size = strlen(path);
    if (size == 0 || head + size >= CH_FILE_BYTES) {
        return "expected a file path of at most 511 bytes";
    }
    if (head > 0) {
        memcpy(target, config->directory, head - 1);
        target[head - 1] = CH_PATH_SEPARATOR;
    }
    memcpy(target + head, path, size + 1);
    return NULL;
}

static const char *set_log(struct ch_config *config, const char *text) {
    if (strcmp(text, "none") == 0) {
        config->log = CH_LOG_NONE;
    } else if (strcmp(text, "stderr") == 0) {
        config->log = CH_LOG_STDERR;
    } else if (ch_path_is_absolute(text) && strlen(text) < sizeof config->log_file) {
        config->log = CH_LOG_FILE;
        memcpy(config->log_file, text, strlen(text) + 1);
    } else {
        return "log must be none, stderr or an absolute file path";
    }
    return NULL;
}

static const char *set(struct ch_config *config, const char *key, const char *value) {
    if (strcmp(key, "socket") == 0) {
        return add_socket(config, value);
    }
    if (strcmp(key, "connect_timeout_ms") == 0) {
        return milliseconds(value, &config->connect_timeout_ms);
    }
    if (strcmp(key, "call_timeout_ms") == 0) {
        return milliseconds(value, &config->call_timeout_ms);
    }
    if (strcmp(key, "attempt_timeout_ms") == 0) {
        return milliseconds(value, &config->attempt_timeout_ms);
    }
    if (strcmp(key, "spin_limit_us") == 0) {
        unsigned long microseconds = 0;
        const char *problem = number(value, 0, 1000, &microseconds);
        config->spin_limit_us = (uint32_t)microseconds;
        return problem;
    }
    if (strcmp(key, "key_cache_ms") == 0) {
        unsigned long duration = 0;
        const char *problem = number(value, 0, 600000, &duration);
        config->key_cache_ms = (uint32_t)duration;
        return problem;
    }
    if (strcmp(key, "approval_wait_s") == 0) {
        unsigned long seconds = 0;
        const char *problem = number(value, 0, 86400, &seconds);
        config->approval_wait_s = (uint32_t)seconds;
        return problem;
    }
    if (strcmp(key, "replay_limit_bytes") == 0) {
        unsigned long bytes = 0;
        const char *problem = number(value, 0, 64UL << 20, &bytes);
        config->replay_limit_bytes = bytes;
        return problem;
    }
    if (strcmp(key, "log") == 0) {
        return set_log(config, value);
    }
    if (strcmp(key, "tls_authorities") == 0) {
        return set_file(config, config->tls_authorities, value);
    }
    if (strcmp(key, "tls_certificate") == 0) {
        return set_file(config, config->tls_certificate, value);
    }
    if (strcmp(key, "tls_private_key") == 0) {
        return set_file(config, config->tls_private_key, value);
    }
    if (strcmp(key, "cng_token") == 0) {
        return copy(config->cng_token, sizeof config->cng_token, value, strlen(value)) ? NULL : "expected a token label of at most 32 bytes";
    }
    if (strcmp(key, "cng_pin_file") == 0) {
        return set_file(config, config->cng_pin_file, value);
    }
    return UNKNOWN_SETTING;
}

static const char *accept_line(struct ch_config *config, char *line) {
    char *comment = strchr(line, '#');
    if (comment != NULL) {
        *comment = '\0';
    }
    char *key = trim(line);
    if (*key == '\0') {
        return NULL;
    }
    char *equals = strchr(key, '=');
    if (equals == NULL) {
        return "key = value expected";
    }
    *equals = '\0';
    return set(config, trim(key), trim(equals + 1));
}

/* Other text is never printed: it could be a PIN or a part of a key that is in the wrong file. */
static bool looks_like_a_setting(const char *key) {
    size_t length = strlen(key);
    return length > 0 && length <= MAX_SETTING && strspn(key, "abcdefghijklmnopqrstuvwxyz_-") == length;
}

static bool read_file(struct ch_config *config, const char *path, FILE *file) {
    char line[MAX_LINE];
    unsigned line_number = 0;
    while (fgets(line, sizeof line, file) != NULL) {
        line_number++;
        size_t length = strlen(line);
        memset(line, ' ', ch_text_mark(line, length));
        bool whole = strchr(line, '\n') != NULL || feof(file);
        /* A line that ends early contains a NUL. */
        bool is_wide = ch_text_is_wide(line, length) || (!whole && length < sizeof line - 1);
        const char *problem = is_wide ? CH_NOT_UTF8 : whole ? accept_line(config, line) : "line too long";
        /* accept_line has cut the line off after the key. */
        if (problem == UNKNOWN_SETTING && looks_like_a_setting(trim(line))) {
            fprintf(stderr, "craton-hsm: %s:%u: %s '%s'\n", path, line_number, problem, trim(line));
            return false;
        }
        if (problem != NULL) {
            fprintf(stderr, "craton-hsm: %s:%u: %s\n", path, line_number, problem);
            return false;
        }
    }
    if (ferror(file)) {
        fprintf(stderr, "craton-hsm: %s: %s\n", path, ch_error_text(errno));
        return false;
    }
    if (config->nodes == 0) {
        fprintf(stderr, "craton-hsm: %s: no socket is configured\n", path);
        return false;
    }
    bool are_named = *config->tls_authorities != '\0' && *config->tls_certificate != '\0' && *config->tls_private_key != '\0';
    if (config->has_certificates && !are_named) {
        fprintf(stderr, "craton-hsm: %s: a tls:// address requires the settings tls_authorities, tls_certificate and tls_private_key\n", path);
        return false;
    }
    config->has_certificates = are_named;
    return true;
}

/* Stored as an absolute path, because the application may change its working directory. */
static void keep_directory(struct ch_config *config, const char *path) {
    char absolute[CH_PATH_BYTES];
    if (ch_path_resolve(path, absolute) && strlen(absolute) < sizeof config->directory) {
        *strrchr(absolute, CH_PATH_SEPARATOR) = '\0';
        memcpy(config->directory, absolute, strlen(absolute) + 1);
    }
}

static bool is_protected(const char *path) {
    const char *exposure = ch_file_exposure(path, CH_FILE_TRUSTED);
    if (exposure != NULL) {
        fprintf(stderr, "craton-hsm: %s is not used: %s\n", path, exposure);
    }
    return exposure == NULL;
}

/* Lets a user see why calls fail, without the right to edit the file. */
static bool is_log_requested(void) {
    char log[sizeof "stderr" + 1];
    return ch_environment("CRATON_HSM_LOG", log, sizeof log) && strcmp(log, "stderr") == 0;
}

void ch_config_load(struct ch_config *config, const struct ch_config *parent) {
    memset(config, 0, sizeof *config);
    config->connect_timeout_ms = 1000;
    config->call_timeout_ms = 10000;
    config->attempt_timeout_ms = 2500;
    config->spin_limit_us = 100;
    config->key_cache_ms = 2;
    config->replay_limit_bytes = 1U << 20;
    char path[CH_PATH_BYTES];
    bool is_of_machine = !ch_environment("CRATON_HSM_CONFIG", path, sizeof path) && ch_default_config_path(path);
    FILE *file = ch_file_open(path);
    bool is_inheritable = parent != NULL && parent->nodes > 0;
    if (file == NULL && is_inheritable) {
        *config = *parent;
        return;
    }
    if (file == NULL) {
        int error = errno;
        config->is_absent = error == ENOENT && is_of_machine;
        if (!config->is_absent || is_log_requested()) {
            fprintf(stderr, "craton-hsm: %s: %s (set CRATON_HSM_CONFIG to the configuration file)\n", path, ch_error_text(error));
        }
        return;
    }
    keep_directory(config, path);
    (void)set_file(config, config->cng_pin_file, "cng.pin");
    if (!is_protected(path) || !read_file(config, path, file)) {
        config->nodes = 0;
        config->has_certificates = false;
    }
    (void)fclose(file);
    if (is_log_requested()) {
        config->log = CH_LOG_STDERR;
    }
    if (config->nodes == 0 && is_inheritable) {
        *config = *parent;
    }
}
