#include "secure_channel.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <stdlib.h>

#include "clock.h"
#include "log.h"
#include "secure_context.h"
#include "this_process.h"

/* Maximum plaintext size of a TLS record. */
#define RECORD_BYTES 16384
/* Maximum size of one read from the socket. */
#define RECEIVE_BYTES 8192

/* OpenSSL uses memory BIOs only. This file does the socket I/O, so that a closed peer raises no SIGPIPE. */
struct ch_secure_channel {
    const struct ch_config *config;
    struct ch_socket *socket;
    const char *host;
    SSL *state;
    BIO *incoming; /* both are owned by state */
    BIO *outgoing;
};

/* Sends all pending output from OpenSSL. */
static bool flush(struct ch_secure_channel *channel) {
    char *data = NULL;
    long size = BIO_get_mem_data(channel->outgoing, &data);
    while (size > 0) {
        ssize_t n = ch_socket_send(channel->socket, data, (size_t)size);
        if (n < 0 && errno != EINTR) {
            return false;
        }
        data += n > 0 ? n : 0;
        size -= n > 0 ? n : 0;
    }
    ch_forks_hold();
    (void)BIO_reset(channel->outgoing);
    ch_forks_release();
    return true;
}

/* Passes received bytes to OpenSSL. Returns what recv(2) returns. */
static ssize_t receive(struct ch_secure_channel *channel) {
    uint8_t data[RECEIVE_BYTES];
    ssize_t n = ch_socket_receive(channel->socket, data, sizeof data);
    if (n > 0) {
        ch_forks_hold();
        int taken = BIO_write(channel->incoming, data, (int)n);
        ch_forks_release();
        if (taken != n) {
            errno = ENOMEM;
            return -1;
        }
    }
    return n;
}

/* The certificate must have the host's IP address or DNS name. A node could put any name into the subject. */
static bool expect_host(SSL *state, const char *host) {
    if (ch_is_ip_address(host)) {
        return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(state), host) == 1;
    }
    SSL_set_hostflags(state, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS | X509_CHECK_FLAG_NEVER_CHECK_SUBJECT);
    return SSL_set1_host(state, host) == 1 && SSL_set_tlsext_host_name(state, host) == 1;
}

static struct ch_secure_channel *channel_new(struct ch_secure_context *context, const struct ch_config *config, struct ch_socket *socket, const char *host) {
    struct ch_secure_channel *channel = calloc(1, sizeof *channel);
    if (channel == NULL) {
        return NULL;
    }
    channel->config = config;
    channel->socket = socket;
    channel->host = host;
    channel->state = ch_secure_state(context);
    channel->incoming = BIO_new(BIO_s_mem());
    channel->outgoing = BIO_new(BIO_s_mem());
    if (channel->state == NULL || channel->incoming == NULL || channel->outgoing == NULL || !expect_host(channel->state, host)) {
        BIO_free(channel->incoming);
        BIO_free(channel->outgoing);
        SSL_free(channel->state);
        free(channel);
        return NULL;
    }
    SSL_set_bio(channel->state, channel->incoming, channel->outgoing);
    SSL_set_connect_state(channel->state);
    return channel;
}

/* Why the latest step failed. */
static const char *reason(const SSL *state) {
    long verified = SSL_get_verify_result(state);
    const char *text = verified == X509_V_OK ? ERR_reason_error_string(ERR_peek_last_error()) : X509_verify_cert_error_string(verified);
    return text == NULL ? "no TLS" : text;
}

/* Runs one handshake step. Returns 1 when done, 0 if more input is needed, or -1 with *why set. */
static int step(SSL *state, const char **why) {
    ch_forks_hold();
    ERR_clear_error();
    int rc = SSL_do_handshake(state);
    int result = rc == 1 ? 1 : SSL_get_error(state, rc) == SSL_ERROR_WANT_READ ? 0 : -1;
    if (result < 0) {
        *why = reason(state);
    }
    ch_forks_release();
    return result;
}

static const char *handshake(struct ch_secure_channel *channel, uint64_t deadline) {
    const char *why = NULL;
    for (;;) {
        int done = step(channel->state, &why);
        /* Flush after a failure too, so that the node receives the alert. */
        bool sent = flush(channel);
        if (done < 0) {
            return why;
        }
        if (!sent) {
            return ch_error_text(errno);
        }
        if (done > 0) {
            return NULL;
        }
        ssize_t n = receive(channel);
        if (n == 0) {
            return "closed during the TLS handshake";
        }
        if ((n < 0 && errno != EINTR) || ch_now() >= deadline) {
            return n < 0 && errno != EAGAIN ? ch_error_text(errno) : "TLS handshake timed out";
        }
    }
}

struct ch_secure_channel *ch_secure_open(struct ch_secure_context *context, const struct ch_config *config, struct ch_socket *socket, const char *host, uint32_t timeout_ms) {
    ch_forks_hold();
    struct ch_secure_channel *channel = channel_new(context, config, socket, host);
    ch_forks_release();
    const char *why = channel == NULL ? "no usable client certificate" : handshake(channel, ch_now() + timeout_ms);
    if (why != NULL) {
        ch_log(config, "%s: %s", host, why);
        ch_secure_free(channel);
        return NULL;
    }
    return channel;
}

ssize_t ch_secure_send(struct ch_secure_channel *channel, const void *data, size_t size) {
    int part = size < RECORD_BYTES ? (int)size : RECORD_BYTES;
    ch_forks_hold();
    ERR_clear_error();
    int written = SSL_write(channel->state, data, part);
    ch_forks_release();
    if (written <= 0) {
        errno = EPIPE;
        return -1;
    }
    return flush(channel) ? written : -1;
}

/*
 * Reads plaintext that has already arrived. Returns 0 at the end of the stream, or -1 with EAGAIN if more input is
 * needed.
 */
static ssize_t read_plain(struct ch_secure_channel *channel, void *data, size_t size) {
    ch_forks_hold();
    ERR_clear_error();
    int n = SSL_read(channel->state, data, size < RECORD_BYTES ? (int)size : RECORD_BYTES);
    int error = n > 0 ? SSL_ERROR_NONE : SSL_get_error(channel->state, n);
    if (error == SSL_ERROR_SSL) {
        /* In TLS 1.3, a node's rejection of the client certificate only shows up here. */
        ch_log(channel->config, "%s: %s", channel->host, reason(channel->state));
    }
    ch_forks_release();
    if (n > 0 || error == SSL_ERROR_ZERO_RETURN) {
        return n > 0 ? n : 0;
    }
    errno = error == SSL_ERROR_WANT_READ ? EAGAIN : EPROTO;
    return -1;
}

ssize_t ch_secure_receive(struct ch_secure_channel *channel, void *data, size_t size) {
    ssize_t n = read_plain(channel, data, size);
    if (n >= 0 || errno != EAGAIN) {
        return n;
    }
    n = receive(channel);
    if (n <= 0) {
        return n;
    }
    n = read_plain(channel, data, size);
    /* No application data: a session ticket, which is discarded, or a key update, which may need a response. */
    if (n < 0 && errno == EAGAIN) {
        errno = flush(channel) ? EINTR : EPIPE;
    }
    return n;
}

void ch_secure_free(struct ch_secure_channel *channel) {
    if (channel == NULL) {
        return;
    }
    ch_forks_hold();
    SSL_free(channel->state);
    ch_forks_release();
    free(channel);
}
