/* Numbers, handles and structures whose size depends on the platform. All keys here are session objects. */
#include <stdint.h>
#include <string.h>

#include "conformance.h"

static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_OBJECT_CLASS secret_class = CKO_SECRET_KEY;
static CK_KEY_TYPE generic_type = CKK_GENERIC_SECRET, aes_type = CKK_AES;
static CK_ULONG key_bytes = 32;
static CK_MECHANISM aes_generation = {CKM_AES_KEY_GEN, NULL, 0};
static CK_BYTE other_value[48] = "the value of a key that is named in a parameter";
static CK_ATTRIBUTE readable[] = {FIELD(CKA_CLASS, secret_class), FIELD(CKA_KEY_TYPE, generic_type), FIELD(CKA_SENSITIVE, no), FIELD(CKA_EXTRACTABLE, yes),
    FIELD(CKA_VALUE_LEN, key_bytes)};

static CK_OBJECT_HANDLE secret_with(CK_SESSION_HANDLE s, CK_BYTE *value, CK_ULONG size) {
    CK_ATTRIBUTE template[] = {readable[0], readable[1], readable[2], readable[3], FIELD(CKA_DERIVE, yes), {CKA_VALUE, value, size}};
    CK_OBJECT_HANDLE key = 0;
    OK(C_CreateObject, s, template, COUNT(template), &key);
    return key;
}

static bool have_one_value(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE one, CK_OBJECT_HANDLE other) {
    CK_BYTE values[2][32] = {{1}, {2}};
    OK(C_GetAttributeValue, s, one, &(CK_ATTRIBUTE)FIELD(CKA_VALUE, values[0]), 1);
    OK(C_GetAttributeValue, s, other, &(CK_ATTRIBUTE)FIELD(CKA_VALUE, values[1]), 1);
    return memcmp(values[0], values[1], sizeof values[0]) == 0;
}

static CK_OBJECT_HANDLE derived(CK_SESSION_HANDLE s, CK_MECHANISM mechanism, CK_OBJECT_HANDLE base) {
    CK_OBJECT_HANDLE key = 0;
    OK(C_DeriveKey, s, &mechanism, base, readable, COUNT(readable), &key);
    return key;
}

/* Naming a key in a parameter gives the same result as passing its value. */
static void resolves_handles_in_parameters(CK_SESSION_HANDLE s) {
    CK_BYTE value[32] = {7};
    CK_OBJECT_HANDLE base = secret_with(s, value, sizeof value), other = secret_with(s, other_value, sizeof other_value);
    CK_HKDF_PARAMS by_key = {CK_TRUE, CK_TRUE, CKM_SHA256, CKF_HKDF_SALT_KEY, NULL, 0, other, NULL, 0};
    CK_HKDF_PARAMS by_value = {CK_TRUE, CK_TRUE, CKM_SHA256, CKF_HKDF_SALT_DATA, other_value, sizeof other_value, 0, NULL, 0};
    HOLDS(have_one_value(s, derived(s, (CK_MECHANISM)FIELD(CKM_HKDF_DERIVE, by_key), base), derived(s, (CK_MECHANISM)FIELD(CKM_HKDF_DERIVE, by_value), base)));

    CK_SP800_108_COUNTER_FORMAT counter = {CK_FALSE, 8};
    CK_PRF_DATA_PARAM fields[] = {FIELD(CK_SP800_108_ITERATION_VARIABLE, counter), FIELD(CK_SP800_108_KEY_HANDLE, other)};
    CK_SP800_108_KDF_PARAMS kdf = {CKM_SHA256_HMAC, COUNT(fields), fields, 0, NULL};
    CK_OBJECT_HANDLE first = derived(s, (CK_MECHANISM)FIELD(CKM_SP800_108_COUNTER_KDF, kdf), base);
    fields[1] = (CK_PRF_DATA_PARAM)FIELD(CK_SP800_108_BYTE_ARRAY, other_value);
    HOLDS(have_one_value(s, first, derived(s, (CK_MECHANISM)FIELD(CKM_SP800_108_COUNTER_KDF, kdf), base)));
}

