/* The login request. */
#ifndef CRATON_LOGIN_H
#define CRATON_LOGIN_H

#include "session.h"

/* Logs in to the token as the user or the security officer. */
CK_RV ch_login_send(struct ch_session *session, CK_USER_TYPE user, const CK_UTF8CHAR *pin, CK_ULONG size);

#endif
