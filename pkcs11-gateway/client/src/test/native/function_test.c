/* Functions that build on others: two operations at once, saved states, messages, signatures given first. */
#include <signal.h>
#include <string.h>

#include "harness.h"

static CK_BYTE iv[16] = {1, 2, 3};

static const CK_BYTE text[] = "sixteen bytes ofsixteen bytes of plain text";
#define TEXT ((CK_BYTE *)text)
#define TEXT_SIZE (sizeof text - 1)

static void mac(CK_SESSION_HANDLE s, CK_BYTE *signature) {
    CK_MECHANISM hmac = {CKM_SHA256_HMAC, NULL, 0};
    CK_ULONG size = 32;
    OK(p11->C_SignInit(s, &hmac, SECRET_KEY));
    OK(p11->C_Sign(s, TEXT, TEXT_SIZE, signature, &size));
}

static void feeds_two_operations_with_one_call(void) {
    CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16}, sha = {CKM_SHA256, NULL, 0}, hmac = {CKM_SHA256_HMAC, NULL, 0};
    CK_BYTE sealed[100], plain[100], digest[32], again[32], signature[32], signed_again[32];
    CK_ULONG size = 1, got = sizeof plain, length = 32;
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    CHECK_RV(p11->C_DigestEncryptUpdate(s, TEXT, 32, sealed, &size), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_DigestInit(s, &sha));
    /* Only input whose output the application has received is digested. */
    OK(p11->C_DigestEncryptUpdate(s, TEXT, 32, NULL, &size));
    size = 1;
    CHECK_RV(p11->C_DigestEncryptUpdate(s, TEXT, 32, sealed, &size), CKR_BUFFER_TOO_SMALL);
    memcpy(sealed, text, 32);
    OK(p11->C_DigestEncryptUpdate(s, sealed, 32, sealed, &size)); /* in place */
    CHECK(size == 32);
    size = sizeof sealed - 32;
    OK(p11->C_EncryptFinal(s, sealed + 32, &size));
    OK(p11->C_DigestFinal(s, digest, &length));
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_Digest(s, TEXT, 32, again, &length));
    CHECK(memcmp(digest, again, 32) == 0);
    OK(p11->C_DecryptInit(s, &cbc, AES_KEY));
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_DecryptDigestUpdate(s, sealed, 48, plain, &got));
    CHECK(got == 32 && memcmp(plain, text, 32) == 0);
    OK(p11->C_DigestFinal(s, again, &length));
    CHECK(memcmp(digest, again, 32) == 0);
    OK(p11->C_DecryptInit(s, NULL, 0));
    mac(s, signature);
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    OK(p11->C_SignInit(s, &hmac, SECRET_KEY));
    size = sizeof sealed;
    OK(p11->C_SignEncryptUpdate(s, TEXT, TEXT_SIZE, sealed, &size));
    OK(p11->C_SignFinal(s, signed_again, &length));
    CHECK(memcmp(signature, signed_again, 32) == 0);
    OK(p11->C_Finalize(NULL));
}