static void returns_handles_in_parameters(CK_SESSION_HANDLE s) {
    CK_BYTE random[32] = {1}, client_iv[4], server_iv[4];
    CK_SSL3_KEY_MAT_OUT keys = {0, 0, 0, 0, client_iv, server_iv};
    CK_TLS12_KEY_MAT_PARAMS parameters = {0, 128, 32, CK_FALSE, {random, sizeof random, random, sizeof random}, &keys, CKM_SHA256};
    CK_ATTRIBUTE template[] = {FIELD(CKA_CLASS, secret_class), FIELD(CKA_KEY_TYPE, aes_type)};
    OK(C_DeriveKey, s, &(CK_MECHANISM)FIELD(CKM_TLS12_KEY_AND_MAC_DERIVE, parameters), secret_with(s, other_value, sizeof other_value), template, COUNT(template), NULL);
    OK(C_DestroyObject, s, keys.hClientMacSecret); /* a placeholder */
    OK(C_DestroyObject, s, keys.hClientKey);
    OK(C_DestroyObject, s, keys.hServerKey);
    IS(CKR_OBJECT_HANDLE_INVALID, C_DestroyObject, s, keys.hServerKey);
}

static void reads_both_forms_of_older_structures(CK_SESSION_HANDLE s) {
    CK_ULONG length = 8;
    CK_PKCS5_PBKD2_PARAMS former = {CKZ_SALT_SPECIFIED, "some salt", 9, 2048, CKP_PKCS5_PBKD2_HMAC_SHA256, NULL, 0, (CK_UTF8CHAR *)"password", &length};
    CK_PKCS5_PBKD2_PARAMS2 current = {CKZ_SALT_SPECIFIED, "some salt", 9, 2048, CKP_PKCS5_PBKD2_HMAC_SHA256, NULL, 0, (CK_UTF8CHAR *)"password", length};
    CK_OBJECT_HANDLE one = 0, other = 0;
    OK(C_GenerateKey, s, &(CK_MECHANISM)FIELD(CKM_PKCS5_PBKD2, former), readable, COUNT(readable), &one);
    OK(C_GenerateKey, s, &(CK_MECHANISM)FIELD(CKM_PKCS5_PBKD2, current), readable, COUNT(readable), &other);
    HOLDS(have_one_value(s, one, other));

    CK_BYTE iv[12] = {1}, sealed[20], plain[4];
#pragma pack(push, 1)
    struct { CK_BYTE *iv; CK_ULONG iv_size; CK_BYTE *aad; CK_ULONG aad_size; CK_ULONG tag_bits; } without_iv_bits = {iv, sizeof iv, iv, 3, 128};
#pragma pack(pop)
    CK_GCM_PARAMS gcm = {iv, sizeof iv, 96, iv, 3, 128};
    length = sizeof sealed;
    OK(C_EncryptInit, s, &(CK_MECHANISM)FIELD(CKM_AES_GCM, without_iv_bits), keys.aes);
    OK(C_Encrypt, s, iv, sizeof plain, sealed, &length);
    OK(C_DecryptInit, s, &(CK_MECHANISM)FIELD(CKM_AES_GCM, gcm), keys.aes);
    OK(C_Decrypt, s, sealed, sizeof sealed, plain, &(CK_ULONG){sizeof plain});
}

