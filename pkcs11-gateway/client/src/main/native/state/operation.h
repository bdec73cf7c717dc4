/*
 * An active operation: encryption, decryption, digest, or signature or verification with or without recovery. A session
 * may have one of each kind.
 */
#ifndef CRATON_OPERATION_H
#define CRATON_OPERATION_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "buffer.h"
#include "mechanism.h"
#include "pkcs11.h"
#include "wire_messages.h"

struct ch_call;
struct ch_session;

/* Indexed by CH_OPERATION_ENCRYPT and so on, from 1. */
#define CH_OPERATION_KINDS 8

/* Maximum input of one call: lengths have 32 bits, and a tag may be appended. */
#define CH_MAX_INPUT (UINT32_MAX - 16)

enum ch_stage {
    CH_FRESH,
    CH_ONE_SHOT, /* the single-part function was called and its output has not been fetched */
    CH_PARTS,
};

struct ch_operation {
    bool active;
    uint8_t kind;
    enum ch_stage stage;
    const struct ch_rule *rule;
    uint64_t mechanism;
    uint64_t key;
    uint32_t key_bytes; /* modulus, order or value, 0 if not known */
    uint32_t tag_bytes;
    /*
     * For CKA_ALWAYS_AUTHENTICATE keys, otherwise 0: the operation's position among such operations in the session, and
     * the number of the context-specific login that authorises it.
     */
    uint64_t auth_order;
    uint64_t use;
    struct ch_buffer parameters;
    /* Set by C_VerifySignatureInit, which receives the signature before the data. */
    bool signature_first;
    struct ch_buffer signature;
    /* Input kept for replay on another node. */
    struct ch_buffer kept;
    bool replay_dropped; /* the input exceeded the replay limit, so the operation cannot move to another node */
    atomic_uint *pinned; /* the count in ch_silence that includes it for this reason, or NULL */
    /* The keys passed to C_DigestKey, and how many of them the gateway has received. */
    struct ch_buffer keys;
    size_t keys_fed;
    /*
     * The operation's number at the gateway (0 for none), the bytes sent to it (counted from the start of kept), and
     * the bytes received from it.
     */
    uint64_t remote;
    uint64_t fed;
    uint64_t given;
    /* Totals over all gateways: input from the application, and output delivered to it or held for it. */
    uint64_t total_in;
    uint64_t total_out;
    /* Output that did not fit the application's buffer. */
    bool holds;
    unsigned indicator; /* the ch_indicator of the held output */
    bool finished; /* held includes the final output */
    struct ch_buffer held;
};

/* An element of keys: a key whose value is digested after `at` bytes of input. */
struct ch_digested_key {
    uint64_t at;
    uint64_t key;
};

/* The random number from which a session counts its IVs. */
struct ch_first_iv {
    uint64_t low;
    uint64_t high;
};

/* State of the counter IV generators. IVs are unique within one message-based process. */
struct ch_iv_counter {
    bool begun;
    CK_GENERATOR_FUNCTION generator;
    CK_ULONG size;
    CK_ULONG fixed_bits;
    uint64_t count;
    uint8_t base[CH_MAX_IV_BYTES]; /* each IV is base XOR count */
};

/* A message-based process (PKCS#11 3.0): one mechanism and key for many messages. */
struct ch_messages {
    struct ch_operation process; /* the arguments of C_Message*Init; receives no input */
    struct ch_operation message; /* the current message */
    struct ch_iv_counter ivs;
    uint8_t tag[16]; /* tag of the current message, once it has ended */
};

enum ch_length { CH_LENGTH_UNKNOWN, CH_LENGTH_AT_MOST, CH_LENGTH_EXACT };

/*
 * Validates the arguments of C_*Init and begins the operation. A NULL mechanism cancels the active operation. A digest
 * has no key.
 */
CK_RV ch_operation_init(struct ch_session *session, struct ch_operation *operation, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key);
/*
 * The first half of ch_operation_init: checks that the token supports the mechanism and that the key allows this use.
 * On failure the caller must end the operation.
 */
