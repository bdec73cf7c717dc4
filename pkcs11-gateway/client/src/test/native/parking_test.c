/* Reuse of closed sessions. With parks=1 the fake gateway parks and resumes every session. */
#include <pthread.h>
#include <signal.h>
#include <string.h>

#include "harness.h"
#include "parking.h"

#define OPENS(node) seen(node, CH_TYPE_OPEN_SESSION)
#define CLOSES(node) seen(node, CH_TYPE_CLOSE_SESSION)
#define PARKS(node) seen(node, CH_TYPE_PARK_SESSION)
#define RESUMES(node) seen(node, CH_TYPE_RESUME_SESSION)

static CK_UTF8CHAR pin[] = "1234";
static CK_MECHANISM ecdsa = {CKM_ECDSA, NULL, 0}, gcm = {CKM_AES_GCM, NULL, 0};

static CK_SESSION_HANDLE open_with(CK_SLOT_ID slot, CK_FLAGS flags) {
    CK_SESSION_HANDLE session = 0;
    OK(p11->C_OpenSession(slot, CKF_SERIAL_SESSION | flags, NULL, NULL, &session));
    return session;
}

static void reuses_a_closed_session_under_a_new_handle(void) {
    CK_SESSION_INFO info;
    CK_OBJECT_HANDLE found;
    CK_ULONG count;
    start_node(0, "parks=1");
    CK_SESSION_HANDLE first = begin(1, NULL), closed = open_session();
    OK(p11->C_SignInit(closed, &ecdsa, EC_KEY));
    OK(p11->C_FindObjectsInit(closed, NULL, 0));
    OK(p11->C_CloseSession(closed));
    CK_SESSION_HANDLE reused = open_with(0, CKF_RW_SESSION | CKF_ASYNC_SESSION);
    CHECK(OPENS(0) == 2 && CLOSES(0) == 0 && reused != closed && reused != first);
    CHECK_RV(p11->C_GetSessionInfo(closed, &info), CKR_SESSION_HANDLE_INVALID);
    CHECK_RV(p11->C_CloseSession(closed), CKR_SESSION_HANDLE_INVALID);
    CHECK_RV(p11->C_FindObjects(reused, &found, 1, &count), CKR_OPERATION_NOT_INITIALIZED);
    OK(p11->C_SignInit(reused, &ecdsa, EC_KEY));
    OK(p11->C_CloseSession(reused));
    CK_SESSION_HANDLE again = open_session();
    OK(p11->C_GetSessionInfo(again, &info));
    CHECK(OPENS(0) == 2 && again != reused && again != closed && (info.flags & CKF_ASYNC_SESSION) == 0);
    OK(p11->C_Finalize(NULL));
}

static void reuses_only_a_session_of_the_same_token_and_access(void) {
    start_node(0, "parks=1");
    (void)begin(1, NULL);
    (void)open_with(1, CKF_RW_SESSION);
    OK(p11->C_CloseSession(open_session()));
    (void)open_with(0, 0);
    (void)open_with(1, CKF_RW_SESSION);
    CHECK(PARKS(0) == 1 && RESUMES(0) == 0 && CLOSES(0) == 0);
    OK(p11->C_Finalize(NULL));
}

static void closes_parked_sessions_with_the_last_one(void) {
    start_node(0, "parks=1");
    CK_SESSION_HANDLE last = begin(1, NULL), one = open_session(), two = open_session();
    (void)open_with(1, 0);
    OK(p11->C_CloseSession(one));
    OK(p11->C_CloseSession(two));
    CHECK(PARKS(0) == 2 && CLOSES(0) == 0);
    OK(p11->C_CloseSession(last));
    CHECK(PARKS(0) == 2 && CLOSES(0) == 3);
    (void)open_session();
    CHECK(RESUMES(0) == 0 && CLOSES(0) == 3);
    OK(p11->C_Finalize(NULL));
}

static void closes_parked_sessions_before_calls_that_would_see_them(void) {
    CK_TOKEN_INFO info;
    start_node(0, "parks=1");
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_CloseSession(open_with(0, 0)));
    OK(p11->C_CloseSession(open_session()));
    OK(p11->C_Login(s, CKU_SO, pin, 4));
    CHECK(CLOSES(0) == 1 && last_sequence(0, CH_TYPE_CLOSE_SESSION) < last_sequence(0, CH_TYPE_LOGIN));
    OK(p11->C_GetTokenInfo(0, &info));
    CHECK(CLOSES(0) == 2 && last_sequence(0, CH_TYPE_CLOSE_SESSION) < last_sequence(0, CH_TYPE_TOKEN_INFO));
    OK(p11->C_Finalize(NULL));
}

