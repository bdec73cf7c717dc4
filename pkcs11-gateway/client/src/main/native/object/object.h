/* Objects, for the library's own use. */
#ifndef CRATON_OBJECT_H
#define CRATON_OBJECT_H

#include "session.h"

CK_RV ch_object_create(struct ch_session *session, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *object);
CK_RV ch_object_read(struct ch_session *session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *attributes, CK_ULONG count);
CK_RV ch_object_destroy(struct ch_session *session, CK_OBJECT_HANDLE object);

#endif
