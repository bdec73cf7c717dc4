#include "workloads.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "tool.h"

#define CALL(job, function, ...) check((job)->p11->function(__VA_ARGS__), #function)
#define COUNT(array) (sizeof(array) / sizeof *(array))
#define ATTRIBUTE(type, variable) {type, &(variable), sizeof(variable)}

static CK_BBOOL yes = CK_TRUE;
static CK_BBOOL no = CK_FALSE;
static CK_OBJECT_CLASS secret_key = CKO_SECRET_KEY;
static CK_KEY_TYPE aes = CKK_AES;
static CK_KEY_TYPE generic_secret = CKK_GENERIC_SECRET;
static CK_ULONG key_bytes = 32;
static CK_ULONG rsa_bits = 2048;
static CK_BYTE p256_oid[] = {0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07};
static CK_BYTE ed25519_oid[] = {0x06, 0x03, 0x2b, 0x65, 0x70};
static CK_BYTE input[MAX_INPUT_BYTES] = {1};
static _Thread_local CK_BYTE output[MAX_INPUT_BYTES + MAX_OVERHEAD_BYTES];

/* ---- calls without keys ---- */

CK_SESSION_HANDLE open_session(const struct job *job) {
    CK_SESSION_HANDLE session;
    CALL(job, C_OpenSession, job->slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session);
    return session;
}

static void open_and_close(struct job *job) {
    CALL(job, C_CloseSession, open_session(job));
}

static void get_session_info(struct job *job) {
    CK_SESSION_INFO info;
    CALL(job, C_GetSessionInfo, job->session, &info);
}

static void get_token_info(struct job *job) {
    CK_TOKEN_INFO info;
    CALL(job, C_GetTokenInfo, job->slot, &info);
}

static void generate_random(struct job *job) {
    CALL(job, C_GenerateRandom, job->session, output, job->size);
}

static void digest(struct job *job) {
    CK_ULONG size = sizeof output;
    CALL(job, C_DigestInit, job->session, &(CK_MECHANISM){.mechanism = CKM_SHA256});
    CALL(job, C_Digest, job->session, input, job->size, output, &size);
}

/* ---- key pairs ---- */

static void generate_pair(struct job *job, CK_MECHANISM_TYPE mechanism, CK_ATTRIBUTE parameter, CK_BBOOL on_token) {
    char label[24];
    CK_ULONG label_size = (CK_ULONG)snprintf(label, sizeof label, "pair %016llx", (unsigned long long)job->serial);
    CK_ATTRIBUTE public_template[] = {parameter, ATTRIBUTE(CKA_TOKEN, on_token), ATTRIBUTE(CKA_VERIFY, yes),
                                      ATTRIBUTE(CKA_ID, job->serial), {CKA_LABEL, label, label_size}};
    CK_ATTRIBUTE private_template[] = {ATTRIBUTE(CKA_TOKEN, on_token), ATTRIBUTE(CKA_PRIVATE, yes),
                                       ATTRIBUTE(CKA_SENSITIVE, yes),  ATTRIBUTE(CKA_SIGN, yes),
                                       ATTRIBUTE(CKA_ID, job->serial), {CKA_LABEL, label, label_size}};
    CALL(job, C_GenerateKeyPair, job->session, &(CK_MECHANISM){.mechanism = mechanism}, public_template,
         COUNT(public_template), private_template, COUNT(private_template), &job->public_key, &job->key);
}

static void generate_p256_pair(struct job *job, CK_BBOOL on_token) {
    generate_pair(job, CKM_EC_KEY_PAIR_GEN, (CK_ATTRIBUTE)ATTRIBUTE(CKA_EC_PARAMS, p256_oid), on_token);
}

static void generate_p256(struct job *job) {
    generate_p256_pair(job, CK_FALSE);
}

static void generate_ed25519(struct job *job) {
    generate_pair(job, CKM_EC_EDWARDS_KEY_PAIR_GEN, (CK_ATTRIBUTE)ATTRIBUTE(CKA_EC_PARAMS, ed25519_oid), CK_FALSE);
}

static void generate_rsa(struct job *job) {
    generate_pair(job, CKM_RSA_PKCS_KEY_PAIR_GEN, (CK_ATTRIBUTE)ATTRIBUTE(CKA_MODULUS_BITS, rsa_bits), CK_FALSE);
}

static void destroy_pair(struct job *job) {
    CALL(job, C_DestroyObject, job->session, job->key);
    CALL(job, C_DestroyObject, job->session, job->public_key);
}

