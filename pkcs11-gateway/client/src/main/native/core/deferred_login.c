#include "deferred_login.h"

#include <string.h>
#include <sys/random.h>

#include "call.h"
#include "log.h"
#include "login.h"

void ch_logins_init(struct ch_logins *logins, const struct ch_logins *parent) {
    (void)pthread_mutex_init(&logins->lock, NULL);
    if (parent != NULL) {
        memcpy(logins->salt, parent->salt, sizeof logins->salt);
        memcpy(logins->accepted, parent->accepted, sizeof logins->accepted);
    } else if (getrandom(logins->salt, sizeof logins->salt, GRND_NONBLOCK) < 0) {
        /* The salt stays zero. That is acceptable: the application holds the PIN itself in the same memory. */
    }
}

void ch_logins_free(struct ch_logins *logins) {
    for (unsigned i = 0; i < CH_MAX_SLOTS; i++) {
        ch_buffer_free(&logins->deferred[i]);
    }
    explicit_bzero(logins->accepted, sizeof logins->accepted);
    (void)pthread_mutex_destroy(&logins->lock);
}

static struct ch_accepted_pin digest_of(const struct ch_logins *logins, const CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_accepted_pin made = {.known = true};
    struct ch_sha256 hash;
    ch_sha256_begin(&hash);
    ch_sha256_add(&hash, logins->salt, sizeof logins->salt);
    ch_sha256_add(&hash, pin, size);
    ch_sha256_end(&hash, made.digest);
    explicit_bzero(&hash, sizeof hash);
    return made;
}

/* Constant-time comparison. */
static bool same(const struct ch_accepted_pin *one, const struct ch_accepted_pin *other) {
    uint8_t difference = 0;
    for (unsigned i = 0; i < sizeof one->digest; i++) {
        difference |= one->digest[i] ^ other->digest[i];
    }
    return one->known && other->known && difference == 0;
}

/* The caller holds the lock. */
static void drop(struct ch_logins *logins, uint32_t slot) {
    ch_buffer_free(&logins->deferred[slot]);
    atomic_store(&logins->waits[slot], false);
}

void ch_login_accepted(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_logins *logins = &session->library->logins;
    (void)pthread_mutex_lock(&logins->lock);
    logins->accepted[session->slot] = digest_of(logins, pin, size);
    (void)pthread_mutex_unlock(&logins->lock);
}

bool ch_login_was_accepted(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_logins *logins = &session->library->logins;
    struct ch_accepted_pin given = digest_of(logins, pin, size);
    (void)pthread_mutex_lock(&logins->lock);
    bool accepted = same(&logins->accepted[session->slot], &given);
    (void)pthread_mutex_unlock(&logins->lock);
    explicit_bzero(&given, sizeof given);
    return accepted;
}

void ch_login_forget(struct ch_session *session) {
    struct ch_logins *logins = &session->library->logins;
    (void)pthread_mutex_lock(&logins->lock);
    logins->accepted[session->slot] = (struct ch_accepted_pin){0};
    drop(logins, session->slot);
    (void)pthread_mutex_unlock(&logins->lock);
}

bool ch_login_defer(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_logins *logins = &session->library->logins;
    uint32_t slot = session->slot;
    (void)pthread_mutex_lock(&logins->lock);
    struct ch_accepted_pin given = digest_of(logins, pin, size);
    bool taken = same(&logins->accepted[slot], &given);
    if (taken) {
        drop(logins, slot);
        taken = ch_buffer_append(&logins->deferred[slot], pin, size);
        atomic_store(&logins->waits[slot], taken);
    }
    (void)pthread_mutex_unlock(&logins->lock);
    return taken;
}

static bool may_succeed_later(CK_RV rv) {
    return rv == CKR_DEVICE_ERROR || rv == CKR_CRYPTOKI_NOT_INITIALIZED || rv == CKR_SESSION_HANDLE_INVALID || rv == CKR_HOST_MEMORY;
}

CK_RV ch_login_catch_up(struct ch_session *session) {
    struct ch_logins *logins = &session->library->logins;
    uint32_t slot = session->slot;
    CK_RV rv = CKR_OK;
    if (!atomic_load_explicit(&logins->waits[slot], memory_order_acquire)) {
        return CKR_OK;
    }
    (void)pthread_mutex_lock(&logins->lock);
    if (atomic_load(&logins->waits[slot])) {
        rv = ch_login_send(session, CKU_USER, logins->deferred[slot].data, logins->deferred[slot].size);
    }
    if (!may_succeed_later(rv)) {
        if (rv != CKR_OK && rv != CKR_USER_ALREADY_LOGGED_IN) {
            ch_log(&session->library->config, "deferred login to slot %u was rejected with 0x%lx", slot, rv);
        }
        drop(logins, slot);
        rv = CKR_OK;
    }
    (void)pthread_mutex_unlock(&logins->lock);
    return rv;
}
