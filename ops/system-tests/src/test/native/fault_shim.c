/*
 * An LD_PRELOAD library that lets the fault runs make a node's system calls fail. The file named by FAULT_SHIM contains
 * six 64-bit words, which the tests change while the node runs:
 *
 *   0  1: fsync and fdatasync fail with EIO
 *   1  1: writes to files under the directory FAULT_SHIM_DATA fail with ENOSPC
 *   2  nanoseconds added to the wall clock
 *   3  unless 0, the MiB that are reported as free, on a file system of 100 GiB
 *   4  milliseconds that fsync and fdatasync take in addition; with FAULT_SHIM_SLOW, only if the path contains that
 *   5  1: writes and syncs under FAULT_SHIM_DATA block until the word is 0 again
 *
 * Words that the file lacks are 0. Without the file, the library has no effect.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

static volatile int64_t *words;
static const char *data;
static const char *slow;

__attribute__((constructor)) static void open_words(void) {
    const char *path = getenv("FAULT_SHIM");
    int file = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0) {
        return;
    }
    void *mapped = mmap(NULL, 6 * sizeof(int64_t), PROT_READ, MAP_SHARED, file, 0);
    close(file);
    data = getenv("FAULT_SHIM_DATA");
    slow = getenv("FAULT_SHIM_SLOW");
    words = mapped == MAP_FAILED ? NULL : mapped;
}

static int64_t word(int i) { return words ? words[i] : 0; }

static int path_contains(int file, const char *part) {
    char link[64];
    char target[PATH_MAX];
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    ssize_t length = readlink(link, target, sizeof target - 1);
    if (length <= 0) {
        return 0;
    }
    target[length] = 0;
    return strstr(target, part) != NULL;
}

static int is_data(int file) { return data && path_contains(file, data); }

static void wait_for_disk(int file) {
    if (word(5) && is_data(file)) {
        while (word(5)) {
            nanosleep(&(struct timespec){.tv_nsec = 20000000}, NULL);
        }
    }
}

static int write_fails(int file) {
    wait_for_disk(file);
    return word(1) && is_data(file);
}

#define NEXT(type, name, ...) ((type(*)(__VA_ARGS__))dlsym(RTLD_NEXT, #name))

static void slow_down(int file) {
    wait_for_disk(file);
    int64_t millis = word(4);
    if (millis && (!slow || path_contains(file, slow))) {
        nanosleep(&(struct timespec){.tv_sec = millis / 1000, .tv_nsec = millis % 1000 * 1000000}, NULL);
    }
}

/* The JDK calls one of these two, depending on its version. They have the same layout on 64-bit systems. */
int statvfs(const char *path, struct statvfs *space) {
    int result = NEXT(int, statvfs, const char *, struct statvfs *)(path, space);
    if (result == 0 && word(3)) {
        space->f_frsize = 1 << 20;
        space->f_blocks = 100 << 10;
        space->f_bfree = space->f_bavail = (fsblkcnt_t)word(3);
    }
    return result;
}

int statvfs64(const char *path, struct statvfs64 *space) { return statvfs(path, (struct statvfs *)space); }

int fsync(int file) {
    slow_down(file);
    if (word(0)) {
        errno = EIO;
        return -1;
    }
    return NEXT(int, fsync, int)(file);
}

int fdatasync(int file) {
    slow_down(file);
    if (word(0)) {
        errno = EIO;
        return -1;
    }
    return NEXT(int, fdatasync, int)(file);
}

ssize_t write(int file, const void *bytes, size_t count) {
    static ssize_t (*next)(int, const void *, size_t);
    if (!next) {
        next = NEXT(ssize_t, write, int, const void *, size_t);
    }
    if (write_fails(file)) {
        errno = ENOSPC;
        return -1;
    }
    return next(file, bytes, count);
}

ssize_t pwrite(int file, const void *bytes, size_t count, off_t offset) {
    if (write_fails(file)) {
        errno = ENOSPC;
        return -1;
    }
    return NEXT(ssize_t, pwrite, int, const void *, size_t, off_t)(file, bytes, count, offset);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t offset) {
    if (write_fails(file)) {
        errno = ENOSPC;
        return -1;
    }
    return NEXT(ssize_t, pwrite64, int, const void *, size_t, off64_t)(file, bytes, count, offset);
}

ssize_t writev(int file, const struct iovec *parts, int count) {
    if (write_fails(file)) {
        errno = ENOSPC;
        return -1;
    }
    return NEXT(ssize_t, writev, int, const struct iovec *, int)(file, parts, count);
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    static int (*next)(clockid_t, struct timespec *);
    if (!next) {
        next = NEXT(int, clock_gettime, clockid_t, struct timespec *);
    }
    int result = next(clock, now);
    int64_t step = word(2);
    if (result == 0 && step != 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
        int64_t nanos = now->tv_nsec + step % 1000000000;
        now->tv_sec += step / 1000000000 + (nanos >= 1000000000) - (nanos < 0);
        now->tv_nsec = nanos - 1000000000 * ((nanos >= 1000000000) - (nanos < 0));
    }
    return result;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
    (void)zone;
    struct timespec precise;
    int result = clock_gettime(CLOCK_REALTIME, &precise);
    now->tv_sec = precise.tv_sec;
    now->tv_usec = precise.tv_nsec / 1000;
    return result;
}

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result) {
        *result = now.tv_sec;
    }
    return now.tv_sec;
}