static void generate_and_destroy_p256(struct job *job) {
    generate_p256(job);
    destroy_pair(job);
}

static void generate_and_destroy_rsa(struct job *job) {
    generate_rsa(job);
    destroy_pair(job);
}

static void generate_and_destroy_on_token(struct job *job) {
    generate_p256_pair(job, CK_TRUE);
    destroy_pair(job);
}

static void generate_on_token(struct job *job) {
    generate_p256_pair(job, CK_TRUE);
    job->token_objects = reallocarray(job->token_objects, job->token_object_count + 2, sizeof *job->token_objects);
    if (job->token_objects == NULL) {
        stop("out of memory");
    }
    job->token_objects[job->token_object_count++] = job->key;
    job->token_objects[job->token_object_count++] = job->public_key;
}

void destroy_token_objects(struct job *job) {
    while (job->token_object_count > 0) {
        CALL(job, C_DestroyObject, job->session, job->token_objects[--job->token_object_count]);
    }
    free(job->token_objects);
    job->token_objects = NULL;
}

static void get_attributes(struct job *job) {
    CK_KEY_TYPE type;
    uint64_t id;
    CK_ATTRIBUTE wanted[] = {ATTRIBUTE(CKA_KEY_TYPE, type), ATTRIBUTE(CKA_ID, id)};
    CALL(job, C_GetAttributeValue, job->session, job->key, wanted, COUNT(wanted));
}

/* ---- signatures ---- */

static void sign(struct job *job, CK_MECHANISM_TYPE mechanism) {
    job->prepared_size = sizeof job->prepared;
    CALL(job, C_SignInit, job->session, &(CK_MECHANISM){.mechanism = mechanism}, job->key);
    CALL(job, C_Sign, job->session, input, job->size, job->prepared, &job->prepared_size);
}

static void sign_ecdsa(struct job *job) {
    sign(job, CKM_ECDSA);
}

static void sign_ecdsa_and_rest(struct job *job) {
    sign_ecdsa(job);
    nanosleep(&(struct timespec){.tv_nsec = 2000000}, NULL);
}

static void sign_eddsa(struct job *job) {
    sign(job, CKM_EDDSA);
}

static void sign_rsa(struct job *job) {
    sign(job, CKM_RSA_PKCS);
}

static void sign_hmac(struct job *job) {
    sign(job, CKM_SHA256_HMAC);
}

static void prepare_signature(struct job *job) {
    generate_p256(job);
    sign_ecdsa(job);
}

static void verify_ecdsa(struct job *job) {
    CALL(job, C_VerifyInit, job->session, &(CK_MECHANISM){.mechanism = CKM_ECDSA}, job->public_key);
    CALL(job, C_Verify, job->session, input, job->size, job->prepared, job->prepared_size);
}

/* ---- secret keys ---- */

/* Generates a session key with two uses and no other: the key policy lets only such a key wrap sensitive keys. */
static CK_OBJECT_HANDLE generate_secret(const struct job *job, CK_MECHANISM_TYPE mechanism, CK_ATTRIBUTE_TYPE use,
                                        CK_ATTRIBUTE_TYPE second_use) {
    static const CK_ATTRIBUTE_TYPE uses[] = {CKA_ENCRYPT, CKA_DECRYPT, CKA_SIGN, CKA_VERIFY, CKA_WRAP, CKA_UNWRAP, CKA_DERIVE};
    CK_BBOOL extractable = use == CKA_ENCRYPT;
    CK_ATTRIBUTE template[5 + COUNT(uses)] = {ATTRIBUTE(CKA_TOKEN, no), ATTRIBUTE(CKA_PRIVATE, yes),
                                              ATTRIBUTE(CKA_SENSITIVE, yes), ATTRIBUTE(CKA_EXTRACTABLE, extractable),
                                              ATTRIBUTE(CKA_VALUE_LEN, key_bytes)};
    for (size_t i = 0; i < COUNT(uses); i++) {
        template[5 + i] = (CK_ATTRIBUTE){uses[i], uses[i] == use || uses[i] == second_use ? &yes : &no, sizeof yes};
    }
    CK_OBJECT_HANDLE key;
    CALL(job, C_GenerateKey, job->session, &(CK_MECHANISM){.mechanism = mechanism}, template, COUNT(template), &key);
    return key;
}

static void generate_hmac_key(struct job *job) {
    job->key = generate_secret(job, CKM_GENERIC_SECRET_KEY_GEN, CKA_SIGN, CKA_VERIFY);
}

