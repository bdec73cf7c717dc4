/*
 * Nodes that die, hang, refuse or send garbage. The application must not notice as long as another node answers in
 * time.
 */
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "harness.h"

static CK_BYTE iv[16] = {1};

static CK_OBJECT_HANDLE generate(CK_SESSION_HANDLE s) {
    CK_MECHANISM mechanism = {CKM_AES_KEY_GEN, NULL, 0};
    CK_OBJECT_HANDLE key = 0;
    OK(p11->C_GenerateKey(s, &mechanism, NULL, 0, &key));
    return key;
}

static void goes_to_the_next_node_when_one_is_killed(void) {
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    OK(sign(s));
    stop_node(first, SIGKILL);
    double start = seconds();
    OK(sign(s));
    CHECK(seconds() - start < AT_ONCE);
    for (unsigned i = 0; i < 20; i++) {
        OK(sign(s));
    }
    CHECK(seen(1, CH_TYPE_SIGN) == 21 && seen(1, CH_TYPE_HANDSHAKE) == 1);
    OK(p11->C_CloseSession(s));
    OK(p11->C_Finalize(NULL));
}

static void sends_a_change_again_with_the_same_number(void) {
    start_node(0, "drop=3"); /* OpenSession, MechanismList, GenerateKey */
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    CK_OBJECT_HANDLE key = generate(s);
    unsigned long long sent = last_sequence(0, CH_TYPE_GENERATE_KEY);
    unsigned again = seen(0, CH_TYPE_GENERATE_KEY) + seen(1, CH_TYPE_GENERATE_KEY);
    CHECK(again == 2 && key == 1000 + sent);
    CHECK(seen(1, CH_TYPE_GENERATE_KEY) == 0 || last_sequence(1, CH_TYPE_GENERATE_KEY) == sent);
    CHECK(generate(s) > key);
    OK(p11->C_Finalize(NULL));
}

static void leaves_a_node_that_does_not_answer(void) {
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, "attempt_timeout_ms = 300");
    OK(sign(s));
    stop_node(first, SIGSTOP);
    double start = seconds();
    OK(sign(s));
    CHECK(seconds() - start >= 0.25 && seconds() - start < AT_ONCE);
    start = seconds();
    for (unsigned i = 0; i < 20; i++) {
        OK(sign(s)); /* without waiting for the first node again, which would take 6 s */
    }
    CHECK(seconds() - start < AT_ONCE);
    CHECK(last_sequence(1, CH_TYPE_SIGN) > 0);
    OK(p11->C_Finalize(NULL));
}

static void leaves_a_stopped_node_during_key_generation(void) {
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, "attempt_timeout_ms = 1000\nconnect_timeout_ms = 200");
    (void)generate(s);
    stop_node(first, SIGSTOP);
    double start = seconds();
    (void)generate(s);
    CHECK(seconds() - start < AT_ONCE); /* it fails the probe, so it does not get the four attempts of a long operation */
    OK(p11->C_Finalize(NULL));
}

static void waits_for_a_key_as_long_as_the_node_is_at_it(void) {
    start_node(0, "late=3"); /* OpenSession, MechanismList, GenerateKey */
    CK_SESSION_HANDLE s = begin(1, "attempt_timeout_ms = 20\ncall_timeout_ms = 50");
    CK_OBJECT_HANDLE key = generate(s); /* takes more than four times either timeout */
    CHECK(key == 1000 + last_sequence(0, CH_TYPE_GENERATE_KEY)); /* it may be sent on several connections, with one number */
    OK(p11->C_Finalize(NULL));
}

static void honours_the_retry_flag(void) {
    start_node(0, "retry=6");
    CK_SESSION_HANDLE s = begin(1, NULL);
    CHECK(seen(0, CH_TYPE_OPEN_SESSION) == 7);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void leaves_a_node_that_reaches_no_majority(void) {
    start_node(0, "minority=3"); /* OpenSession, MechanismList, GenerateKey */
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    double start = seconds();
    CK_OBJECT_HANDLE key = generate(s);
    CHECK(seconds() - start < AT_ONCE);
    CHECK(seen(0, CH_TYPE_GENERATE_KEY) == 1 && seen(1, CH_TYPE_GENERATE_KEY) == 1);
    CHECK(last_sequence(0, CH_TYPE_GENERATE_KEY) == last_sequence(1, CH_TYPE_GENERATE_KEY));
    CHECK(key == 1000 + last_sequence(1, CH_TYPE_GENERATE_KEY));
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_SIGN) == 0);
    OK(p11->C_Finalize(NULL));
}