static void goes_on_with_a_saved_state_elsewhere(void) {
    CK_MECHANISM sha = {CKM_SHA256, NULL, 0}, cbc = {CKM_AES_CBC_PAD, iv, 16};
    CK_BYTE state[1000], whole[100], parts[100], one[32], two[32];
    CK_ULONG size = 0, whole_size = sizeof whole, first = sizeof parts, last, length = 32;
    pid_t node = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL), other = open_session();
    CHECK_RV(p11->C_GetOperationState(s, NULL, &size), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    OK(p11->C_Encrypt(s, TEXT, TEXT_SIZE, whole, &whole_size));
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_Digest(s, TEXT, TEXT_SIZE, one, &length));
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    OK(p11->C_EncryptUpdate(s, TEXT, 20, parts, &first));
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_DigestUpdate(s, TEXT, 20));
    OK(p11->C_GetOperationState(s, NULL, &size));
    CK_ULONG small = size - 1;
    CHECK_RV(p11->C_GetOperationState(s, state, &small), CKR_BUFFER_TOO_SMALL);
    OK(p11->C_GetOperationState(s, state, &size));
    stop_node(node, SIGKILL);
    CHECK_RV(p11->C_SetOperationState(other, state, size, AES_KEY, SECRET_KEY), CKR_KEY_NOT_NEEDED);
    CHECK_RV(p11->C_SetOperationState(other, state, size, SECRET_KEY, 0), CKR_KEY_CHANGED);
    OK(p11->C_SetOperationState(other, state, size, AES_KEY, 0));
    last = sizeof parts - first;
    OK(p11->C_EncryptUpdate(other, TEXT + 20, TEXT_SIZE - 20, parts + first, &last));
    first += last;
    last = sizeof parts - first;
    OK(p11->C_EncryptFinal(other, parts + first, &last));
    CHECK(first + last == whole_size && memcmp(whole, parts, whole_size) == 0);
    OK(p11->C_DigestUpdate(other, TEXT + 20, TEXT_SIZE - 20));
    OK(p11->C_DigestFinal(other, two, &length));
    CHECK(memcmp(one, two, 32) == 0);
    for (CK_ULONG i = 0; i < size; i++) { /* corruption is detected at any position */
        state[i] ^= 0x10;
        CHECK_RV(p11->C_SetOperationState(other, state, size, 0, 0), CKR_SAVED_STATE_INVALID);
        CHECK_RV(p11->C_SetOperationState(other, state, i, 0, 0), CKR_SAVED_STATE_INVALID);
        state[i] ^= 0x10;
    }
    OK(p11->C_Finalize(NULL));
}

/* The fake's keys all have this value. */
static const CK_BYTE with_key[] = "before the value of any key and after";

static void digests_keys_wherever_it_goes_on(void) {
    CK_MECHANISM sha = {CKM_SHA256, NULL, 0};
    CK_BYTE whole[32], parts[32], state[500];
    CK_ULONG length = 32, size = sizeof state;
    pid_t node = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_Digest(s, (CK_BYTE *)with_key, sizeof with_key - 1, whole, &length));
    OK(p11->C_DigestInit(s, &sha));
    CHECK_RV(p11->C_DigestKey(s, RSA_KEY), CKR_KEY_INDIGESTIBLE);
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_DigestUpdate(s, (CK_BYTE *)with_key, 7));
    OK(p11->C_DigestKey(s, SECRET_KEY));
    OK(p11->C_DigestUpdate(s, (CK_BYTE *)with_key + 27, 5));
    OK(p11->C_GetOperationState(s, state, &size));
    stop_node(node, SIGKILL); /* and everything is fed to the other one, in the same order */
    OK(p11->C_DigestUpdate(s, (CK_BYTE *)with_key + 32, 5));
    OK(p11->C_DigestFinal(s, parts, &length));
    CHECK(memcmp(whole, parts, 32) == 0);
    OK(p11->C_SetOperationState(s, state, size, 0, 0));
    OK(p11->C_DigestUpdate(s, (CK_BYTE *)with_key + 32, 5));
    OK(p11->C_DigestFinal(s, parts, &length));
    CHECK(memcmp(whole, parts, 32) == 0);
    OK(p11->C_Finalize(NULL));
}

static void verifies_a_signature_that_is_given_first(void) {
    CK_MECHANISM hmac = {CKM_SHA256_HMAC, NULL, 0};
    CK_BYTE signature[32];
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    mac(s, signature);
    OK(p11->C_VerifySignatureInit(s, &hmac, SECRET_KEY, signature, 32));
    CHECK_RV(p11->C_VerifyInit(s, &hmac, SECRET_KEY), CKR_OPERATION_ACTIVE);
    CHECK_RV(p11->C_Verify(s, TEXT, TEXT_SIZE, signature, 32), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_VerifySignature(s, TEXT, TEXT_SIZE));
    CHECK_RV(p11->C_VerifySignature(s, TEXT, TEXT_SIZE), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_VerifySignatureInit(s, &hmac, SECRET_KEY, signature, 32));
    OK(p11->C_VerifySignatureUpdate(s, TEXT, 5));
    OK(p11->C_VerifySignatureUpdate(s, TEXT + 5, TEXT_SIZE - 5));
    OK(p11->C_VerifySignatureFinal(s));
    CHECK_RV(p11->C_VerifySignatureInit(s, &hmac, SECRET_KEY, signature, 31), CKR_SIGNATURE_LEN_RANGE);
    signature[3] ^= 1;
    OK(p11->C_VerifySignatureInit(s, &hmac, SECRET_KEY, signature, 32));
    CHECK_RV(p11->C_VerifySignature(s, TEXT, TEXT_SIZE), CKR_SIGNATURE_INVALID);
    OK(p11->C_Finalize(NULL));
}

