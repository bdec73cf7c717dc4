/* What the tests of the library share: fake gateways as processes, a configuration, the loaded module, and checks. */
#ifndef CRATON_HARNESS_H
#define CRATON_HARNESS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

#include "fake_notes.h"
#include "pkcs11.h"
#include "wire_messages.h"

extern CK_FUNCTION_LIST_3_2 *p11;
extern unsigned failures;

#define CHECK(condition) \
    do { \
        if (!(condition)) { \
            printf("  %s:%d: %s\n", __FILE__, __LINE__, #condition); \
            failures++; \
        } \
    } while (0)

#define CHECK_RV(call, wanted) \
    do { \
        CK_RV got_ = (call); \
        if (got_ != (wanted)) { \
            printf("  %s:%d: %s is 0x%lx, not 0x%lx\n", __FILE__, __LINE__, #call, got_, (CK_RV)(wanted)); \
            failures++; \
        } \
    } while (0)

#define OK(call) CHECK_RV(call, CKR_OK)

#define RSA_KEY 7
#define EC_KEY 8
#define AES_KEY 9
#define SECRET_KEY 10
/* An AES key that allows CKM_AES_GCM only. */
#define LIMITED_KEY 11
/* An RSA key with CKA_ALWAYS_AUTHENTICATE. The PIN is "1234". */
#define ASKING_KEY 12

/* Default timeouts: too long to expire within a test. */
#define PATIENT "connect_timeout_ms = 60000\nattempt_timeout_ms = 60000\ncall_timeout_ms = 60000\n"
/* Seconds within which a call that does not wait ends, even on a busy machine. */
#define AT_ONCE 4

struct test {
    const char *name;
    void (*run)(void);
};

/* Called, where not NULL, by handlers that the program registered before it loaded the module. */
struct hooks {
    void (*before_fork)(void);
    void (*in_child)(void);
    void (*at_exit)(void);
    void (*at_the_very_end)(void); /* a destructor of the program */
};
extern struct hooks hooks;

/* The test's directory, which holds all its files. */
extern char directory[64];

extern const struct test life_tests[];
extern const struct test process_tests[];
extern const struct test operation_tests[];
extern const struct test function_tests[];
extern const struct test survival_tests[];
extern const struct test async_tests[];
extern const struct test validation_tests[];
extern const struct test secure_tests[];
extern const struct test gateways_tests[];
extern const struct test receipts_tests[];
extern const struct test parking_tests[];

/* Starts node 0..4 with these options, separated by blanks; returns when it accepts connections. */
pid_t start_node(unsigned node, const char *options);
void stop_node(pid_t pid, int signal_number);
/*
 * Starts a TLS proxy in front of a node. options is the certificate name (node, or stranger for one from another CA),
 * followed by further options of tls_front.
 */
pid_t start_front(unsigned node, const char *options);
/* Waits for a node's TLS port and returns it. */
unsigned port_of(unsigned node);
/* Sets the gateways, one per line, that a node started with named=1 advertises. */
void name_gateways(unsigned node, const char *list);
/* How many requests of that type a node has seen. */
unsigned seen(unsigned node, unsigned type);
/* The sequence of the last request of that type, 0 for none. */
unsigned long long last_sequence(unsigned node, unsigned type);
/* Writes a configuration with that many nodes, the default timeouts and further lines. */
void configure(unsigned nodes, const char *lines);
/* The same for nodes behind TLS, using this host name and this certificate (client or stranger). */
void configure_secure(unsigned nodes, const char *host, const char *certificate, const char *lines);
/* Runs a shell command in the directory of the certificates. */
void in_directory(const char *command);
CK_SESSION_HANDLE begin_secure(unsigned nodes, const char *host, const char *certificate, const char *lines);
/* configure, C_Initialize, C_OpenSession. */
CK_SESSION_HANDLE begin(unsigned nodes, const char *lines);
/* Ends a test that cannot be run here. */
_Noreturn void skip(const char *why);
void load(void);
/* Goes on with module.so, a copy of the module in the test's directory, which other users cannot enter. */
void load_private_copy(void);
void unload(void);
CK_RV initialize(void);
CK_SESSION_HANDLE open_session(void);
CK_RV sign(CK_SESSION_HANDLE session);
/* C_Initialize, a signature, C_Finalize: 0 if all succeeded, for the exit code of a child. */
int sign_anew(void);
/* Waits for the child; 99 if a signal ended it. */
int exit_code_of(pid_t child);
double seconds(void);

#endif
