#include "tool.h"

#include <dlfcn.h>
#include <errno.h>
#include <iconv.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "text.h"

#define RAW "raw:"

struct pin so_pin;
struct pin user_pin;

void wipe_pins(void) {
    explicit_bzero(&so_pin, sizeof so_pin);
    explicit_bzero(&user_pin, sizeof user_pin);
}

void stop(const char *format, ...) {
    static atomic_flag stopping = ATOMIC_FLAG_INIT;
    va_list arguments;
    while (atomic_flag_test_and_set(&stopping)) {
        pause(); /* only one thread may call exit */
    }
    wipe_pins();
    fprintf(stderr, "%s: ", program_invocation_short_name);
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fputc('\n', stderr);
    exit(1);
}

static const char *name_of(CK_RV rv) {
    static _Thread_local char number[32];
    switch (rv) {
        case CKR_PIN_INCORRECT:
            return "CKR_PIN_INCORRECT";
        case CKR_PIN_LEN_RANGE:
            return "CKR_PIN_LEN_RANGE (the PIN is too short or too long)";
        case CKR_PIN_LOCKED:
            return "CKR_PIN_LOCKED";
        case CKR_SESSION_EXISTS:
            return "CKR_SESSION_EXISTS (another application uses the token)";
        case CKR_DEVICE_ERROR:
            return "CKR_DEVICE_ERROR (no node answered in time, or the cluster has no majority)";
        case CKR_DEVICE_REMOVED:
            return "CKR_DEVICE_REMOVED (no gateway is configured)";
        case CKR_TOKEN_NOT_PRESENT:
            return "CKR_TOKEN_NOT_PRESENT";
        case CKR_SLOT_ID_INVALID:
            return "CKR_SLOT_ID_INVALID (there is no such slot)";
        default:
            snprintf(number, sizeof number, "code 0x%lx", rv);
            return number;
    }
}

void check(CK_RV rv, const char *what) {
    if (rv != CKR_OK) {
        stop("%s: %s", what, name_of(rv));
    }
}

static bool is_utf8(struct pin *pin) {
    wchar_t wide[sizeof pin->bytes];
    char *from = (char *)pin->bytes;
    char *to = (char *)wide;
    size_t left = pin->size;
    size_t room = sizeof wide;
    iconv_t decoder = iconv_open("WCHAR_T", "UTF-8");
    if (decoder == (iconv_t)-1) {
        stop("cannot decode UTF-8: %s", strerror(errno));
    }
    bool is_valid = iconv(decoder, &from, &left, &to, &room) != (size_t)-1;
    iconv_close(decoder);
    explicit_bzero(wide, sizeof wide);
    return is_valid;
}

/* Whether the path begins with a directory that exists. Keeps errno. */
static bool is_in_directory(const char *path) {
    int error = errno;
    const char *slash = strrchr(path, '/');
    char *directory = slash == NULL ? NULL : strndup(path, (size_t)(slash - path));
    bool exists = directory != NULL && access(directory, F_OK) == 0;
    free(directory);
    errno = error;
    return exists;
}

void read_pin(const char *path, struct pin *pin) {
    bool is_raw = strncmp(path, RAW, strlen(RAW)) == 0;
    path += is_raw ? strlen(RAW) : 0;
    FILE *file = fopen(path, "re");
    if (file == NULL && errno == ENOENT && !is_in_directory(path)) { /* the name may be the PIN itself */
        stop("there is no such PIN file; give the name of a file, not the PIN itself");
    }
    if (file == NULL) {
        stop("%s: %s", path, strerror(errno));
    }
    setvbuf(file, NULL, _IONBF, 0); /* no copy of the PIN stays in a buffer */
    size_t size = fread(pin->bytes, 1, sizeof pin->bytes, file);
    bool failed = ferror(file) != 0;
    fclose(file);
    size_t mark = is_raw ? 0 : ch_text_mark(pin->bytes, size);
    size -= mark;
    memmove(pin->bytes, pin->bytes + mark, size);
    unsigned char *end = memchr(pin->bytes, '\n', size);
    pin->size = end == NULL ? size : (CK_ULONG)(end - pin->bytes);
    if (pin->size > 0 && pin->bytes[pin->size - 1] == '\r') {
        pin->size--;
    }
    if (failed || pin->size == 0 || pin->size > MAX_PIN) {
        stop("%s: the first line must be a PIN of 1 to %d bytes", path, MAX_PIN);
    }
    if (!is_raw && (ch_text_is_wide(pin->bytes, pin->size) || !is_utf8(pin))) {
        stop("%s: " CH_NOT_UTF8 ". If version 1.0.0 has set the PIN from it, use " RAW "%s", path, path);
    }
}

CK_FUNCTION_LIST *load_module(const char *path) {
    CK_FUNCTION_LIST *functions = NULL;
    CK_C_GetFunctionList get = NULL;
    void *module = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    if (module == NULL) {
        stop("%s", dlerror());
    }
    void *symbol = dlsym(module, "C_GetFunctionList");
    memcpy(&get, &symbol, sizeof get); /* ISO C cannot cast an object pointer to a function pointer */
    if (get == NULL) {
        stop("%s: not a PKCS#11 module", path);
    }
    check(get(&functions), "C_GetFunctionList");
    return functions;
}

void pad_label(const char *label, CK_UTF8CHAR padded[32]) {
    memset(padded, ' ', 32);
    memcpy(padded, label, strlen(label));
}
