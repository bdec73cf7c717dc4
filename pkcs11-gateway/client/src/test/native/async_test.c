/* Asynchronous sessions. The fake gateway delays one request, so that the function is pending. */
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "harness.h"

#define NAME(function) ((CK_UTF8CHAR *)(function))

static CK_BYTE data[32] = {1, 2, 3};
static CK_MECHANISM ecdsa = {CKM_ECDSA, NULL, 0}, pairs = {CKM_EC_KEY_PAIR_GEN, NULL, 0}, aes = {CKM_AES_KEY_GEN, NULL, 0};
static CK_BBOOL yes = CK_TRUE;
static CK_ATTRIBUTE on_token[] = {{CKA_TOKEN, &yes, sizeof yes}};

static CK_SESSION_HANDLE open_asynchronous(void) {
    CK_SESSION_HANDLE session = 0;
    OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION | CKF_ASYNC_SESSION, NULL, NULL, &session));
    return session;
}

/*
 * Also fetches the mechanism table, so that the next request is the function's own. If there is a second node, a silent
 * one is abandoned after a second.
 */
static CK_SESSION_HANDLE begin_asynchronous(unsigned nodes) {
    CK_MECHANISM_INFO info;
    configure(nodes, nodes > 1 ? "attempt_timeout_ms = 1000" : NULL);
    OK(initialize());
    CK_SESSION_HANDLE session = open_asynchronous();
    OK(p11->C_GetMechanismInfo(0, CKM_ECDSA, &info));
    return session;
}

static CK_RV complete(CK_SESSION_HANDLE session, const char *function, CK_ASYNC_DATA *result) {
    CK_RV rv;
    do {
        rv = p11->C_AsyncComplete(session, NAME(function), result);
    } while (rv == CKR_PENDING);
    return rv;
}

static void fetches_generated_keys_later(void) {
    CK_OBJECT_HANDLE one = 0, two = 0;
    CK_SESSION_INFO info;
    CK_ASYNC_DATA result = {0}, wrong = {.ulVersion = 1};
    start_node(0, "late=3");
    CK_SESSION_HANDLE s = begin_asynchronous(1);
    CHECK_RV(p11->C_GenerateKeyPair(s, &pairs, on_token, 1, on_token, 1, &one, &two), CKR_PENDING);
    CHECK_RV(p11->C_GenerateKey(s, &aes, NULL, 0, &one), CKR_OPERATION_ACTIVE);
    CHECK_RV(p11->C_AsyncComplete(s, NAME("C_GenerateKey"), &result), CKR_OPERATION_NOT_INITIALIZED);
    CHECK_RV(p11->C_AsyncComplete(s, NAME("C_GenerateKeyPair"), NULL), CKR_ARGUMENTS_BAD);
    CHECK_RV(p11->C_AsyncComplete(s, NAME("C_GenerateKeyPair"), &wrong), CKR_ARGUMENTS_BAD);
    CHECK_RV(p11->C_AsyncComplete(s, NAME("C_GenerateKeyPair"), &result), CKR_PENDING);
    OK(p11->C_GetSessionInfo(s, &info)); /* the session goes on meanwhile */
    CHECK((info.flags & CKF_ASYNC_SESSION) != 0);
    OK(complete(s, "C_GenerateKeyPair", &result));
    CHECK(result.hObject == 1000 + last_sequence(0, CH_TYPE_GENERATE_KEY_PAIR) && result.hAdditionalObject == EC_KEY);
    CHECK(seen(0, CH_TYPE_GENERATE_KEY_PAIR) == 1);
    CHECK_RV(p11->C_AsyncComplete(s, NAME("C_GenerateKeyPair"), &result), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_Finalize(NULL));
}

static void answers_at_once_what_takes_no_time(void) {
    CK_BYTE signature[64];
    CK_ULONG size = 10;
    CK_OBJECT_HANDLE key = 0;
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin_asynchronous(1);
    CK_RV rv = p11->C_GenerateKey(s, &aes, NULL, 0, &key);
    CHECK(rv == CKR_OK || rv == CKR_PENDING); /* depends on the machine's load */
    if (rv == CKR_PENDING) {
        CK_ASYNC_DATA result = {0};
        OK(complete(s, "C_GenerateKey", &result));
    }
    OK(p11->C_SignInit(s, &ecdsa, EC_KEY));
    CHECK_RV(p11->C_Sign(s, data, sizeof data, signature, &size), CKR_BUFFER_TOO_SMALL);
    OK(p11->C_Sign(s, data, sizeof data, NULL, &size));
    CHECK(size == 64);
    CHECK_RV(p11->C_SignInit(s, &ecdsa, EC_KEY), CKR_OPERATION_ACTIVE);
    OK(p11->C_SessionCancel(s, CKF_SIGN));
    OK(p11->C_Finalize(NULL));
}

static void signs_into_the_buffer_that_was_given(void) {
    CK_BYTE signature[64], wanted[64];
    CK_ULONG size = sizeof signature;
    CK_ASYNC_DATA result = {0};
    start_node(0, "late=4");
    CK_SESSION_HANDLE s = begin_asynchronous(1);
    OK(p11->C_SignInit(s, &ecdsa, EC_KEY));
    CHECK_RV(p11->C_Sign(s, data, sizeof data, signature, &size), CKR_PENDING);
    CHECK_RV(p11->C_SignInit(s, &ecdsa, EC_KEY), CKR_OPERATION_ACTIVE);
    CHECK_RV(p11->C_Sign(s, data, sizeof data, signature, &size), CKR_OPERATION_ACTIVE);
    OK(complete(s, "C_Sign", &result));
    CHECK(result.pValue == signature && result.ulValue == 64);
    CK_SESSION_HANDLE other = open_session();
    OK(p11->C_SignInit(other, &ecdsa, EC_KEY));
    OK(p11->C_Sign(other, data, sizeof data, wanted, &size));
    CHECK(memcmp(signature, wanted, 64) == 0);
    OK(p11->C_SignInit(s, &ecdsa, EC_KEY)); /* the signature has ended */
    OK(p11->C_Finalize(NULL));
}

