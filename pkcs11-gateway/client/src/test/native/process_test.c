/*
 * What programs do to a loaded library: fork and exec, daemonize, drop privileges, receive signals, and exit in any
 * order.
 */
#include <dirent.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "harness.h"

#define THREADS 4
#define INITIALIZERS 16
#define FILES 8
#define NOBODY 65534

static atomic_bool stop;

/* Signs until it is told to stop, or the library is finalized. */
static void *sign_on(void *unused) {
    CK_SESSION_HANDLE s = 0;
    CK_RV rv = p11->C_OpenSession(0, CKF_SERIAL_SESSION, NULL, NULL, &s);
    (void)unused;
    while (rv == CKR_OK && !atomic_load(&stop)) {
        rv = sign(s);
    }
    return (void *)rv;
}

static void start_threads(pthread_t threads[THREADS]) {
    for (unsigned i = 0; i < THREADS; i++) {
        CHECK(pthread_create(&threads[i], NULL, sign_on, NULL) == 0);
    }
}

static void join_threads(pthread_t threads[THREADS], CK_RV wanted) {
    for (unsigned i = 0; i < THREADS; i++) {
        void *rv = NULL;
        CHECK(pthread_join(threads[i], &rv) == 0);
        CHECK_RV((CK_RV)rv, wanted);
    }
}

/* ---- fork, exec ---- */

static void a_child_from_before_initialize_works(void) {
    start_node(0, NULL);
    configure(1, NULL);
    pid_t child = fork();
    if (child == 0) {
        _exit(sign_anew());
    }
    CHECK(sign_anew() == 0);
    CHECK(exit_code_of(child) == 0);
}

static void a_grandchild_works_whose_parent_never_called(void) {
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    pid_t child = fork();
    if (child == 0) {
        pid_t grandchild = fork();
        if (grandchild == 0) {
            CHECK_RV(sign(s), CKR_CRYPTOKI_NOT_INITIALIZED);
            _exit(failures + (unsigned)sign_anew());
        }
        _exit(exit_code_of(grandchild));
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 2 && seen(0, CH_TYPE_GOODBYE) == 1);
    OK(p11->C_Finalize(NULL));
}

static void finalize_and_initialize(void) {
    CHECK_RV(p11->C_Finalize(NULL), CKR_CRYPTOKI_NOT_INITIALIZED);
    OK(initialize());
}

static void sign_in_handler(void) {
    OK(sign(open_session()));
}

/* Programs that use pkcs11-helper do this. */
static void a_fork_handler_from_before_loading_initializes(void) {
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    hooks = (struct hooks){.before_fork = sign_in_handler, .in_child = finalize_and_initialize};
    pid_t child = fork();
    if (child == 0) {
        CHECK_RV(sign(s), CKR_SESSION_HANDLE_INVALID);
        OK(sign(open_session()));
        OK(p11->C_Finalize(NULL));
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 2);
    OK(p11->C_Finalize(NULL));
}

