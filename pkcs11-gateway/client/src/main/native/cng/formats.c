#include "formats.h"

#include <string.h>

#include "bytes.h"

#define SPAN(literal) {(const uint8_t *)(literal), sizeof(literal) - 1}
#define SIGNS NCRYPT_ALLOW_SIGNING_FLAG
#define AGREES NCRYPT_ALLOW_KEY_AGREEMENT_FLAG
/* Far more than the largest key needs. */
#define MAX_BLOB_BYTES 8192

enum tag { INTEGER = 0x02, BIT_STRING = 0x03, OCTET_STRING = 0x04, SEQUENCE = 0x30, CONTEXT_0 = 0xa0 };

static const struct curve p256 = {256, SPAN("\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07")};
static const struct curve p384 = {384, SPAN("\x06\x05\x2b\x81\x04\x00\x22")};
static const struct curve p521 = {521, SPAN("\x06\x05\x2b\x81\x04\x00\x23")};
static const struct span rsa_oid = SPAN("\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01");
static const struct span ec_oid = SPAN("\x06\x07\x2a\x86\x48\xce\x3d\x02\x01");

const struct algorithm algorithms[ALGORITHMS] = {
    {L"RSA", L"RSA", NULL, SIGNS | NCRYPT_ALLOW_DECRYPT_FLAG, BCRYPT_RSAPUBLIC_MAGIC, BCRYPT_RSAFULLPRIVATE_MAGIC},
    {L"ECDSA_P256", L"ECDSA", &p256, SIGNS, BCRYPT_ECDSA_PUBLIC_P256_MAGIC, BCRYPT_ECDSA_PRIVATE_P256_MAGIC},
    {L"ECDSA_P384", L"ECDSA", &p384, SIGNS, BCRYPT_ECDSA_PUBLIC_P384_MAGIC, BCRYPT_ECDSA_PRIVATE_P384_MAGIC},
    {L"ECDSA_P521", L"ECDSA", &p521, SIGNS, BCRYPT_ECDSA_PUBLIC_P521_MAGIC, BCRYPT_ECDSA_PRIVATE_P521_MAGIC},
    {L"ECDH_P256", L"ECDH", &p256, SIGNS | AGREES, BCRYPT_ECDH_PUBLIC_P256_MAGIC, BCRYPT_ECDH_PRIVATE_P256_MAGIC},
    {L"ECDH_P384", L"ECDH", &p384, SIGNS | AGREES, BCRYPT_ECDH_PUBLIC_P384_MAGIC, BCRYPT_ECDH_PRIVATE_P384_MAGIC},
    {L"ECDH_P521", L"ECDH", &p521, SIGNS | AGREES, BCRYPT_ECDH_PUBLIC_P521_MAGIC, BCRYPT_ECDH_PRIVATE_P521_MAGIC},
};

static const struct algorithm *const rsa = &algorithms[0];

const struct algorithm *algorithm_named(const wchar_t *name) {
    for (size_t i = 0; i < ALGORITHMS; i++) {
        if (wcscmp(algorithms[i].name, name) == 0) {
            return &algorithms[i];
        }
    }
    return NULL;
}

const struct algorithm *algorithm_of(const struct curve *curve, DWORD usage) {
    for (size_t i = 1; i < ALGORITHMS; i++) {
        if (algorithms[i].curve == curve && (algorithms[i].usage & AGREES) == (usage & AGREES)) {
            return &algorithms[i];
        }
    }
    return rsa;
}

uint32_t bits_of(const struct public_key *key) {
    return key->curve != NULL ? key->curve->bits : key->size * 8 + 24 - (uint32_t)__builtin_clz(key->value[0]);
}

static uint32_t field_bytes(const struct curve *curve) {
    return (curve->bits + 7) / 8;
}

/* ---- reading: a span without data stands for a failure, and everything that is taken from it fails too ---- */

static struct span take(struct span *in, uint32_t size) {
    struct span taken = {in->data, size};
    if (in->data == NULL || size > in->size) {
        return *in = (struct span){0};
    }
    *in = (struct span){in->data + size, in->size - size};
    return taken;
}

