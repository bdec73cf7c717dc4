/* The beginning and the end of a function that takes a session. */
#ifndef CRATON_SESSION_CALL_H
#define CRATON_SESSION_CALL_H

#include "gate.h"

/*
 * Enters the library and locks the session until ch_session_leave. If necessary, opens the session in the cluster and
 * sends a deferred login.
 */
CK_RV ch_session_enter(CK_SESSION_HANDLE handle, struct ch_session **session);
/* Like ch_session_enter, for functions that do not need the cluster. The session may not be open there yet. */
CK_RV ch_session_find(CK_SESSION_HANDLE handle, struct ch_session **session);
/* Opens the session in the cluster unless it is already open. */
CK_RV ch_session_ensure_open(struct ch_session *session);
/* Asks the node for the state of an open session. */
CK_RV ch_session_info(struct ch_session *session, CK_SESSION_INFO *info);
/* Unlocks the session, leaves the library and returns rv. Removes a session that the cluster no longer knows. */
CK_RV ch_session_leave(struct ch_session *session, CK_RV rv);

#endif