static void says_at_once_that_no_node_reaches_a_majority(void) {
    CK_SESSION_HANDLE other;
    CK_TOKEN_INFO info;
    start_node(0, "minority=5 majority=8"); /* OpenSession, MechanismList, KeyFacts, Sign */
    pid_t second = start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    OK(sign(s));
    stop_node(second, SIGKILL);
    double start = seconds();
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION, NULL, NULL, &other));
    CHECK_RV(p11->C_GetTokenInfo(0, &info), CKR_TOKEN_NOT_PRESENT);
    CHECK(seconds() - start < AT_ONCE);
    OK(sign(s)); /* the very next call, in the same session */
    OK(p11->C_Finalize(NULL));
}

static void *sign_once(void *session) {
    OK(sign(*(CK_SESSION_HANDLE *)session));
    return NULL;
}

/* Signs in a thread of its own; returns once node 0 has the request, which it answers late. */
static pthread_t sign_meanwhile(CK_SESSION_HANDLE *s) {
    pthread_t thread;
    unsigned before = seen(0, CH_TYPE_SIGN);
    CHECK(pthread_create(&thread, NULL, sign_once, s) == 0);
    while (seen(0, CH_TYPE_SIGN) == before) {
        (void)usleep(1000);
    }
    return thread;
}

static void uses_no_connection_from_before_a_move(void) {
    start_node(0, "late=6 minority=8 majority=9"); /* OpenSession twice, MechanismList, KeyFacts, Sign */
    start_node(1, "minority=2");
    CK_SESSION_HANDLE s = begin(2, NULL);
    CK_SESSION_HANDLE t = open_session();
    OK(sign(s));
    pthread_t other = sign_meanwhile(&t);
    OK(sign(s));
    (void)pthread_join(other, NULL);
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 2 && last_sequence(0, CH_TYPE_HANDSHAKE) == 0);
    OK(sign(s)); /* at node 1 */
    CHECK(last_sequence(1, CH_TYPE_HANDSHAKE) == 1);
    OK(sign(s)); /* at node 0 again, which had an idle connection */
    OK(sign(s));
    OK(sign(s));
    other = sign_meanwhile(&t);
    OK(sign(s));
    (void)pthread_join(other, NULL);
    CHECK(seen(0, CH_TYPE_SIGN) == 9 && seen(1, CH_TYPE_SIGN) == 2);
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 4 && last_sequence(0, CH_TYPE_HANDSHAKE) == 2);
    OK(p11->C_Finalize(NULL));
}

/* The new node may not have seen that call's effect yet. */
static void counts_an_answer_from_a_node_it_has_left_as_a_move(void) {
    start_node(0, "late=6 minority=7"); /* OpenSession twice, MechanismList, KeyFacts, Sign */
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    CK_SESSION_HANDLE t = open_session();
    OK(sign(s));
    pthread_t other = sign_meanwhile(&t);
    OK(sign(s));
    CHECK(seen(1, CH_TYPE_HANDSHAKE) == 1 && last_sequence(1, CH_TYPE_HANDSHAKE) == 1);
    (void)pthread_join(other, NULL);
    OK(sign(s));
    CHECK(seen(1, CH_TYPE_SIGN) == 2);
    CHECK(seen(1, CH_TYPE_HANDSHAKE) == 2 && last_sequence(1, CH_TYPE_HANDSHAKE) == 2);
    OK(p11->C_Finalize(NULL));
}

static void drops_a_node_that_talks_rubbish(void) {
    start_node(0, "garble=4"); /* OpenSession, MechanismList, KeyFacts, Sign */
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    OK(sign(s));
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void answers_device_error_in_time_and_recovers(void) {
    pid_t only = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, "call_timeout_ms = 1500");
    OK(sign(s));
    stop_node(only, SIGKILL);
    double start = seconds();
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    CHECK(seconds() - start < AT_ONCE);
    CK_TOKEN_INFO info;
    CK_SESSION_INFO health;
    CHECK_RV(p11->C_GetTokenInfo(0, &info), CKR_TOKEN_NOT_PRESENT);
    CHECK_RV(p11->C_GetSessionInfo(s, &health), CKR_DEVICE_ERROR);
    start_node(0, NULL);
    OK(p11->C_GetSessionInfo(s, &health));
    OK(sign(s)); /* the same session, and no C_Finalize in between */
    OK(p11->C_Finalize(NULL));
}

