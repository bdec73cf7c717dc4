/* The part that receipts play in a call: asking for one, keeping it, and presenting those of earlier generations. */
#ifndef CRATON_PRESENTATION_H
#define CRATON_PRESENTATION_H

#include "attempt.h"

/* Whether the attempt's request should carry CH_REQUEST_RECEIPT. */
bool ch_wants_receipt(const struct ch_attempt *attempt);
/*
 * Call before sending the attempt's request, which may follow only after CH_DONE. Presents the receipts on the attempt's
 * connection if its gateway may lack them, or waits for the thread that does. After CH_REFUSED, attempt->header says why.
 */
enum ch_transfer ch_present_receipts(struct ch_attempt *attempt);
/*
 * Call for a reply that matches its request. Keeps its receipt, drops what is committed, and leaves the reader at the
 * body. Returns CH_DONE, CH_BROKEN if the reply is malformed, or CH_REPEAT if it came too late.
 */
enum ch_transfer ch_accept_receipt(struct ch_attempt *attempt);

#endif