static CK_BYTE tag[16];

static CK_GCM_MESSAGE_PARAMS generated(CK_BYTE *vector, CK_GENERATOR_FUNCTION generator, CK_ULONG fixed_bits) {
    return (CK_GCM_MESSAGE_PARAMS){vector, 12, fixed_bits, generator, tag, 128};
}

static CK_RV encrypt_message(CK_SESSION_HANDLE s, CK_GCM_MESSAGE_PARAMS *parameters) {
    CK_BYTE out[100];
    CK_ULONG size = sizeof out;
    return p11->C_EncryptMessage(s, parameters, sizeof *parameters, NULL, 0, TEXT, TEXT_SIZE, out, &size);
}

/* The session that generated the IV. */
static CK_SESSION_HANDLE maker(const CK_BYTE *vector) {
    uint64_t last = 0;
    for (int i = 4; i < 12; i++) {
        last = last << 8 | vector[i];
    }
    return last >> 18;
}

static void makes_initialisation_vectors_that_never_repeat(void) {
    CK_MECHANISM gcm = {CKM_AES_GCM, NULL, 0};
    static const CK_BYTE first[12] = {0xAA, 0xBB, 0xC0}, second[12] = {0xAA, 0xBB, 0xC0, [11] = 1};
    CK_BYTE vector[12] = {0xAA, 0xBB, 0xCF, 4, 5}, start[12];
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    CK_GCM_MESSAGE_PARAMS counter = generated(vector, CKG_GENERATE_COUNTER, 20);
    OK(encrypt_message(s, &counter));
    CHECK(memcmp(vector, first, 12) == 0); /* counts from zero after the fixed bits */
    OK(encrypt_message(s, &counter));
    CHECK(memcmp(vector, second, 12) == 0);
    counter.ulIvFixedBits = 24;
    CHECK_RV(encrypt_message(s, &counter), CKR_MECHANISM_PARAM_INVALID);
    OK(p11->C_MessageEncryptFinal(s));
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    counter = generated(vector, CKG_GENERATE_COUNTER, 95); /* one free bit allows two IVs */
    OK(encrypt_message(s, &counter));
    OK(encrypt_message(s, &counter));
    CHECK_RV(encrypt_message(s, &counter), CKR_MECHANISM_PARAM_INVALID);
    OK(p11->C_MessageEncryptFinal(s));
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    memset(vector, 0x77, sizeof vector);
    memcpy(start, vector, sizeof start);
    CK_GCM_MESSAGE_PARAMS combined = generated(vector, CKG_GENERATE_COUNTER_XOR, 0);
    OK(encrypt_message(s, &combined));
    CHECK(memcmp(vector, start, 12) == 0);
    OK(encrypt_message(s, &combined));
    start[11] ^= 1;
    CHECK(memcmp(vector, start, 12) == 0);
    OK(p11->C_MessageEncryptFinal(s));
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    CK_GCM_MESSAGE_PARAMS any = generated(vector, CKG_GENERATE, 32);
    OK(encrypt_message(s, &any));
    memcpy(start, vector, sizeof start);
    OK(encrypt_message(s, &any));
    CHECK(memcmp(vector, start, 4) == 0 && memcmp(vector, start, 12) != 0);
    CHECK(maker(start) == s && maker(vector) == s);
    OK(p11->C_MessageEncryptFinal(s));
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    memcpy(start, vector, sizeof start);
    OK(encrypt_message(s, &any));
    CHECK(memcmp(vector, start, 12) != 0);
    CHECK(seen(0, CH_TYPE_GENERATE_RANDOM) == 1); /* for all messages of the session */
    any.ulIvFixedBits = 0;
    OK(encrypt_message(s, &any));
    uint64_t drawn[2]; /* the fake gateway always gives the same random bytes */
    OK(p11->C_GenerateRandom(s, (CK_BYTE *)drawn, sizeof drawn));
    drawn[0] += 3; /* the earlier IVs */
    for (unsigned i = 0; i < 12; i++) {
        CHECK(vector[11 - i] == (CK_BYTE)(drawn[i / 8] >> (i % 8 * 8))); /* nothing that a restore could bring back */
    }
    any.ulIvFixedBits = 33;
    CHECK_RV(encrypt_message(s, &any), CKR_MECHANISM_PARAM_INVALID);
    CK_GCM_MESSAGE_PARAMS random = generated(vector, CKG_GENERATE_RANDOM, 8);
    CHECK_RV(encrypt_message(s, &random), CKR_MECHANISM_PARAM_INVALID);
    CK_BYTE longer[16] = {0}, zeros[16] = {0}; /* the node would choose an IV of 12 bytes */
    random = generated(longer, CKG_GENERATE_RANDOM, 0);
    random.ulIvLen = sizeof longer;
    OK(encrypt_message(s, &random));
    CHECK(memcmp(longer, zeros, sizeof longer) != 0);
    OK(p11->C_Finalize(NULL));
}

