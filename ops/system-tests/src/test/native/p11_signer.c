/*
 * Signs, verifies and encrypts on request, in one session that stays open:
 *
 *   p11_signer MODULE SLOT PIN_FILE
 *
 * Prints "ready", and then one line for each line of its input. Signatures and return values are hexadecimal.
 *
 *   sign LABEL MESSAGE                      0 VERSION SIGNATURE, or RETURN_VALUE
 *   verify LABEL MESSAGE VERSION SIGNATURE  RETURN_VALUE
 *   encrypt LABEL MESSAGE                   RETURN_VALUE
 *
 * A key that is not found gives CKR_KEY_HANDLE_INVALID. The hash is SHA-256, and RSA keys use PSS.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "pkcs11.h"

/* No process outlives a test that has given up. */
#define SECONDS_MAX 900
#define SIGNATURE_BYTES_MAX 4096
#define KEY_VERSION_ATTRIBUTE 0x80000400UL

static CK_FUNCTION_LIST *p11;
static CK_SESSION_HANDLE session;

static void expect_ok(CK_RV rv, const char *function) {
    if (rv != CKR_OK) {
        printf("%s returned 0x%lx\n", function, rv);
        exit(1);
    }
}

static CK_RV find(CK_OBJECT_CLASS class, char *label, CK_OBJECT_HANDLE *key) {
    CK_ATTRIBUTE wanted[] = {{CKA_CLASS, &class, sizeof class}, {CKA_LABEL, label, strlen(label)}};
    CK_ULONG found = 0;
    CK_RV rv = p11->C_FindObjectsInit(session, wanted, 2);
    if (rv == CKR_OK) {
        rv = p11->C_FindObjects(session, key, 1, &found);
        p11->C_FindObjectsFinal(session);
    }
    return rv == CKR_OK && found == 0 ? CKR_KEY_HANDLE_INVALID : rv;
}

static CK_ULONG number(CK_OBJECT_HANDLE key, CK_ATTRIBUTE_TYPE type, CK_ULONG otherwise) {
    CK_ULONG value = 0;
    CK_ATTRIBUTE attribute = {type, &value, sizeof value};
    return p11->C_GetAttributeValue(session, key, &attribute, 1) == CKR_OK && value != 0 ? value : otherwise;
}

static CK_MECHANISM mechanism_of(CK_OBJECT_HANDLE key) {
    static CK_RSA_PKCS_PSS_PARAMS pss = {CKM_SHA256, CKG_MGF1_SHA256, 32};
    switch (number(key, CKA_KEY_TYPE, CKK_RSA)) {
    case CKK_RSA:
        return (CK_MECHANISM){CKM_SHA256_RSA_PKCS_PSS, &pss, sizeof pss};
    case CKK_EC_EDWARDS:
        return (CK_MECHANISM){CKM_EDDSA, NULL, 0};
    case CKK_ML_DSA:
        return (CK_MECHANISM){CKM_ML_DSA, NULL, 0};
    default:
        return (CK_MECHANISM){CKM_ECDSA_SHA256, NULL, 0};
    }
}

static void sign(char *label, char *message) {
    CK_BYTE signature[SIGNATURE_BYTES_MAX];
    CK_ULONG length = sizeof signature;
    CK_OBJECT_HANDLE key;
    CK_RV rv = find(CKO_PRIVATE_KEY, label, &key);
    if (rv == CKR_OK) {
        CK_MECHANISM mechanism = mechanism_of(key);
        rv = p11->C_SignInit(session, &mechanism, key);
    }
    rv = rv == CKR_OK ? p11->C_Sign(session, (CK_BYTE *)message, strlen(message), signature, &length) : rv;
    printf("%lx", rv);
    if (rv == CKR_OK) {
        printf(" %lu ", number(key, KEY_VERSION_ATTRIBUTE, 1));
        for (CK_ULONG i = 0; i < length; i++) {
            printf("%02x", signature[i]);
        }
    }
    puts("");
}

