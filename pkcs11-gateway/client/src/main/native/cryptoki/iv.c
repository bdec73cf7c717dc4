#include <string.h>

#include "library.h"
#include "message.h"
#include "random.h"

/* Minimum number of random bits in an IV (SP 800-38D, section 8.2.2). */
#define RANDOM_BITS 96

/*
 * The last 64 bits of a generated IV with fewer free bits hold the session handle, followed by the low bits of a
 * counter. Handles never exceed HANDLE_BITS.
 */
#define SUFFIX_BITS 64
#define HANDLE_BITS 46
#define LOW_BITS (SUFFIX_BITS - HANDLE_BITS)

/* The bits of byte i that are not fixed. */
static uint8_t free_bits(CK_ULONG i, CK_ULONG fixed_bits) {
    if (fixed_bits <= i * 8) {
        return 0xff;
    }
    return fixed_bits >= i * 8 + 8 ? 0 : (uint8_t)(0xff >> (fixed_bits - i * 8));
}

/* Keeps the fixed bits of iv and sets the others to base XOR count. */
static void combine(uint8_t *iv, CK_ULONG size, CK_ULONG fixed_bits, const uint8_t *base, uint64_t count) {
    for (CK_ULONG i = 0; i < size; i++) {
        CK_ULONG from_end = size - 1 - i;
        uint8_t generated = base[i] ^ (from_end < 8 ? (uint8_t)(count >> (8 * from_end)) : 0);
        uint8_t mask = free_bits(i, fixed_bits);
        iv[i] = (uint8_t)((iv[i] & ~mask) | (generated & mask));
    }
}

/* Writes number, big-endian, before the last `end` bytes of the IV. High bytes that do not fit are dropped. */
static void put(uint8_t *iv, CK_ULONG size, CK_ULONG end, uint64_t number) {
    for (CK_ULONG from_end = end; from_end < size && from_end < end + 8; from_end++) {
        iv[size - 1 - from_end] = (uint8_t)(number >> (8 * (from_end - end)));
    }
}

/*
 * Counts up from a random number of the session. With RANDOM_BITS, that is the random construction of SP 800-38D,
 * section 8.2.2, which depends on no stored state. Fewer bits would let sessions collide, so the session handle takes
 * the place of most of them (section 8.2.1). A token gives no handle twice, and moves to a random range after a restore.
 */
static CK_RV unique_iv(struct ch_session *session, const CK_GCM_MESSAGE_PARAMS *parameters, CK_ULONG bits) {
    uint8_t generated[CH_MAX_IV_BYTES] = {0};
    CK_ULONG count_bits = bits < SUFFIX_BITS ? 0 : bits - HANDLE_BITS;
    if (count_bits == 0 || session->handle >> HANDLE_BITS != 0 || (count_bits < 64 && session->ivs >> count_bits != 0)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    if (session->ivs == 0) {
        CK_RV rv = ch_random(session, (uint8_t *)&session->first_iv, sizeof session->first_iv);
        ch_indicator |= CH_FLAG_NOT_APPROVED; /* the IV is put together outside the module */
        if (rv != CKR_OK) {
            return rv;
        }
    }
    uint64_t low = session->first_iv.low + session->ivs++;
    uint64_t high = session->first_iv.high + (low < session->first_iv.low);
    if (bits < RANDOM_BITS) {
        high = low >> LOW_BITS;
        low = session->handle << LOW_BITS | (low & ((1u << LOW_BITS) - 1));
    }
    put(generated, parameters->ulIvLen, 0, low);
    put(generated, parameters->ulIvLen, SUFFIX_BITS / 8, high);
    combine(parameters->pIv, parameters->ulIvLen, parameters->ulIvFixedBits, generated, 0);
    return CKR_OK;
}

/* Starts a counter sequence from the application's first parameters. */
static void start_counter(struct ch_iv_counter *ivs, const CK_GCM_MESSAGE_PARAMS *parameters) {
    *ivs = (struct ch_iv_counter){
        .begun = true,
        .generator = parameters->ivGenerator,
        .size = parameters->ulIvLen,
        .fixed_bits = parameters->ulIvFixedBits,
    };
    if (parameters->ivGenerator == CKG_GENERATE_COUNTER_XOR) {
        memcpy(ivs->base, parameters->pIv, parameters->ulIvLen);
    }
}

static CK_RV random_iv(struct ch_session *session, const CK_GCM_MESSAGE_PARAMS *parameters) {
    uint8_t generated[CH_MAX_IV_BYTES];
    CK_RV rv = ch_random(session, generated, (uint32_t)parameters->ulIvLen);
    ch_indicator |= CH_FLAG_NOT_APPROVED; /* the IV is put together outside the module */
    if (rv == CKR_OK) {
        combine(parameters->pIv, parameters->ulIvLen, parameters->ulIvFixedBits, generated, 0);
    }
    return rv;
}

CK_RV ch_next_iv(struct ch_session *session, struct ch_iv_counter *ivs, const CK_GCM_MESSAGE_PARAMS *parameters) {
    CK_ULONG bits = parameters->ulIvLen * 8;
    if (parameters->ivGenerator == CKG_NO_GENERATE) {
        return CKR_OK;
    }
    if (parameters->ivGenerator > CKG_GENERATE_COUNTER_XOR || parameters->ulIvFixedBits > bits) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    bits -= parameters->ulIvFixedBits;
    if (parameters->ivGenerator == CKG_GENERATE_RANDOM) {
        return bits < RANDOM_BITS ? CKR_MECHANISM_PARAM_INVALID : random_iv(session, parameters);
    }
    if (parameters->ivGenerator == CKG_GENERATE) {
        return unique_iv(session, parameters, bits);
    }
    if (!ivs->begun) {
        start_counter(ivs, parameters);
    }
    bool same = ivs->generator == parameters->ivGenerator && ivs->size == parameters->ulIvLen
        && ivs->fixed_bits == parameters->ulIvFixedBits;
    if (!same || (bits < 64 && ivs->count >> bits != 0)) {
        return CKR_MECHANISM_PARAM_INVALID; /* the next IV could repeat an earlier one */
    }
    combine(parameters->pIv, parameters->ulIvLen, parameters->ulIvFixedBits, ivs->base, ivs->count++);
    return CKR_OK;
}
