/* Keys as CNG and X.509 encode them. Every length in the input is checked. */
#ifndef CRATON_FORMATS_H
#define CRATON_FORMATS_H

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "buffer.h"
#include "ksp.h"

/* The largest key that this provider supports has 4096 bits. */
#define MAX_KEY_BYTES 512
#define MAX_EXPONENT_BYTES 32
#define MAX_PUBLIC_BLOB_BYTES (sizeof(BCRYPT_RSAKEY_BLOB) + MAX_EXPONENT_BYTES + MAX_KEY_BYTES)

struct span {
    const uint8_t *data;
    uint32_t size;
};

struct curve {
    uint32_t bits;
    struct span oid; /* with its DER header, as in CKA_EC_PARAMS */
};

struct algorithm {
    const wchar_t *name;
    const wchar_t *group;
    const struct curve *curve; /* NULL for RSA */
    DWORD usage;               /* the default of NCRYPT_KEY_USAGE_PROPERTY */
    ULONG public_magic;
    ULONG private_magic;
};

#define ALGORITHMS 7
extern const struct algorithm algorithms[ALGORITHMS];

/* Unused bytes are zero. */
struct public_key {
    const struct curve *curve;
    uint32_t size;
    uint32_t exponent_size;
    uint8_t value[MAX_KEY_BYTES]; /* the modulus, or the uncompressed point */
    uint8_t exponent[MAX_EXPONENT_BYTES];
};

/* The numbers of PKCS#1, in its order. An EC key has only PRIVATE_VALUE. */
enum part { MODULUS, PUBLIC_EXPONENT, PRIVATE_VALUE, PRIME_1, PRIME_2, EXPONENT_1, EXPONENT_2, COEFFICIENT, PARTS };

struct private_key {
    struct ch_buffer encoded;
    struct span parts[PARTS]; /* within encoded */
};

/* NULL for an unknown name. */
const struct algorithm *algorithm_named(const wchar_t *name);
/* As in Windows, an EC key that may agree on secrets is an ECDH key, and may still sign. */
const struct algorithm *algorithm_of(const struct curve *curve, DWORD usage);
uint32_t bits_of(const struct public_key *key);

static inline bool is_same_key(const struct public_key *one, const struct public_key *other) {
    return memcmp(one, other, sizeof *one) == 0;
}

/* Both return false for malformed input, and for algorithms that the provider does not have. */
bool read_key_info(struct span info, struct public_key *key);
bool read_certificate_key(struct span certificate, struct public_key *key, struct span *subject);

bool is_private_blob_type(const wchar_t *type);
/*
 * Reads a blob of CNG, or PKCS#8 without encryption. private_key is filled for the private types, and the caller frees its
 * buffer. For EC keys in PKCS#8, public_key has only the curve.
 */
SECURITY_STATUS read_blob(const wchar_t *type, struct span blob, const struct algorithm **algorithm, struct public_key *public_key, struct private_key *private_key);
/* Returns the size, or 0 if the type does not fit the key. */
size_t write_public_blob(const wchar_t *type, const struct algorithm *algorithm, const struct public_key *key, uint8_t blob[MAX_PUBLIC_BLOB_BYTES]);

#endif
