/*
 * Receipts for changes of session objects. The fake gateway gives one for each C_DestroyObject, with the object's handle
 * as its version, and ends if receipts come back damaged or out of order.
 */
#include <pthread.h>
#include <signal.h>
#include <unistd.h>

#include "harness.h"
#include "receipts.h"

#define THREADS 4

static void change(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE from, CK_OBJECT_HANDLE to) {
    for (CK_OBJECT_HANDLE version = from; version <= to; version++) {
        OK(p11->C_DestroyObject(s, version));
    }
}

static pid_t start_holding(unsigned node, const char *options, unsigned type) {
    char all[128];
    snprintf(all, sizeof all, "%s holds=%u", options, type);
    return start_node(node, all);
}

static void release(void) {
    in_directory("touch node0.sock.released node1.sock.released");
}

static void await_seen(unsigned node, unsigned type, unsigned count) {
    while (seen(node, type) < count) {
        (void)usleep(1000);
    }
}

static void *change_once(void *session) {
    change(*(CK_SESSION_HANDLE *)session, 50, 50);
    return NULL;
}

static void *sign_once(void *session) {
    OK(sign(*(CK_SESSION_HANDLE *)session));
    return NULL;
}

static void *log_out(void *session) {
    OK(p11->C_Logout(*(CK_SESSION_HANDLE *)session));
    return NULL;
}

static pthread_t meanwhile(void *(*work)(void *), CK_SESSION_HANDLE *session) {
    pthread_t thread;
    CHECK(pthread_create(&thread, NULL, work, session) == 0);
    return thread;
}

static void presents_its_receipts_in_order_after_a_move(void) {
    pid_t first = start_node(0, "receipts=100");
    pid_t second = start_node(1, "receipts=100");
    start_node(2, "receipts=100");
    CK_SESSION_HANDLE s = begin(3, NULL);
    CK_SESSION_HANDLE t = open_session();
    change(t, 5, 6);
    change(s, 8, 9);
    change(s, 1, 3);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_PRESENT_RECEIPTS) == 0 && seen(0, NOTE_WANTS_RECEIPT) == 7);
    stop_node(first, SIGKILL);
    OK(sign(s));
    OK(sign(t));
    CHECK(seen(1, CH_TYPE_PRESENT_RECEIPTS) == 1 && seen(1, NOTE_RECEIPT) == 7);
    stop_node(second, SIGKILL);
    OK(sign(s));
    CHECK(seen(2, CH_TYPE_PRESENT_RECEIPTS) == 0); /* the second node has committed them */
    OK(p11->C_Finalize(NULL));
}

static void presents_its_receipts_after_a_restart_of_its_only_node(void) {
    pid_t only = start_node(0, "receipts=100");
    CK_SESSION_HANDLE s = begin(1, NULL);
    change(s, 1, 3);
    stop_node(only, SIGKILL);
    start_node(0, "receipts=100");
    OK(sign(s));
    CHECK(seen(0, NOTE_RECEIPT) == 3);
    OK(p11->C_Finalize(NULL));
}

static void keeps_only_receipts_that_are_not_committed(void) {
    pid_t first = start_node(0, "receipts=100 uncommitted=2");
    pid_t second = start_node(1, "receipts=100 uncommitted=1");
    start_node(2, "receipts=100");
    CK_SESSION_HANDLE s = begin(3, NULL);
    CK_SESSION_HANDLE t = open_session();
    change(s, 1, 9);
    change(t, 1, 9);
    OK(p11->C_CloseSession(t));
    OK(p11->C_Logout(s));
    stop_node(first, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, NOTE_RECEIPT) == 2);
    stop_node(second, SIGKILL);
    OK(sign(s));
    CHECK(seen(2, NOTE_RECEIPT) == 1 && last_sequence(2, NOTE_RECEIPT) == 9);
    OK(p11->C_Finalize(NULL));
}

static void *close_all(void *unused) {
    (void)unused;
    OK(p11->C_CloseAllSessions(0));
    return NULL;
}

static void drops_the_receipts_of_sessions_that_were_open_before_all_were_closed(void) {
    CK_SESSION_HANDLE elsewhere = 0;
    pid_t first = start_holding(0, "receipts=100", CH_TYPE_CLOSE_ALL_SESSIONS);
    start_node(1, "receipts=100");
    change(begin(2, NULL), 1, 4);
    OK(p11->C_OpenSession(1, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &elsewhere));
    change(elsewhere, 1, 2);
    pthread_t other = meanwhile(close_all, NULL);
    await_seen(0, CH_TYPE_CLOSE_ALL_SESSIONS, 1);
    change(open_session(), 1, 1);
    release();
    (void)pthread_join(other, NULL);
    stop_node(first, SIGKILL);
    OK(sign(elsewhere));
    CHECK(seen(1, NOTE_RECEIPT) == 3);
    OK(p11->C_Finalize(NULL));
}

