/*
 * Whatever the library encrypts, wraps or signs, it must decrypt, unwrap or verify. This tries every cipher that the
 * token lists at its largest size, and one step past it.
 *
 *   largest_messages MODULE ciphers|messages|forgeries|wrapping|signatures|huge
 *
 * The first slot must hold a token with the PIN 1234. Exits with 0 on success.
 */
#include <dlfcn.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "pkcs11.h"
#include "wire_messages.h"

#define MIB (1024UL * 1024)
#define TAG_BYTES 16
#define RSA_BYTES 256
#define PART_BYTES 300007UL
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* More than a node buffers for any operation. */
#define HUGE_BYTES (65 * MIB + 5)

static CK_FUNCTION_LIST_3_2 *p11;
static CK_SESSION_HANDLE session;
static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_BYTE *plain, *sealed, *opened;
static CK_BYTE iv[16] = {1, 2, 3}, aad[CH_MAX_AAD_BYTES] = {4, 5, 6};
static CK_MECHANISM_TYPE tried_mechanism;
static CK_ULONG tried_size;

static void require(CK_RV got, CK_RV wanted, const char *what) {
    if (got != wanted) {
        printf("mechanism 0x%lx, %lu bytes: %s is 0x%lx, not 0x%lx\n", tried_mechanism, tried_size, what, got, wanted);
        exit(1);
    }
}

#define OK(call) require((call), CKR_OK, #call)
#define SAME(one, other) require((CK_RV)(one), (CK_RV)(other), #one)

static void trying(CK_MECHANISM_TYPE mechanism, CK_ULONG size) {
    tried_mechanism = mechanism;
    tried_size = size;
    memset(opened, 0, size);
}

static CK_OBJECT_HANDLE secret_key(CK_KEY_TYPE type, CK_ULONG size, CK_ATTRIBUTE_TYPE use, CK_ATTRIBUTE_TYPE reverse) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_ATTRIBUTE template[] = {
        {CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type}, {CKA_VALUE, plain, size},
        {use, &yes, sizeof yes}, {reverse, &yes, sizeof yes},
        {CKA_SENSITIVE, &no, sizeof no}, {CKA_EXTRACTABLE, &yes, sizeof yes},
    };
    CK_OBJECT_HANDLE key = 0;
    OK(p11->C_CreateObject(session, template, COUNT(template), &key));
    return key;
}

struct keys {
    CK_OBJECT_HANDLE forward; /* encrypts or signs */
    CK_OBJECT_HANDLE reverse;
};

static struct keys cipher_keys(CK_KEY_TYPE type) {
    struct keys keys;
    if (type != CKK_RSA) {
        keys.forward = keys.reverse = secret_key(type, 32, CKA_ENCRYPT, CKA_DECRYPT);
        return keys;
    }
    CK_MECHANISM generate = {CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0};
    CK_ULONG bits = RSA_BYTES * 8;
    CK_ATTRIBUTE public[] = {{CKA_MODULUS_BITS, &bits, sizeof bits}, {CKA_ENCRYPT, &yes, sizeof yes}};
    CK_ATTRIBUTE private[] = {{CKA_DECRYPT, &yes, sizeof yes}};
    OK(p11->C_GenerateKeyPair(session, &generate, public, COUNT(public), private, COUNT(private), &keys.forward, &keys.reverse));
    return keys;
}

/* ---- C_Encrypt, C_Decrypt and their multi-part forms ---- */

static CK_AES_CTR_PARAMS ctr = {128, {7}};
static CK_GCM_PARAMS gcm = {iv, 12, 96, aad, sizeof aad, 128};
static CK_GCM_PARAMS odd_gcm = {iv, 7, 56, NULL, 0, 96};
static CK_CCM_PARAMS ccm = {0, iv, 11, aad, sizeof aad, TAG_BYTES};
static CK_SALSA20_CHACHA20_POLY1305_PARAMS chacha = {iv, 12, aad, sizeof aad};
static CK_RSA_PKCS_OAEP_PARAMS oaep = {CKM_SHA256, CKG_MGF1_SHA256, CKZ_DATA_SPECIFIED, aad, sizeof aad};

#define UNBOUNDED 0

