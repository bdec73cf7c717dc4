/*
 * Signs through a module in the ways in which C libraries differ: on threads with small stacks, in processes that are
 * forked while other threads sign, and after the module was unloaded and loaded again. Needs only the C library.
 *
 *   sign_anywhere MODULE PIN_FILE
 *
 * Uses the first slot with a token. Exits with 0 on success.
 */
#include <dlfcn.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "pkcs11.h"

#define THREADS 3
#define CHILDREN 3
#define LIMIT_SECONDS 600
#ifdef __GLIBC__
#define STACK_BYTES (128 * 1024) /* the minimum on arm64 */
#else
#define STACK_BYTES (64 * 1024) /* half of musl's default: the application needs the rest */
#endif

static CK_FUNCTION_LIST *p11;
static CK_SLOT_ID slot;
static CK_UTF8CHAR pin[256];
static CK_ULONG pin_size;
static atomic_int stopping;

static void require(int holds, const char *what, unsigned long code) {
    if (!holds) {
        fprintf(stderr, "%s: 0x%lx\n", what, code);
        _exit(1);
    }
}

#define OK(call) \
    do { \
        CK_RV rv = (CK_RV)(call); \
        require(rv == CKR_OK, #call, rv); \
    } while (0)

static void *load(const char *path) {
    CK_C_GetFunctionList get = NULL;
    void *module = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    require(module != NULL, module == NULL ? dlerror() : "", 0);
    void *symbol = dlsym(module, "C_GetFunctionList");
    memcpy(&get, &symbol, sizeof get);
    OK(get(&p11));
    return module;
}

static void *log_in(void *unused) {
    CK_C_INITIALIZE_ARGS options = {.flags = CKF_OS_LOCKING_OK};
    CK_SLOT_ID slots[64];
    CK_ULONG count = 64;
    CK_SESSION_HANDLE session;
    OK(p11->C_Initialize(&options));
    OK(p11->C_GetSlotList(CK_TRUE, slots, &count));
    require(count > 0, "no token", 0);
    slot = slots[0];
    OK(p11->C_OpenSession(slot, CKF_SERIAL_SESSION, NULL, NULL, &session));
    OK(p11->C_Login(session, CKU_USER, pin, pin_size));
    return unused;
}

/* Signs and verifies at least once, and until the program stops it. */
static void *sign(void *unused) {
    CK_BBOOL yes = CK_TRUE;
    CK_BYTE p256[] = {0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07};
    CK_ATTRIBUTE public_template[] = {{CKA_EC_PARAMS, p256, sizeof p256}, {CKA_VERIFY, &yes, sizeof yes}};
    CK_ATTRIBUTE private_template[] = {{CKA_SIGN, &yes, sizeof yes}};
    CK_MECHANISM generation = {CKM_EC_KEY_PAIR_GEN, NULL, 0};
    CK_MECHANISM ecdsa = {CKM_ECDSA_SHA256, NULL, 0};
    CK_SESSION_HANDLE session;
    CK_OBJECT_HANDLE public_key, private_key;
    CK_BYTE text[] = "text", signature[64];
    OK(p11->C_OpenSession(slot, CKF_SERIAL_SESSION, NULL, NULL, &session));
    OK(p11->C_GenerateKeyPair(session, &generation, public_template, 2, private_template, 1, &public_key, &private_key));
    do {
        CK_ULONG size = sizeof signature;
        OK(p11->C_SignInit(session, &ecdsa, private_key));
        OK(p11->C_Sign(session, text, sizeof text, signature, &size));
        OK(p11->C_VerifyInit(session, &ecdsa, public_key));
        OK(p11->C_Verify(session, text, sizeof text, signature, size));
    } while (!atomic_load(&stopping));
    return unused;
}

static pthread_t start(void *(*work)(void *)) {
    pthread_attr_t attributes;
    pthread_t thread;
    OK(pthread_attr_init(&attributes));
    OK(pthread_attr_setstacksize(&attributes, STACK_BYTES));
    OK(pthread_create(&thread, &attributes, work, NULL));
    return thread;
}

static void sign_in_a_child(void) {
    int status = -1;
    pid_t child = fork();
    if (child == 0) {
        alarm(LIMIT_SECONDS);
        atomic_store(&stopping, 1);
        sign(log_in(NULL));
        OK(p11->C_Finalize(NULL));
        _exit(0);
    }
    require(child > 0 && waitpid(child, &status, 0) == child && status == 0, "the child failed", (unsigned long)status);
}

int main(int argc, char **argv) {
    FILE *file = argc == 3 ? fopen(argv[2], "r") : NULL;
    require(file != NULL, "usage: sign_anywhere MODULE PIN_FILE", 0);
    pin_size = fread(pin, 1, sizeof pin, file);
    alarm(LIMIT_SECONDS);

    void *module = load(argv[1]);
    pthread_t threads[THREADS];
    OK(pthread_join(start(log_in), NULL));
    for (int i = 0; i < THREADS; i++) {
        threads[i] = start(sign);
    }
    for (int i = 0; i < CHILDREN; i++) {
        sign_in_a_child();
    }
    atomic_store(&stopping, 1);
    for (int i = 0; i < THREADS; i++) {
        OK(pthread_join(threads[i], NULL));
    }
    OK(p11->C_Finalize(NULL));
    OK(dlclose(module));

    load(argv[1]);
    sign(log_in(NULL));
    OK(p11->C_Finalize(NULL));
    puts("signed and verified");
    return 0;
}
