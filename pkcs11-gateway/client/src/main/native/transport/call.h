/* One request and its reply, including retries and failover to other nodes. */
#ifndef CRATON_CALL_H
#define CRATON_CALL_H

#include "attempt.h"
#include "thread_local.h"

#define CH_NO_SLOT 0xffffffffU

/* Returned by ch_call_send when the reply to a CH_ONCE or CH_OPTIONAL request is lost. No CKR code has this value. */
#define CH_LOST (~(CK_RV)0)

/*
 * CH_FLAG_APPROVED and CH_FLAG_NOT_APPROVED of all replies to the function that this thread executes. The function is
 * an approved service if only the first is set. ch_session_find clears them, and ch_session_leave evaluates them.
 */
extern CH_THREAD_LOCAL unsigned ch_indicator;

/*
 * Sends the request until it is answered and returns the reply's code. On CKR_OK, call->body is positioned at the
 * reply's body. The reply's version stamp is recorded for slot. Returns CKR_DEVICE_ERROR on timeout. If a node has no
 * majority and no other node can answer, returns that node's code immediately. A call that needs an approval waits for
 * up to approval_wait_s.
 */
CK_RV ch_call_send(struct ch_call *call, enum ch_effort effort, uint32_t slot);

/* Asynchronous form of ch_call_send. After CKR_OK, call ch_call_poll to send the request and wait for the reply. */
CK_RV ch_call_start(struct ch_call *call, struct ch_attempt *attempt);
/*
 * Returns CKR_PENDING, or what ch_call_send would return. Waits at most wait_ms, plus the time to find a node. Time
 * between polls does not count towards the call's timeout.
 */
CK_RV ch_call_poll(struct ch_attempt *attempt, uint32_t wait_ms, uint32_t slot);
/* Abandons a started call that has not been answered. */
void ch_call_drop(struct ch_attempt *attempt);

/* Sends a request with an empty reply and ends the call. */
CK_RV ch_call_finish(struct ch_call *call, enum ch_effort effort, uint32_t slot);
/*
 * Like ch_call_finish, for a reply that is one number. Leaves *number unchanged on failure.
 */
CK_RV ch_call_number(struct ch_call *call, enum ch_effort effort, uint32_t slot, uint64_t *number);

/*
 * Tells a gateway that the application is ending. Best effort, with a short timeout, and only if the process has
 * connected.
 */
void ch_say_goodbye(struct ch_transport *transport);

/* The bytes of a caller's buffer; size must have been checked to fit. */
static inline struct ch_bytes ch_bytes_of(const void *data, size_t size) {
    return (struct ch_bytes){data, (uint32_t)size};
}

#endif