static void generate_data_key(struct job *job) {
    job->key = generate_secret(job, CKM_AES_KEY_GEN, CKA_ENCRYPT, CKA_DECRYPT);
}

static void generate_base_key(struct job *job) {
    job->key = generate_secret(job, CKM_AES_KEY_GEN, CKA_DERIVE, CKA_DERIVE);
}

static void prepare_wrapped_key(struct job *job) {
    CK_OBJECT_HANDLE data_key = generate_secret(job, CKM_AES_KEY_GEN, CKA_ENCRYPT, CKA_DECRYPT);
    job->key = generate_secret(job, CKM_AES_KEY_GEN, CKA_WRAP, CKA_UNWRAP);
    job->prepared_size = sizeof job->prepared;
    CALL(job, C_WrapKey, job->session, &(CK_MECHANISM){.mechanism = CKM_AES_KEY_WRAP}, job->key, data_key, job->prepared,
         &job->prepared_size);
    CALL(job, C_DestroyObject, job->session, data_key);
}

static void encrypt_with(const struct job *job, CK_OBJECT_HANDLE key) {
    CK_BYTE iv[12] = {0};
    memcpy(iv, &job->serial, sizeof job->serial);
    CK_GCM_PARAMS gcm = {.pIv = iv, .ulIvLen = sizeof iv, .ulIvBits = 8 * sizeof iv, .ulTagBits = 128};
    CK_ULONG size = sizeof output;
    CALL(job, C_EncryptInit, job->session, &(CK_MECHANISM){CKM_AES_GCM, &gcm, sizeof gcm}, key);
    CALL(job, C_Encrypt, job->session, input, job->size, output, &size);
}

static void encrypt_gcm(struct job *job) {
    encrypt_with(job, job->key);
}

/* CKA_VALUE_LEN is last, because an unwrapping template must not have it. */
static CK_ATTRIBUTE single_use_key[] = {ATTRIBUTE(CKA_CLASS, secret_key), ATTRIBUTE(CKA_KEY_TYPE, aes),
                                        ATTRIBUTE(CKA_TOKEN, no),         ATTRIBUTE(CKA_PRIVATE, yes),
                                        ATTRIBUTE(CKA_SENSITIVE, yes),    ATTRIBUTE(CKA_ENCRYPT, yes),
                                        ATTRIBUTE(CKA_VALUE_LEN, key_bytes)};

static void unwrap_and_use(struct job *job) {
    CK_OBJECT_HANDLE key;
    CALL(job, C_UnwrapKey, job->session, &(CK_MECHANISM){.mechanism = CKM_AES_KEY_WRAP}, job->key, job->prepared,
         job->prepared_size, single_use_key, COUNT(single_use_key) - 1, &key);
    encrypt_with(job, key);
    CALL(job, C_DestroyObject, job->session, key);
}

static void derive_and_use(struct job *job) {
    uint64_t blocks[4] = {job->serial, 0, job->serial, 1};
    CK_KEY_DERIVATION_STRING_DATA data = {(CK_BYTE *)blocks, sizeof blocks};
    CK_OBJECT_HANDLE key;
    CALL(job, C_DeriveKey, job->session, &(CK_MECHANISM){CKM_AES_ECB_ENCRYPT_DATA, &data, sizeof data}, job->key,
         single_use_key, COUNT(single_use_key), &key);
    encrypt_with(job, key);
    CALL(job, C_DestroyObject, job->session, key);
}

/* ---- searches ---- */

static CK_ATTRIBUTE numbered_name(CK_ATTRIBUTE_TYPE type, char text[32], unsigned long number) {
    return (CK_ATTRIBUTE){type, text, (CK_ULONG)snprintf(text, 32, "key %lu", number)};
}

void create_numbered_key(const struct job *job, unsigned long number) {
    char text[32] = "";
    CK_ATTRIBUTE template[] = {ATTRIBUTE(CKA_CLASS, secret_key), ATTRIBUTE(CKA_KEY_TYPE, generic_secret),
                               ATTRIBUTE(CKA_TOKEN, yes),        ATTRIBUTE(CKA_PRIVATE, yes),
                               ATTRIBUTE(CKA_SIGN, yes),         numbered_name(CKA_ID, text, number),
                               ATTRIBUTE(CKA_VALUE, text),       numbered_name(CKA_LABEL, text, number)};
    CK_OBJECT_HANDLE key;
    CALL(job, C_CreateObject, job->session, template, COUNT(template), &key);
}

