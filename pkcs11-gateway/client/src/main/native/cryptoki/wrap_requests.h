/* Requests that wrap and unwrap keys. */
#ifndef CRATON_WRAP_REQUESTS_H
#define CRATON_WRAP_REQUESTS_H

#include "session.h"

/* Sends the wrap request and appends the wrapped key to the buffer. */
CK_RV ch_send_wrap(struct ch_session *session, const struct ch_wrap_key_request *request, struct ch_buffer *wrapped);
CK_RV ch_send_unwrap(struct ch_session *session, const struct ch_unwrap_key_request *request, CK_OBJECT_HANDLE *key);
/*
 * Copies the wrapped key out, or returns its length. Wrapping has no side effects, so a length query wraps the key and
 * discards the result.
 */
CK_RV ch_deliver_wrapped(const uint8_t *data, size_t data_size, CK_BYTE *wrapped, CK_ULONG *size);

#endif
