#include "secure_context.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "library.h"
#include "log.h"
#include "thread_local.h"

/* Minimum interval between checks for changed files. They are checked only when a connection is opened. */
#define CHECK_EVERY_MS 1000
/* The longest that a fork waits for OpenSSL calls, and the reverse. A handshake step takes a few milliseconds. */
#define FORK_WAIT_MS 500

/* Makes the linked OpenSSL version visible in the binary. */
__attribute__((used)) static const char linked[] = "linked with " OPENSSL_VERSION_TEXT;

/* The file metadata used to detect a change. */
struct version {
    dev_t device;
    ino_t inode;
    off_t size;
    struct timespec modified;
    struct timespec changed;
};

struct ch_secure_context {
    const struct ch_config *config;
    OSSL_LIB_CTX *crypto;
    pthread_mutex_t lock; /* guards the fields below */
    SSL_CTX *settings;    /* NULL until the files have been loaded */
    struct version tried[3];
    uint64_t checked;
};

#ifdef __GLIBC__
#define WAIT_CLOCK CLOCK_MONOTONIC
#define READ_LOCK(lock, until) pthread_rwlock_clockrdlock(lock, WAIT_CLOCK, until)
#define WRITE_LOCK(lock, until) pthread_rwlock_clockwrlock(lock, WAIT_CLOCK, until)
#else
/* musl's locks know only the wall clock. */
#define WAIT_CLOCK CLOCK_REALTIME
#define READ_LOCK(lock, until) pthread_rwlock_timedrdlock(lock, until)
#define WRITE_LOCK(lock, until) pthread_rwlock_timedwrlock(lock, until)
#endif

static pthread_rwlock_t inside = PTHREAD_RWLOCK_INITIALIZER;
/* The number of forks that wait for the write lock. The lock itself prefers readers, which could starve them. */
static atomic_uint waiting_forks;
/* The thread that holds the write lock during a fork. */
static _Atomic pthread_t forking;
/* Whether this thread holds the read lock. */
static CH_THREAD_LOCAL bool shares;
static pthread_once_t once = PTHREAD_ONCE_INIT;

static struct timespec end_of_wait(void) {
    struct timespec until;
    clock_gettime(WAIT_CLOCK, &until);
    until.tv_nsec += FORK_WAIT_MS * 1000000L;
    until.tv_sec += until.tv_nsec / 1000000000L;
    until.tv_nsec %= 1000000000L;
    return until;
}

static bool is_forking(void) {
    return pthread_equal(atomic_load(&forking), pthread_self());
}

static void before_fork(void) {
    struct timespec until = end_of_wait();
    (void)atomic_fetch_add(&waiting_forks, 1);
    if (WRITE_LOCK(&inside, &until) == 0) {
        atomic_store(&forking, pthread_self());
    }
    (void)atomic_fetch_sub(&waiting_forks, 1);
}

static void in_parent(void) {
    if (is_forking()) {
        atomic_store(&forking, 0);
        (void)pthread_rwlock_unlock(&inside);
    }
}

static void in_child(void) {
    static const pthread_rwlock_t unlocked = PTHREAD_RWLOCK_INITIALIZER;
    inside = unlocked;
    atomic_store(&waiting_forks, 0);
    atomic_store(&forking, 0);
}

/* No exit handler and no system configuration file: both belong to the application's OpenSSL. */
static void start(void) {
    (void)OPENSSL_init_ssl(OPENSSL_INIT_NO_ATEXIT | OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_LOAD_CRYPTO_STRINGS | OPENSSL_INIT_LOAD_SSL_STRINGS, NULL);
    (void)pthread_atfork(before_fork, in_parent, in_child);
}