static const struct cipher {
    CK_MECHANISM mechanism;
    CK_KEY_TYPE key;
    CK_ULONG largest; /* plaintext */
    CK_ULONG step;    /* between its lengths */
    bool has_parts;
} ciphers[] = {
    {{CKM_AES_ECB, NULL, 0}, CKK_AES, UNBOUNDED, 16, true},
    {{CKM_AES_CBC, iv, 16}, CKK_AES, UNBOUNDED, 16, true},
    {{CKM_AES_CBC_PAD, iv, 16}, CKK_AES, UNBOUNDED, 1, true},
    {{CKM_AES_CTR, &ctr, sizeof ctr}, CKK_AES, UNBOUNDED, 1, true},
    {{CKM_AES_GCM, &gcm, sizeof gcm}, CKK_AES, UNBOUNDED, 1, true},
    {{CKM_AES_GCM, &odd_gcm, sizeof odd_gcm}, CKK_AES, UNBOUNDED, 1, true},
    {{CKM_AES_CCM, &ccm, sizeof ccm}, CKK_AES, CH_MAX_OUTPUT_BYTES - TAG_BYTES, 1, true},
    {{CKM_CHACHA20_POLY1305, &chacha, sizeof chacha}, CKK_CHACHA20, CH_MAX_OUTPUT_BYTES - TAG_BYTES, 1, true},
    {{CKM_AES_CTS, iv, 16}, CKK_AES, MIB - 16, 1, false},
    {{CKM_AES_KEY_WRAP, NULL, 0}, CKK_AES, MIB, 8, false},
    {{CKM_AES_KEY_WRAP_KWP, NULL, 0}, CKK_AES, MIB, 1, false},
    {{CKM_AES_KEY_WRAP_PAD, NULL, 0}, CKK_AES, MIB, 1, false},
    {{CKM_RSA_PKCS, NULL, 0}, CKK_RSA, RSA_BYTES - 11, 1, false},
    {{CKM_RSA_PKCS_OAEP, &oaep, sizeof oaep}, CKK_RSA, RSA_BYTES - 66, 1, false},
    {{CKM_RSA_X_509, NULL, 0}, CKK_RSA, RSA_BYTES, 1, false},
};

struct direction {
    CK_C_EncryptInit init;
    CK_C_Encrypt whole;
    CK_C_EncryptUpdate update;
    CK_C_EncryptFinal final;
};

static struct direction encrypting, decrypting;

/* Sets *length to that of the output so far, also after a failure. */
static CK_RV run(const struct direction *direction, CK_MECHANISM mechanism, CK_OBJECT_HANDLE key, bool in_parts, CK_BYTE *in, CK_ULONG size, CK_BYTE *out, CK_ULONG *length) {
    CK_ULONG capacity = size + RSA_BYTES, room = capacity;
    CK_RV rv = CKR_OK;
    *length = 0;
    OK(direction->init(session, &mechanism, key));
    for (CK_ULONG at = 0; in_parts && rv == CKR_OK && at < size; at += PART_BYTES) {
        rv = direction->update(session, in + at, size - at < PART_BYTES ? size - at : PART_BYTES, out + *length, &room);
        *length += rv == CKR_OK ? room : 0;
        room = capacity - *length;
    }
    if (rv == CKR_OK) {
        rv = in_parts ? direction->final(session, out + *length, &room) : direction->whole(session, in, size, out, &room);
    }
    *length += rv == CKR_OK ? room : 0;
    return rv;
}

static void round_trip(const struct cipher *cipher, struct keys keys, CK_ULONG size) {
    ccm.ulDataLen = size;
    for (int in_parts = 0; in_parts <= cipher->has_parts; in_parts++) {
        CK_ULONG sealed_size, opened_size;
        trying(cipher->mechanism.mechanism, size);
        OK(run(&encrypting, cipher->mechanism, keys.forward, in_parts, plain, size, sealed, &sealed_size));
        OK(run(&decrypting, cipher->mechanism, keys.reverse, in_parts, sealed, sealed_size, opened, &opened_size));
        SAME(opened_size, size);
        SAME(memcmp(opened, plain, size), 0);
    }
}

