#include "login.h"

#include <string.h>

#include "bytes.h"
#include "library.h"
#include "log.h"

void ch_logins_init(struct ch_logins *logins, const struct ch_logins *parent) {
    ch_mutex_init(&logins->lock);
    if (parent != NULL) {
        memcpy(logins->salt, parent->salt, sizeof logins->salt);
        memcpy(logins->accepted, parent->accepted, sizeof logins->accepted);
    } else if (!ch_system_random(logins->salt, sizeof logins->salt)) {
        /* The salt stays zero. That is acceptable: the application holds the PIN itself in the same memory. */
    }
}

void ch_logins_free(struct ch_logins *logins) {
    for (unsigned i = 0; i < CH_MAX_SLOTS; i++) {
        ch_buffer_free(&logins->deferred[i]);
    }
    ch_wipe(logins->accepted, sizeof logins->accepted);
    ch_mutex_destroy(&logins->lock);
}

static struct ch_accepted_pin digest_of(const struct ch_logins *logins, const CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_accepted_pin made = {.known = true};
    struct ch_sha256 hash;
    ch_sha256_begin(&hash);
    ch_sha256_add(&hash, logins->salt, sizeof logins->salt);
    ch_sha256_add(&hash, pin, size);
    ch_sha256_end(&hash, made.digest);
    ch_wipe(&hash, sizeof hash);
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
    ch_lock(&logins->lock);
    logins->accepted[session->slot] = digest_of(logins, pin, size);
    ch_unlock(&logins->lock);
}

bool ch_login_was_accepted(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_logins *logins = &session->library->logins;
    struct ch_accepted_pin given = digest_of(logins, pin, size);
    ch_lock(&logins->lock);
    bool accepted = same(&logins->accepted[session->slot], &given);
    ch_unlock(&logins->lock);
    ch_wipe(&given, sizeof given);
    return accepted;
}

void ch_login_forget(struct ch_session *session) {
    struct ch_logins *logins = &session->library->logins;
    ch_lock(&logins->lock);
    logins->accepted[session->slot] = (struct ch_accepted_pin){0};
    drop(logins, session->slot);
    ch_unlock(&logins->lock);
}

bool ch_login_defer(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_logins *logins = &session->library->logins;
    uint32_t slot = session->slot;
    ch_lock(&logins->lock);
    struct ch_accepted_pin given = digest_of(logins, pin, size);
    bool taken = same(&logins->accepted[slot], &given);
    if (taken) {
        drop(logins, slot);
        taken = ch_buffer_append(&logins->deferred[slot], pin, size);
        atomic_store(&logins->waits[slot], taken);
    }
    ch_unlock(&logins->lock);
    return taken;
}

CK_RV ch_login_send(struct ch_session *session, CK_USER_TYPE user, const CK_UTF8CHAR *pin, CK_ULONG size, struct ch_operation *operation) {
    struct ch_call call;
    struct ch_login_request request = {
        .session = session->handle,
        .user_type = user,
        .pin = ch_bytes_of(pin, size),
        .key = operation == NULL ? 0 : operation->key,
        .use = operation == NULL ? 0 : atomic_fetch_add(&session->library->operations, 1) + 1,
    };
    ch_call_begin(&call, session->transport, CH_TYPE_LOGIN);
    ch_put_login_request(&call.out, &request);
    CK_RV rv = ch_call_finish(&call, CH_SLOW, session->slot);
    if (operation != NULL && rv == CKR_OK) {
        operation->use = request.use;
    } else {
        ch_slot_changed(&session->library->slots, session->slot);
    }
    return rv;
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
    ch_lock(&logins->lock);
    if (atomic_load(&logins->waits[slot])) {
        rv = ch_login_send(session, CKU_USER, logins->deferred[slot].data, logins->deferred[slot].size, NULL);
    }
    if (!may_succeed_later(rv)) {
        if (rv != CKR_OK && rv != CKR_USER_ALREADY_LOGGED_IN) {
            ch_log(&session->transport->config, "deferred login to slot %u was rejected with 0x%lx", slot, (unsigned long)rv);
        }
        drop(logins, slot);
        rv = CKR_OK;
    }
    ch_unlock(&logins->lock);
    return rv;
}