static void reuses_nothing_after_all_sessions_were_closed(void) {
    start_node(0, "parks=1");
    (void)begin(1, NULL);
    OK(p11->C_CloseSession(open_session()));
    OK(p11->C_CloseAllSessions(0));
    CK_SESSION_HANDLE only = open_session();
    OK(p11->C_CloseSession(only));
    CHECK(PARKS(0) == 1 && RESUMES(0) == 0);
    OK(p11->C_Finalize(NULL));
}

static void generate_iv(CK_SESSION_HANDLE session, CK_BYTE iv[12]) {
    CK_BYTE tag[16], out[32];
    CK_ULONG size = sizeof out;
    CK_GCM_MESSAGE_PARAMS parameters = {iv, 12, 0, CKG_GENERATE, tag, 128};
    OK(p11->C_MessageEncryptInit(session, &gcm, AES_KEY));
    OK(p11->C_EncryptMessage(session, &parameters, sizeof parameters, NULL, 0, pin, 4, out, &size));
    OK(p11->C_MessageEncryptFinal(session));
}

/* The random bytes of the fake gateway are always the same, so a counter that started again would repeat. */
static void continues_the_iv_counter_of_a_reused_session(void) {
    CK_BYTE first[12] = {0}, next[12] = {0};
    start_node(0, "parks=1");
    (void)begin(1, NULL);
    CK_SESSION_HANDLE s = open_session();
    generate_iv(s, first);
    OK(p11->C_CloseSession(s));
    s = open_session();
    for (unsigned i = 1; i < CH_MAX_PARKED_IVS; i++) {
        generate_iv(s, next);
        CHECK(memcmp(first, next, sizeof next) != 0);
    }
    OK(p11->C_CloseSession(s));
    s = open_session();
    CHECK(RESUMES(0) == 2 && CLOSES(0) == 0);
    generate_iv(s, next);
    OK(p11->C_CloseSession(s));
    CHECK(CLOSES(0) == 1);
    OK(p11->C_Finalize(NULL));
}

static void closes_a_session_that_may_have_a_login_for_one_use(void) {
    CK_MECHANISM rsa = {CKM_RSA_PKCS, NULL, 0};
    start_node(0, "parks=1");
    (void)begin(1, NULL);
    CK_SESSION_HANDLE s = open_session();
    OK(p11->C_SignInit(s, &rsa, ASKING_KEY));
    OK(p11->C_Login(s, CKU_CONTEXT_SPECIFIC, pin, 4));
    OK(p11->C_CloseSession(s));
    CHECK(PARKS(0) == 0 && CLOSES(0) == 1);
    OK(p11->C_Finalize(NULL));
}

static void closes_sessions_at_a_node_that_cannot_park(void) {
    start_node(0, NULL);
    (void)begin(1, NULL);
    OK(p11->C_CloseSession(open_session()));
    (void)open_session();
    CHECK(CLOSES(0) == 1 && RESUMES(0) == 0 && OPENS(0) == 3);
    OK(p11->C_Finalize(NULL));
}

static void closes_parked_sessions_that_the_node_does_not_resume(void) {
    start_node(0, "parks=2");
    (void)begin(1, NULL);
    CK_SESSION_HANDLE one = open_session(), two = open_session();
    OK(p11->C_CloseSession(one));
    OK(p11->C_CloseSession(two));
    OK(sign(open_session()));
    CHECK(RESUMES(0) == 1 && OPENS(0) == 4 && CLOSES(0) == 2);
    OK(p11->C_Finalize(NULL));
}

static void closes_a_session_if_the_answer_to_parking_is_lost(void) {
    start_node(0, "parks=1 drop=3");
    (void)begin(1, NULL);
    OK(p11->C_CloseSession(open_session()));
    CHECK(PARKS(0) == 1 && CLOSES(0) == 1);
    OK(p11->C_Finalize(NULL));
}

static void closes_a_session_if_the_answer_to_resuming_is_lost(void) {
    start_node(0, "parks=1 drop=4");
    (void)begin(1, NULL);
    OK(p11->C_CloseSession(open_session()));
    (void)open_session();
    CHECK(RESUMES(0) == 1 && OPENS(0) == 3 && CLOSES(0) == 1);
    OK(p11->C_Finalize(NULL));
}

static void reuses_no_session_from_before_a_move(void) {
    pid_t first = start_node(0, "parks=1");
    start_node(1, "parks=1");
    CK_SESSION_HANDLE s = begin(2, NULL), older = open_session();
    OK(p11->C_CloseSession(open_session()));
    stop_node(first, SIGKILL);
    OK(sign(s));
    CK_SESSION_HANDLE newer = open_session();
    CHECK(RESUMES(1) == 0 && CLOSES(1) == 1);
    OK(p11->C_CloseSession(older));
    CHECK(PARKS(1) == 0 && CLOSES(1) == 2);
    OK(p11->C_CloseSession(newer));
    CHECK(PARKS(1) == 1 && CLOSES(1) == 2);
    OK(p11->C_Finalize(NULL));
}

