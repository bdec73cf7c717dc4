/* Runs the tests of the library, each in a process of its own with a time limit.
 *
 *   library_test --list
 *   library_test MODULE FAKE_GATEWAY [NAME...]   all tests, or those; 77 if all were skipped */
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "harness.h"

/* The exit code of a test that was skipped. */
#define SKIPPED 77

CK_FUNCTION_LIST_3_2 *p11;
unsigned failures;
struct hooks hooks;
char directory[64];

static const char *fake;
static const char *module;
static void *library;

static const struct test *const groups[] = {life_tests, process_tests, operation_tests, function_tests, survival_tests, async_tests, validation_tests, secure_tests, gateways_tests, receipts_tests, parking_tests};

double seconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

static void path_of(char *path, size_t size, unsigned node, const char *suffix) {
    snprintf(path, size, "%s/node%u%s", directory, node, suffix);
}

static bool accepts(const char *path) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    bool accepted = connect(fd, (struct sockaddr *)&address, sizeof address) == 0;
    close(fd);
    return accepted;
}

pid_t start_node(unsigned node, const char *options) {
    char path[96], notes[96], words[256];
    char *arguments[16] = {(char *)fake, path, notes};
    unsigned count = 3;
    path_of(path, sizeof path, node, ".sock");
    path_of(notes, sizeof notes, node, ".notes");
    snprintf(words, sizeof words, "%s", options == NULL ? "" : options);
    for (char *word = strtok(words, " "); word != NULL && count < 15; word = strtok(NULL, " ")) {
        arguments[count++] = word;
    }
    unlink(path);
    pid_t pid = fork();
    if (pid == 0) {
        execv(fake, arguments);
        _exit(127);
    }
    for (unsigned i = 0; i < 500 && !accepts(path); i++) {
        usleep(10000);
    }
    return pid;
}

void in_directory(const char *command) {
    char line[2048];
    snprintf(line, sizeof line, "cd %s && { %s; }", directory, command);
    CHECK(system(line) == 0);
}

/* The length of the fake gateway's directory path, including the last slash. */
static int programs(void) {
    return (int)(strrchr(fake, '/') + 1 - fake);
}

static void place_certificates(void) {
    char line[1024];
    snprintf(line, sizeof line, "test -e ca.pem || cp %.*scertificates/* .", programs(), fake);
    in_directory(line);
}

unsigned port_of(unsigned node) {
    char path[96];
    unsigned port = 0;
    path_of(path, sizeof path, node, ".port");
    for (unsigned i = 0; i < 500 && port == 0; i++) {
        FILE *file = fopen(path, "re");
        if (file == NULL || fscanf(file, "%u\n", &port) != 1) {
            usleep(10000);
        }
        if (file != NULL) {
            fclose(file);
        }
    }
    return port;
}

void name_gateways(unsigned node, const char *list) {
    char path[96], fresh[96];
    path_of(path, sizeof path, node, ".sock.named");
    path_of(fresh, sizeof fresh, node, ".sock.fresh");
    FILE *file = fopen(fresh, "we");
    fputs(list, file);
    fclose(file);
    CHECK(rename(fresh, path) == 0);
}

/*
 * Binds the port until the test ends, without listening. Otherwise a concurrent test, which has the same certificates,
 * can get the port of a killed front and answer in its place.
 */
static void reserve(unsigned port) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    CHECK(port != 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEPORT, &(int){1}, sizeof(int)) == 0);
    CHECK(bind(fd, (struct sockaddr *)&address, sizeof address) == 0);
}

pid_t start_front(unsigned node, const char *options) {
    char program[512], path[96], port[96], words[64];
    char *arguments[8] = {program, path, directory, port};
    unsigned count = 4;
    place_certificates();
    snprintf(program, sizeof program, "%.*stls_front", programs(), fake);
    path_of(path, sizeof path, node, ".sock");
    path_of(port, sizeof port, node, ".port");
    unlink(port);
    snprintf(words, sizeof words, "%s", options);
    for (char *word = strtok(words, " "); word != NULL && count < 7; word = strtok(NULL, " ")) {
        arguments[count++] = word;
    }
    pid_t pid = fork();
    if (pid == 0) {
        execv(program, arguments);
        _exit(127);
    }
    reserve(port_of(node));
    return pid;
}

