/* Gateways on other machines: TLS, certificates, fork, and the OpenSSL and GnuTLS of the application in the same process. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <pthread.h>
#include <resolv.h>
#include <sched.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <unistd.h>

#include "harness.h"

#define THREADS 4
#define FORKS 20

static void signs_over_tls(void) {
    start_node(0, NULL);
    start_front(0, "node");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    for (unsigned i = 0; i < 20; i++) {
        OK(sign(s));
    }
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 1 && seen(0, CH_TYPE_SIGN) == 20);
    OK(p11->C_Finalize(NULL));
    CHECK(seen(0, CH_TYPE_GOODBYE) == 1);
}

/* The node would keep the sessions otherwise. */
static void says_goodbye_though_a_proxy_has_closed_the_connection(void) {
    start_node(0, NULL);
    start_front(0, "node 2"); /* handshake, OpenSession */
    (void)begin_secure(1, "127.0.0.1", "client", NULL);
    OK(p11->C_Finalize(NULL));
    CHECK(seen(0, CH_TYPE_GOODBYE) == 1 && seen(0, CH_TYPE_HANDSHAKE) == 2);
}

static void carries_more_than_a_record(void) {
    static CK_BYTE data[300000], out[300016], back[300016];
    CK_BYTE iv[16] = {1};
    CK_MECHANISM mechanism = {CKM_AES_CBC_PAD, iv, sizeof iv};
    CK_ULONG size = sizeof out, back_size = sizeof back;
    start_node(0, NULL);
    start_front(0, "node");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    for (size_t i = 0; i < sizeof data; i++) {
        data[i] = (CK_BYTE)(i * 7 + i / 251);
    }
    OK(p11->C_EncryptInit(s, &mechanism, AES_KEY));
    OK(p11->C_Encrypt(s, data, sizeof data, out, &size));
    OK(p11->C_DecryptInit(s, &mechanism, AES_KEY));
    OK(p11->C_Decrypt(s, out, size, back, &back_size));
    CHECK(back_size == sizeof data && memcmp(back, data, sizeof data) == 0);
    OK(p11->C_Finalize(NULL));
}

static void goes_to_the_next_machine_when_one_is_lost(void) {
    start_node(0, NULL);
    start_node(1, NULL);
    pid_t first = start_front(0, "node");
    start_front(1, "node");
    CK_SESSION_HANDLE s = begin_secure(2, "127.0.0.1", "client", NULL);
    OK(sign(s));
    stop_node(first, SIGKILL);
    double start = seconds();
    OK(sign(s));
    CHECK(seconds() - start < AT_ONCE);
    CHECK(seen(1, CH_TYPE_SIGN) == 1);
    OK(p11->C_Finalize(NULL));
}

static void leaves_a_machine_that_does_not_answer_the_handshake(void) {
    start_node(0, NULL);
    start_node(1, NULL);
    pid_t first = start_front(0, "node");
    start_front(1, "node");
    stop_node(first, SIGSTOP); /* the kernel still accepts connections */
    double start = seconds();
    CK_SESSION_HANDLE s = begin_secure(2, "127.0.0.1", "client", "connect_timeout_ms = 300");
    CHECK(seconds() - start >= 0.25 && seconds() - start < AT_ONCE);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

/* Gives this process a name server that never answers. */
static void lose_the_resolver(void) {
    char file[96];
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(53)};
    int silent = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), yes = 1;
    (void)setsockopt(silent, SOL_SOCKET, SO_REUSEPORT, &yes, sizeof yes); /* another run may do the same */
    (void)inet_pton(AF_INET, "127.53.53.53", &address.sin_addr);
    in_directory("echo nameserver 127.53.53.53 >resolv.conf");
    snprintf(file, sizeof file, "%s/resolv.conf", directory);
    if (bind(silent, (struct sockaddr *)&address, sizeof address) != 0 || unshare(CLONE_NEWNS) != 0
        || mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 || mount(file, "/etc/resolv.conf", NULL, MS_BIND, NULL) != 0) {
        skip("takes the rights of root");
    }
}

static void does_not_wait_for_a_resolver_that_is_dead(void) {
    char lines[512];
    lose_the_resolver();
    start_node(0, NULL);
    start_front(0, "node");
    snprintf(lines, sizeof lines,
        "socket = tls://n1.example.org:7106\nsocket = tls://127.0.0.1:%u\n"
        "tls_authorities = %s/ca.pem\ntls_certificate = %s/client.pem\ntls_private_key = %s/client.key",
        port_of(0), directory, directory, directory);
    double start = seconds();
    CK_SESSION_HANDLE s = begin(0, lines);
    CHECK(seconds() - start >= 0.9 && seconds() - start < AT_ONCE);
    CHECK(_res.retrans == RES_TIMEOUT && _res.retry == RES_DFLRETRY);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void expect_refusal(const char *node, const char *host, const char *client) {
    start_node(0, NULL);
    start_front(0, node);
    CHECK_RV(sign(begin_secure(1, host, client, "call_timeout_ms = 300")), CKR_DEVICE_ERROR);
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 0);
    OK(p11->C_Finalize(NULL));
}