static void parks_a_limited_number_of_sessions(void) {
    CK_SESSION_HANDLE sessions[CH_MAX_PARKED + 1];
    start_node(0, "parks=1");
    (void)begin(1, NULL);
    for (unsigned i = 0; i <= CH_MAX_PARKED; i++) {
        sessions[i] = open_session();
    }
    for (unsigned i = 0; i <= CH_MAX_PARKED; i++) {
        OK(p11->C_CloseSession(sessions[i]));
    }
    CHECK(PARKS(0) == CH_MAX_PARKED && CLOSES(0) == 1);
    OK(p11->C_Finalize(NULL));
}

static void gives_up_parked_sessions_at_the_session_limit(void) {
    start_node(0, "parks=1 sessions=2");
    (void)begin(1, NULL);
    OK(p11->C_CloseSession(open_session()));
    (void)open_with(1, 0);
    CHECK(PARKS(0) == 1 && CLOSES(0) == 1);
    CK_SESSION_HANDLE refused;
    CHECK_RV(p11->C_OpenSession(0, CKF_SERIAL_SESSION, NULL, NULL, &refused), CKR_SESSION_COUNT);
    OK(p11->C_Finalize(NULL));
}

static void *open_and_close(void *unused) {
    for (unsigned i = 0; i < 50; i++) {
        OK(p11->C_CloseSession(open_session()));
    }
    return unused;
}

static void leaves_no_session_open_when_threads_have_closed_theirs(void) {
    pthread_t threads[4];
    start_node(0, "parks=1");
    CK_SESSION_HANDLE first = begin(1, NULL);
    for (unsigned i = 0; i < 4; i++) {
        CHECK(pthread_create(&threads[i], NULL, open_and_close, NULL) == 0);
    }
    OK(p11->C_CloseSession(first));
    for (unsigned i = 0; i < 4; i++) {
        CHECK(pthread_join(threads[i], NULL) == 0);
    }
    unsigned closes = CLOSES(0), resumes = RESUMES(0);
    (void)open_session();
    CHECK(closes >= OPENS(0) - 1 && CLOSES(0) == closes && RESUMES(0) == resumes);
    OK(p11->C_Finalize(NULL));
}

static void sends_no_pin_if_the_user_is_already_logged_in(void) {
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_Login(s, CKU_USER, pin, 4));
    CHECK(seen(0, CH_TYPE_SESSION_INFO) == 0);
    CHECK_RV(p11->C_Login(open_session(), CKU_USER, pin, 4), CKR_USER_ALREADY_LOGGED_IN);
    CHECK(seen(0, CH_TYPE_LOGIN) == 1);
    OK(p11->C_Finalize(NULL));
}

const struct test parking_tests[] = {
    {"reuses_a_closed_session_under_a_new_handle", reuses_a_closed_session_under_a_new_handle},
    {"reuses_only_a_session_of_the_same_token_and_access", reuses_only_a_session_of_the_same_token_and_access},
    {"closes_parked_sessions_with_the_last_one", closes_parked_sessions_with_the_last_one},
    {"closes_parked_sessions_before_calls_that_would_see_them", closes_parked_sessions_before_calls_that_would_see_them},
    {"reuses_nothing_after_all_sessions_were_closed", reuses_nothing_after_all_sessions_were_closed},
    {"continues_the_iv_counter_of_a_reused_session", continues_the_iv_counter_of_a_reused_session},
    {"closes_a_session_that_may_have_a_login_for_one_use", closes_a_session_that_may_have_a_login_for_one_use},
    {"closes_sessions_at_a_node_that_cannot_park", closes_sessions_at_a_node_that_cannot_park},
    {"closes_parked_sessions_that_the_node_does_not_resume", closes_parked_sessions_that_the_node_does_not_resume},
    {"closes_a_session_if_the_answer_to_parking_is_lost", closes_a_session_if_the_answer_to_parking_is_lost},
    {"closes_a_session_if_the_answer_to_resuming_is_lost", closes_a_session_if_the_answer_to_resuming_is_lost},
    {"reuses_no_session_from_before_a_move", reuses_no_session_from_before_a_move},
    {"parks_a_limited_number_of_sessions", parks_a_limited_number_of_sessions},
    {"gives_up_parked_sessions_at_the_session_limit", gives_up_parked_sessions_at_the_session_limit},
    {"leaves_no_session_open_when_threads_have_closed_theirs", leaves_no_session_open_when_threads_have_closed_theirs},
    {"sends_no_pin_if_the_user_is_already_logged_in", sends_no_pin_if_the_user_is_already_logged_in},
    {NULL, NULL},
};