static void keeps_arrays_templates_and_times(CK_SESSION_HANDLE s) {
    CK_MECHANISM_TYPE allowed[] = {CKM_AES_KEY_WRAP, CKM_AES_GCM}, read_allowed[3] = {0};
    CK_ATTRIBUTE inner = FIELD(CKA_VALUE_LEN, key_bytes);
    uint64_t start = 1700000000000, read_start = 0;
    CK_ATTRIBUTE template[] = {inner, FIELD(CKA_WRAP, yes), FIELD(CKA_ALLOWED_MECHANISMS, allowed), FIELD(CKA_WRAP_TEMPLATE, inner), FIELD(CKA_VENDOR_START_TIME, start)};
    CK_OBJECT_HANDLE key = 0;
    OK(C_GenerateKey, s, &aes_generation, template, COUNT(template), &key);
    CK_ULONG read_bytes = 0;
    CK_ATTRIBUTE read_inner = FIELD(0, read_bytes);
    CK_ATTRIBUTE read[] = {FIELD(CKA_ALLOWED_MECHANISMS, read_allowed), FIELD(CKA_WRAP_TEMPLATE, read_inner), FIELD(CKA_VENDOR_START_TIME, read_start)};
    OK(C_GetAttributeValue, s, key, read, COUNT(read));
    HOLDS(read[0].ulValueLen == sizeof allowed && read_allowed[0] + read_allowed[1] == allowed[0] + allowed[1] && read_allowed[2] == 0);
    HOLDS(read_inner.type == CKA_VALUE_LEN && read_inner.ulValueLen == sizeof read_bytes && read_bytes == key_bytes);
    HOLDS(read_start == start);

    CK_MECHANISM_TYPE generation = 0;
    OK(C_GetAttributeValue, s, secret_with(s, other_value, sizeof other_value), &(CK_ATTRIBUTE)FIELD(CKA_KEY_GEN_MECHANISM, generation), 1);
    HOLDS(generation == CK_UNAVAILABLE_INFORMATION);
    CK_BYTE too_long[2 * sizeof(CK_ULONG)] = {32};
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_GenerateKey, s, &aes_generation, &(CK_ATTRIBUTE)FIELD(CKA_VALUE_LEN, too_long), 1, &key);
}

static CK_OBJECT_HANDLE found_by(CK_SESSION_HANDLE s, CK_ATTRIBUTE attribute) {
    CK_OBJECT_HANDLE object = 0;
    OK(C_FindObjectsInit, s, &attribute, 1);
    OK(C_FindObjects, s, &object, 1, &(CK_ULONG){0});
    OK(C_FindObjectsFinal, s);
    return object;
}

/* The cluster's handles of built-in objects have 64 bits, and those of session objects more than 32 from the 128th session. */
static void gives_each_object_one_handle(CK_SESSION_HANDLE s) {
    CK_OBJECT_CLASS profile = CKO_PROFILE, class = 0;
    OK(C_GetAttributeValue, s, found_by(s, (CK_ATTRIBUTE)FIELD(CKA_CLASS, profile)), &(CK_ATTRIBUTE)FIELD(CKA_CLASS, class), 1);
    HOLDS(class == profile);
    CK_SESSION_HANDLE owner = 0;
    for (unsigned i = 0; i < 128; i++) {
        OK(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &owner);
    }
    CK_ATTRIBUTE template[] = {{CKA_LABEL, "late", 4}, FIELD(CKA_VALUE_LEN, key_bytes)};
    CK_OBJECT_HANDLE key = 0, next = 0;
    OK(C_GenerateKey, owner, &aes_generation, template, COUNT(template), &key);
    HOLDS(found_by(s, template[0]) == key);
    OK(C_CloseSession, owner);
    OK(C_GenerateKey, s, &aes_generation, template, COUNT(template), &next);
    IS(CKR_OBJECT_HANDLE_INVALID, C_GetAttributeValue, s, key, &(CK_ATTRIBUTE)FIELD(CKA_CLASS, class), 1);
}

void test_widths(void) {
    CK_SESSION_HANDLE s = open_session();
    resolves_handles_in_parameters(s);
    returns_handles_in_parameters(s);
    reads_both_forms_of_older_structures(s);
    keeps_arrays_templates_and_times(s);
    gives_each_object_one_handle(s);
    OK(C_CloseAllSessions, slot);
}
