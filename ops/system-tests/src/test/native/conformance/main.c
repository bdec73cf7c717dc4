/*
 * Calls every function of the module in valid and invalid ways: each legal path, each possible return value, boundary
 * lengths, NULL pointers. Exits with 0 if every result conforms to PKCS#11 3.2.
 *
 *   conformance MODULE SCHEMA_DIRECTORY SLOT
 *
 * Reinitialises the slot's token. Once prints "allow stateful signing", and waits for standard input to end. At the end,
 * prints a table of functions and return values.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "conformance.h"
#include "schema.h"

CK_FUNCTION_LIST_3_2 *p11;
CK_SLOT_ID slot;
struct keys keys;

static unsigned failures;
static unsigned calls;

void expect(bool condition, const char *file, int line, const char *text) {
    if (!condition) {
        printf("  %s:%d: %s\n", file, line, text);
        failures++;
    }
}

void check(const char *function, CK_RV got, CK_RV wanted, const char *file, int line, const char *call) {
    calls++;
    if (got != wanted) {
        printf("  %s:%d: %s is %s, not %s\n", file, line, call, name_of(got), name_of(wanted));
        failures++;
    }
    if (!answered(function, got)) {
        printf("  %s:%d: %s is %s, which the standard does not give this function\n", file, line, call, name_of(got));
        failures++;
    }
}

CK_SESSION_HANDLE open_session(void) {
    CK_SESSION_HANDLE session = 0;
    OK(C_OpenSession, slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session);
    CK_RV rv = p11->C_Login(session, CKU_USER, USER_PIN, USER_PIN_SIZE);
    HOLDS(rv == CKR_OK || rv == CKR_USER_ALREADY_LOGGED_IN);
    return session;
}

static void load(const char *module) {
    CK_C_GetInterface get = NULL;
    CK_INTERFACE *found = NULL;
    CK_VERSION version = {3, 2};
    void *library = dlopen(module, RTLD_NOW | RTLD_LOCAL);
    void *symbol = library == NULL ? NULL : dlsym(library, "C_GetInterface");
    memcpy(&get, &symbol, sizeof get);
    if (get == NULL || get((CK_UTF8CHAR *)"PKCS 11", &version, &found, 0) != CKR_OK) {
        printf("%s: no PKCS#11 3.2\n", module);
        exit(2);
    }
    p11 = found->pFunctionList;
}

static void run(const char *name, void (*group)(void)) {
    unsigned before = failures;
    printf("%s\n", name);
    fflush(stdout);
    group();
    printf("  %s\n", failures == before ? "ok" : "FAILED");
    fflush(stdout);
}

int main(int argc, char **argv) {
    if (argc != 4 || !read_schema(argv[2])) {
        printf("usage: conformance MODULE SCHEMA_DIRECTORY SLOT\n");
        return 2;
    }
    load(argv[1]);
    slot = strtoul(argv[3], NULL, 10);
    run("before C_Initialize, and around it", test_life);
    run("token, sessions and logins", test_token);
    run("keys", test_keys);
    run("objects", test_objects);
    run("encryption and decryption", test_ciphers);
    run("signatures", test_signatures);
    run("keys that ask for the PIN", test_reauthentication);
    run("digests and random numbers", test_digests);
    run("messages", test_messages);
    run("keys under other keys, and derived ones", test_transport);
    run("keys that two sides share", test_encapsulation);
    run("stateful signatures", test_stateful);
    run("saved states, and two operations at once", test_states);
    run("asynchronous sessions", test_asynchronous);
    run("calls that common programs make", test_compatibility);
    run("what depends on the size of CK_ULONG", test_widths);
    run("arguments", test_arguments);
    run("initializing the token again", test_reinitialization);
    OK(C_Finalize, NULL);
    unsigned pairs = print_coverage();
    printf("%u calls, %u failures\n", calls, failures);
    return failures == 0 && pairs > 0 ? 0 : 1;
}