static bool skip_prefix(struct span *in, struct span prefix) {
    return in->size >= prefix.size && memcmp(in->data, prefix.data, prefix.size) == 0 && take(in, prefix.size).data != NULL;
}

/* The content of the next element of DER (X.690, section 8.1), of at most 64 KiB. */
static struct span take_element(struct span *in, enum tag tag) {
    struct span head = take(in, 2);
    if (head.data == NULL || head.data[0] != tag || head.data[1] == 0x80 || head.data[1] > 0x82) {
        return *in = (struct span){0};
    }
    struct span length = take(in, head.data[1] < 0x80 ? 0 : head.data[1] & 3);
    uint32_t size = head.data[1] < 0x80 ? head.data[1] : 0;
    for (uint32_t i = 0; i < length.size; i++) {
        size = size << 8 | length.data[i];
    }
    return take(in, size);
}

static struct span without_zeros(struct span number) {
    while (number.size > 0 && number.data[0] == 0) {
        (void)take(&number, 1);
    }
    return number;
}

static bool set_rsa(struct public_key *key, struct span modulus, struct span exponent) {
    modulus = without_zeros(modulus);
    exponent = without_zeros(exponent);
    if (modulus.size == 0 || modulus.size > MAX_KEY_BYTES || exponent.size == 0 || exponent.size > MAX_EXPONENT_BYTES) {
        return false;
    }
    *key = (struct public_key){.size = modulus.size, .exponent_size = exponent.size};
    memcpy(key->value, modulus.data, modulus.size);
    memcpy(key->exponent, exponent.data, exponent.size);
    return true;
}

static bool set_point(struct public_key *key, const struct curve *curve, struct span coordinates) {
    if (coordinates.size != 2 * field_bytes(curve)) {
        return false;
    }
    *key = (struct public_key){.curve = curve, .size = 1 + coordinates.size, .value = {0x04}};
    memcpy(key->value + 1, coordinates.data, coordinates.size);
    return true;
}

/* Reads an AlgorithmIdentifier (RFC 5280, section 4.1.1.2). NULL for any other algorithm. */
static const struct algorithm *take_algorithm(struct span *in) {
    struct span identifier = take_element(in, SEQUENCE);
    if (!skip_prefix(&identifier, ec_oid)) {
        return skip_prefix(&identifier, rsa_oid) ? rsa : NULL;
    }
    for (size_t i = 1; i < ALGORITHMS; i++) {
        if (skip_prefix(&identifier, algorithms[i].curve->oid)) {
            return &algorithms[i];
        }
    }
    return NULL;
}

bool read_key_info(struct span info, struct public_key *key) {
    struct span in = take_element(&info, SEQUENCE);
    const struct algorithm *algorithm = take_algorithm(&in);
    struct span bits = take_element(&in, BIT_STRING);
    if (algorithm != rsa) {
        return algorithm != NULL && skip_prefix(&bits, (struct span)SPAN("\x00\x04")) && set_point(key, algorithm->curve, bits);
    }
    (void)take(&bits, 1);
    struct span numbers = take_element(&bits, SEQUENCE);
    struct span modulus = take_element(&numbers, INTEGER);
    return set_rsa(key, modulus, take_element(&numbers, INTEGER));
}

bool read_certificate_key(struct span certificate, struct public_key *key, struct span *subject) {
    struct span whole = take_element(&certificate, SEQUENCE);
    struct span in = take_element(&whole, SEQUENCE);
    if (in.size > 0 && in.data[0] == CONTEXT_0) {
        (void)take_element(&in, CONTEXT_0);
    }
    (void)take_element(&in, INTEGER);
    for (unsigned skipped = 0; skipped < 3; skipped++) { /* signature algorithm, issuer and validity */
        (void)take_element(&in, SEQUENCE);
    }
    *subject = in;
    (void)take_element(&in, SEQUENCE);
    subject->size -= in.size;
    return read_key_info(in, key);
}