static bool share(void) {
    if (atomic_load(&waiting_forks) == 0 && pthread_rwlock_tryrdlock(&inside) == 0) {
        return true;
    }
    struct timespec until = end_of_wait();
    for (uint64_t end = ch_now() + FORK_WAIT_MS; atomic_load(&waiting_forks) != 0 && ch_now() < end;) {
        (void)nanosleep(&(struct timespec){.tv_nsec = 1000000}, NULL);
    }
    return READ_LOCK(&inside, &until) == 0;
}

/* The wait is bounded, because the application's fork handlers may call the library or wait for a thread that does. */
void ch_secure_enter(void) {
    shares = !is_forking() && share();
}

void ch_secure_leave(void) {
    if (shares) {
        shares = false;
        (void)pthread_rwlock_unlock(&inside);
    }
}

static struct version version_of(const char *path) {
    struct stat found;
    if (stat(path, &found) != 0) {
        return (struct version){0};
    }
    return (struct version){found.st_dev, found.st_ino, found.st_size, found.st_mtim, found.st_ctim};
}

static bool same(const struct version *one, const struct version *other) {
    return one->device == other->device && one->inode == other->inode && one->size == other->size
        && one->modified.tv_sec == other->modified.tv_sec && one->modified.tv_nsec == other->modified.tv_nsec
        && one->changed.tv_sec == other->changed.tv_sec && one->changed.tv_nsec == other->changed.tv_nsec;
}

/* Whether the files have changed since the last attempt to load them. */
static bool have_changed(struct ch_secure_context *context) {
    const struct ch_config *config = context->config;
    const char *paths[] = {config->tls_authorities, config->tls_certificate, config->tls_private_key};
    bool changed = false;
    for (unsigned i = 0; i < 3; i++) {
        struct version present = version_of(paths[i]);
        changed = changed || !same(&present, &context->tried[i]);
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
        ch_log(config, "%s: %s", path, strerror(ERR_GET_REASON(first)));
        return;
    }
    const char *reason = ERR_reason_error_string(ERR_peek_last_error());
    ch_log(config, "%s cannot be used: %s", path, reason == NULL ? "unknown reason" : reason);
}

static SSL_CTX *read_files(struct ch_secure_context *context) {
    ERR_clear_error();
    SSL_CTX *settings = SSL_CTX_new_ex(context->crypto, NULL, TLS_client_method());
    const char *bad = "TLS";
    if (settings != NULL && SSL_CTX_set_min_proto_version(settings, TLS1_3_VERSION) == 1) {
        SSL_CTX_set_verify(settings, SSL_VERIFY_PEER, NULL);
        (void)SSL_CTX_set_session_cache_mode(settings, SSL_SESS_CACHE_OFF);
        (void)SSL_CTX_set_options(settings, SSL_OP_CLEANSE_PLAINTEXT);
        bad = load(settings, context->config);
    }
    if (bad != NULL) {
        log_failure(context->config, bad);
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
    (void)pthread_once(&once, start);
    (void)pthread_mutex_init(&context->lock, NULL);
    context->config = config;
    ch_secure_enter();
    context->crypto = OSSL_LIB_CTX_new();
    /* Load the files now: the application may later drop privileges or call chroot. */
    SSL_free(ch_secure_state(context));
    inherit(context, parent);
    ch_secure_leave();
    return context;
}

bool ch_secure_is_usable(struct ch_secure_context *context) {
    (void)pthread_mutex_lock(&context->lock);
    bool usable = context->settings != NULL;
    (void)pthread_mutex_unlock(&context->lock);
    return usable;
}

void ch_secure_context_free(struct ch_secure_context *context) {
    if (context == NULL) {
        return;
    }
    ch_secure_enter();
    SSL_CTX_free(context->settings);
    OSSL_LIB_CTX_free(context->crypto);
    ch_secure_leave();
    (void)pthread_mutex_destroy(&context->lock);
    free(context);
}

SSL *ch_secure_state(struct ch_secure_context *context) {
    (void)pthread_mutex_lock(&context->lock);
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
    (void)pthread_mutex_unlock(&context->lock);
    return state;
}