/* Counts the secret keys with this attribute. A batch that is not full is the last one. */
static CK_ULONG count_secret_keys(const struct job *job, CK_ATTRIBUTE attribute) {
    CK_ATTRIBUTE template[] = {ATTRIBUTE(CKA_CLASS, secret_key), attribute};
    CK_OBJECT_HANDLE batch[256];
    CK_ULONG found;
    CK_ULONG total = 0;
    CALL(job, C_FindObjectsInit, job->session, template, COUNT(template));
    do {
        CALL(job, C_FindObjects, job->session, batch, COUNT(batch), &found);
        total += found;
    } while (found == COUNT(batch));
    CALL(job, C_FindObjectsFinal, job->session);
    return total;
}

CK_ULONG count_keys_numbered(const struct job *job, unsigned long number) {
    char text[32];
    return count_secret_keys(job, numbered_name(CKA_LABEL, text, number));
}

CK_ULONG count_numbered_keys(const struct job *job) {
    return count_secret_keys(job, (CK_ATTRIBUTE)ATTRIBUTE(CKA_KEY_TYPE, generic_secret));
}

static void find_by_label(struct job *job) {
    /* Fibonacci hashing spreads consecutive serial numbers over all keys. */
    unsigned long number = (unsigned long)((job->serial * 0x9e3779b97f4a7c15u) >> 32) % job->size;
    CK_ULONG found = count_keys_numbered(job, number);
    if (found != 1) {
        stop("found %lu keys with the label \"key %lu\" instead of one; has the token been filled?", found, number);
    }
}

/* Steps of a prime above the number of keys reach every key before any is repeated, so that no cache helps. */
static void find_next(const struct job *job, CK_ATTRIBUTE_TYPE type) {
    char text[32];
    CK_ULONG found = count_secret_keys(job, numbered_name(type, text, job->serial % job->size * 15485863 % job->size));
    if (found != 1) {
        stop("found %lu keys named \"%s\" instead of one; has the token been filled?", found, text);
    }
}

static void find_next_label(struct job *job) {
    find_next(job, CKA_LABEL);
}

static void find_next_id(struct job *job) {
    find_next(job, CKA_ID);
}

const struct workload workloads[] = {
    {"sessinfo", "C_GetSessionInfo, a round trip without work", NULL, get_session_info},
    {"tokeninfo", "C_GetTokenInfo", NULL, get_token_info},
    {"opensess", "open and close a session", NULL, open_and_close},
    {"random", "generate SIZE random bytes", NULL, generate_random},
    {"sha256", "SHA-256 of SIZE bytes", NULL, digest},
    {"hmac", "HMAC-SHA-256 of SIZE bytes", generate_hmac_key, sign_hmac},
    {"gcm", "encrypt SIZE bytes with AES-256-GCM", generate_data_key, encrypt_gcm},
    {"ecdsa", "sign with a P-256 session key", generate_p256, sign_ecdsa},
    {"token-ecdsa", "sign with a P-256 token key", generate_on_token, sign_ecdsa},
    {"paced-ecdsa", "the same and a rest of 2 ms, to observe pauses with little load", generate_on_token, sign_ecdsa_and_rest},
    {"verify", "verify a P-256 signature", prepare_signature, verify_ecdsa},
    {"ed25519", "sign SIZE bytes with Ed25519", generate_ed25519, sign_eddsa},
    {"rsa", "sign with RSA-2048 (PKCS#1 v1.5)", generate_rsa, sign_rsa},
    {"getattr", "read two attributes of a key", generate_p256, get_attributes},
    {"ecgen", "generate and destroy a P-256 session key pair", NULL, generate_and_destroy_p256},
    {"rsagen", "generate and destroy an RSA-2048 session key pair", NULL, generate_and_destroy_rsa},
    {"unwrap", "unwrap the same AES session key, use it once with GCM, destroy it", prepare_wrapped_key, unwrap_and_use},
    {"derive", "derive a new AES session key, use it once with GCM, destroy it", generate_base_key, derive_and_use},
    {"token-ecgen", "generate and destroy a P-256 token key pair", NULL, generate_and_destroy_on_token},
    {"durable", "generate a P-256 token key pair; it is destroyed after the measurement", NULL, generate_on_token},
    {"find", "search by label for a random one of the first SIZE keys that \"fill\" created", NULL, find_by_label},
    {"find-label", "search by label for each of these keys in turn", NULL, find_next_label},
    {"find-id", "the same by ID", NULL, find_next_id},
    {NULL, NULL, NULL, NULL},
};
