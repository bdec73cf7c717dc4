/*
 * An LD_PRELOAD library that makes the kernel's random bytes constant for a node: from the start or, if
 * STUCK_ONCE_THERE names a file, once that file exists. Java looks up getrandom by name, so the library intercepts that
 * lookup.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

static ssize_t stuck_getrandom(void *target, size_t count, unsigned flags) {
    const char *sign = getenv("STUCK_ONCE_THERE");
    if (sign && access(sign, F_OK) != 0) {
        return getrandom(target, count, flags);
    }
    memset(target, 7, count);
    return (ssize_t)count;
}

void *dlsym(void *restrict library, const char *restrict name) {
    static void *(*next)(void *, const char *);
    if (!next) {
        next = (void *(*)(void *, const char *))dlvsym(RTLD_NEXT, "dlsym", "GLIBC_2.34");
    }
    return strcmp(name, "getrandom") == 0 ? (void *)stuck_getrandom : next(library, name);
}