static void refuses_a_node_with_the_certificate_of_another(void) {
    expect_refusal("node", "localhost", "client"); /* the certificate has only the address */
}

static void refuses_a_node_of_another_authority(void) {
    expect_refusal("stranger", "127.0.0.1", "client");
}

static void is_refused_with_a_certificate_of_another_authority(void) {
    expect_refusal("node", "127.0.0.1", "stranger");
}

static void uses_a_certificate_that_was_replaced(void) {
    start_node(0, NULL);
    start_front(0, "node");
    in_directory("cp stranger.pem own.pem && cp stranger.key own.key");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "own", "call_timeout_ms = 1000");
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    in_directory("cp client.key own.key && cp client.pem own.pem");
    CK_RV rv = CKR_DEVICE_ERROR;
    double start = seconds();
    while (rv != CKR_OK && seconds() - start < 30) {
        rv = sign(s);
    }
    OK(rv);
    OK(p11->C_Finalize(NULL));
}

static void a_child_leaves_its_parents_connection_alone(void) {
    start_node(0, NULL);
    start_front(0, "node");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    OK(sign(s));
    pid_t child = fork();
    if (child == 0) {
        _exit(sign_anew());
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 2); /* one each */
    OK(p11->C_Finalize(NULL));
}

/* The sanitizer's own allocator does not survive a fork while other threads use it. */
#ifndef __SANITIZE_ADDRESS__
static atomic_bool done;

static void *greet_again_and_again(void *session) {
    while (!atomic_load(&done)) {
        OK(sign(*(CK_SESSION_HANDLE *)session));
    }
    return NULL;
}

static void children_work_whatever_their_parents_threads_were_doing(void) {
    pthread_t threads[THREADS];
    CK_SESSION_HANDLE sessions[THREADS];
    start_node(0, NULL);
    start_front(0, "node 3"); /* so that there is always a thread in a handshake */
    sessions[0] = begin_secure(1, "127.0.0.1", "client", NULL);
    for (unsigned i = 1; i < THREADS; i++) {
        sessions[i] = open_session();
    }
    for (unsigned i = 0; i < THREADS; i++) {
        pthread_create(&threads[i], NULL, greet_again_and_again, &sessions[i]);
    }
    for (unsigned i = 0; i < FORKS; i++) {
        pid_t child = fork();
        if (child == 0) {
            alarm(10);
            _exit(sign_anew());
        }
        CHECK(exit_code_of(child) == 0);
    }
    atomic_store(&done, true);
    for (unsigned i = 0; i < THREADS; i++) {
        pthread_join(threads[i], NULL);
    }
    OK(p11->C_Finalize(NULL));
}

#endif

static void digest_with_both(void) {
    static const CK_BYTE wanted[] = {0xba, 0x78, 0x16, 0xbf}; /* SHA-256 of "abc" (FIPS 180-4) */
    unsigned char digest[32];
    CHECK(EVP_Digest("abc", 3, digest, NULL, EVP_sha256(), NULL) == 1 && memcmp(digest, wanted, sizeof wanted) == 0);
    memset(digest, 0, sizeof digest);
    CHECK(gnutls_hash_fast(GNUTLS_DIG_SHA256, "abc", 3, digest) == 0 && memcmp(digest, wanted, sizeof wanted) == 0);
}

static void lives_beside_the_applications_openssl_and_gnutls(void) {
    start_node(0, NULL);
    start_front(0, "node");
    digest_with_both();
    ERR_raise(ERR_LIB_USER, 77); /* the application's error, read later */
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    OK(sign(s));
    digest_with_both();
    OK(p11->C_Finalize(NULL));
    CHECK(ERR_GET_REASON(ERR_get_error()) == 77 && ERR_get_error() == 0);
    digest_with_both();
}

/* Exits without C_Finalize, like most programs. */
static void a_program_with_an_openssl_of_its_own_ends_in_good_order(void) {
    start_node(0, NULL);
    start_front(0, "node");
    pid_t child = fork();
    if (child == 0) {
        digest_with_both();
        CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
        exit(sign(s) == CKR_OK && failures == 0 ? 0 : 1);
    }
    CHECK(exit_code_of(child) == 0);
}

#define TEST(name) {#name, name}

const struct test secure_tests[] = {
    TEST(signs_over_tls),
    TEST(says_goodbye_though_a_proxy_has_closed_the_connection),
    TEST(carries_more_than_a_record),
    TEST(goes_to_the_next_machine_when_one_is_lost),
    TEST(leaves_a_machine_that_does_not_answer_the_handshake),
    TEST(does_not_wait_for_a_resolver_that_is_dead),
    TEST(refuses_a_node_with_the_certificate_of_another),
    TEST(refuses_a_node_of_another_authority),
    TEST(is_refused_with_a_certificate_of_another_authority),
    TEST(uses_a_certificate_that_was_replaced),
    TEST(a_child_leaves_its_parents_connection_alone),
#ifndef __SANITIZE_ADDRESS__
    TEST(children_work_whatever_their_parents_threads_were_doing),
#endif
    TEST(lives_beside_the_applications_openssl_and_gnutls),
    TEST(a_program_with_an_openssl_of_its_own_ends_in_good_order),
    {NULL, NULL},
};