static void try_cipher(const struct cipher *cipher) {
    /* Around the sizes at which the library or the node changes its method. */
    static const CK_ULONG sizes[] = {MIB - sizeof aad - 32, MIB, CH_MAX_OUTPUT_BYTES, CH_MAX_OUTPUT_BYTES + 1, 5 * 256 * 1024UL - 5, 2 * MIB};
    struct keys keys = cipher_keys(cipher->key);
    if (cipher->largest == UNBOUNDED) {
        for (size_t i = 0; i < COUNT(sizes); i++) {
            round_trip(cipher, keys, sizes[i] / cipher->step * cipher->step);
        }
        return;
    }
    round_trip(cipher, keys, cipher->largest);
    CK_ULONG length, size = cipher->largest + cipher->step;
    trying(cipher->mechanism.mechanism, size);
    ccm.ulDataLen = size;
    for (int in_parts = 0; in_parts <= cipher->has_parts; in_parts++) {
        SAME(run(&encrypting, cipher->mechanism, keys.forward, in_parts, plain, size, sealed, &length), CKR_DATA_LEN_RANGE);
        SAME(length, 0);
    }
}

static void try_ciphers(void) {
    CK_MECHANISM_TYPE types[CH_MAX_MECHANISMS];
    CK_ULONG count = COUNT(types);
    OK(p11->C_GetMechanismList(0, types, &count));
    for (CK_ULONG i = 0; i < count; i++) {
        CK_MECHANISM_INFO info;
        bool is_in_table = false;
        OK(p11->C_GetMechanismInfo(0, types[i], &info));
        for (size_t row = 0; row < COUNT(ciphers); row++) {
            if (ciphers[row].mechanism.mechanism == types[i]) {
                try_cipher(&ciphers[row]);
                is_in_table = true;
            }
        }
        trying(types[i], 0);
        SAME(is_in_table, (info.flags & CKF_ENCRYPT) != 0);
    }
}

static void try_huge(void) {
    struct cipher cipher = {{CKM_AES_GCM, &gcm, sizeof gcm}, CKK_AES, UNBOUNDED, 1, false};
    round_trip(&cipher, cipher_keys(CKK_AES), HUGE_BYTES);
}

/* A change anywhere in a long ciphertext is noticed, and the application gets none of the plaintext. */
static void try_forgeries(void) {
    CK_MECHANISM mechanism = {CKM_AES_GCM, &gcm, sizeof gcm};
    CK_OBJECT_HANDLE key = cipher_keys(CKK_AES).forward;
    CK_ULONG size = 2 * MIB + 3, sealed_size, length;
    OK(run(&encrypting, mechanism, key, false, plain, size, sealed, &sealed_size));
    CK_BYTE *places[] = {sealed, sealed + size - 1, sealed + sealed_size - 1, aad};
    for (size_t i = 0; i < 2 * COUNT(places); i++) {
        trying(CKM_AES_GCM, size);
        *places[i / 2] ^= 1;
        SAME(run(&decrypting, mechanism, key, i % 2 == 1, sealed, sealed_size, opened, &length), CKR_ENCRYPTED_DATA_INVALID);
        *places[i / 2] ^= 1;
        SAME(length, 0);
        SAME(opened[0] == 0 && memcmp(opened, opened + 1, size - 1) == 0, true);
    }
}

/* ---- message-based functions ---- */

static void try_message(CK_OBJECT_HANDLE key, CK_GENERATOR_FUNCTION generator, CK_ULONG size) {
    CK_MECHANISM mechanism = {CKM_AES_GCM, NULL, 0};
    CK_BYTE tag[TAG_BYTES];
    CK_GCM_MESSAGE_PARAMS message = {iv, 12, 0, generator, tag, 128};
    CK_ULONG length = size, half = size / 2;
    trying(CKM_AES_GCM, size);
    OK(p11->C_MessageEncryptInit(session, &mechanism, key));
    OK(p11->C_EncryptMessage(session, &message, sizeof message, aad, sizeof aad, plain, size, sealed, &length));
    OK(p11->C_MessageEncryptFinal(session));
    OK(p11->C_MessageDecryptInit(session, &mechanism, key));
    OK(p11->C_DecryptMessage(session, &message, sizeof message, aad, sizeof aad, sealed, size, opened, &length));
    SAME(length == size && memcmp(opened, plain, size) == 0, true);
    trying(CKM_AES_GCM, size);
    OK(p11->C_DecryptMessageBegin(session, &message, sizeof message, aad, sizeof aad));
    OK(p11->C_DecryptMessageNext(session, &message, sizeof message, sealed, half, opened, &length, 0));
    SAME(length, 0);
    length = size;
    OK(p11->C_DecryptMessageNext(session, &message, sizeof message, sealed + half, size - half, opened, &length, CKF_END_OF_MESSAGE));
    SAME(length == size && memcmp(opened, plain, size) == 0, true);
    tag[0] ^= 1;
    SAME(p11->C_DecryptMessage(session, &message, sizeof message, aad, sizeof aad, sealed, size, opened, &length), CKR_AEAD_DECRYPT_FAILED);
    OK(p11->C_MessageDecryptFinal(session));
}

