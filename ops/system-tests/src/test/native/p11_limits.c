/*
 * Uses keys with usage limits:
 *
 *   p11_limits MODULE SLOT PIN_FILE create LABEL LIMITS            generates an EC key pair with these limits
 *   p11_limits MODULE SLOT PIN_FILE copy LABEL NEW_LABEL           copies the private key
 *   p11_limits MODULE SLOT PIN_FILE counts LABEL                   prints CKA_VENDOR_USAGE_COUNTS
 *   p11_limits MODULE SLOT PIN_FILE sign LABEL COUNT               signs up to COUNT times
 *   p11_limits MODULE SLOT PIN_FILE exhaust LABEL THREADS GO_FILE  signs until CKR_KEY_EXHAUSTED; slowly until the file exists
 *
 * Prints "signed" for each signature, and "failed RETURN_VALUE" for other errors than CKR_KEY_EXHAUSTED.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "pkcs11.h"

/* No process outlives a test that has given up. */
#define SECONDS_MAX 480
#define THREADS_MAX 64
#define SLOW_MICROS 500000

static CK_FUNCTION_LIST *p11;
static CK_SLOT_ID slot;
static CK_OBJECT_HANDLE key;
static const char *go_file;

static void expect_ok(CK_RV rv, const char *function) {
    if (rv != CKR_OK) {
        fprintf(stderr, "%s returned 0x%lx\n", function, rv);
        _exit(1);
    }
}

static CK_SESSION_HANDLE open_session(void) {
    CK_SESSION_HANDLE session;
    expect_ok(p11->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session), "C_OpenSession");
    return session;
}

static void log_in(CK_SESSION_HANDLE session, const char *pin_file) {
    char pin[256] = "";
    FILE *file = fopen(pin_file, "r");
    expect_ok(file != NULL && fgets(pin, sizeof pin, file) != NULL ? CKR_OK : CKR_ARGUMENTS_BAD, "reading the PIN");
    fclose(file);
    expect_ok(p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *)pin, strcspn(pin, "\n")), "C_Login");
}

static void create(CK_SESSION_HANDLE session, char *label, char *limits) {
    CK_BBOOL yes = CK_TRUE;
    CK_BYTE p256[] = {0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07};
    CK_MECHANISM mechanism = {CKM_EC_KEY_PAIR_GEN, NULL, 0};
    CK_ATTRIBUTE public_template[] = {{CKA_EC_PARAMS, p256, sizeof p256}, {CKA_TOKEN, &yes, 1}};
    CK_ATTRIBUTE private_template[] = {
        {CKA_TOKEN, &yes, 1}, {CKA_LABEL, label, strlen(label)}, {CKA_VENDOR_USAGE_LIMITS, limits, strlen(limits)}};
    CK_OBJECT_HANDLE public_key;
    expect_ok(p11->C_GenerateKeyPair(session, &mechanism, public_template, 2, private_template, 3, &public_key, &key), "C_GenerateKeyPair");
}

static void find(CK_SESSION_HANDLE session, char *label) {
    CK_OBJECT_CLASS class = CKO_PRIVATE_KEY;
    CK_ATTRIBUTE wanted[] = {{CKA_CLASS, &class, sizeof class}, {CKA_LABEL, label, strlen(label)}};
    CK_ULONG found = 0;
    expect_ok(p11->C_FindObjectsInit(session, wanted, 2), "C_FindObjectsInit");
    expect_ok(p11->C_FindObjects(session, &key, 1, &found), "C_FindObjects");
    expect_ok(p11->C_FindObjectsFinal(session), "C_FindObjectsFinal");
    expect_ok(found == 1 ? CKR_OK : CKR_KEY_HANDLE_INVALID, "finding the key");
}

