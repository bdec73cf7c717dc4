#include "file.h"

#include <errno.h>
#include <fcntl.h>
#include <io.h>
#include <string.h>

#include "this_process.h"
#include "wide.h"

static bool widen(const char *path, wchar_t wide[CH_PATH_BYTES]) {
    errno = ENOENT;
    return ch_to_wide(path, wide, CH_PATH_BYTES);
}

static int open_file(const char *path, int access) {
    wchar_t wide[CH_PATH_BYTES];
    return widen(path, wide) ? _wopen(wide, access | _O_BINARY | _O_NOINHERIT) : -1;
}

FILE *ch_file_open(const char *path) {
    int fd = open_file(path, _O_RDONLY);
    FILE *file = fd < 0 ? NULL : _fdopen(fd, "rb");
    if (file == NULL && fd >= 0) {
        (void)_close(fd);
    }
    return file;
}

static bool write_all(HANDLE file, const char *text, size_t size) {
    DWORD written = 0;
    return WriteFile(file, text, (DWORD)size, &written, NULL) && written == size;
}

bool ch_file_append(const char *path, const char *text, size_t size) {
    wchar_t wide[CH_PATH_BYTES];
    HANDLE file = widen(path, wide)
        ? CreateFileW(wide, FILE_APPEND_DATA, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, NULL, OPEN_ALWAYS, FILE_FLAG_OPEN_REPARSE_POINT, NULL)
        : INVALID_HANDLE_VALUE;
    if (file == INVALID_HANDLE_VALUE) {
        return false;
    }
    bool written = write_all(file, text, size);
    (void)CloseHandle(file);
    return written;
}

bool ch_write_error_output(const char *text, size_t size) {
    return write_all(GetStdHandle(STD_ERROR_HANDLE), text, size);
}

/* The change time also reflects new permissions, so a refused file is tried again once they are corrected. */
struct ch_file_version ch_file_version(const char *path) {
    struct ch_file_version version = {0};
    BY_HANDLE_FILE_INFORMATION found;
    FILE_BASIC_INFO times;
    int fd = open_file(path, _O_RDONLY);
    if (fd < 0) {
        return version;
    }
    HANDLE file = (HANDLE)_get_osfhandle(fd);
    if (GetFileInformationByHandle(file, &found) && GetFileInformationByHandleEx(file, FileBasicInfo, &times, sizeof times)) {
        version = (struct ch_file_version){
            {found.dwVolumeSerialNumber, found.nFileIndexHigh, found.nFileIndexLow, found.nFileSizeLow, times.LastWriteTime.QuadPart, times.ChangeTime.QuadPart}};
    }
    (void)_close(fd);
    return version;
}

bool ch_file_is_accessible(const char *path, bool writes) {
    int fd = open_file(path, writes ? _O_RDWR : _O_RDONLY);
    return fd >= 0 && _close(fd) == 0;
}

static bool is_separator(char character) {
    return character == '\\' || character == '/';
}

bool ch_path_is_absolute(const char *path) {
    return is_separator(path[0]) || (path[0] != '\0' && path[1] == ':' && is_separator(path[2]));
}

bool ch_path_resolve(const char *path, char resolved[CH_PATH_BYTES]) {
    wchar_t wide[CH_PATH_BYTES], full[CH_PATH_BYTES];
    DWORD length = widen(path, wide) ? GetFullPathNameW(wide, ARRAYSIZE(full), full, NULL) : 0;
    return length > 0 && length < ARRAYSIZE(full) && ch_to_utf8(full, resolved, CH_PATH_BYTES) && strchr(resolved, CH_PATH_SEPARATOR) != NULL;
}

bool ch_library_path(char path[CH_PATH_BYTES]) {
    static const wchar_t inside = 0;
    wchar_t wide[CH_PATH_BYTES];
    HMODULE self;
    return GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS | GET_MODULE_HANDLE_EX_FLAG_UNCHANGED_REFCOUNT, &inside, &self)
        && GetModuleFileNameW(self, wide, ARRAYSIZE(wide)) > 0 && ch_to_utf8(wide, path, CH_PATH_BYTES);
}

bool ch_default_config_path(char path[CH_PATH_BYTES]) {
    char directory[MAX_PATH * 3];
    bool is_set = ch_environment("ProgramData", directory, sizeof directory);
    (void)snprintf(path, CH_PATH_BYTES, "%s\\Craton\\client.conf", is_set ? directory : "C:\\ProgramData");
    return true;
}

/* The C library has no texts for the errors of sockets. */
const char *ch_error_text(int error) {
    switch (error) {
        case ECONNREFUSED:
            return "Connection refused";
        case ECONNRESET:
            return "Connection reset by peer";
        case EHOSTUNREACH:
            return "No route to host";
        case ETIMEDOUT:
            return "Connection timed out";
        case ENETDOWN:
            return "Network error";
        default:
            return strerror(error);
    }
}
