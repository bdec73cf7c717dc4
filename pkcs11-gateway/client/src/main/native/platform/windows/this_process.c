#include "this_process.h"

#include <stdio.h>
#include <string.h>
#include <winsock2.h>

#include "file.h"
#include "lock.h"
#include "wide.h"

static ch_once started = CH_ONCE_INIT;

/* If this fails, so does every socket, with a message. Neither step may run in DllMain. */
static void start(void) {
    WSADATA sockets;
    HMODULE self;
    (void)WSAStartup(MAKEWORD(2, 2), &sockets);
    (void)GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS | GET_MODULE_HANDLE_EX_FLAG_PIN, (LPCWSTR)&started, &self);
}

void ch_platform_start(void) {
    ch_run_once(&started, start);
}

unsigned ch_process_number(void) {
    return 1;
}

uint32_t ch_process_id(void) {
    return GetCurrentProcessId();
}

void ch_program_name(char *name, size_t size) {
    wchar_t wide[CH_PATH_BYTES];
    char path[CH_PATH_BYTES];
    const char *last = GetModuleFileNameW(NULL, wide, ARRAYSIZE(wide)) > 0 && ch_to_utf8(wide, path, sizeof path) ? strrchr(path, '\\') : NULL;
    (void)snprintf(name, size, "%s", last == NULL ? "" : last + 1);
}

void ch_user_name(char *name, size_t size) {
    wchar_t wide[257];
    DWORD length = ARRAYSIZE(wide);
    if (!GetUserNameW(wide, &length) || !ch_to_utf8(wide, name, size)) {
        (void)snprintf(name, size, "unknown");
    }
}

bool ch_environment(const char *variable, char *value, size_t size) {
    wchar_t name[64], wide[CH_PATH_BYTES];
    char text[CH_PATH_BYTES];
    DWORD length = ch_to_wide(variable, name, ARRAYSIZE(name)) ? GetEnvironmentVariableW(name, wide, ARRAYSIZE(wide)) : 0;
    /* A value that is set but unusable must not select a default. */
    return length > 0 && snprintf(value, size, "%s", length < ARRAYSIZE(wide) && ch_to_utf8(wide, text, sizeof text) ? text : "?") > 0;
}

/* Callers take the bits above the lowest twelve, which are the same in all threads on Linux. */
uint64_t ch_thread_id(void) {
    return (uint64_t)GetCurrentThreadId() << 12;
}

void ch_yield(void) {
    (void)SwitchToThread();
}

/* Windows has no fork. */
void ch_forks_watch(void) {
}

void ch_forks_hold(void) {
}

void ch_forks_release(void) {
}