/* RFC 5208, with RFC 8017 appendix A.1.2 or RFC 5915 inside. */
static const struct algorithm *read_pkcs8(struct span blob, struct public_key *key, struct span parts[PARTS]) {
    struct span in = take_element(&blob, SEQUENCE);
    (void)take_element(&in, INTEGER);
    const struct algorithm *algorithm = take_algorithm(&in);
    struct span inner = take_element(&in, OCTET_STRING);
    struct span numbers = take_element(&inner, SEQUENCE);
    (void)take_element(&numbers, INTEGER);
    if (algorithm != rsa) {
        parts[PRIVATE_VALUE] = take_element(&numbers, OCTET_STRING);
        *key = (struct public_key){.curve = algorithm == NULL ? NULL : algorithm->curve};
        return numbers.data != NULL ? algorithm : NULL;
    }
    for (enum part part = MODULUS; part < PARTS; part++) {
        parts[part] = without_zeros(take_element(&numbers, INTEGER));
    }
    return numbers.data != NULL && set_rsa(key, parts[MODULUS], parts[PUBLIC_EXPONENT]) ? rsa : NULL;
}

static const struct algorithm *read_rsa_blob(struct span in, bool is_private, struct public_key *key, struct span parts[PARTS]) {
    BCRYPT_RSAKEY_BLOB head;
    struct span bytes = take(&in, sizeof head);
    if (bytes.data == NULL) {
        return NULL;
    }
    memcpy(&head, bytes.data, sizeof head);
    const struct { enum part part; ULONG size; } layout[PARTS] = {{PUBLIC_EXPONENT, head.cbPublicExp}, {MODULUS, head.cbModulus}, {PRIME_1, head.cbPrime1},
        {PRIME_2, head.cbPrime2}, {EXPONENT_1, head.cbPrime1}, {EXPONENT_2, head.cbPrime2}, {COEFFICIENT, head.cbPrime1}, {PRIVATE_VALUE, head.cbModulus}};
    for (size_t i = 0; i < (is_private ? PARTS : 2); i++) {
        parts[layout[i].part] = without_zeros(take(&in, layout[i].size));
    }
    return in.data != NULL && set_rsa(key, parts[MODULUS], parts[PUBLIC_EXPONENT]) ? rsa : NULL;
}

static const struct algorithm *read_cng_blob(struct span in, bool is_private, struct public_key *key, struct span parts[PARTS]) {
    BCRYPT_ECCKEY_BLOB head;
    if (in.size < sizeof head) {
        return NULL;
    }
    memcpy(&head, in.data, sizeof head); /* all blobs begin with their magic number */
    const struct algorithm *algorithm = algorithms;
    while (head.dwMagic != (is_private ? algorithm->private_magic : algorithm->public_magic)) {
        if (++algorithm == algorithms + ALGORITHMS) {
            return NULL;
        }
    }
    if (algorithm == rsa) {
        return read_rsa_blob(in, is_private, key, parts);
    }
    uint32_t size = field_bytes(algorithm->curve);
    (void)take(&in, sizeof head);
    bool is_valid = head.cbKey == size && set_point(key, algorithm->curve, take(&in, 2 * size));
    parts[PRIVATE_VALUE] = take(&in, is_private ? size : 0);
    return is_valid && in.data != NULL ? algorithm : NULL;
}

/* RSAPRIVATEBLOB has only the primes. Windows computes the other numbers. */
static bool complete_rsa_blob(struct span blob, struct ch_buffer *full) {
    BCRYPT_ALG_HANDLE provider = NULL;
    BCRYPT_KEY_HANDLE key = NULL;
    uint8_t exported[MAX_BLOB_BYTES];
    ULONG size = 0;
    bool is_complete = BCryptOpenAlgorithmProvider(&provider, BCRYPT_RSA_ALGORITHM, NULL, 0) == 0
        && BCryptImportKeyPair(provider, NULL, BCRYPT_RSAPRIVATE_BLOB, &key, (UCHAR *)blob.data, blob.size, 0) == 0
        && BCryptExportKey(key, NULL, BCRYPT_RSAFULLPRIVATE_BLOB, exported, sizeof exported, &size, 0) == 0 && ch_buffer_append(full, exported, size);
    ch_wipe(exported, sizeof exported);
    (void)BCryptDestroyKey(key);
    (void)BCryptCloseAlgorithmProvider(provider, 0);
    return is_complete;
}