static void gives_up_a_request_that_every_node_closes_the_connection_over(void) {
    char options[32];
    snprintf(options, sizeof options, "closes=%u", CH_TYPE_GENERATE_RANDOM);
    start_node(0, options);
    start_node(1, options);
    CK_BYTE data[8];
    CK_SESSION_HANDLE s = begin(2, NULL);
    double start = seconds();
    CHECK_RV(p11->C_GenerateRandom(s, data, sizeof data), CKR_DEVICE_ERROR);
    CHECK(seconds() - start < AT_ONCE);
    CHECK(seen(0, CH_TYPE_GENERATE_RANDOM) + seen(1, CH_TYPE_GENERATE_RANDOM) <= 5);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

/* Some programs hang if they cannot open a session. */
static void opens_a_session_before_there_is_a_gateway(void) {
    CK_UTF8CHAR pin[] = "1234";
    CK_SESSION_INFO health;
    CK_SESSION_HANDLE s = begin(1, "call_timeout_ms = 300");
    CK_SESSION_HANDLE t = open_session();
    CHECK(s != t);
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    CHECK_RV(p11->C_GetSessionInfo(s, &health), CKR_DEVICE_ERROR);
    CHECK_RV(p11->C_Login(s, CKU_USER, pin, 4), CKR_DEVICE_ERROR); /* which may be wrong */
    OK(p11->C_SessionCancel(s, CKF_SIGN));
    OK(p11->C_CloseSession(t));
    CHECK_RV(sign(t), CKR_SESSION_HANDLE_INVALID);
    start_node(0, NULL);
    OK(sign(s));
    OK(sign(s));
    OK(p11->C_Login(s, CKU_USER, pin, 4));
    CHECK(seen(0, CH_TYPE_OPEN_SESSION) == 1 && seen(0, CH_TYPE_LOGIN) == 1);
    OK(p11->C_CloseSession(s));
    CHECK(seen(0, CH_TYPE_CLOSE_SESSION) == 1);
    OK(p11->C_Finalize(NULL));
}

static void waits_only_once_for_a_cluster_that_is_down(void) {
    pid_t only = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, "call_timeout_ms = 2500");
    stop_node(only, SIGKILL);
    double start = seconds();
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    CHECK(seconds() - start > 2);
    start = seconds();
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    CHECK(seconds() - start < 2.4);
    start_node(0, NULL);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void goes_on_after_an_outage_though_one_node_hangs(void) {
    pid_t first = start_node(0, NULL);
    pid_t second = start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, "call_timeout_ms = 2500\nconnect_timeout_ms = 1000");
    stop_node(first, SIGKILL);
    stop_node(second, SIGKILL);
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    first = start_node(0, NULL);
    start_node(1, NULL);
    stop_node(first, SIGSTOP);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void waits_for_a_node_that_is_restarting(void) {
    pid_t only = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    stop_node(only, SIGKILL);
    pid_t starter = fork();
    if (starter == 0) {
        usleep(400000);
        start_node(0, NULL);
        pause();
    }
    double start = seconds();
    OK(sign(s));
    CHECK(seconds() - start < AT_ONCE);
    OK(p11->C_Finalize(NULL));
    kill(starter, SIGKILL);
}

static void moves_an_encryption_in_parts_to_another_node(void) {
    CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16};
    CK_BYTE data[100], whole[112], parts[140];
    CK_ULONG size = sizeof whole, at = sizeof parts;
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    memset(data, 'd', sizeof data);
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    OK(p11->C_Encrypt(s, data, sizeof data, whole, &size));
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    OK(p11->C_EncryptUpdate(s, data, 50, parts, &at));
    CHECK(at == 48);
    stop_node(first, SIGKILL);
    CK_ULONG more = sizeof parts - at;
    OK(p11->C_EncryptUpdate(s, data + 50, 50, parts + at, &more));
    at += more;
    more = sizeof parts - at;
    OK(p11->C_EncryptFinal(s, parts + at, &more));
    at += more;
    CHECK(at == size && memcmp(whole, parts, size) == 0);
    CHECK(seen(1, CH_TYPE_OPERATION_UPDATE) == 2);
    OK(p11->C_Finalize(NULL));
}

static void goes_on_with_a_search_at_another_node(void) {
    CK_OBJECT_HANDLE found[1000];
    CK_ULONG count = 0, more = 0;
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    OK(p11->C_FindObjectsInit(s, NULL, 0));
    OK(p11->C_FindObjects(s, found, 10, &count));
    stop_node(first, SIGKILL);
    do {
        OK(p11->C_FindObjects(s, found + count, 100, &more));
        count += more;
    } while (more > 0 && count < 900);
    OK(p11->C_FindObjectsFinal(s));
    CHECK(count == 600 && seen(1, CH_TYPE_FIND_OBJECTS) > 0);
    for (CK_ULONG i = 0; i < count; i++) {
        CHECK(found[i] == i + 1);
    }
    OK(p11->C_Finalize(NULL));
}

