#include "tool.h"

#include <dlfcn.h>
#include <errno.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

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

void read_pin(const char *path, struct pin *pin) {
    FILE *file = fopen(path, "re");
    if (file == NULL) {
        stop("%s: %s", path, strerror(errno));
    }
    setvbuf(file, NULL, _IONBF, 0); /* no copy of the PIN stays in a buffer */
    size_t size = fread(pin->bytes, 1, sizeof pin->bytes, file);
    bool failed = ferror(file) != 0;
    fclose(file);
    unsigned char *end = memchr(pin->bytes, '\n', size);
    pin->size = end == NULL ? size : (CK_ULONG)(end - pin->bytes);
    if (pin->size > 0 && pin->bytes[pin->size - 1] == '\r') {
        pin->size--;
    }
    if (failed || pin->size == 0 || pin->size > MAX_PIN) {
        stop("%s: the first line must be a PIN of 1 to %d bytes", path, MAX_PIN);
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