void stop_node(pid_t pid, int signal_number) {
    kill(pid, signal_number);
    while (waitpid(pid, NULL, signal_number == SIGSTOP ? WUNTRACED : 0) < 0 && errno == EINTR) {
    }
}

static unsigned scan(unsigned node, unsigned type, unsigned long long *last) {
    char path[96], line[64];
    unsigned count = 0;
    path_of(path, sizeof path, node, ".notes");
    FILE *file = fopen(path, "re");
    while (file != NULL && fgets(line, sizeof line, file) != NULL) {
        unsigned found = 0;
        unsigned long long sequence = 0;
        if (sscanf(line, "%u %llu", &found, &sequence) == 2 && found == type) {
            count++;
            *last = sequence;
        }
    }
    if (file != NULL) {
        fclose(file);
    }
    return count;
}

unsigned seen(unsigned node, unsigned type) {
    unsigned long long ignored = 0;
    return scan(node, type, &ignored);
}

unsigned long long last_sequence(unsigned node, unsigned type) {
    unsigned long long last = 0;
    (void)scan(node, type, &last);
    return last;
}

static FILE *new_configuration(void) {
    char path[96];
    snprintf(path, sizeof path, "%s/client.conf", directory);
    setenv("CRATON_HSM_CONFIG", path, 1);
    FILE *file = fopen(path, "we");
    fputs(PATIENT, file);
    fputs("key_cache_ms = 600000\n", file); /* so that the number of requests does not depend on time */
    return file;
}

static void end_configuration(FILE *file, const char *lines) {
    fprintf(file, "%s\n", lines == NULL ? "" : lines);
    fclose(file);
}

void configure(unsigned nodes, const char *lines) {
    char socket_path[96];
    FILE *file = new_configuration();
    for (unsigned i = 0; i < nodes; i++) {
        path_of(socket_path, sizeof socket_path, i, ".sock");
        fprintf(file, "socket = %s\n", socket_path);
    }
    end_configuration(file, lines);
}

void configure_secure(unsigned nodes, const char *host, const char *certificate, const char *lines) {
    FILE *file = new_configuration();
    for (unsigned i = 0; i < nodes; i++) {
        fprintf(file, "socket = tls://%s:%u\n", host, port_of(i));
    }
    fprintf(file, "tls_authorities = %s/ca.pem\n", directory);
    fprintf(file, "tls_certificate = %s/%s.pem\n", directory, certificate);
    fprintf(file, "tls_private_key = %s/%s.key\n", directory, certificate);
    end_configuration(file, lines);
}

CK_RV initialize(void) {
    CK_C_INITIALIZE_ARGS arguments = {.flags = CKF_OS_LOCKING_OK};
    return p11->C_Initialize(&arguments);
}

CK_SESSION_HANDLE open_session(void) {
    CK_SESSION_HANDLE session = 0;
    OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session));
    return session;
}

CK_SESSION_HANDLE begin(unsigned nodes, const char *lines) {
    configure(nodes, lines);
    OK(initialize());
    return open_session();
}

CK_SESSION_HANDLE begin_secure(unsigned nodes, const char *host, const char *certificate, const char *lines) {
    configure_secure(nodes, host, certificate, lines);
    OK(initialize());
    return open_session();
}

CK_RV sign(CK_SESSION_HANDLE session) {
    CK_MECHANISM mechanism = {CKM_ECDSA, NULL, 0};
    CK_BYTE data[32] = {1}, signature[64];
    CK_ULONG size = sizeof signature;
    CK_RV rv = p11->C_SignInit(session, &mechanism, EC_KEY);
    return rv != CKR_OK ? rv : p11->C_Sign(session, data, sizeof data, signature, &size);
}

int sign_anew(void) {
    CK_SESSION_HANDLE session = 0;
    if (initialize() != CKR_OK) {
        return 1;
    }
    if (p11->C_OpenSession(0, CKF_SERIAL_SESSION, NULL, NULL, &session) != CKR_OK) {
        return 2;
    }
    return sign(session) == CKR_OK && p11->C_Finalize(NULL) == CKR_OK ? 0 : 3;
}

