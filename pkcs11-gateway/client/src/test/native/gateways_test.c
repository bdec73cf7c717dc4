/* Gateways that the cluster advertises and that are not in the configuration. */
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "harness.h"

/* Short timeouts, so that calls that are expected to time out end quickly. */
#define BRIEFLY "connect_timeout_ms = 500\ncall_timeout_ms = 1500"

/* Makes a node advertise another local node, followed by further addresses. */
static void name(unsigned teller, unsigned other, const char *more) {
    char list[16384];
    snprintf(list, sizeof list, "tls://127.0.0.1:%u\n%s", port_of(other), more);
    name_gateways(teller, list);
}

/* The library's log, in the test's directory. */
static unsigned logged(const char *words) {
    char line[1024], path[96];
    unsigned count = 0;
    snprintf(path, sizeof path, "%s/log", directory);
    FILE *file = fopen(path, "re");
    while (file != NULL && fgets(line, sizeof line, file) != NULL) {
        count += strstr(line, words) != NULL;
    }
    if (file != NULL) {
        fclose(file);
    }
    return count;
}

static const char *with_log(void) {
    static char lines[256];
    snprintf(lines, sizeof lines, "log = %s/log", directory);
    return lines;
}

#define FOUND_SILENT "does not answer calls or probes"

static CK_SESSION_HANDLE begin_with_probes(unsigned attempt_timeout_ms) {
    char lines[512];
    snprintf(lines, sizeof lines, "%s\nattempt_timeout_ms = %u\nreplay_limit_bytes = 10", with_log(), attempt_timeout_ms);
    return begin(2, lines);
}

static void exceed_the_replay_limit(CK_SESSION_HANDLE s) {
    static CK_BYTE data[5000];
    OK(p11->C_DigestInit(s, &(CK_MECHANISM){CKM_SHA256, NULL, 0}));
    OK(p11->C_DigestUpdate(s, data, sizeof data));
    OK(p11->C_DigestUpdate(s, data, sizeof data));
}

static void leaves_a_silent_node_before_the_attempt_timeout(void) {
    CK_BYTE digest[32];
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin_with_probes(6000);
    exceed_the_replay_limit(s);
    OK(p11->C_DigestFinal(s, digest, &(CK_ULONG){sizeof digest}));
    stop_node(first, SIGSTOP);
    OK(sign(s));
    CHECK(logged(FOUND_SILENT) == 1 && seen(1, CH_TYPE_SIGN) == 1);
    OK(p11->C_Finalize(NULL));
}

static void *sign_in(void *session) {
    OK(sign(*(CK_SESSION_HANDLE *)session));
    return NULL;
}

static void moves_all_threads_past_silent_and_dead_tls_gateways(void) {
    char lines[512];
    pid_t fronts[4];
    pthread_t thread;
    for (unsigned i = 0; i < 4; i++) {
        start_node(i, NULL);
        fronts[i] = start_front(i, "node");
    }
    snprintf(lines, sizeof lines, "%s\nattempt_timeout_ms = 6000\nconnect_timeout_ms = 3000", with_log());
    CK_SESSION_HANDLE s = begin_secure(4, "127.0.0.1", "client", lines);
    CK_SESSION_HANDLE other = open_session();
    stop_node(fronts[0], SIGSTOP);
    stop_node(fronts[1], SIGSTOP);
    stop_node(fronts[2], SIGKILL);
    CHECK(pthread_create(&thread, NULL, sign_in, &other) == 0);
    OK(sign(s));
    CHECK(pthread_join(thread, NULL) == 0);
    CHECK(seen(3, CH_TYPE_SIGN) == 2 && logged("skipped") == 2);
    OK(p11->C_Finalize(NULL));
}

static void waits_for_a_silent_node_while_an_operation_cannot_move(void) {
    pid_t first = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin_with_probes(1500);
    exceed_the_replay_limit(open_session());
    stop_node(first, SIGSTOP);
    OK(sign(s));
    CHECK(logged(FOUND_SILENT) == 0);
    OK(p11->C_Finalize(NULL));
}

static void stays_with_a_slow_node_that_answers_probes(void) {
    start_node(0, "late=4"); /* OpenSession, MechanismList, KeyFacts, Sign */
    start_node(1, NULL);
    OK(sign(begin_with_probes(3000)));
    CHECK(logged(FOUND_SILENT) == 0);
    OK(p11->C_Finalize(NULL));
}

