/*
 * The login request, and logins that are deferred until a gateway is reachable.
 *
 * Programs log in again after a fork, and some try only once: an nginx worker started during an outage would never sign.
 * So while no gateway is reachable, the library accepts a user PIN that the cluster has accepted before from this process
 * or its parent, and sends it before the next call in a session. It rejects any other PIN during the outage.
 */
#ifndef CRATON_LOGIN_H
#define CRATON_LOGIN_H

#include <stdatomic.h>
#include <stdbool.h>

#include "buffer.h"
#include "lock.h"
#include "pkcs11.h"
#include "sha256.h"
#include "wire_messages.h"

#define CH_SALT_BYTES 16

struct ch_operation;
struct ch_session;

struct ch_accepted_pin {
    bool known;
    uint8_t digest[CH_SHA256_BYTES];
};

struct ch_logins {
    ch_mutex lock; /* guards the fields below; held while a deferred login is sent, so no call overtakes it */
    uint8_t salt[CH_SALT_BYTES];
    struct ch_accepted_pin accepted[CH_MAX_SLOTS];
    struct ch_buffer deferred[CH_MAX_SLOTS]; /* PINs */
    atomic_bool waits[CH_MAX_SLOTS]; /* whether a login is deferred; read without the lock */
};

/* parent is NULL unless the process was forked. */
void ch_logins_init(struct ch_logins *logins, const struct ch_logins *parent);
void ch_logins_free(struct ch_logins *logins);

/* operation is the target of a context-specific login, otherwise NULL. */
CK_RV ch_login_send(struct ch_session *session, CK_USER_TYPE user, const CK_UTF8CHAR *pin, CK_ULONG size, struct ch_operation *operation);

/* The cluster has accepted the user's PIN. */
void ch_login_accepted(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size);
/* Whether this is the PIN that was last accepted on the session's token, and no C_Logout has followed. */
bool ch_login_was_accepted(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size);
/* The application has logged out. */
void ch_login_forget(struct ch_session *session);
/* Defers the login. Returns false if the PIN is not known to be correct. */
bool ch_login_defer(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size);
/* Sends the deferred login, if any. Also returns CKR_OK if the cluster rejects it; the user is then not logged in. */
CK_RV ch_login_catch_up(struct ch_session *session);

#endif