CK_RV ch_operation_prepare(struct ch_session *session, struct ch_operation *operation, uint8_t kind, CK_MECHANISM_TYPE mechanism, uint64_t key);
/* Ends the operation and wipes its buffers. */
void ch_operation_end(struct ch_operation *operation);
/* Like ch_operation_end, and cancels the operation at the gateway if it was begun there. */
void ch_operation_abandon(struct ch_session *session, struct ch_operation *operation);
/* Ends the operation, records its result and returns rv. */
CK_RV ch_operation_conclude(struct ch_session *session, struct ch_operation *operation, CK_RV rv);
/* Frees the process without notifying the gateway. */
void ch_messages_end(struct ch_messages **messages);
/* Frees the process and cancels any partial message at the gateway. */
void ch_messages_abandon(struct ch_session *session, uint8_t kind);

/* Computes the total output length for the given input length. */
enum ch_length ch_output_length(const struct ch_operation *operation, uint64_t input, uint64_t *length);
/*
 * Copies output to the application. If it does not fit, holds it and returns CKR_BUFFER_TOO_SMALL, or CKR_OK for a
 * length query.
 */
CK_RV ch_operation_deliver(struct ch_operation *operation, struct ch_bytes output, CK_BYTE *out, CK_ULONG *size);
/* Copies held output to the application. */
CK_RV ch_operation_deliver_held(struct ch_operation *operation, CK_BYTE *out, CK_ULONG *size);

/* Implements the single-part functions that have output. */
CK_RV ch_operation_one_shot(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size);
/* Implements C_DigestUpdate, C_SignUpdate and C_VerifyUpdate. */
CK_RV ch_operation_absorb(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size);
/* Implements C_DigestFinal and C_SignFinal. */
CK_RV ch_operation_final(struct ch_session *session, struct ch_operation *operation, CK_BYTE *out, CK_ULONG *out_size);

/* Rejects a NULL pointer with a non-zero length, and a length above CH_MAX_INPUT. */
CK_RV ch_check_input(const struct ch_operation *operation, const CK_BYTE *data, CK_ULONG size);
/* Whether all input so far is buffered locally and can be sent in one request. */
bool ch_is_buffered(const struct ch_operation *operation);

/* The small signatures of SLH-DSA take seconds, and so may the first signature of a stateful key on a node. */
bool ch_is_slow(const struct ch_operation *operation);
/* Whether this much input fits in one request. The ciphertext of a plaintext that fits does so too. */
bool ch_fits_one_shot(const struct ch_operation *operation, uint64_t size);
/* Begins a call with the whole operation. */
void ch_put_one_shot(struct ch_call *call, const struct ch_session *session, const struct ch_operation *operation, struct ch_bytes data);
/* Runs the operation in one request; the output goes to the application. */
CK_RV ch_run_one_shot(struct ch_session *session, struct ch_operation *operation, struct ch_bytes data, CK_BYTE *out, CK_ULONG *out_size);
/* Runs the operation in one or more requests and appends the output. */
CK_RV ch_run_whole(struct ch_session *session, struct ch_operation *operation, const CK_BYTE *data, CK_ULONG size, struct ch_buffer *output);

/*
 * Sends input to the operation at the gateway, beginning it there if necessary, and appends the output. If the node
 * fails, replays the kept input on another node. Returns CKR_OPERATION_NOT_INITIALIZED if replay is no longer possible.
 */
CK_RV ch_stream_feed(struct ch_session *session, struct ch_operation *operation, const uint8_t *data, size_t size, struct ch_buffer *output);
/* The same for the value of a key. */
CK_RV ch_stream_feed_key(struct ch_session *session, struct ch_operation *operation, uint64_t key);
/*
 * Finishes the operation at the gateway. data is the last input to ch_stream_feed if that was not kept, otherwise NULL.
 */
CK_RV ch_stream_finish(struct ch_session *session, struct ch_operation *operation, const uint8_t *data, size_t size, struct ch_bytes signature, struct ch_buffer *output);
/* Keeps sent input for replay, up to replay_limit_bytes, and all the input of an AES-GCM decryption. */
CK_RV ch_stream_keep(struct ch_session *session, struct ch_operation *operation, const uint8_t *data, size_t size);

#endif