static void a_search_loses_nothing_to_an_outage(void) {
    CK_OBJECT_HANDLE found[1000];
    CK_ULONG count = 0, more = 0;
    pid_t only = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, "call_timeout_ms = 1500");
    OK(p11->C_FindObjectsInit(s, NULL, 0));
    OK(p11->C_FindObjects(s, found, 10, &count));
    stop_node(only, SIGKILL);
    CHECK_RV(p11->C_FindObjects(s, found + count, 900, &more), CKR_DEVICE_ERROR);
    start_node(0, NULL);
    OK(p11->C_FindObjects(s, found + count, 900, &more));
    CHECK(count + more == 600 && found[10] == 11 && found[599] == 600);
    OK(p11->C_FindObjectsFinal(s));
    OK(p11->C_Finalize(NULL));
}

static void feeds_an_operation_again_that_the_node_forgot(void) {
    CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16};
    CK_BYTE data[100] = {0}, out[140];
    CK_ULONG size = sizeof out;
    start_node(0, "forget=6"); /* OpenSession, MechanismList, KeyFacts, Begin, Update, Finish */
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    OK(p11->C_EncryptUpdate(s, data, sizeof data, out, &size));
    CK_ULONG more = sizeof out - size;
    OK(p11->C_EncryptFinal(s, out + size, &more));
    CHECK(size + more == 112);
    OK(p11->C_Finalize(NULL));
}

static void says_so_once_when_too_much_is_lost(void) {
    CK_MECHANISM sha = {CKM_SHA256, NULL, 0};
    static CK_BYTE data[5000];
    CK_BYTE digest[32];
    CK_ULONG size = sizeof digest;
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, "replay_limit_bytes = 4000");
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_DigestUpdate(s, data, sizeof data));
    stop_node(first, SIGKILL);
    CHECK_RV(p11->C_DigestUpdate(s, data, 10), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_Digest(s, data, 10, digest, &size));
    OK(p11->C_Finalize(NULL));
}

static void asks_for_a_new_identity_when_its_own_is_refused(void) {
    pid_t only = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    stop_node(only, SIGKILL);
    start_node(0, "new-identity=1");
    OK(sign(s));
    CHECK_RV(p11->C_GetSessionInfo(s, &(CK_SESSION_INFO){0}), CKR_OK);
    OK(p11->C_Finalize(NULL));
}

const struct test survival_tests[] = {
    {"goes_to_the_next_node_when_one_is_killed", goes_to_the_next_node_when_one_is_killed},
    {"sends_a_change_again_with_the_same_number", sends_a_change_again_with_the_same_number},
    {"leaves_a_node_that_does_not_answer", leaves_a_node_that_does_not_answer},
    {"leaves_a_stopped_node_during_key_generation", leaves_a_stopped_node_during_key_generation},
    {"waits_for_a_key_as_long_as_the_node_is_at_it", waits_for_a_key_as_long_as_the_node_is_at_it},
    {"honours_the_retry_flag", honours_the_retry_flag},
    {"leaves_a_node_that_reaches_no_majority", leaves_a_node_that_reaches_no_majority},
    {"says_at_once_that_no_node_reaches_a_majority", says_at_once_that_no_node_reaches_a_majority},
    {"uses_no_connection_from_before_a_move", uses_no_connection_from_before_a_move},
    {"counts_an_answer_from_a_node_it_has_left_as_a_move", counts_an_answer_from_a_node_it_has_left_as_a_move},
    {"drops_a_node_that_talks_rubbish", drops_a_node_that_talks_rubbish},
    {"answers_device_error_in_time_and_recovers", answers_device_error_in_time_and_recovers},
    {"gives_up_a_request_that_every_node_closes_the_connection_over", gives_up_a_request_that_every_node_closes_the_connection_over},
    {"opens_a_session_before_there_is_a_gateway", opens_a_session_before_there_is_a_gateway},
    {"waits_only_once_for_a_cluster_that_is_down", waits_only_once_for_a_cluster_that_is_down},
    {"goes_on_after_an_outage_though_one_node_hangs", goes_on_after_an_outage_though_one_node_hangs},
    {"waits_for_a_node_that_is_restarting", waits_for_a_node_that_is_restarting},
    {"moves_an_encryption_in_parts_to_another_node", moves_an_encryption_in_parts_to_another_node},
    {"goes_on_with_a_search_at_another_node", goes_on_with_a_search_at_another_node},
    {"a_search_loses_nothing_to_an_outage", a_search_loses_nothing_to_an_outage},
    {"feeds_an_operation_again_that_the_node_forgot", feeds_an_operation_again_that_the_node_forgot},
    {"says_so_once_when_too_much_is_lost", says_so_once_when_too_much_is_lost},
    {"asks_for_a_new_identity_when_its_own_is_refused", asks_for_a_new_identity_when_its_own_is_refused},
    {NULL, NULL},
};