static void try_messages(void) {
    CK_OBJECT_HANDLE key = cipher_keys(CKK_AES).forward;
    try_message(key, CKG_GENERATE_RANDOM, CH_MAX_DATA_BYTES - CH_MAX_PARAMETER_BYTES); /* the last with the node's IV */
    try_message(key, CKG_GENERATE_RANDOM, CH_MAX_DATA_BYTES - CH_MAX_PARAMETER_BYTES + 1);
    try_message(key, CKG_GENERATE, 2 * MIB + 1);
}

/* ---- keys ---- */

#define LARGEST_KEY_BYTES 512

static void try_wrapping(void) {
    CK_MECHANISM mechanisms[] = {
        {CKM_AES_KEY_WRAP, NULL, 0}, {CKM_AES_KEY_WRAP_KWP, NULL, 0}, {CKM_AES_KEY_WRAP_PKCS7, NULL, 0}, {CKM_AES_CBC, iv, 16},
        {CKM_AES_CBC_PAD, iv, 16}, {CKM_AES_GCM, &gcm, sizeof gcm}, {CKM_AES_CCM, &ccm, sizeof ccm},
    };
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_KEY_TYPE type = CKK_GENERIC_SECRET;
    CK_ATTRIBUTE template[] = {
        {CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type},
        {CKA_SENSITIVE, &no, sizeof no}, {CKA_EXTRACTABLE, &yes, sizeof yes},
        {CKA_VALUE, plain, LARGEST_KEY_BYTES + 1},
    };
    CK_OBJECT_HANDLE wrapping = secret_key(CKK_AES, 32, CKA_WRAP, CKA_UNWRAP), unwrapped;
    CK_OBJECT_HANDLE key = secret_key(type, LARGEST_KEY_BYTES, CKA_SIGN, CKA_VERIFY);
    SAME(p11->C_CreateObject(session, template, COUNT(template), &unwrapped), CKR_ATTRIBUTE_VALUE_INVALID);
    for (size_t i = 0; i < COUNT(mechanisms); i++) {
        CK_ULONG length = MIB;
        CK_ATTRIBUTE value = {CKA_VALUE, opened, MIB};
        trying(mechanisms[i].mechanism, LARGEST_KEY_BYTES);
        OK(p11->C_WrapKey(session, &mechanisms[i], wrapping, key, sealed, &length));
        OK(p11->C_UnwrapKey(session, &mechanisms[i], wrapping, sealed, length, template, COUNT(template) - 1, &unwrapped));
        OK(p11->C_GetAttributeValue(session, unwrapped, &value, 1));
        SAME(value.ulValueLen == LARGEST_KEY_BYTES && memcmp(opened, plain, LARGEST_KEY_BYTES) == 0, true);
    }
}

/* ---- signatures ---- */

static void try_signature(CK_MECHANISM mechanism, struct keys keys) {
    for (CK_ULONG size = MIB; size <= 2 * MIB; size += MIB) {
        CK_ULONG length = CH_MAX_SIGNATURE_BYTES;
        trying(mechanism.mechanism, size);
        OK(p11->C_SignInit(session, &mechanism, keys.forward));
        OK(p11->C_Sign(session, plain, size, sealed, &length));
        OK(p11->C_VerifyInit(session, &mechanism, keys.reverse));
        OK(p11->C_Verify(session, plain, size, sealed, length));
    }
}

