/*
 * Starts processes that each open a session and then all log in at the same moment:
 *     p11_logins MODULE SLOT PIN_FILE PROCESSES
 * Prints how many logins succeeded and how long the slowest took. Exit code 0 if all succeeded.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "pkcs11.h"

/* No process outlives a test that has given up. */
#define SECONDS_MAX 360

static CK_FUNCTION_LIST *p11;
static CK_UTF8CHAR pin[256];
static CK_ULONG pin_bytes;

static void require(int condition, const char *problem) {
    if (!condition) {
        fprintf(stderr, "%s\n", problem);
        _exit(1);
    }
}

static void expect_ok(CK_RV rv, const char *function) {
    if (rv != CKR_OK) {
        fprintf(stderr, "%s returned 0x%lx\n", function, rv);
        _exit(1);
    }
}

static long now_millis(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* Returns when every process has closed the writing end of the pipe, or has ended. */
static void await_close(int reading_end) {
    char byte;
    require(read(reading_end, &byte, 1) == 0, "waiting on a pipe failed");
}

/* Closes `ready` once it has a session, logs in when `start` is closed, and writes the duration of the login to `results`. */
static void run_child(CK_SLOT_ID slot, int ready, int start, int results) {
    CK_SESSION_HANDLE session;
    CK_SESSION_INFO info;
    alarm(SECONDS_MAX);
    expect_ok(p11->C_Initialize(NULL), "C_Initialize");
    expect_ok(p11->C_OpenSession(slot, CKF_SERIAL_SESSION, NULL, NULL, &session), "C_OpenSession");
    close(ready);
    await_close(start);
    long begun = now_millis();
    expect_ok(p11->C_Login(session, CKU_USER, pin, pin_bytes), "C_Login");
    long millis = now_millis() - begun;
    expect_ok(p11->C_GetSessionInfo(session, &info), "C_GetSessionInfo");
    require(info.state == CKS_RO_USER_FUNCTIONS, "the session is not logged in");
    require(write(results, &millis, sizeof millis) == sizeof millis, "cannot report the result");
    expect_ok(p11->C_Finalize(NULL), "C_Finalize");
    _exit(0);
}

static void load(const char *module, const char *pin_path) {
    void *library = dlopen(module, RTLD_NOW | RTLD_LOCAL);
    require(library != NULL, "cannot load the module");
    CK_C_GetFunctionList get = NULL;
    *(void **)&get = dlsym(library, "C_GetFunctionList");
    require(get != NULL, "the module has no C_GetFunctionList");
    expect_ok(get(&p11), "C_GetFunctionList");
    FILE *file = fopen(pin_path, "re");
    require(file != NULL, "cannot read the PIN file");
    pin_bytes = fread(pin, 1, sizeof pin, file);
    fclose(file);
}

int main(int count, char **arguments) {
    require(count == 5, "usage: p11_logins MODULE SLOT PIN_FILE PROCESSES");
    load(arguments[1], arguments[3]);
    int processes = atoi(arguments[4]), start[2], results[2];
    require(pipe(start) == 0 && pipe(results) == 0, "pipe failed");
    for (int i = 0; i < processes; i++) {
        int ready[2];
        require(pipe(ready) == 0, "pipe failed");
        pid_t child = fork();
        require(child >= 0, "fork failed");
        if (child == 0) {
            close(start[1]);
            run_child(strtoul(arguments[2], NULL, 10), ready[1], start[0], results[1]);
        }
        close(ready[1]);
        await_close(ready[0]);
        close(ready[0]);
    }
    close(results[1]);
    close(start[1]);
    int succeeded = 0, failed = 0, status;
    long millis, slowest = 0;
    while (read(results[0], &millis, sizeof millis) == sizeof millis) {
        succeeded++;
        slowest = millis > slowest ? millis : slowest;
    }
    while (wait(&status) > 0) {
        failed += status != 0;
    }
    printf("%d logins succeeded, the slowest in %ld ms\n", succeeded, slowest);
    return succeeded == processes && failed == 0 ? 0 : 1;
}