static void a_fork_handler_from_before_loading_uses_tls(void) {
    start_node(0, NULL);
    start_front(0, "node");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    hooks = (struct hooks){.before_fork = sign_in_handler, .in_child = finalize_and_initialize};
    double start = seconds();
    pid_t child = fork();
    if (child == 0) {
        OK(sign(open_session()));
        OK(p11->C_Finalize(NULL));
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    CHECK(seconds() - start < 5); /* does not wait for a lock that the fork itself holds */
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

/* A program whose exit code reports whether it inherited a socket. */
static char *const looker[] = {"sh", "-c", "for fd in /proc/self/fd/[3-9]* /proc/self/fd/[12]?*; do [ ! -S $fd ] || exit 1; done", NULL};
static char *const no_environment[] = {NULL};

__attribute__((noinline)) static pid_t start_by_vfork(void) {
    pid_t child = vfork();
    if (child == 0) {
        execve("/bin/sh", looker, no_environment);
        _exit(127);
    }
    return child;
}

static void programs_started_by_busy_threads_inherit_nothing(void) {
    pthread_t threads[THREADS];
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    start_threads(threads);
    for (unsigned i = 0; i < 10; i++) {
        pid_t child = 0;
        OK(sign(s));
        CHECK(posix_spawn(&child, "/bin/sh", NULL, NULL, looker, no_environment) == 0);
        CHECK(exit_code_of(child) == 0);
        CHECK(exit_code_of(start_by_vfork()) == 0);
    }
    atomic_store(&stop, true);
    join_threads(threads, CKR_OK);
    OK(p11->C_Finalize(NULL));
}

/* ---- daemons ---- */

static void open_files(int files[FILES]) {
    for (unsigned i = 0; i < FILES; i++) {
        files[i] = open("/tmp", O_RDWR | O_TMPFILE | O_CLOEXEC, 0600);
        CHECK(files[i] >= 0);
    }
}

static void check_untouched(const int files[FILES]) {
    for (unsigned i = 0; i < FILES; i++) {
        struct stat found;
        CHECK(fstat(files[i], &found) == 0 && S_ISREG(found.st_mode) && found.st_size == 0);
    }
}

/* The daemon's own files reuse the descriptor numbers of the connections. */
static void works_in_a_daemon_that_closed_everything(void) {
    int files[FILES];
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    pid_t child = fork();
    if (child == 0) {
        (void)setsid();
        CHECK(chdir("/") == 0);
        for (int fd = 3; fd < 256; fd++) {
            (void)close(fd);
        }
        open_files(files);
        CHECK(sign_anew() == 0);
        check_untouched(files);
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

/* Changes root to a directory where the socket has the same path, and becomes user nobody. */
static void give_up_root(void) {
    char root[96];
    snprintf(root, sizeof root, "%s/root", directory);
    CHECK(chroot(root) == 0 && chdir("/") == 0 && setgid(NOBODY) == 0 && setuid(NOBODY) == 0);
}

static void *open_and_sign(void *unused) {
    (void)unused;
    OK(sign(open_session()));
    return NULL;
}

static void goes_on_without_root_and_privileges(void) {
    pthread_t thread;
    if (geteuid() != 0) {
        skip("only root can change the root directory");
    }
    start_node(0, "late=6"); /* OpenSession, MechanismList, KeyFacts, Sign; OpenSession: the next takes its time, and another connection is made */
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    in_directory("mkdir -p root$PWD && ln node0.sock root$PWD/ && chmod 666 node0.sock");
    pid_t child = fork();
    if (child == 0) {
        OK(initialize());
        s = open_session();
        give_up_root();
        CHECK(pthread_create(&thread, NULL, open_and_sign, NULL) == 0);
        OK(sign(s));
        CHECK(pthread_join(thread, NULL) == 0);
        OK(p11->C_Finalize(NULL));
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    CHECK(seen(0, CH_TYPE_HANDSHAKE) == 3);
    OK(p11->C_Finalize(NULL));
}

static void a_child_that_cannot_read_the_configuration_has_its_parents(void) {
    if (geteuid() != 0) {
        skip("only root can change the root directory");
    }
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    in_directory("mkdir -p root$PWD && ln node0.sock root$PWD/ && chmod 666 node0.sock");
    pid_t child = fork();
    if (child == 0) {
        give_up_root();
        _exit(sign_anew());
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void goes_on_over_tls_without_root_and_privileges(void) {
    if (geteuid() != 0) {
        skip("only root can change the root directory");
    }
    start_node(0, NULL);
    start_front(0, "node 3"); /* a new handshake after every three requests */
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    in_directory("mkdir root");
    pid_t child = fork();
    if (child == 0) {
        OK(initialize());
        s = open_session();
        give_up_root();
        for (unsigned i = 0; i < 10; i++) {
            OK(sign(s));
        }
        OK(p11->C_Finalize(NULL));
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

/* Like an nginx worker: only root can read the certificate, and it is read before the worker starts. */
static void a_child_that_cannot_read_the_certificate_shows_its_parents(void) {
    if (geteuid() != 0) {
        skip("only root can change the root directory");
    }
    start_node(0, NULL);
    start_front(0, "node");
    CK_SESSION_HANDLE s = begin_secure(1, "127.0.0.1", "client", NULL);
    in_directory("mkdir root");
    pid_t child = fork();
    if (child == 0) {
        give_up_root();
        _exit(sign_anew());
    }
    CHECK(exit_code_of(child) == 0);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void says_once_which_socket_it_may_not_open(void) {
    if (geteuid() != 0) {
        skip("only root can become another user");
    }
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, "call_timeout_ms = 300");
    in_directory("touch said");
    char said[96];
    snprintf(said, sizeof said, "%s/said", directory);
    pid_t child = fork();
    if (child == 0) {
        CHECK(dup2(open(said, O_WRONLY | O_CLOEXEC), STDERR_FILENO) >= 0 && setgid(NOBODY) == 0 && setuid(NOBODY) == 0);
        OK(initialize());
        CHECK_RV(sign(open_session()), CKR_DEVICE_ERROR);
        (void)open_session();
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    in_directory("test $(wc -l <said) = 1 && grep -q 'node0.sock: Permission denied (user 65534)' said");
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void expect_from_a_child_of_another_user(CK_RV wanted) {
    pid_t child = fork();
    if (child == 0) {
        _exit(setgid(NOBODY) != 0 || setuid(NOBODY) != 0 || initialize() != wanted);
    }
    CHECK(exit_code_of(child) == 0);
}

static void a_child_checks_the_library_only_if_it_can_see_it(void) {
    if (geteuid() != 0) {
        skip("only root can become another user");
    }
    load_private_copy();
    start_node(0, NULL);
    (void)begin(1, NULL);
    expect_from_a_child_of_another_user(CKR_OK);
    in_directory("install -m 600 /dev/null module.so.hmac && chmod 711 .");
    expect_from_a_child_of_another_user(CKR_GENERAL_ERROR);
    OK(p11->C_Finalize(NULL));
}

/* The module of the tests has no .hmac file. */
static void says_once_why_approved_mode_refuses_an_unchecked_library(void) {
    char said[96];
    start_node(0, "approved=2");
    configure(1, NULL);
    snprintf(said, sizeof said, "%s/said", directory);
    pid_t child = fork();
    if (child == 0) {
        CHECK(dup2(open(said, O_WRONLY | O_CREAT | O_CLOEXEC, 0600), STDERR_FILENO) >= 0);
        OK(initialize());
        for (int i = 0; i < 2; i++) {
            CHECK_RV(sign(open_session()), CKR_DEVICE_ERROR);
        }
        OK(p11->C_Finalize(NULL));
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    in_directory("test $(wc -l <said) = 1 && grep -q 'approved mode.*its .hmac file is missing' said");
}

/* Some programs log in once per process and do not retry after a failure. */
static void a_child_that_begins_during_an_outage_is_logged_in_after_it(void) {
    CK_UTF8CHAR pin[] = "1234", wrong[] = "4321";
    pid_t node = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, "call_timeout_ms = 300");
    OK(p11->C_Login(s, CKU_USER, pin, 4));
    stop_node(node, SIGKILL);
    pid_t child = fork();
    if (child == 0) {
        OK(initialize());
        s = open_session();
        CHECK_RV(p11->C_Login(s, CKU_USER, wrong, 4), CKR_DEVICE_ERROR);
        OK(p11->C_Login(s, CKU_USER, pin, 4));
        CHECK_RV(sign(s), CKR_DEVICE_ERROR);
        start_node(0, NULL);
        CHECK(seen(0, CH_TYPE_LOGIN) == 1);
        OK(sign(s));
        CHECK(seen(0, CH_TYPE_LOGIN) == 2);
        CHECK_RV(p11->C_Login(s, CKU_USER, pin, 4), CKR_USER_ALREADY_LOGGED_IN);
        OK(p11->C_Finalize(NULL));
        _exit((int)failures);
    }
    CHECK(exit_code_of(child) == 0);
    OK(p11->C_Finalize(NULL));
}

/* ---- the end ---- */

static CK_SESSION_HANDLE last_session;

static void sign_and_finalize(void) {
    if (sign(last_session) != CKR_OK || p11->C_Finalize(NULL) != CKR_OK || sign(last_session) != CKR_CRYPTOKI_NOT_INITIALIZED) {
        _exit(1);
    }
}

/*
 * OpenSSL registers its clean-up before it loads the module, so the module's own exit handlers have already run by
 * then.
 */
static void works_in_handlers_at_exit_and_in_destructors(void) {
    const struct hooks ends[] = {{.at_exit = sign_and_finalize}, {.at_the_very_end = sign_and_finalize}};
    start_node(0, NULL);
    start_front(0, "node");
    for (unsigned i = 0; i < 4; i++) {
        pid_t child = fork();
        if (child == 0) {
            last_session = i < 2 ? begin(1, NULL) : begin_secure(1, "127.0.0.1", "client", NULL);
            hooks = ends[i % 2];
            exit(failures == 0 ? 0 : 1);
        }
        CHECK(exit_code_of(child) == 0);
    }
    CHECK(seen(0, CH_TYPE_GOODBYE) == 4);
}

static void a_program_ends_while_its_threads_sign(void) {
    start_node(0, NULL);
    start_front(0, "node");
    for (unsigned i = 0; i < 6; i++) {
        pid_t child = fork();
        if (child == 0) {
            pthread_t threads[THREADS];
            OK(sign(i % 2 == 0 ? begin(1, NULL) : begin_secure(1, "127.0.0.1", "client", NULL)));
            start_threads(threads);
            usleep(20000);
            exit(failures == 0 ? 0 : 1);
        }
        CHECK(exit_code_of(child) == 0);
    }
}

static void goes_on_when_it_is_closed_and_loaded_again(void) {
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    unload();
    load();
    CHECK_RV(initialize(), CKR_CRYPTOKI_ALREADY_INITIALIZED);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
    for (unsigned i = 0; i < 5; i++) {
        unload();
        load();
        CHECK(sign_anew() == 0);
    }
}

static void *finalize(void *unused) {
    (void)unused;
    return (void *)p11->C_Finalize(NULL);
}

static void finalizes_under_calls_that_nobody_answers(void) {
    pthread_t threads[THREADS], other;
    void *rv = NULL;
    pid_t node = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    start_threads(threads);
    usleep(50000);
    stop_node(node, SIGSTOP);
    double start = seconds();
    CHECK(pthread_create(&other, NULL, finalize, NULL) == 0);
    CK_RV mine = p11->C_Finalize(NULL);
    CHECK(pthread_join(other, &rv) == 0);
    CHECK((mine == CKR_OK) + ((CK_RV)rv == CKR_OK) == 1); /* the other one has nothing left to do */
    CHECK(seconds() - start < AT_ONCE);
    join_threads(threads, CKR_CRYPTOKI_NOT_INITIALIZED);
    kill(node, SIGCONT);
    CHECK(sign_anew() == 0);
}

/* ---- many at once ---- */

static void *initialize_once(void *unused) {
    (void)unused;
    return (void *)initialize();
}

static void one_of_many_initializes(void) {
    pthread_t threads[INITIALIZERS];
    unsigned succeeded = 0, refused = 0;
    start_node(0, NULL);
    configure(1, NULL);
    for (unsigned i = 0; i < INITIALIZERS; i++) {
        CHECK(pthread_create(&threads[i], NULL, initialize_once, NULL) == 0);
    }
    for (unsigned i = 0; i < INITIALIZERS; i++) {
        void *rv = NULL;
        CHECK(pthread_join(threads[i], &rv) == 0);
        succeeded += (CK_RV)rv == CKR_OK;
        refused += (CK_RV)rv == CKR_CRYPTOKI_ALREADY_INITIALIZED;
    }
    CHECK(succeeded == 1 && refused == INITIALIZERS - 1);
    OK(sign(open_session()));
    OK(p11->C_Finalize(NULL));
}

static void use_everything(CK_SESSION_HANDLE s) {
    CK_MECHANISM aes = {CKM_AES_KEY_GEN, NULL, 0}, sha = {CKM_SHA256, NULL, 0};
    CK_ATTRIBUTE label = {CKA_LABEL, "a label", 7};
    CK_OBJECT_HANDLE found[100], key = 0;
    CK_MECHANISM_INFO info;
    CK_BYTE digest[32];
    CK_ULONG count = 0, size = sizeof digest;
    OK(p11->C_GetMechanismInfo(0, CKM_ECDSA, &info));
    OK(p11->C_FindObjectsInit(s, &label, 1));
    OK(p11->C_FindObjects(s, found, 100, &count));
    OK(p11->C_FindObjectsFinal(s));
    OK(p11->C_DigestInit(s, &sha));
    OK(p11->C_DigestUpdate(s, digest, 0));
    OK(p11->C_DigestFinal(s, digest, &size));
    OK(p11->C_GenerateKey(s, &aes, NULL, 0, &key));
    OK(p11->C_DestroyObject(s, key));
    OK(p11->C_GenerateRandom(s, digest, sizeof digest));
    OK(sign(s));
}

/* Each thread has its own sessions, and all share one more. */
static void *work(void *shared) {
    for (unsigned i = 0; i < 10; i++) {
        CK_SESSION_HANDLE s = open_session();
        use_everything(s);
        OK(p11->C_CloseSession(s));
        OK(p11->C_GenerateRandom(*(CK_SESSION_HANDLE *)shared, (CK_BYTE[8]){0}, 8));
    }
    return NULL;
}

static void threads_work_side_by_side(void) {
    pthread_t threads[THREADS];
    start_node(0, NULL);
    start_front(0, "node 30"); /* so that connections are made all the time */
    for (unsigned i = 0; i < 2; i++) {
        CK_SESSION_HANDLE s = i == 0 ? begin(1, NULL) : begin_secure(1, "127.0.0.1", "client", NULL);
        for (unsigned j = 0; j < THREADS; j++) {
            CHECK(pthread_create(&threads[j], NULL, work, &s) == 0);
        }
        for (unsigned j = 0; j < THREADS; j++) {
            CHECK(pthread_join(threads[j], NULL) == 0);
        }
        OK(p11->C_Finalize(NULL));
    }
}

/*
 * Another thread may have finalized the library since the session was opened. The fake gateway then reuses the handle,
 * so it may also belong to another thread with an active operation.
 */
static bool is_explained(CK_RV rv) {
    return rv == CKR_OK || rv == CKR_CRYPTOKI_NOT_INITIALIZED || rv == CKR_CRYPTOKI_ALREADY_INITIALIZED || rv == CKR_SESSION_HANDLE_INVALID
        || rv == CKR_OPERATION_ACTIVE || rv == CKR_OPERATION_NOT_INITIALIZED;
}

static void *begin_and_end(void *unused) {
    (void)unused;
    for (unsigned i = 0; i < 50; i++) {
        CK_SESSION_HANDLE s = 0;
        CHECK(is_explained(initialize()));
        CHECK(is_explained(p11->C_OpenSession(0, CKF_SERIAL_SESSION, NULL, NULL, &s)));
        CHECK(is_explained(sign(s)));
        CHECK(is_explained(p11->C_Finalize(NULL)));
    }
    return NULL;
}

static void survives_initialize_and_finalize_from_all_threads(void) {
    pthread_t threads[THREADS];
    start_node(0, NULL);
    configure(1, NULL);
    for (unsigned i = 0; i < THREADS; i++) {
        CHECK(pthread_create(&threads[i], NULL, begin_and_end, NULL) == 0);
    }
    for (unsigned i = 0; i < THREADS; i++) {
        CHECK(pthread_join(threads[i], NULL) == 0);
    }
    CHECK_RV(p11->C_Finalize(NULL), CKR_CRYPTOKI_NOT_INITIALIZED);
    CHECK(sign_anew() == 0);
}

/* ---- threads and signals ---- */

static unsigned count_threads(void) {
    unsigned count = 0;
    DIR *tasks = opendir("/proc/self/task");
    for (struct dirent *task = readdir(tasks); task != NULL; task = readdir(tasks)) {
        count += task->d_name[0] != '.';
    }
    closedir(tasks);
    return count;
}

static void has_no_thread_of_its_own(void) {
    CK_C_INITIALIZE_ARGS arguments = {.flags = CKF_OS_LOCKING_OK | CKF_LIBRARY_CANT_CREATE_OS_THREADS};
    CK_MECHANISM pairs = {CKM_EC_KEY_PAIR_GEN, NULL, 0};
    CK_OBJECT_HANDLE one = 0, two = 0;
    CK_SESSION_HANDLE s = 0;
    unsigned before = count_threads(); /* one, or two with a sanitizer */
    start_node(0, NULL);
    start_front(0, "node");
    for (unsigned i = 0; i < 2; i++) {
        if (i == 0) {
            configure(1, NULL);
        } else {
            configure_secure(1, "127.0.0.1", "client", NULL);
        }
        OK(p11->C_Initialize(&arguments));
        OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION | CKF_ASYNC_SESSION, NULL, NULL, &s));
        CK_RV rv = p11->C_GenerateKeyPair(s, &pairs, NULL, 0, NULL, 0, &one, &two);
        CHECK(rv == CKR_OK || rv == CKR_PENDING);
        OK(sign(open_session()));
        CHECK(count_threads() == before);
        OK(p11->C_Finalize(NULL));
    }
}

static atomic_uint interruptions;

static void interrupt(int number) {
    (void)number;
    atomic_fetch_add(&interruptions, 1);
}

/* Without SA_RESTART, so blocking system calls fail with EINTR. */
static void catch(int number) {
    struct sigaction action = {.sa_handler = interrupt};
    CHECK(sigaction(number, &action, NULL) == 0);
}

static void interrupt_every(long microseconds) {
    timer_t timer;
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGUSR1};
    struct itimerspec often = {{0, microseconds * 1000}, {0, microseconds * 1000}};
    catch(SIGUSR1);
    CHECK(timer_create(CLOCK_MONOTONIC, &event, &timer) == 0 && timer_settime(timer, 0, &often, NULL) == 0);
}

static void signals_break_no_call(void) {
    start_node(0, "late=5");
    start_front(0, "node 3");
    interrupt_every(700);
    for (unsigned i = 0; i < 2; i++) {
        CK_SESSION_HANDLE s = i == 0 ? begin(1, NULL) : begin_secure(1, "127.0.0.1", "client", NULL);
        for (unsigned j = 0; j < 10; j++) {
            OK(sign(s));
        }
        OK(p11->C_Finalize(NULL));
    }
    CHECK(atomic_load(&interruptions) > 100);
}

static void signals_postpone_no_deadline(void) {
    pid_t node = start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, "call_timeout_ms = 2500\nattempt_timeout_ms = 800\nconnect_timeout_ms = 800");
    OK(sign(s));
    interrupt_every(700);
    stop_node(node, SIGSTOP);
    double start = seconds();
    CHECK_RV(sign(s), CKR_DEVICE_ERROR);
    CHECK(seconds() - start < AT_ONCE + 2.5);
    kill(node, SIGCONT);
    OK(sign(s));
    OK(p11->C_Finalize(NULL));
}

static void never_raises_a_signal(void) {
    catch(SIGPIPE);
    for (unsigned i = 0; i < 2; i++) {
        pid_t node = start_node(0, NULL);
        pid_t front = start_front(0, "node");
        CK_SESSION_HANDLE s = i == 0 ? begin(1, "call_timeout_ms = 2000") : begin_secure(1, "127.0.0.1", "client", "call_timeout_ms = 2000");
        OK(sign(s));
        stop_node(front, SIGKILL);
        stop_node(node, SIGKILL);
        CHECK_RV(sign(s), CKR_DEVICE_ERROR);
        OK(p11->C_Finalize(NULL));
    }
    CHECK(atomic_load(&interruptions) == 0);
}

static void leaves_handlers_and_masks_of_signals_alone(void) {
    struct sigaction before[NSIG] = {0}, after;
    sigset_t mask, same;
    (void)sigemptyset(&mask);
    (void)sigemptyset(&same);
    for (int i = 1; i < NSIG; i++) {
        (void)sigaction(i, NULL, &before[i]);
    }
    CHECK(pthread_sigmask(SIG_SETMASK, NULL, &mask) == 0);
    start_node(0, NULL);
    start_front(0, "node");
    OK(sign(begin_secure(1, "127.0.0.1", "client", NULL)));
    for (int i = 1; i < NSIG; i++) {
        CHECK(sigaction(i, NULL, &after) != 0 || after.sa_handler == before[i].sa_handler);
    }
    CHECK(pthread_sigmask(SIG_SETMASK, NULL, &same) == 0 && memcmp(&mask, &same, sizeof mask) == 0);
    OK(p11->C_Finalize(NULL));
}

#define TEST(name) {#name, name}

const struct test process_tests[] = {
    TEST(a_child_from_before_initialize_works),
    TEST(a_grandchild_works_whose_parent_never_called),
    TEST(a_fork_handler_from_before_loading_initializes),
    TEST(a_fork_handler_from_before_loading_uses_tls),
    TEST(programs_started_by_busy_threads_inherit_nothing),
    TEST(works_in_a_daemon_that_closed_everything),
    TEST(goes_on_without_root_and_privileges),
    TEST(a_child_that_cannot_read_the_configuration_has_its_parents),
    TEST(goes_on_over_tls_without_root_and_privileges),
    TEST(a_child_that_cannot_read_the_certificate_shows_its_parents),
    TEST(says_once_which_socket_it_may_not_open),
    TEST(a_child_checks_the_library_only_if_it_can_see_it),
    TEST(says_once_why_approved_mode_refuses_an_unchecked_library),
    TEST(a_child_that_begins_during_an_outage_is_logged_in_after_it),
    TEST(works_in_handlers_at_exit_and_in_destructors),
    TEST(a_program_ends_while_its_threads_sign),
    TEST(goes_on_when_it_is_closed_and_loaded_again),
    TEST(finalizes_under_calls_that_nobody_answers),
    TEST(one_of_many_initializes),
    TEST(threads_work_side_by_side),
    TEST(survives_initialize_and_finalize_from_all_threads),
    TEST(has_no_thread_of_its_own),
    TEST(signals_break_no_call),
    TEST(signals_postpone_no_deadline),
    TEST(never_raises_a_signal),
    TEST(leaves_handlers_and_masks_of_signals_alone),
    {NULL, NULL},
};