static void verify(char *label, char *message, const char *version, const char *hexadecimal) {
    CK_BYTE signature[SIGNATURE_BYTES_MAX];
    CK_ULONG length = 0;
    CK_OBJECT_HANDLE key;
    char previous[256];
    while (length < sizeof signature && sscanf(hexadecimal + 2 * length, "%2hhx", &signature[length]) == 1) {
        length++;
    }
    snprintf(previous, sizeof previous, "%s.v%s", label, version);
    CK_RV rv = find(CKO_PUBLIC_KEY, previous, &key);
    rv = rv == CKR_KEY_HANDLE_INVALID ? find(CKO_PUBLIC_KEY, label, &key) : rv;
    if (rv == CKR_OK) {
        CK_MECHANISM mechanism = mechanism_of(key);
        rv = p11->C_VerifyInit(session, &mechanism, key);
    }
    printf("%lx\n", rv == CKR_OK ? p11->C_Verify(session, (CK_BYTE *)message, strlen(message), signature, length) : rv);
}

/* The ciphertext is discarded, so the IV may repeat. */
static void encrypt_message(char *label, char *message) {
    CK_BYTE iv[12] = {1};
    CK_BYTE ciphertext[256];
    CK_ULONG length = sizeof ciphertext;
    CK_GCM_PARAMS gcm = {iv, sizeof iv, 8 * sizeof iv, NULL, 0, 128};
    CK_MECHANISM mechanism = {CKM_AES_GCM, &gcm, sizeof gcm};
    CK_OBJECT_HANDLE key;
    CK_RV rv = find(CKO_SECRET_KEY, label, &key);
    rv = rv == CKR_OK ? p11->C_EncryptInit(session, &mechanism, key) : rv;
    printf("%lx\n", rv == CKR_OK ? p11->C_Encrypt(session, (CK_BYTE *)message, strlen(message), ciphertext, &length) : rv);
}

static void log_in(const char *pin_file) {
    char pin[256] = "";
    FILE *file = fopen(pin_file, "r");
    expect_ok(file != NULL && fgets(pin, sizeof pin, file) != NULL ? CKR_OK : CKR_ARGUMENTS_BAD, "reading the PIN");
    fclose(file);
    expect_ok(p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *)pin, strcspn(pin, "\n")), "C_Login");
}

int main(int argc, char **argv) {
    static char line[3 * SIGNATURE_BYTES_MAX];
    void *module = argc == 4 ? dlopen(argv[1], RTLD_NOW) : NULL;
    CK_RV (*get_list)(CK_FUNCTION_LIST **) = NULL;
    expect_ok(module != NULL ? CKR_OK : CKR_ARGUMENTS_BAD, "loading the module");
    *(void **)&get_list = dlsym(module, "C_GetFunctionList");
    alarm(SECONDS_MAX);
    setvbuf(stdout, NULL, _IOLBF, 0);
    expect_ok(get_list(&p11), "C_GetFunctionList");
    expect_ok(p11->C_Initialize(NULL), "C_Initialize");
    expect_ok(p11->C_OpenSession(strtoul(argv[2], NULL, 10), CKF_SERIAL_SESSION, NULL, NULL, &session), "C_OpenSession");
    log_in(argv[3]);
    puts("ready");
    while (fgets(line, sizeof line, stdin) != NULL) {
        char *words[5];
        for (int i = 0; i < 5; i++) {
            words[i] = strtok(i == 0 ? line : NULL, " \n");
        }
        if (strcmp(words[0], "sign") == 0) {
            sign(words[1], words[2]);
        } else if (strcmp(words[0], "encrypt") == 0) {
            encrypt_message(words[1], words[2]);
        } else {
            verify(words[1], words[2], words[3], words[4]);
        }
    }
    p11->C_Finalize(NULL);
    return 0;
}