/* Asks for the length first, which must not count. Returns 0 once the key is exhausted. */
static int sign(CK_SESSION_HANDLE session) {
    CK_MECHANISM mechanism = {CKM_ECDSA, NULL, 0};
    CK_BYTE hash[32] = {1};
    CK_BYTE signature[64];
    CK_ULONG length = 0;
    CK_RV rv = p11->C_SignInit(session, &mechanism, key);
    rv = rv == CKR_OK ? p11->C_Sign(session, hash, sizeof hash, NULL, &length) : rv;
    rv = rv == CKR_OK ? p11->C_Sign(session, hash, sizeof hash, signature, &length) : rv;
    if (rv == CKR_OK) {
        puts("signed");
    } else if (rv != CKR_KEY_EXHAUSTED) {
        printf("failed 0x%lx\n", rv);
        usleep(SLOW_MICROS);
    }
    return rv != CKR_KEY_EXHAUSTED;
}

static void *exhaust(void *session) {
    while (sign(*(CK_SESSION_HANDLE *)session)) {
        if (access(go_file, F_OK) != 0) {
            usleep(SLOW_MICROS);
        }
    }
    return NULL;
}

static void exhaust_in_threads(int count) {
    pthread_t threads[THREADS_MAX];
    CK_SESSION_HANDLE sessions[THREADS_MAX];
    expect_ok(count <= THREADS_MAX ? CKR_OK : CKR_ARGUMENTS_BAD, "counting threads");
    for (int i = 0; i < count; i++) {
        sessions[i] = open_session();
    }
    for (int i = 0; i < count; i++) {
        expect_ok(pthread_create(&threads[i], NULL, exhaust, &sessions[i]) == 0 ? CKR_OK : CKR_HOST_MEMORY, "pthread_create");
    }
    for (int i = 0; i < count; i++) {
        pthread_join(threads[i], NULL);
    }
}

static void run(CK_SESSION_HANDLE session, int argc, char **argv) {
    if (strcmp(argv[4], "create") == 0 && argc == 7) {
        create(session, argv[5], argv[6]);
        return;
    }
    find(session, argv[5]);
    if (strcmp(argv[4], "sign") == 0 && argc == 7) {
        for (int left = atoi(argv[6]); left > 0 && sign(session); left--) {
        }
    } else if (strcmp(argv[4], "copy") == 0 && argc == 7) {
        CK_ATTRIBUTE label = {CKA_LABEL, argv[6], strlen(argv[6])};
        CK_OBJECT_HANDLE copy;
        expect_ok(p11->C_CopyObject(session, key, &label, 1, &copy), "C_CopyObject");
    } else if (strcmp(argv[4], "exhaust") == 0 && argc == 8) {
        go_file = argv[7];
        exhaust_in_threads(atoi(argv[6]));
    } else {
        char text[1024];
        CK_ATTRIBUTE counts = {CKA_VENDOR_USAGE_COUNTS, text, sizeof text};
        expect_ok(p11->C_GetAttributeValue(session, key, &counts, 1), "C_GetAttributeValue");
        printf("%.*s\n", (int)counts.ulValueLen, text);
    }
}

int main(int argc, char **argv) {
    void *module = argc >= 6 ? dlopen(argv[1], RTLD_NOW) : NULL;
    CK_RV (*get_list)(CK_FUNCTION_LIST **) = NULL;
    expect_ok(module != NULL ? CKR_OK : CKR_ARGUMENTS_BAD, "loading the module");
    *(void **)&get_list = dlsym(module, "C_GetFunctionList");
    alarm(SECONDS_MAX);
    setvbuf(stdout, NULL, _IOLBF, 0);
    CK_C_INITIALIZE_ARGS arguments = {.flags = CKF_OS_LOCKING_OK};
    expect_ok(get_list(&p11), "C_GetFunctionList");
    expect_ok(p11->C_Initialize(&arguments), "C_Initialize");
    slot = strtoul(argv[2], NULL, 10);
    CK_SESSION_HANDLE session = open_session();
    log_in(session, argv[3]);
    run(session, argc, argv);
    p11->C_Finalize(NULL);
    return 0;
}
