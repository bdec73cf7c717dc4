/* The client's configuration file. */
#ifndef CRATON_CONFIG_H
#define CRATON_CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Maximum number of configured gateways. A cluster currently has at most five nodes. */
#define CH_MAX_NODES 16
/* sizeof(sun_path): the longest Unix socket path, including the terminating zero. */
#define CH_SOCKET_PATH_BYTES 108
/* The longest gateway address: tls://, a host name and a port. */
#define CH_GATEWAY_BYTES 272
#define CH_FILE_BYTES 512
#define CH_REMOTE_PREFIX "tls://"
/* A DNS name has at most 253 bytes. */
#define CH_HOST_BYTES 254
#define CH_PORT_BYTES 6
/* A token label has 32 bytes. */
#define CH_TOKEN_BYTES 33

enum ch_log_target { CH_LOG_NONE, CH_LOG_STDERR, CH_LOG_FILE };

struct ch_config {
    char sockets[CH_MAX_NODES][CH_GATEWAY_BYTES]; /* paths of Unix sockets, and tls://host:port */
    unsigned nodes; /* 0 when there is no usable configuration */
    bool is_absent; /* no file was named, and no default file exists */
    uint32_t connect_timeout_ms;
    uint32_t call_timeout_ms;    /* over all attempts of a call */
    uint32_t attempt_timeout_ms; /* per node, before another is tried */
    uint32_t spin_limit_us;      /* how long a thread may poll for a reply before it sleeps */
    uint32_t key_cache_ms;       /* how long after a reply about a token the facts of its keys are trusted */
    uint32_t approval_wait_s;    /* how long a call waits for approvers; 0 to fail at once */
    size_t replay_limit_bytes;
    enum ch_log_target log;
    char log_file[CH_FILE_BYTES];
    bool has_certificates; /* TLS files for remote gateways are configured */
    char directory[CH_FILE_BYTES]; /* of the configuration file */
    char tls_authorities[CH_FILE_BYTES];
    char tls_certificate[CH_FILE_BYTES];
    char tls_private_key[CH_FILE_BYTES];
    /* For the CNG provider. */
    char cng_token[CH_TOKEN_BYTES];
    char cng_pin_file[CH_FILE_BYTES];
};

/* Whether a gateway of the configuration is on another machine. */
bool ch_is_remote(const char *gateway);
/* Parses tls://host:port, with an IPv6 address in brackets. Returns false for anything else. */
bool ch_remote_parse(const char *gateway, char host[CH_HOST_BYTES], char port[CH_PORT_BYTES]);

/*
 * Reads $CRATON_HSM_CONFIG or the platform's default file. An unusable file leaves nodes at 0. It is reported on
 * standard error, with file name and line, unless it is_absent: p11-kit loads the library into programs whose users
 * have never heard of it. A forked child that cannot use the file (it has dropped privileges, or the file is being
 * written) inherits the parent's configuration. parent is NULL unless the process was forked.
 */
void ch_config_load(struct ch_config *config, const struct ch_config *parent);

#endif
