/* The provider's token, through craton_hsm.dll. The process has one login and a pool of sessions. */
#ifndef CRATON_TOKEN_H
#define CRATON_TOKEN_H

#include "ksp.h"
#include "pkcs11.h"
#include "stored_pin.h"

#define FIELD(type, value) {type, (void *)&(value), sizeof(value)}

/* Set once token_begin has succeeded. */
extern CK_FUNCTION_LIST *p11;

struct session {
    CK_SESSION_HANDLE handle;
    bool is_logged_in;
    /* Changes when sessions are lost. The slot may then hold another token, so handles of objects must be found again. */
    unsigned generation;
    uint64_t checked; /* when it was last used */
    struct session *next;
};

enum login { LOGIN_REQUIRED, LOGIN_IF_POSSIBLE };

/* Each provider and key retains the token. The last release closes the sessions, which ends the login. */
void token_retain(void);
void token_release(void);

/* Takes a session until token_end. Logs in if necessary, with this PIN or, if it is empty, with the stored one. */
SECURITY_STATUS token_begin(const struct pin *pin, enum login login, struct session **session);
/* Returns the session to the pool, and returns status. */
SECURITY_STATUS token_end(struct session *session, SECURITY_STATUS status);
/* Presents the PIN for the operation that has just begun with a key that has CKA_ALWAYS_AUTHENTICATE. */
SECURITY_STATUS token_authorize(struct session *session, const struct pin *pin);
/* The code of CNG for a return value of PKCS#11. Logs a failure. */
SECURITY_STATUS status_of(CK_RV rv);
/* The rest only after token_begin has succeeded. */
const struct ch_config *token_config(void);
/* A process such as the LSA acts for other accounts. Each needs the access that a process of its own would need. */
bool token_admits_caller(void);
SECURITY_STATUS token_label(struct session *session, char label[CH_TOKEN_BYTES]);

/* Finds up to *count objects, and sets it to their number. */
SECURITY_STATUS token_find(struct session *session, CK_ATTRIBUTE *template, CK_ULONG attributes, CK_OBJECT_HANDLE *found, CK_ULONG *count);

#endif