static void encrypts_messages_alike_at_once_and_in_parts(void) {
    CK_MECHANISM gcm = {CKM_AES_GCM, NULL, 0};
    CK_BYTE vector[12] = {7}, whole[100], parts[100], plain[100], whole_tag[16];
    CK_GCM_MESSAGE_PARAMS given = generated(vector, CKG_NO_GENERATE, 0);
    CK_ULONG size = 0, at = 3, rest;
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    CHECK_RV(encrypt_message(s, &given), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    OK(p11->C_EncryptMessage(s, &given, sizeof given, TEXT, 5, TEXT, TEXT_SIZE, NULL, &size));
    CHECK(size == TEXT_SIZE);
    OK(p11->C_EncryptMessage(s, &given, sizeof given, TEXT, 5, TEXT, TEXT_SIZE, whole, &size));
    memcpy(whole_tag, tag, sizeof tag);
    OK(p11->C_EncryptMessageBegin(s, &given, sizeof given, TEXT, 5));
    CHECK_RV(encrypt_message(s, &given), CKR_OPERATION_ACTIVE);
    CHECK_RV(p11->C_MessageEncryptFinal(s), CKR_OPERATION_ACTIVE);
    CHECK_RV(p11->C_EncryptMessageNext(s, &given, sizeof given, TEXT, 20, parts, &at, 0), CKR_BUFFER_TOO_SMALL);
    OK(p11->C_EncryptMessageNext(s, &given, sizeof given, TEXT, 20, parts, &at, 0));
    memset(tag, 0, sizeof tag);
    rest = sizeof parts - at;
    OK(p11->C_EncryptMessageNext(s, &given, sizeof given, TEXT + 20, TEXT_SIZE - 20, parts + at, &rest, CKF_END_OF_MESSAGE));
    CHECK(at + rest == size && memcmp(whole, parts, size) == 0 && memcmp(tag, whole_tag, sizeof tag) == 0);
    CHECK_RV(p11->C_EncryptMessageNext(s, &given, sizeof given, TEXT, 1, parts, &at, 0), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_MessageEncryptFinal(s));
    OK(p11->C_MessageDecryptInit(s, &gcm, AES_KEY));
    at = sizeof plain;
    OK(p11->C_DecryptMessage(s, &given, sizeof given, TEXT, 5, whole, size, plain, &at));
    CHECK(at == TEXT_SIZE && memcmp(plain, text, TEXT_SIZE) == 0);
    OK(p11->C_DecryptMessageBegin(s, &given, sizeof given, TEXT, 5));
    at = sizeof plain;
    OK(p11->C_DecryptMessageNext(s, &given, sizeof given, whole, 10, plain, &at, 0));
    rest = sizeof plain - at;
    OK(p11->C_DecryptMessageNext(s, &given, sizeof given, whole + 10, size - 10, plain + at, &rest, CKF_END_OF_MESSAGE));
    CHECK(at + rest == TEXT_SIZE && memcmp(plain, text, TEXT_SIZE) == 0);
    OK(p11->C_MessageDecryptFinal(s));
    OK(p11->C_Finalize(NULL));
}

static void moves_a_message_in_parts_to_another_node(void) {
    CK_MECHANISM gcm = {CKM_AES_GCM, NULL, 0};
    CK_BYTE vector[12] = {7}, whole[100], parts[100], whole_tag[16];
    CK_GCM_MESSAGE_PARAMS given = generated(vector, CKG_NO_GENERATE, 0);
    CK_ULONG size = sizeof whole, at = sizeof parts, rest;
    pid_t node = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    OK(p11->C_EncryptMessage(s, &given, sizeof given, TEXT, 5, TEXT, TEXT_SIZE, whole, &size));
    memcpy(whole_tag, tag, sizeof tag);
    OK(p11->C_EncryptMessageBegin(s, &given, sizeof given, TEXT, 5));
    OK(p11->C_EncryptMessageNext(s, &given, sizeof given, TEXT, 20, parts, &at, 0));
    stop_node(node, SIGKILL);
    rest = sizeof parts - at;
    OK(p11->C_EncryptMessageNext(s, &given, sizeof given, TEXT + 20, TEXT_SIZE - 20, parts + at, &rest, CKF_END_OF_MESSAGE));
    CHECK(at + rest == size && memcmp(whole, parts, size) == 0 && memcmp(tag, whole_tag, sizeof tag) == 0);
    OK(p11->C_Finalize(NULL));
}

static void signs_messages_with_one_beginning(void) {
    CK_MECHANISM hmac = {CKM_SHA256_HMAC, NULL, 0}, ecdsa = {CKM_ECDSA, NULL, 0};
    CK_BYTE wanted[32], signature[64];
    CK_ULONG size = 3;
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    mac(s, wanted);
    OK(p11->C_MessageSignInit(s, &hmac, SECRET_KEY));
    CHECK_RV(p11->C_SignMessage(s, NULL, 0, TEXT, TEXT_SIZE, signature, &size), CKR_BUFFER_TOO_SMALL);
    for (unsigned i = 0; i < 3; i++) {
        OK(p11->C_SignMessage(s, NULL, 0, TEXT, TEXT_SIZE, signature, &size));
        CHECK(size == 32 && memcmp(signature, wanted, 32) == 0);
    }
    OK(p11->C_SignMessageBegin(s, NULL, 0));
    OK(p11->C_SignMessageNext(s, NULL, 0, TEXT, 5, NULL, NULL));
    size = 1;
    CHECK_RV(p11->C_SignMessageNext(s, NULL, 0, TEXT + 5, TEXT_SIZE - 5, signature, &size), CKR_BUFFER_TOO_SMALL);
    OK(p11->C_SignMessageNext(s, NULL, 0, TEXT + 5, TEXT_SIZE - 5, signature, &size));
    CHECK(memcmp(signature, wanted, 32) == 0);
    OK(p11->C_MessageSignFinal(s));
    OK(p11->C_MessageVerifyInit(s, &hmac, SECRET_KEY));
    OK(p11->C_VerifyMessage(s, NULL, 0, TEXT, TEXT_SIZE, wanted, 32));
    OK(p11->C_VerifyMessageBegin(s, NULL, 0));
    OK(p11->C_VerifyMessageNext(s, NULL, 0, TEXT, 5, NULL, 0));
    OK(p11->C_VerifyMessageNext(s, NULL, 0, TEXT + 5, TEXT_SIZE - 5, wanted, 32));
    CHECK_RV(p11->C_VerifyMessage(s, NULL, 0, TEXT, 5, wanted, 32), CKR_SIGNATURE_INVALID);
    OK(p11->C_SessionCancel(s, CKF_MESSAGE_VERIFY));
    CHECK_RV(p11->C_MessageVerifyFinal(s), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_MessageSignInit(s, &ecdsa, EC_KEY));
    CHECK_RV(p11->C_SignMessageBegin(s, NULL, 0), CKR_OPERATION_NOT_INITIALIZED); /* single-part only */
    OK(p11->C_Finalize(NULL));
}

static void asks_where_a_key_allows_some_mechanisms_only(void) {
    CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16};
    CK_GCM_PARAMS parameters = {.pIv = iv, .ulIvLen = 12, .ulIvBits = 96, .ulTagBits = 128};
    CK_MECHANISM gcm = {CKM_AES_GCM, &parameters, sizeof parameters};
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    OK(p11->C_EncryptInit(s, NULL, 0));
    CHECK(seen(0, CH_TYPE_CHECK_USE) == 0);
    CHECK_RV(p11->C_EncryptInit(s, &cbc, LIMITED_KEY), CKR_KEY_FUNCTION_NOT_PERMITTED);
    OK(p11->C_EncryptInit(s, &gcm, LIMITED_KEY));
    CHECK(seen(0, CH_TYPE_CHECK_USE) == 2);
    OK(p11->C_Finalize(NULL));
}

