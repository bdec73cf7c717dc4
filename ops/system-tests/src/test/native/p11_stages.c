/*
 * Breaks down the latency of one signature, from call to return.
 *
 *   p11_stages MODULE TOKEN PIN_FILE STAGES_FILE PID WARM_UP_SECONDS SIGNATURES
 *
 * signs 32 bytes with one P-256 key on one thread. Prints each stage's name and median in microseconds, then the median
 * of the whole call and the thread wake-ups per call. The node writes STAGES_FILE (see StageClock); PID is the node's
 * process ID. This program overrides the C library's send and recv, so that the module needs no instrumentation: link
 * with -rdynamic.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "pkcs11.h"

/* Must match StageClock. */
enum { RECEIVED, DECODED, KEY_FOUND, ADMITTED, COMPUTED, ANSWERED, ENCODED, SENT, NODE_STAGES, KEPT = 1 << 16 };

enum { CALLED, SENDING, HANDED_OVER, REPLIED, RETURNED, CLIENT_STAGES };

static const char *const names[] = {
    "client: check and encode", "socket, to the node", "gateway's thread wakes up", "decode", "find session and key", "get a place",
    "sign", "look at the lease again, record", "encode", "socket, to the client", "client's thread wakes up", "client: decode",
};
enum { STAGES = sizeof names / sizeof *names };

static CK_FUNCTION_LIST *p11;
static int64_t times[CLIENT_STAGES];

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000000LL + time.tv_nsec;
}

ssize_t send(int fd, const void *data, size_t size, int flags) {
    times[SENDING] = now();
    ssize_t sent = syscall(SYS_sendto, fd, data, size, flags, NULL, 0);
    times[HANDED_OVER] = now();
    return sent;
}

ssize_t recv(int fd, void *data, size_t size, int flags) {
    ssize_t received = syscall(SYS_recvfrom, fd, data, size, flags, NULL, NULL);
    times[REPLIED] = now();
    return received;
}

static void require(CK_RV rv, const char *what) {
    if (rv != CKR_OK) {
        fprintf(stderr, "%s: 0x%lx\n", what, rv);
        exit(1);
    }
}

static CK_SESSION_HANDLE log_in(const char *token, const char *pin_file) {
    CK_SLOT_ID slots[64];
    CK_ULONG count = 64;
    char pin[256] = "";
    CK_TOKEN_INFO info;
    CK_SESSION_HANDLE session;
    FILE *file = fopen(pin_file, "r");
    if (file == NULL || fgets(pin, sizeof pin, file) == NULL) {
        fprintf(stderr, "no PIN in %s\n", pin_file);
        exit(1);
    }
    fclose(file);
    pin[strcspn(pin, "\n")] = 0;
    require(p11->C_GetSlotList(CK_TRUE, slots, &count), "C_GetSlotList");
    for (CK_ULONG i = 0; i < count; i++) {
        if (p11->C_GetTokenInfo(slots[i], &info) == CKR_OK && strncmp((char *)info.label, token, strlen(token)) == 0) {
            require(p11->C_OpenSession(slots[i], CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session), "C_OpenSession");
            require(p11->C_Login(session, CKU_USER, (CK_BYTE *)pin, strlen(pin)), "C_Login");
            return session;
        }
    }
    fprintf(stderr, "no token %s\n", token);
    exit(1);
}

static CK_OBJECT_HANDLE make_key(CK_SESSION_HANDLE session) {
    static CK_BYTE p256[] = {0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07};
    CK_BBOOL yes = CK_TRUE;
    CK_ATTRIBUTE public_key[] = {{CKA_EC_PARAMS, p256, sizeof p256}, {CKA_VERIFY, &yes, sizeof yes}};
    CK_ATTRIBUTE private_key[] = {{CKA_SIGN, &yes, sizeof yes}};
    CK_MECHANISM mechanism = {CKM_EC_KEY_PAIR_GEN, NULL, 0};
    CK_OBJECT_HANDLE verifying;
    CK_OBJECT_HANDLE signing;
    require(p11->C_GenerateKeyPair(session, &mechanism, public_key, 2, private_key, 1, &verifying, &signing), "C_GenerateKeyPair");
    return signing;
}

static void sign(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE key) {
    CK_MECHANISM mechanism = {CKM_ECDSA, NULL, 0};
    CK_BYTE data[32] = {1};
    CK_BYTE signature[64];
    CK_ULONG size = sizeof signature;
    times[CALLED] = now();
    require(p11->C_SignInit(session, &mechanism, key), "C_SignInit");
    require(p11->C_Sign(session, data, sizeof data, signature, &size), "C_Sign");
    times[RETURNED] = now();
}

