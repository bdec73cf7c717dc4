/*
 * Copies a key in its token, with the PIN in the environment variable PIN:
 *
 *   p11_copy MODULE SLOT LABEL NEW_LABEL
 *
 * The copy has NEW_LABEL as its label and as its ID.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "pkcs11.h"

static void expect_ok(CK_RV rv, const char *function) {
    if (rv != CKR_OK) {
        printf("%s returned 0x%lx\n", function, rv);
        exit(1);
    }
}

int main(int argc, char **argv) {
    char *pin = getenv("PIN");
    void *module = argc == 5 && pin != NULL ? dlopen(argv[1], RTLD_NOW) : NULL;
    if (module == NULL) {
        puts("usage: PIN=... p11_copy MODULE SLOT LABEL NEW_LABEL");
        return 2;
    }
    CK_RV (*get_list)(CK_FUNCTION_LIST **) = NULL;
    CK_FUNCTION_LIST *p11;
    CK_SESSION_HANDLE session;
    *(void **)&get_list = dlsym(module, "C_GetFunctionList");
    expect_ok(get_list(&p11), "C_GetFunctionList");
    expect_ok(p11->C_Initialize(NULL), "C_Initialize");
    expect_ok(p11->C_OpenSession(strtoul(argv[2], NULL, 10), CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session),
              "C_OpenSession");
    expect_ok(p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *)pin, strlen(pin)), "C_Login");

    CK_ATTRIBUTE wanted = {CKA_LABEL, argv[3], strlen(argv[3])};
    CK_OBJECT_HANDLE key, copy;
    CK_ULONG found = 0;
    expect_ok(p11->C_FindObjectsInit(session, &wanted, 1), "C_FindObjectsInit");
    expect_ok(p11->C_FindObjects(session, &key, 1, &found), "C_FindObjects");
    expect_ok(p11->C_FindObjectsFinal(session), "C_FindObjectsFinal");
    expect_ok(found == 1 ? CKR_OK : CKR_KEY_HANDLE_INVALID, "the search");

    CK_ATTRIBUTE names[] = {{CKA_LABEL, argv[4], strlen(argv[4])}, {CKA_ID, argv[4], strlen(argv[4])}};
    expect_ok(p11->C_CopyObject(session, key, names, 2, &copy), "C_CopyObject");
    expect_ok(p11->C_Finalize(NULL), "C_Finalize");
    return 0;
}
