#include "config.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "remote.h"

#define USER_FILE "/.config/craton-hsm/client.conf"
#define MAX_LINE 1024
#define MAX_SETTING 24

static const char SYSTEM_FILE[] = "/etc/craton-hsm/client.conf";
static const char UNKNOWN_SETTING[] = "unknown setting";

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
    } else if (gateway[0] != '/') {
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
    size_t head = path[0] == '/' ? 0 : strlen(config->directory) + 1;
    size_t size = strlen(path);
    if (size == 0 || head + size >= CH_FILE_BYTES) {
        return "expected a file path of at most 511 bytes";
    }
    if (head > 0) {
        memcpy(target, config->directory, head - 1);
        target[head - 1] = '/';
    }
    memcpy(target + head, path, size + 1);
    return NULL;
}

static const char *set_log(struct ch_config *config, const char *text) {
    if (strcmp(text, "none") == 0) {
        config->log = CH_LOG_NONE;
    } else if (strcmp(text, "stderr") == 0) {
        config->log = CH_LOG_STDERR;
    } else if (text[0] == '/' && strlen(text) < sizeof config->log_file) {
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
        bool whole = strchr(line, '\n') != NULL || feof(file);
        const char *problem = whole ? accept_line(config, line) : "line too long";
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
        fprintf(stderr, "craton-hsm: %s: %s\n", path, strerror(errno));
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
    char absolute[PATH_MAX];
    if (realpath(path, absolute) != NULL && strlen(absolute) < sizeof config->directory) {
        *strrchr(absolute, '/') = '\0';
        memcpy(config->directory, absolute, strlen(absolute) + 1);
    }
}

/*
 * Privileged programs do not let their caller choose the gateway. Root ignores HOME, which under sudo may belong to
 * another user.
 */
static const char *find_file(char own[PATH_MAX]) {
    const char *named = secure_getenv("CRATON_HSM_CONFIG");
    const char *home = geteuid() == 0 ? NULL : secure_getenv("HOME");
    if (named != NULL && *named != '\0') {
        return named;
    }
    int length = home == NULL ? -1 : snprintf(own, PATH_MAX, "%s" USER_FILE, home);
    return length > 0 && length < PATH_MAX && access(own, F_OK) == 0 ? own : SYSTEM_FILE;
}

void ch_config_load(struct ch_config *config, const struct ch_config *parent) {
    memset(config, 0, sizeof *config);
    config->connect_timeout_ms = 1000;
    config->call_timeout_ms = 10000;
    config->attempt_timeout_ms = 2500;
    config->spin_limit_us = 100;
    config->key_cache_ms = 2;
    config->replay_limit_bytes = 1U << 20;
    char own[PATH_MAX];
    const char *path = find_file(own);
    FILE *file = fopen(path, "re");
    bool is_inheritable = parent != NULL && parent->nodes > 0;
    if (file == NULL && is_inheritable) {
        *config = *parent;
        return;
    }
    if (file == NULL && errno == ENOENT && path == SYSTEM_FILE) {
        config->is_absent = true;
        return;
    }
    if (file == NULL) {
        fprintf(stderr, "craton-hsm: %s: %s (set CRATON_HSM_CONFIG to the configuration file)\n", path, strerror(errno));
        return;
    }
    keep_directory(config, path);
    if (!read_file(config, path, file)) {
        config->nodes = 0;
        config->has_certificates = false;
    }
    (void)fclose(file);
    if (config->nodes == 0 && is_inheritable) {
        *config = *parent;
    }
}
