/* The length and header around every message. */
#ifndef CRATON_FRAME_H
#define CRATON_FRAME_H

#include "wire_messages.h"

#define CH_REQUEST_HEADER_BYTES 24U
#define CH_REPLY_HEADER_BYTES 24U

/* Positions in a request, for fields that are set after the body. */
#define CH_TYPE_AND_FLAGS_AT 4
#define CH_SEQUENCE_AT 8
#define CH_OLDEST_AT 16
#define CH_DEADLINE_AT 24

/* Reply flag: send the request again. */
#define CH_FLAG_RETRY 1U
/*
 * Set with CH_FLAG_RETRY: the node has no majority and will not have one soon. Its code is the result unless another
 * node answers.
 */
#define CH_FLAG_NO_MAJORITY 2U
/* The cluster's gateway list has changed since this process fetched it. */
#define CH_FLAG_GATEWAYS 4U
/* A key rule rejected the request. Its name follows the header, as text. */
#define CH_FLAG_RULE 8U
/* A ReceiptUpdate follows the header, before the body. */
#define CH_FLAG_RECEIPT 16U
/* In approved mode: the request was a service that is not approved, or an approved service. */
#define CH_FLAG_NOT_APPROVED 32U
#define CH_FLAG_APPROVED 64U

/* Request flag: the reply may carry a receipt instead of waiting for the commit. */
#define CH_REQUEST_RECEIPT 1U

struct ch_reply_header {
    uint16_t type;
    uint16_t flags;
    uint64_t sequence;
    uint32_t code;
    uint64_t stamp;
};

/* Starts a frame; its length is set by ch_finish_frame. */
void ch_start_frame(struct ch_writer *out, uint16_t type, uint64_t sequence, uint64_t oldest, uint32_t deadline_ms);
/* False when the frame could not be written. */
bool ch_finish_frame(struct ch_writer *out);
/* Reads length and header of a whole frame; in is left at the body. */
bool ch_read_reply_header(const uint8_t *frame, size_t size, struct ch_reply_header *header, struct ch_reader *in);

#endif