static bool is_one_of(const wchar_t *type, const wchar_t *const *types) {
    while (*types != NULL && wcscmp(*types, type) != 0) {
        types++;
    }
    return *types != NULL;
}

bool is_private_blob_type(const wchar_t *type) {
    return is_one_of(type, (const wchar_t *[]){BCRYPT_PRIVATE_KEY_BLOB, BCRYPT_RSAPRIVATE_BLOB, BCRYPT_RSAFULLPRIVATE_BLOB, BCRYPT_ECCPRIVATE_BLOB, NCRYPT_PKCS8_PRIVATE_KEY_BLOB, NULL});
}

static bool is_public_type_of(const wchar_t *type, const struct algorithm *algorithm) {
    return is_one_of(type, (const wchar_t *[]){BCRYPT_PUBLIC_KEY_BLOB, algorithm == rsa ? BCRYPT_RSAPUBLIC_BLOB : BCRYPT_ECCPUBLIC_BLOB, NULL});
}

SECURITY_STATUS read_blob(const wchar_t *type, struct span blob, const struct algorithm **algorithm, struct public_key *public_key, struct private_key *private_key) {
    if (!is_private_blob_type(type)) {
        if (!is_one_of(type, (const wchar_t *[]){BCRYPT_PUBLIC_KEY_BLOB, BCRYPT_RSAPUBLIC_BLOB, BCRYPT_ECCPUBLIC_BLOB, NULL})) {
            return NTE_NOT_SUPPORTED;
        }
        *algorithm = read_cng_blob(blob, false, public_key, (struct span[PARTS]){0});
        return *algorithm != NULL && is_public_type_of(type, *algorithm) ? ERROR_SUCCESS : NTE_BAD_DATA;
    }
    struct ch_buffer *copy = &private_key->encoded;
    struct span rest = blob;
    if (blob.size > MAX_BLOB_BYTES) {
        return NTE_BAD_DATA;
    }
    bool has_only_primes = skip_prefix(&rest, (struct span)SPAN("RSA2"));
    if (has_only_primes ? !complete_rsa_blob(blob, copy) : !ch_buffer_append(copy, blob.data, blob.size)) {
        return has_only_primes ? NTE_BAD_DATA : NTE_NO_MEMORY;
    }
    blob = (struct span){copy->data, (uint32_t)copy->size};
    *algorithm = wcscmp(type, NCRYPT_PKCS8_PRIVATE_KEY_BLOB) == 0 ? read_pkcs8(blob, public_key, private_key->parts)
                                                                 : read_cng_blob(blob, true, public_key, private_key->parts);
    return *algorithm != NULL ? ERROR_SUCCESS : NTE_BAD_DATA;
}

size_t write_public_blob(const wchar_t *type, const struct algorithm *algorithm, const struct public_key *key, uint8_t blob[MAX_PUBLIC_BLOB_BYTES]) {
    if (!is_public_type_of(type, algorithm)) {
        return 0;
    }
    if (algorithm == rsa) {
        BCRYPT_RSAKEY_BLOB head = {BCRYPT_RSAPUBLIC_MAGIC, bits_of(key), key->exponent_size, key->size, 0, 0};
        memcpy(blob, &head, sizeof head);
        memcpy(blob + sizeof head, key->exponent, key->exponent_size);
        memcpy(blob + sizeof head + key->exponent_size, key->value, key->size);
        return sizeof head + key->exponent_size + key->size;
    }
    BCRYPT_ECCKEY_BLOB head = {algorithm->public_magic, field_bytes(key->curve)};
    memcpy(blob, &head, sizeof head);
    memcpy(blob + sizeof head, key->value + 1, key->size - 1);
    return sizeof head + key->size - 1;
}