static void carries_templates_inside_templates(void) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY, got = 0;
    CK_BBOOL yes = CK_TRUE;
    CK_BYTE flag = 0, long_label[3000];
    CK_ATTRIBUTE inner[] = {{CKA_CLASS, &class, sizeof class}, {CKA_SENSITIVE, &yes, sizeof yes}}, deep = {CKA_UNWRAP_TEMPLATE, inner, sizeof inner};
    CK_ATTRIBUTE outer[] = {{CKA_LABEL, "x", 1}, {CKA_WRAP_TEMPLATE, inner, sizeof inner}}, read = {CKA_WRAP_TEMPLATE, NULL, 0};
    CK_ATTRIBUTE into[] = {{0, &got, sizeof got}, {0, &flag, 0}, {0, NULL, 0}};
    CK_OBJECT_HANDLE object;
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_CreateObject(s, outer, 2, &object));
    OK(p11->C_GetAttributeValue(s, object, &read, 1));
    CHECK(read.ulValueLen == sizeof inner);
    read = (CK_ATTRIBUTE){CKA_WRAP_TEMPLATE, into, sizeof into};
    CHECK_RV(p11->C_GetAttributeValue(s, object, &read, 1), CKR_BUFFER_TOO_SMALL);
    CHECK(got == CKO_SECRET_KEY && into[1].type == CKA_SENSITIVE && into[1].ulValueLen == CK_UNAVAILABLE_INFORMATION);
    into[1].ulValueLen = 1;
    OK(p11->C_GetAttributeValue(s, object, &read, 1));
    CHECK(flag == CK_TRUE && read.ulValueLen == sizeof inner && into[0].type == CKA_CLASS);
    read.ulValueLen = sizeof inner - 1;
    CHECK_RV(p11->C_GetAttributeValue(s, object, &read, 1), CKR_BUFFER_TOO_SMALL);
    outer[1].ulValueLen--;
    CHECK_RV(p11->C_CreateObject(s, outer, 2, &object), CKR_ATTRIBUTE_VALUE_INVALID); /* half an attribute */
    outer[1] = (CK_ATTRIBUTE){CKA_WRAP_TEMPLATE, &deep, sizeof deep};
    CHECK_RV(p11->C_CreateObject(s, outer, 2, &object), CKR_ATTRIBUTE_VALUE_INVALID);
    inner[0] = inner[1] = (CK_ATTRIBUTE){CKA_LABEL, memset(long_label, 'x', sizeof long_label), sizeof long_label};
    outer[1] = (CK_ATTRIBUTE){CKA_WRAP_TEMPLATE, inner, sizeof inner};
    CHECK_RV(p11->C_CreateObject(s, outer, 2, &object), CKR_ATTRIBUTE_VALUE_INVALID);
    OK(p11->C_Finalize(NULL));
}

const struct test function_tests[] = {
    {"asks_where_a_key_allows_some_mechanisms_only", asks_where_a_key_allows_some_mechanisms_only},
    {"carries_templates_inside_templates", carries_templates_inside_templates},
    {"feeds_two_operations_with_one_call", feeds_two_operations_with_one_call},
    {"goes_on_with_a_saved_state_elsewhere", goes_on_with_a_saved_state_elsewhere},
    {"digests_keys_wherever_it_goes_on", digests_keys_wherever_it_goes_on},
    {"verifies_a_signature_that_is_given_first", verifies_a_signature_that_is_given_first},
    {"makes_initialisation_vectors_that_never_repeat", makes_initialisation_vectors_that_never_repeat},
    {"encrypts_messages_alike_at_once_and_in_parts", encrypts_messages_alike_at_once_and_in_parts},
    {"moves_a_message_in_parts_to_another_node", moves_a_message_in_parts_to_another_node},
    {"signs_messages_with_one_beginning", signs_messages_with_one_beginning},
    {NULL, NULL},
};