static struct keys signing_pair(CK_MECHANISM_TYPE type, CK_ATTRIBUTE parameter) {
    CK_MECHANISM generate = {type, NULL, 0};
    CK_ATTRIBUTE public[] = {parameter, {CKA_VERIFY, &yes, sizeof yes}};
    CK_ATTRIBUTE private[] = {{CKA_SIGN, &yes, sizeof yes}};
    struct keys keys;
    OK(p11->C_GenerateKeyPair(session, &generate, public, COUNT(public), private, COUNT(private), &keys.reverse, &keys.forward));
    return keys;
}

/* The mechanisms that need the whole message, and one that does not. */
static void try_signatures(void) {
    CK_BYTE ed25519[] = {0x06, 0x03, 0x2B, 0x65, 0x70};
    CK_ULONG ml_dsa = CKP_ML_DSA_87;
    CK_OBJECT_HANDLE aes = secret_key(CKK_AES, 32, CKA_SIGN, CKA_VERIFY);
    try_signature((CK_MECHANISM){CKM_AES_CMAC, NULL, 0}, (struct keys){aes, aes});
    try_signature((CK_MECHANISM){CKM_AES_GMAC, iv, 12}, (struct keys){aes, aes});
    try_signature((CK_MECHANISM){CKM_EDDSA, NULL, 0}, signing_pair(CKM_EC_EDWARDS_KEY_PAIR_GEN, (CK_ATTRIBUTE){CKA_EC_PARAMS, ed25519, sizeof ed25519}));
    try_signature((CK_MECHANISM){CKM_ML_DSA, NULL, 0}, signing_pair(CKM_ML_DSA_KEY_PAIR_GEN, (CK_ATTRIBUTE){CKA_PARAMETER_SET, &ml_dsa, sizeof ml_dsa}));
}

static void load(const char *module) {
    CK_C_GetInterface get = NULL;
    CK_INTERFACE *interface = NULL;
    CK_VERSION version = {3, 2};
    void *library = dlopen(module, RTLD_NOW | RTLD_LOCAL);
    void *symbol = library == NULL ? NULL : dlsym(library, "C_GetInterface");
    memcpy(&get, &symbol, sizeof get);
    if (get == NULL) {
        printf("%s\n", dlerror());
        exit(2);
    }
    OK(get(NULL, &version, &interface, 0));
    p11 = interface->pFunctionList;
    encrypting = (struct direction){p11->C_EncryptInit, p11->C_Encrypt, p11->C_EncryptUpdate, p11->C_EncryptFinal};
    decrypting = (struct direction){p11->C_DecryptInit, p11->C_Decrypt, p11->C_DecryptUpdate, p11->C_DecryptFinal};
}

static const struct {
    const char *name;
    void (*run)(void);
    size_t bytes;
} trials[] = {
    {"ciphers", try_ciphers, 3 * MIB}, {"messages", try_messages, 3 * MIB}, {"forgeries", try_forgeries, 3 * MIB},
    {"wrapping", try_wrapping, MIB}, {"signatures", try_signatures, 3 * MIB}, {"huge", try_huge, HUGE_BYTES + MIB},
};

int main(int count, char **arguments) {
    CK_UTF8CHAR pin[] = "1234";
    size_t chosen = 0;
    while (count == 3 && chosen < COUNT(trials) && strcmp(trials[chosen].name, arguments[2]) != 0) {
        chosen++;
    }
    if (count != 3 || chosen == COUNT(trials)) {
        return 2;
    }
    plain = malloc(trials[chosen].bytes);
    sealed = malloc(trials[chosen].bytes);
    opened = malloc(trials[chosen].bytes);
    if (plain == NULL || sealed == NULL || opened == NULL) {
        return 2;
    }
    for (size_t i = 0; i < trials[chosen].bytes; i++) {
        plain[i] = (CK_BYTE)(i % 251 + 1);
    }
    load(arguments[1]);
    OK(p11->C_Initialize(NULL));
    OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session));
    OK(p11->C_Login(session, CKU_USER, pin, 4));
    trials[chosen].run();
    OK(p11->C_Finalize(NULL));
    return 0;
}
