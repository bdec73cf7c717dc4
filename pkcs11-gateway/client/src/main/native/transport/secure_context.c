#include "secure_context.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <stdlib.h>
#include <string.h>

#include "clock.h"
#include "file.h"
#include "lock.h"
#include "log.h"
#include "this_process.h"

/* Minimum interval between checks for changed files. They are checked only when a connection is opened. */
#define CHECK_EVERY_MS 1000

/* Makes the linked OpenSSL version visible in the binary. */
__attribute__((used)) static const char linked[] = "linked with " OPENSSL_VERSION_TEXT;

struct ch_secure_context {
    const struct ch_config *config;
    OSSL_LIB_CTX *crypto;
    ch_mutex lock; /* guards the fields below */
    SSL_CTX *settings;    /* NULL until the files have been loaded */
    struct ch_file_version tried[3];
    uint64_t checked;
};

static ch_once once = CH_ONCE_INIT;

/* No exit handler and no system configuration file: both belong to the application's OpenSSL. */
static void start(void) {
    (void)OPENSSL_init_ssl(OPENSSL_INIT_NO_ATEXIT | OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_LOAD_CRYPTO_STRINGS | OPENSSL_INIT_LOAD_SSL_STRINGS, NULL);
    ch_forks_watch();
}

/* Whether the files have changed since the last attempt to load them. */
static bool have_changed(struct ch_secure_context *context) {
    const struct ch_config *config = context->config;
    const char *paths[] = {config->tls_authorities, config->tls_certificate, config->tls_private_key};
    bool changed = false;
    for (unsigned i = 0; i < 3; i++) {
        struct ch_file_version present = ch_file_version(paths[i]);
        changed = changed || memcmp(&present, &context->tried[i], sizeof present) != 0;
        context->tried[i] = present;
    }
    return changed;
}

/* Rejects encrypted keys. OpenSSL would otherwise prompt on the application's terminal. */
static int no_password(char *buffer, int size, int writing, void *data) {
    (void)buffer;
    (void)size;
    (void)writing;
    (void)data;
    return -1;
}

/* Loads the files. Returns the path of the one that failed, or NULL. */
static const char *load(SSL_CTX *settings, const struct ch_config *config) {
    SSL_CTX_set_default_passwd_cb(settings, no_password);
    if (SSL_CTX_load_verify_file(settings, config->tls_authorities) != 1) {
        return config->tls_authorities;
    }
    if (SSL_CTX_use_certificate_chain_file(settings, config->tls_certificate) != 1) {
        return config->tls_certificate;
    }
    return SSL_CTX_use_PrivateKey_file(settings, config->tls_private_key, SSL_FILETYPE_PEM) == 1 ? NULL : config->tls_private_key;
}

/* If a file cannot be opened, the first error has errno, and the last one says only "system lib". */
static void log_failure(const struct ch_config *config, const char *path) {
    unsigned long first = ERR_peek_error();
    if (ERR_SYSTEM_ERROR(first)) {
        ch_log(config, "%s: %s", path, ch_error_text(ERR_GET_REASON(first)));
        return;
    }
    const char *reason = ERR_reason_error_string(ERR_peek_last_error());
    ch_log(config, "%s cannot be used: %s (expected PEM, saved as UTF-8 and not as UTF-16)", path, reason == NULL ? "unknown reason" : reason);
}

static SSL_CTX *read_files(struct ch_secure_context *context) {
    const struct ch_config *config = context->config;
    if (!ch_check_permissions(config, config->tls_authorities, CH_FILE_TRUSTED) || !ch_check_permissions(config, config->tls_certificate, CH_FILE_TRUSTED)
        || !ch_check_permissions(config, config->tls_private_key, CH_FILE_SECRET)) {
        return NULL;
    }
    ERR_clear_error();
    SSL_CTX *settings = SSL_CTX_new_ex(context->crypto, NULL, TLS_client_method());
    const char *bad = "TLS";
    if (settings != NULL && SSL_CTX_set_min_proto_version(settings, TLS1_3_VERSION) == 1) {
        SSL_CTX_set_verify(settings, SSL_VERIFY_PEER, NULL);
        (void)SSL_CTX_set_session_cache_mode(settings, SSL_SESS_CACHE_OFF);
        (void)SSL_CTX_set_options(settings, SSL_OP_CLEANSE_PLAINTEXT);
        bad = load(settings, config);
    }
    if (bad != NULL) {
        log_failure(config, bad);
        SSL_CTX_free(settings);
        return NULL;
    }
    return settings;
}

/* Safe because the parent's context is never freed, and no thread was inside OpenSSL at the fork. */
static void inherit(struct ch_secure_context *context, const struct ch_secure_context *parent) {
    if (context->settings == NULL && parent != NULL && parent->settings != NULL && SSL_CTX_up_ref(parent->settings) == 1) {
        context->settings = parent->settings;
        ch_log(context->config, "using the certificate loaded by the parent process");
    }
}

struct ch_secure_context *ch_secure_context_new(const struct ch_config *config, const struct ch_secure_context *parent) {
    struct ch_secure_context *context = calloc(1, sizeof *context);
    if (context == NULL) {
        return NULL;
    }
    ch_run_once(&once, start);
    ch_mutex_init(&context->lock);
    context->config = config;
    ch_forks_hold();
    context->crypto = OSSL_LIB_CTX_new();
    /* Load the files now: the application may later drop privileges or call chroot. */
    SSL_free(ch_secure_state(context));
    inherit(context, parent);
    ch_forks_release();
    return context;
}

bool ch_secure_is_usable(struct ch_secure_context *context) {
    ch_lock(&context->lock);
    bool usable = context->settings != NULL;
    ch_unlock(&context->lock);
    return usable;
}

void ch_secure_context_free(struct ch_secure_context *context) {
    if (context == NULL) {
        return;
    }
    ch_forks_hold();
    SSL_CTX_free(context->settings);
    OSSL_LIB_CTX_free(context->crypto);
    ch_forks_release();
    ch_mutex_destroy(&context->lock);
    free(context);
}

SSL *ch_secure_state(struct ch_secure_context *context) {
    ch_lock(&context->lock);
    uint64_t now = ch_now();
    if (context->checked == 0 || now - context->checked >= CHECK_EVERY_MS) {
        context->checked = now;
        SSL_CTX *latest = have_changed(context) ? read_files(context) : NULL;
        if (latest != NULL) {
            SSL_CTX_free(context->settings);
            context->settings = latest;
        }
    }
    SSL *state = context->settings == NULL ? NULL : SSL_new(context->settings);
    ch_unlock(&context->lock);
    return state;
}