/* How often the threads of a process have blocked. */
static long waits(const char *pid) {
    char path[512];
    char line[128];
    long sum = 0;
    long one;
    snprintf(path, sizeof path, "/proc/%s/task", pid);
    DIR *tasks = opendir(path);
    for (struct dirent *task = tasks ? readdir(tasks) : NULL; task != NULL; task = readdir(tasks)) {
        snprintf(path, sizeof path, "/proc/%s/task/%.32s/status", pid, task->d_name);
        FILE *status = task->d_name[0] == '.' ? NULL : fopen(path, "r");
        while (status != NULL && fgets(line, sizeof line, status) != NULL) {
            sum += sscanf(line, "voluntary_ctxt_switches: %ld", &one) == 1 ? one : 0;
        }
        if (status != NULL) {
            fclose(status);
        }
    }
    if (tasks != NULL) {
        closedir(tasks);
    }
    return sum;
}

static int compare(const void *a, const void *b) {
    int64_t x = *(const int64_t *)a;
    int64_t y = *(const int64_t *)b;
    return (x > y) - (x < y);
}

static double median(int64_t *values, long count) {
    qsort(values, (size_t)count, sizeof *values, compare);
    return (double)values[count / 2] / 1000;
}

static int64_t earlier(int64_t a, int64_t b) { return a < b ? a : b; }

/* Computes the stages of one signature from the timestamps of both sides. */
static void split(const int64_t *client, const int64_t *node, int64_t **stages, long i) {
    /* The other side may wake up before the call that woke it returns. */
    int64_t there = earlier(client[HANDED_OVER], node[RECEIVED]);
    int64_t back = earlier(node[SENT], client[REPLIED]);
    const int64_t ends[] = {
        client[CALLED], client[SENDING], there, node[RECEIVED], node[DECODED], node[KEY_FOUND], node[ADMITTED],
        node[COMPUTED], node[ANSWERED], node[ENCODED], back, client[REPLIED], client[RETURNED],
    };
    for (int stage = 0; stage < STAGES; stage++) {
        stages[stage][i] = ends[stage + 1] - ends[stage];
    }
    stages[STAGES][i] = client[RETURNED] - client[CALLED];
}

static const int64_t *open_stages(const char *path) {
    int file = open(path, O_RDONLY | O_CLOEXEC);
    void *words = file < 0 ? MAP_FAILED : mmap(NULL, 8 * (1 + (size_t)KEPT * NODE_STAGES), PROT_READ, MAP_SHARED, file, 0);
    if (words == MAP_FAILED) {
        perror(path);
        exit(1);
    }
    return words;
}

int main(int argc, char **argv) {
    long count = argc == 8 ? atol(argv[7]) : 0;
    void *module = argc == 8 ? dlopen(argv[1], RTLD_NOW) : NULL;
    CK_RV (*list)(CK_FUNCTION_LIST **) = module ? (CK_RV(*)(CK_FUNCTION_LIST **))dlsym(module, "C_GetFunctionList") : NULL;
    if (list == NULL || count < 1 || count > KEPT) {
        fprintf(stderr, "usage: p11_stages MODULE TOKEN PIN_FILE STAGES_FILE PID WARM_UP_SECONDS SIGNATURES (at most %d)\n", KEPT);
        return 2;
    }
    require(list(&p11), "C_GetFunctionList");
    require(p11->C_Initialize(NULL), "C_Initialize");
    CK_SESSION_HANDLE session = log_in(argv[2], argv[3]);
    CK_OBJECT_HANDLE key = make_key(session);
    for (int64_t end = now() + atol(argv[6]) * 1000000000LL; now() < end;) {
        sign(session, key);
    }

    int64_t(*noted)[CLIENT_STAGES] = calloc((size_t)count, sizeof *noted);
    int64_t *stages[STAGES + 1];
    for (int stage = 0; stage <= STAGES; stage++) {
        stages[stage] = calloc((size_t)count, sizeof **stages);
    }
    struct rusage before;
    struct rusage after;
    long node_before = waits(argv[5]);
    getrusage(RUSAGE_SELF, &before);
    for (long i = 0; i < count; i++) {
        sign(session, key);
        memcpy(noted[i], times, sizeof times);
    }
    getrusage(RUSAGE_SELF, &after);
    long node_after = waits(argv[5]);
    usleep(100000); /* the node records the last stage after sending the reply */

    const int64_t *words = open_stages(argv[4]);
    int64_t first = words[0] - count;
    for (long i = 0; i < count; i++) {
        const int64_t *node = words + 1 + (first + i) % KEPT * NODE_STAGES;
        if (first < 0 || node[RECEIVED] < noted[i][SENDING] || node[ENCODED] > noted[i][REPLIED] || node[COMPUTED] == 0) {
            fprintf(stderr, "the node has noted other requests than these\n");
            return 1;
        }
        split(noted[i], node, stages, i);
    }
    for (int stage = 0; stage < STAGES; stage++) {
        printf("%s\t%.2f\n", names[stage], median(stages[stage], count));
    }
    printf("whole call\t%.2f\n", median(stages[STAGES], count));
    printf("waits\t%.2f\t%.2f\n", (double)(node_after - node_before) / count, (double)(after.ru_nvcsw - before.ru_nvcsw) / count);
    require(p11->C_Finalize(NULL), "C_Finalize");
    return 0;
}