static void drops_the_receipts_of_a_parked_session_only_when_it_has_expired(void) {
    pid_t first = start_node(0, "receipts=100 parks=3");
    start_node(1, "receipts=100");
    CK_SESSION_HANDLE s = begin(2, NULL);
    CK_SESSION_HANDLE expired = open_session();
    change(expired, 1, 2);
    OK(p11->C_CloseSession(expired));
    CK_SESSION_HANDLE parked = open_session();
    change(parked, 1, 1);
    OK(p11->C_CloseSession(parked));
    CHECK(seen(0, CH_TYPE_PARK_SESSION) == 2 && seen(0, CH_TYPE_CLOSE_SESSION) == 1);
    stop_node(first, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, NOTE_RECEIPT) == 1);
    OK(p11->C_Finalize(NULL));
}

static void sends_no_request_of_any_thread_before_its_receipts(void) {
    CK_SESSION_HANDLE sessions[THREADS];
    pthread_t threads[THREADS];
    pid_t first = start_node(0, "receipts=100");
    start_holding(1, "receipts=100", CH_TYPE_PRESENT_RECEIPTS);
    CK_SESSION_HANDLE s = begin(2, NULL);
    for (unsigned i = 0; i < THREADS; i++) {
        sessions[i] = open_session();
    }
    change(s, 1, 3);
    OK(sign(s));
    stop_node(first, SIGKILL);
    for (unsigned i = 0; i < THREADS; i++) {
        threads[i] = meanwhile(sign_once, &sessions[i]);
    }
    await_seen(1, CH_TYPE_HANDSHAKE, THREADS);
    await_seen(1, CH_TYPE_PRESENT_RECEIPTS, 1);
    CHECK(seen(1, CH_TYPE_SIGN) == 0);
    release();
    for (unsigned i = 0; i < THREADS; i++) {
        (void)pthread_join(threads[i], NULL);
    }
    CHECK(seen(1, CH_TYPE_SIGN) == THREADS && seen(1, CH_TYPE_PRESENT_RECEIPTS) == 1);
    OK(p11->C_Finalize(NULL));
}

/* The node holds the third request, and has no majority for the fourth. */
static void repeats_a_late_request(unsigned type, void *(*request)(void *)) {
    CK_SESSION_INFO info;
    start_holding(0, "receipts=100 minority=4", type);
    start_node(1, "receipts=100");
    CK_SESSION_HANDLE s = begin(2, NULL);
    CK_SESSION_HANDLE t = open_session();
    pthread_t other = meanwhile(request, &t);
    await_seen(0, type, 1);
    OK(p11->C_GetSessionInfo(s, &info));
    release();
    (void)pthread_join(other, NULL);
    CHECK(seen(1, type) == 1 && last_sequence(1, type) == last_sequence(0, type));
    CHECK(seen(1, CH_TYPE_PRESENT_RECEIPTS) == 0 && last_sequence(1, CH_TYPE_HANDSHAKE) == 1);
    OK(p11->C_Finalize(NULL));
}

static void discards_a_receipt_from_a_node_it_has_left(void) {
    repeats_a_late_request(CH_TYPE_DESTROY_OBJECT, change_once);
}

static void repeats_a_logout_that_a_node_it_has_left_answers(void) {
    repeats_a_late_request(CH_TYPE_LOGOUT, log_out);
}

static void discards_a_receipt_from_before_a_restart(void) {
    start_holding(0, "receipts=100 restarts=1", CH_TYPE_DESTROY_OBJECT);
    CK_SESSION_HANDLE s = begin(1, NULL);
    CK_SESSION_HANDLE t = open_session();
    pthread_t other = meanwhile(change_once, &t);
    await_seen(0, CH_TYPE_DESTROY_OBJECT, 1);
    OK(sign(s));
    release();
    (void)pthread_join(other, NULL);
    CHECK(seen(0, CH_TYPE_DESTROY_OBJECT) == 2 && seen(0, CH_TYPE_PRESENT_RECEIPTS) == 0);
    OK(p11->C_Finalize(NULL));
}

static void asks_an_older_node_for_no_receipt(void) {
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    change(s, 1, 3);
    OK(p11->C_CloseSession(s));
    CHECK(seen(0, NOTE_WANTS_RECEIPT) == 0 && seen(0, CH_TYPE_PRESENT_RECEIPTS) == 0);
    OK(p11->C_Finalize(NULL));
}