static void goes_to_another_node_with_a_pending_function(void) {
    CK_OBJECT_HANDLE key = 0;
    CK_ASYNC_DATA result = {0};
    pid_t node = start_node(0, "silent=3");
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin_asynchronous(2);
    CHECK_RV(p11->C_GenerateKey(s, &aes, NULL, 0, &key), CKR_PENDING);
    stop_node(node, SIGKILL);
    OK(complete(s, "C_GenerateKey", &result));
    CHECK(last_sequence(0, CH_TYPE_GENERATE_KEY) == last_sequence(1, CH_TYPE_GENERATE_KEY)); /* the same request */
    CHECK(result.hObject == 1000 + last_sequence(1, CH_TYPE_GENERATE_KEY));
    OK(p11->C_Finalize(NULL));
}

static void forgets_what_is_pending_with_its_session(void) {
    CK_OBJECT_HANDLE key = 0;
    start_node(0, "silent=4");
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin_asynchronous(2), other = open_asynchronous();
    CHECK_RV(p11->C_GenerateKey(s, &aes, NULL, 0, &key), CKR_PENDING);
    OK(p11->C_CloseSession(s));
    CHECK_RV(p11->C_AsyncComplete(s, NAME("C_GenerateKey"), NULL), CKR_SESSION_HANDLE_INVALID);
    CK_RV rv = p11->C_GenerateKey(other, &aes, NULL, 0, &key); /* on the other node, after the close went there */
    CHECK(rv == CKR_OK || rv == CKR_PENDING); /* depends on the machine's load */
    OK(p11->C_Finalize(NULL));
}

static void counts_no_move_when_it_abandons_a_pending_function(void) {
    char options[48];
    CK_OBJECT_HANDLE key = 0;
    snprintf(options, sizeof options, "receipts=100 holds=%u", CH_TYPE_GENERATE_KEY);
    start_node(0, options);
    CK_SESSION_HANDLE s = begin_asynchronous(1), other = open_session();
    CHECK_RV(p11->C_GenerateKey(s, &aes, NULL, 0, &key), CKR_PENDING);
    OK(p11->C_CloseSession(s));
    OK(sign(other));
    CHECK(last_sequence(0, CH_TYPE_HANDSHAKE) == 0);
    OK(p11->C_Finalize(NULL));
}

static void hands_a_result_on_to_another_process(void) {
    CK_BYTE signature[64], joined[64] = {0};
    CK_ULONG size = sizeof signature, id = 0;
    CK_OBJECT_HANDLE key = 0;
    CK_ASYNC_DATA result = {0};
    start_node(0, "late=4");
    CK_SESSION_HANDLE s = begin_asynchronous(1);
    CHECK_RV(p11->C_AsyncGetID(s, NAME("C_Sign"), &id), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_SignInit(s, &ecdsa, EC_KEY));
    CHECK_RV(p11->C_Sign(s, data, sizeof data, signature, &size), CKR_PENDING);
    OK(p11->C_AsyncGetID(s, NAME("C_Sign"), &id));
    CHECK(id == 1000 + last_sequence(0, CH_TYPE_CREATE_OBJECT));
    CHECK_RV(p11->C_AsyncComplete(s, NAME("C_Sign"), &result), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_Finalize(NULL));

    s = begin_asynchronous(1);
    CHECK_RV(p11->C_AsyncJoin(s, NAME("C_GenerateKey"), id, NULL, 0), CKR_SAVED_STATE_INVALID);
    CHECK_RV(p11->C_AsyncJoin(s, NAME("C_Sign"), id + 1, joined, sizeof joined), CKR_SAVED_STATE_INVALID);
    CHECK_RV(p11->C_AsyncJoin(s, NAME("C_Sign"), id, joined, 63), CKR_BUFFER_TOO_SMALL);
    OK(p11->C_AsyncJoin(s, NAME("C_Sign"), id, joined, sizeof joined));
    OK(p11->C_AsyncComplete(s, NAME("C_Sign"), &result));
    CHECK(result.pValue == joined && result.ulValue == 64 && joined[0] != 0);
    CHECK(seen(0, CH_TYPE_DESTROY_OBJECT) == 1);
    /* A session key would not outlive its session. */
    CK_RV rv = p11->C_GenerateKey(s, &aes, NULL, 0, &key);
    if (rv == CKR_PENDING) {
        CHECK_RV(p11->C_AsyncGetID(s, NAME("C_GenerateKey"), &id), CKR_STATE_UNSAVEABLE);
    }
    OK(p11->C_Finalize(NULL));
}

const struct test async_tests[] = {
    {"fetches_generated_keys_later", fetches_generated_keys_later},
    {"answers_at_once_what_takes_no_time", answers_at_once_what_takes_no_time},
    {"signs_into_the_buffer_that_was_given", signs_into_the_buffer_that_was_given},
    {"goes_to_another_node_with_a_pending_function", goes_to_another_node_with_a_pending_function},
    {"forgets_what_is_pending_with_its_session", forgets_what_is_pending_with_its_session},
    {"counts_no_move_when_it_abandons_a_pending_function", counts_no_move_when_it_abandons_a_pending_function},
    {"hands_a_result_on_to_another_process", hands_a_result_on_to_another_process},
    {NULL, NULL},
};