static void leaves_a_node_that_reports_that_it_is_cut_off(void) {
    start_node(0, "silent=4 cut-off=3");
    start_node(1, NULL);
    OK(sign(begin_with_probes(6000)));
    CHECK(logged("is cut off") == 1 && seen(1, CH_TYPE_SIGN) == 1);
    OK(p11->C_Finalize(NULL));
}

static void leaves_a_node_that_is_cut_off_past_gateways_that_are_down(void) {
    char lines[512];
    start_node(0, "silent=4 cut-off=3");
    start_node(6, NULL);
    snprintf(lines, sizeof lines, "%s\nattempt_timeout_ms = 6000", with_log());
    OK(sign(begin(7, lines)));
    CHECK(logged("is cut off") == 1 && logged("skipped") == 5 && seen(6, CH_TYPE_SIGN) == 1);
    OK(p11->C_Finalize(NULL));
}

/* A node with a hanging disk answers probes, and learns only after seconds that it is unhealthy. */
static void leaves_a_node_that_is_cut_off_late_in_a_call(void) {
    start_node(0, "silent=4 cut-off=7");
    start_node(1, NULL);
    OK(sign(begin_with_probes(2500)));
    CHECK(logged("is cut off") == 1 && seen(1, CH_TYPE_SIGN) == 1);
    OK(p11->C_Finalize(NULL));
}

static void stays_if_all_nodes_are_cut_off(void) {
    start_node(0, "late=4 cut-off=1");
    start_node(1, "cut-off=1");
    OK(sign(begin_with_probes(3000)));
    CHECK(logged("is cut off") == 0);
    OK(p11->C_Finalize(NULL));
}

static void goes_to_a_node_that_was_added_later(void) {
    start_node(0, "named=1");
    pid_t configured = start_front(0, "node");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_GATEWAYS) == 0);
    start_node(1, NULL);
    start_front(1, "node");
    name(0, 1, "");
    for (unsigned i = 0; i < 10; i++) {
        OK(sign(s));
    }
    CHECK(seen(0, CH_TYPE_GATEWAYS) == 1 && seen(1, CH_TYPE_HANDSHAKE) == 0);
    stop_node(configured, SIGKILL);
    for (unsigned i = 0; i < 10; i++) {
        OK(sign(s));
    }
    CHECK(seen(1, CH_TYPE_SIGN) == 10 && last_sequence(1, CH_TYPE_HANDSHAKE) == 1);
    OK(p11->C_Finalize(NULL));
}

static void goes_on_when_nothing_of_its_configuration_is_left(void) {
    start_node(0, "named=1");
    start_node(1, "named=1");
    start_node(2, NULL);
    pid_t configured = start_front(0, "node");
    pid_t second = start_front(1, "node");
    start_front(2, "node");
    name(0, 1, "");
    name(1, 2, ""); /* and no longer itself */
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", with_log());
    stop_node(configured, SIGKILL);
    OK(sign(s));
    CHECK(logged("no longer advertised by the cluster") == 1);
    stop_node(second, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, CH_TYPE_SIGN) + seen(2, CH_TYPE_SIGN) == 2 && seen(2, CH_TYPE_SIGN) >= 1);
    OK(p11->C_Finalize(NULL));
}

static void forgets_a_node_that_is_not_named_any_more(void) {
    start_node(0, "named=1");
    start_node(1, NULL);
    pid_t configured = start_front(0, "node");
    start_front(1, "node");
    name(0, 1, "");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", BRIEFLY);
    name_gateways(0, "");
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_GATEWAYS) == 2);
    stop_node(configured, SIGKILL);
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    CHECK(seen(1, CH_TYPE_HANDSHAKE) == 0);
    OK(p11->C_Finalize(NULL));
}

static void trusts_no_node_because_it_is_named(void) {
    start_node(0, "named=1");
    start_node(1, NULL);
    pid_t configured = start_front(0, "node");
    start_front(1, "stranger");
    name(0, 1, "");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", BRIEFLY);
    stop_node(configured, SIGKILL);
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    CHECK(seen(1, CH_TYPE_HANDSHAKE) == 0);
    OK(p11->C_Finalize(NULL));
}