static void passes_over_nodes_that_do_not_take_its_receipts(void) {
    char closes[32];
    snprintf(closes, sizeof closes, "receipts=100 closes=%u", CH_TYPE_PRESENT_RECEIPTS);
    pid_t first = start_node(0, "receipts=100");
    start_node(1, NULL);
    start_node(2, "receipts=100 minority=1");
    start_node(3, closes);
    start_node(4, "receipts=100");
    CK_SESSION_HANDLE s = begin(5, NULL);
    change(s, 1, 3);
    OK(sign(s));
    stop_node(first, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, CH_TYPE_SIGN) + seen(2, CH_TYPE_SIGN) + seen(3, CH_TYPE_SIGN) == 0 && seen(4, NOTE_RECEIPT) == 3);
    OK(p11->C_Finalize(NULL));
}

static void keeps_its_receipts_through_an_outage(void) {
    pid_t only = start_node(0, "receipts=100");
    CK_SESSION_HANDLE s = begin(1, NULL);
    change(s, 1, 3);
    OK(sign(s));
    stop_node(only, SIGKILL);
    start_node(0, "receipts=100 minority=1 majority=2");
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_SIGN) == 2 && seen(0, NOTE_RECEIPT) == 3);
    OK(p11->C_Finalize(NULL));
}

/* The node may have acknowledged the change with a receipt that nobody holds. */
static void counts_a_move_when_it_gives_up_a_change(void) {
    start_node(0, "receipts=100 minority=2 majority=3");
    CK_SESSION_HANDLE s = begin(1, NULL);
    CHECK_RV(p11->C_DestroyObject(s, 1), CKR_DEVICE_ERROR);
    change(s, 2, 3);
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 2 && last_sequence(0, CH_TYPE_HANDSHAKE) == 1);
    OK(p11->C_Finalize(NULL));
}

/* The first attempt may have been executed. */
static void counts_a_move_when_a_rule_refuses_a_repeated_change(void) {
    start_node(0, "receipts=100 drop=2 denies=3");
    CK_SESSION_HANDLE s = begin(1, NULL);
    CHECK_RV(p11->C_DestroyObject(s, 1), CKR_DEVICE_MEMORY);
    change(s, 2, 3);
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 3 && last_sequence(0, CH_TYPE_HANDSHAKE) == 1);
    OK(p11->C_Finalize(NULL));
}

static void stays_with_its_node_when_a_rule_refuses_a_change(void) {
    start_node(0, "receipts=100 denies=2");
    CK_SESSION_HANDLE s = begin(1, NULL);
    CHECK_RV(p11->C_DestroyObject(s, 1), CKR_DEVICE_MEMORY);
    change(s, 2, 3);
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 1);
    OK(p11->C_Finalize(NULL));
}

static void presents_more_receipts_than_fit_into_a_request(void) {
    pid_t first = start_node(0, "receipts=1");
    start_node(1, "receipts=1 uncommitted=10000");
    CK_SESSION_HANDLE s = begin(2, NULL);
    change(s, 1, CH_MAX_RECEIPTS + 1);
    stop_node(first, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, CH_TYPE_PRESENT_RECEIPTS) == 2 && seen(1, NOTE_RECEIPT) == CH_MAX_RECEIPTS + 1);
    OK(p11->C_Finalize(NULL));
}

/* Otherwise a process with more sessions than a node can restore in time would start over at every node. */
static void keeps_its_progress_when_it_presents_many_sessions(void) {
    pid_t first = start_node(0, "receipts=1");
    start_node(1, "receipts=1 minority=2");
    start_node(2, "receipts=1");
    CK_SESSION_HANDLE s = begin(3, NULL);
    change(s, 1, 1);
    for (unsigned i = 0; i < CH_MAX_PRESENTED_SESSIONS; i++) {
        change(open_session(), 1, 1);
    }
    stop_node(first, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, CH_TYPE_PRESENT_RECEIPTS) == 2 && seen(2, NOTE_RECEIPT) == 1);
    OK(p11->C_Finalize(NULL));
}

static void asks_for_no_receipt_while_its_memory_is_full(void) {
    unsigned most = CH_MAX_HELD_BYTES / CH_MAX_RECEIPT_BYTES;
    pid_t first = start_node(0, "receipts=16384 uncommitted=10000");
    start_node(1, "receipts=16384");
    CK_SESSION_HANDLE s = begin(2, NULL);
    change(s, 1, most + 10);
    unsigned held = seen(0, NOTE_WANTS_RECEIPT);
    CHECK(held > most - 10 && held <= most);
    stop_node(first, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, NOTE_RECEIPT) == held);
    change(s, 5000, 5000);
    CHECK(seen(1, NOTE_WANTS_RECEIPT) == 1);
    OK(p11->C_Finalize(NULL));
}