int exit_code_of(pid_t child) {
    int status = 0;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : 99;
}

void load(void) {
    CK_C_GetInterface get = NULL;
    CK_INTERFACE *found = NULL;
    library = dlopen(module, RTLD_NOW | RTLD_LOCAL);
    if (library == NULL) {
        printf("%s\n", dlerror());
        exit(2);
    }
    void *symbol = dlsym(library, "C_GetInterface");
    memcpy(&get, &symbol, sizeof get);
    if (get == NULL || get(NULL, NULL, &found, 0) != CKR_OK) {
        exit(2);
    }
    p11 = found->pFunctionList;
}

void load_private_copy(void) {
    static char copy[96];
    char command[1024];
    snprintf(copy, sizeof copy, "%s/module.so", directory);
    snprintf(command, sizeof command, "cp '%s' %s", module, copy);
    CHECK(system(command) == 0);
    module = copy;
    load();
}

void unload(void) {
    CHECK(dlclose(library) == 0);
    p11 = NULL;
}

static void call(void (*hook)(void)) {
    if (hook != NULL) {
        hook();
    }
}

static void before_fork(void) {
    call(hooks.before_fork);
}

static void in_child(void) {
    call(hooks.in_child);
}

static void at_exit(void) {
    call(hooks.at_exit);
}

__attribute__((destructor)) static void at_the_very_end(void) {
    call(hooks.at_the_very_end);
}

_Noreturn static void finish(int code) {
    char command[128];
    snprintf(command, sizeof command, "rm -rf %s", directory);
    hooks = (struct hooks){0};
    if (system(command) != 0) {
        code = 1;
    }
    fflush(stdout);
    _exit(code);
}

_Noreturn void skip(const char *why) {
    printf("  skipped: %s\n", why);
    finish(SKIPPED);
}

static void run_in_group(const struct test *test) {
    (void)setpgid(0, 0);
    alarm(60);
    snprintf(directory, sizeof directory, "/tmp/craton-test.XXXXXX");
    if (mkdtemp(directory) == NULL || pthread_atfork(before_fork, NULL, in_child) != 0 || atexit(at_exit) != 0) {
        exit(2);
    }
    load();
    test->run();
    finish(failures == 0 ? 0 : 1);
}

/* The exit code of the test. */
static int run(const struct test *test) {
    int status = 0;
    fflush(stdout);
    pid_t pid = fork();
    if (pid == 0) {
        run_in_group(test);
    }
    waitpid(pid, &status, 0);
    kill(-pid, SIGKILL); /* the nodes it started */
    int code = WIFEXITED(status) ? WEXITSTATUS(status) : 1;
    printf("%s %s", code == 0 ? "ok  " : code == SKIPPED ? "skip" : "FAIL", test->name);
    if (WIFSIGNALED(status)) {
        printf(" (%s)", strsignal(WTERMSIG(status)));
    }
    printf("\n");
    return code;
}

static bool is_named(const char *name, char **names) {
    bool found = *names == NULL;
    for (; *names != NULL && !found; names++) {
        found = strcmp(*names, name) == 0;
    }
    return found;
}

int main(int argc, char **argv) {
    bool list = argc == 2 && strcmp(argv[1], "--list") == 0;
    unsigned failed = 0, passed = 0, skipped = 0;
    if (!list && argc < 3) {
        return 2;
    }
    module = list ? NULL : argv[1];
    fake = list ? NULL : argv[2];
    for (size_t group = 0; group < sizeof groups / sizeof *groups; group++) {
        for (const struct test *test = groups[group]; test->name != NULL; test++) {
            if (list) {
                printf("%s\n", test->name);
            } else if (is_named(test->name, argv + 3)) {
                int code = run(test);
                passed += code == 0;
                skipped += code == SKIPPED;
                failed += code != 0 && code != SKIPPED;
            }
        }
    }
    return list || (passed > 0 && failed == 0) ? 0 : failed == 0 && skipped > 0 ? SKIPPED : 1;
}
