/* Objects, for the library's own use. */
#ifndef CRATON_OBJECT_H
#define CRATON_OBJECT_H

#include "call.h"
#include "session.h"

/* Sends a request whose reply is the handle of a new object, and ends the call. */
CK_RV ch_send_creation(struct ch_session *session, struct ch_call *call, enum ch_effort effort, CK_OBJECT_HANDLE *handle);
CK_RV ch_object_create(struct ch_session *session, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *object);
CK_RV ch_object_read(struct ch_session *session, uint64_t object, CK_ATTRIBUTE *attributes, CK_ULONG count);
CK_RV ch_object_destroy(struct ch_session *session, uint64_t object);

#endif