static void leaves_out_what_is_no_address(void) {
    char rubbish[2048], endless[272];
    memset(endless, 'a', sizeof endless);
    memcpy(endless, "tls://", 6);
    memcpy(endless + 263, ":7106", 6); /* a host of 257 bytes */
    snprintf(rubbish, sizeof rubbish,
        "/run/craton/gateway.sock\nn2:7106\nhttp://n2:7106\ntls://\ntls://:7106\ntls://n2\ntls://n2:\ntls://n2:0\ntls://n2:65536\ntls://n2:-1\n"
        "tls://n2:7106x\ntls://n2:999999\ntls://n2 n3:7106\ntls://n2\t:7106\ntls://n2/x:7106\ntls://me@n2:7106\ntls://[]:7106\ntls://[::1:7106\n"
        "tls://::1:7106\ntls://\033[31mn2:7106\ntls://\303\251:7106\n%s\n", endless);
    start_node(0, "named=1");
    start_node(1, NULL);
    pid_t configured = start_front(0, "node");
    start_front(1, "node");
    name(0, 1, rubbish);
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", with_log());
    CHECK(logged("discovered gateway") == 1);
    stop_node(configured, SIGKILL);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void learns_no_more_than_it_has_places_for(void) {
    char list[2048];
    start_node(0, "named=1");
    start_front(0, "node");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", with_log());
    for (unsigned round = 0; round < 4; round++) {
        size_t size = 0;
        for (unsigned i = 0; i < CH_MAX_GATEWAYS; i++) {
            size += (size_t)snprintf(list + size, sizeof list - size, "tls://127.0.%u.%u:7106\n", round, i);
        }
        name_gateways(0, list);
        OK(sign(s));
    }
    CHECK(seen(0, CH_TYPE_GATEWAYS) == 4 && logged("discovered gateway") == 63); /* 64 entries, one of which is configured */
    OK(p11->C_Finalize(NULL));
}

static void goes_from_the_socket_of_its_machine_to_others(void) {
    char lines[512];
    pid_t local = start_node(0, "named=1");
    start_node(1, NULL);
    start_front(1, "node");
    name(0, 1, "");
    snprintf(lines, sizeof lines, "tls_authorities = %s/ca.pem\ntls_certificate = %s/client.pem\ntls_private_key = %s/client.key", directory, directory, directory);
    CK_SESSION_HANDLE s = begin(1, lines);
    stop_node(local, SIGKILL);
    OK(sign(s));
    CHECK(seen(1, CH_TYPE_SIGN) == 1);
    OK(p11->C_Finalize(NULL));
}

static void does_not_ask_without_a_certificate(void) {
    start_node(0, "named=1");
    name_gateways(0, "tls://127.0.0.1:7106\n");
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_GATEWAYS) == 0);
    OK(p11->C_Finalize(NULL));
}

static void a_child_learns_for_itself(void) {
    start_node(0, "named=1");
    start_node(1, NULL);
    start_front(0, "node");
    start_front(1, "node");
    name(0, 1, "");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    pid_t child = fork();
    if (child == 0) {
        _exit(sign_anew());
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_GATEWAYS) == 2);
    OK(p11->C_Finalize(NULL));
}

#define TEST(name) {#name, name}

const struct test gateways_tests[] = {
    TEST(goes_to_a_node_that_was_added_later),
    TEST(goes_on_when_nothing_of_its_configuration_is_left),
    TEST(forgets_a_node_that_is_not_named_any_more),
    TEST(trusts_no_node_because_it_is_named),
    TEST(leaves_out_what_is_no_address),
    TEST(learns_no_more_than_it_has_places_for),
    TEST(goes_from_the_socket_of_its_machine_to_others),
    TEST(does_not_ask_without_a_certificate),
    TEST(a_child_learns_for_itself),
    {"leaves_a_silent_node_before_the_attempt_timeout", leaves_a_silent_node_before_the_attempt_timeout},
    {"waits_for_a_silent_node_while_an_operation_cannot_move", waits_for_a_silent_node_while_an_operation_cannot_move},
    {"stays_with_a_slow_node_that_answers_probes", stays_with_a_slow_node_that_answers_probes},
    {"leaves_a_node_that_reports_that_it_is_cut_off", leaves_a_node_that_reports_that_it_is_cut_off},
    {"leaves_a_node_that_is_cut_off_past_gateways_that_are_down", leaves_a_node_that_is_cut_off_past_gateways_that_are_down},
    {"leaves_a_node_that_is_cut_off_late_in_a_call", leaves_a_node_that_is_cut_off_late_in_a_call},
    {"stays_if_all_nodes_are_cut_off", stays_if_all_nodes_are_cut_off},
    {"moves_all_threads_past_silent_and_dead_tls_gateways", moves_all_threads_past_silent_and_dead_tls_gateways},
    {NULL, NULL},
};