static void asks_which_receipts_it_can_drop_when_its_memory_is_full(void) {
    start_node(0, "receipts=16384");
    CK_SESSION_HANDLE s = begin(1, NULL);
    CK_OBJECT_HANDLE version = CH_MAX_HELD_BYTES / CH_MAX_RECEIPT_BYTES;
    change(s, 1, version);
    while (seen(0, CH_TYPE_PRESENT_RECEIPTS) == 0) {
        (void)usleep(10000);
        version++;
        change(s, version, version);
    }
    CHECK(last_sequence(0, NOTE_WANTS_RECEIPT) == last_sequence(0, CH_TYPE_DESTROY_OBJECT));
    OK(p11->C_Finalize(NULL));
}

static void receipts_end_with_the_application_and_are_not_inherited(void) {
    pid_t first = start_node(0, "receipts=100");
    start_node(1, "receipts=100 uncommitted=10");
    CK_SESSION_HANDLE s = begin(2, NULL);
    change(s, 1, 3);
    stop_node(first, SIGKILL);
    pid_t child = fork();
    if (child == 0) {
        _exit(sign_anew());
    }
    CHECK(exit_code_of(child) == 0 && seen(1, NOTE_RECEIPT) == 0);
    OK(sign(s));
    CHECK(seen(1, NOTE_RECEIPT) == 3);
    OK(p11->C_Finalize(NULL));
    CHECK(sign_anew() == 0 && seen(1, NOTE_RECEIPT) == 3);
}

static void *sign_until_finalized(void *session) {
    CHECK_RV(sign(*(CK_SESSION_HANDLE *)session), CKR_CRYPTOKI_NOT_INITIALIZED);
    return NULL;
}

static void finalize_ends_calls_that_present_or_wait(void) {
    pid_t first = start_node(0, "receipts=100");
    start_holding(1, "receipts=100", CH_TYPE_PRESENT_RECEIPTS);
    CK_SESSION_HANDLE s = begin(2, NULL);
    CK_SESSION_HANDLE t = open_session();
    change(s, 1, 3);
    OK(sign(s));
    stop_node(first, SIGKILL);
    pthread_t threads[] = {meanwhile(sign_until_finalized, &s), meanwhile(sign_until_finalized, &t)};
    await_seen(1, CH_TYPE_HANDSHAKE, 2);
    OK(p11->C_Finalize(NULL));
    (void)pthread_join(threads[0], NULL);
    (void)pthread_join(threads[1], NULL);
    CHECK(seen(1, CH_TYPE_SIGN) == 0);
}

const struct test receipts_tests[] = {
    {"presents_its_receipts_in_order_after_a_move", presents_its_receipts_in_order_after_a_move},
    {"presents_its_receipts_after_a_restart_of_its_only_node", presents_its_receipts_after_a_restart_of_its_only_node},
    {"keeps_only_receipts_that_are_not_committed", keeps_only_receipts_that_are_not_committed},
    {"drops_the_receipts_of_sessions_that_were_open_before_all_were_closed", drops_the_receipts_of_sessions_that_were_open_before_all_were_closed},
    {"drops_the_receipts_of_a_parked_session_only_when_it_has_expired", drops_the_receipts_of_a_parked_session_only_when_it_has_expired},
    {"sends_no_request_of_any_thread_before_its_receipts", sends_no_request_of_any_thread_before_its_receipts},
    {"discards_a_receipt_from_a_node_it_has_left", discards_a_receipt_from_a_node_it_has_left},
    {"repeats_a_logout_that_a_node_it_has_left_answers", repeats_a_logout_that_a_node_it_has_left_answers},
    {"discards_a_receipt_from_before_a_restart", discards_a_receipt_from_before_a_restart},
    {"asks_an_older_node_for_no_receipt", asks_an_older_node_for_no_receipt},
    {"passes_over_nodes_that_do_not_take_its_receipts", passes_over_nodes_that_do_not_take_its_receipts},
    {"keeps_its_receipts_through_an_outage", keeps_its_receipts_through_an_outage},
    {"counts_a_move_when_it_gives_up_a_change", counts_a_move_when_it_gives_up_a_change},
    {"counts_a_move_when_a_rule_refuses_a_repeated_change", counts_a_move_when_a_rule_refuses_a_repeated_change},
    {"stays_with_its_node_when_a_rule_refuses_a_change", stays_with_its_node_when_a_rule_refuses_a_change},
    {"presents_more_receipts_than_fit_into_a_request", presents_more_receipts_than_fit_into_a_request},
    {"keeps_its_progress_when_it_presents_many_sessions", keeps_its_progress_when_it_presents_many_sessions},
    {"asks_for_no_receipt_while_its_memory_is_full", asks_for_no_receipt_while_its_memory_is_full},
    {"asks_which_receipts_it_can_drop_when_its_memory_is_full", asks_which_receipts_it_can_drop_when_its_memory_is_full},
    {"receipts_end_with_the_application_and_are_not_inherited", receipts_end_with_the_application_and_are_not_inherited},
    {"finalize_ends_calls_that_present_or_wait", finalize_ends_calls_that_present_or_wait},
    {NULL, NULL},
};
