#include "file.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

_Static_assert(CH_PATH_BYTES >= PATH_MAX, "realpath needs this much room");

static const char MACHINE_CONFIG[] = "/etc/craton-hsm/client.conf";

FILE *ch_file_open(const char *path) {
    return fopen(path, "re");
}

bool ch_file_append(const char *path, const char *text, size_t size) {
    int fd = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd < 0) {
        return false;
    }
    bool written = write(fd, text, size) == (ssize_t)size;
    (void)close(fd);
    return written;
}

bool ch_write_error_output(const char *text, size_t size) {
    return write(STDERR_FILENO, text, size) == (ssize_t)size;
}

struct ch_file_version ch_file_version(const char *path) {
    struct stat found;
    if (stat(path, &found) != 0) {
        return (struct ch_file_version){0};
    }
    return (struct ch_file_version){
        {found.st_dev, found.st_ino, found.st_size, found.st_mtim.tv_sec, found.st_mtim.tv_nsec, found.st_ctim.tv_sec, found.st_ctim.tv_nsec}};
}

bool ch_file_is_accessible(const char *path, bool writes) {
    return faccessat(AT_FDCWD, path, writes ? R_OK | W_OK : R_OK, AT_EACCESS) == 0;
}

/* Only root can create files in /etc, and the secrets of containers are readable by all of their users. */
const char *ch_file_exposure(const char *path, enum ch_file_use use) {
    (void)path;
    (void)use;
    return NULL;
}

bool ch_path_is_absolute(const char *path) {
    return path[0] == '/';
}

bool ch_path_resolve(const char *path, char resolved[CH_PATH_BYTES]) {
    return realpath(path, resolved) != NULL;
}

static bool format_path(char path[CH_PATH_BYTES], const char *head, const char *tail) {
    int length = snprintf(path, CH_PATH_BYTES, "%s%s", head, tail);
    return length > 0 && length < CH_PATH_BYTES;
}

bool ch_library_path(char path[CH_PATH_BYTES]) {
    Dl_info self;
    return dladdr(MACHINE_CONFIG, &self) != 0 && self.dli_fname != NULL && format_path(path, self.dli_fname, "");
}

/*
 * Privileged programs do not let their caller choose the gateway. Root ignores HOME, which under sudo may belong to
 * another user.
 */
bool ch_default_config_path(char path[CH_PATH_BYTES]) {
    const char *home = geteuid() == 0 ? NULL : secure_getenv("HOME");
    if (home != NULL && format_path(path, home, "/.config/craton-hsm/client.conf") && access(path, F_OK) == 0) {
        return false;
    }
    memcpy(path, MACHINE_CONFIG, sizeof MACHINE_CONFIG);
    return true;
}

const char *ch_error_text(int error) {
    return strerror(error);
}
