/*
 * Streams large data through multi-part operations and reports this process's memory use.
 *
 *   p11_stream MODULE TOKEN PIN_FILE MEGABYTES PART_BYTES
 *
 * encrypts, digests and signs MEGABYTES of zeros, PART_BYTES per call, with keys of 32 zero bytes. Prints the last 16
 * bytes of the result in hexadecimal for AES-CBC with padding, SHA-256 and HMAC-SHA-256, then the process's peak growth
 * in KiB, excluding its buffers.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "pkcs11.h"

#define LAST 16
#define BLOCK 16

static CK_FUNCTION_LIST *p11;
static CK_SESSION_HANDLE session;
static CK_BYTE *input, *output;
static CK_ULONG part, parts;

static void require(CK_RV rv, const char *what) {
    if (rv != CKR_OK) {
        fprintf(stderr, "%s: 0x%lx\n", what, rv);
        exit(1);
    }
}

#define OK(call) require((call), #call)

static void open_token(const char *token, const char *pin_file) {
    CK_SLOT_ID slots[64];
    CK_ULONG count = 64;
    CK_TOKEN_INFO info;
    char pin[256] = "";
    FILE *file = fopen(pin_file, "r");
    if (file == NULL || fscanf(file, "%255s", pin) != 1) {
        exit(2);
    }
    fclose(file);
    OK(p11->C_GetSlotList(CK_TRUE, slots, &count));
    for (CK_ULONG i = 0; i < count; i++) {
        if (p11->C_GetTokenInfo(slots[i], &info) == CKR_OK && strncmp((char *)info.label, token, strlen(token)) == 0) {
            OK(p11->C_OpenSession(slots[i], CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session));
            OK(p11->C_Login(session, CKU_USER, (CK_BYTE *)pin, strlen(pin)));
            return;
        }
    }
    exit(2);
}

static CK_OBJECT_HANDLE key_of(CK_KEY_TYPE type, CK_ATTRIBUTE_TYPE use) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_BBOOL yes = CK_TRUE;
    CK_BYTE zeros[32] = {0};
    CK_ATTRIBUTE template[] = {
        {CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type}, {CKA_VALUE, zeros, sizeof zeros}, {use, &yes, sizeof yes}};
    CK_OBJECT_HANDLE key = 0;
    OK(p11->C_CreateObject(session, template, 4, &key));
    return key;
}

static void print_last(const CK_BYTE *end) {
    for (const CK_BYTE *at = end - LAST; at < end; at++) {
        printf("%02x", *at);
    }
    printf("\n");
}

static void encrypt(void) {
    CK_BYTE iv[BLOCK] = {0};
    CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, sizeof iv};
    CK_ULONG size = 0;
    OK(p11->C_EncryptInit(session, &cbc, key_of(CKK_AES, CKA_ENCRYPT)));
    for (CK_ULONG i = 0; i < parts; i++) {
        size = part + BLOCK;
        OK(p11->C_EncryptUpdate(session, input, part, output, &size));
    }
    size = part + BLOCK;
    OK(p11->C_EncryptFinal(session, output, &size));
    print_last(output + size);
}

static void digest(void) {
    CK_MECHANISM sha = {CKM_SHA256, NULL, 0};
    CK_ULONG size = 32;
    OK(p11->C_DigestInit(session, &sha));
    for (CK_ULONG i = 0; i < parts; i++) {
        OK(p11->C_DigestUpdate(session, input, part));
    }
    OK(p11->C_DigestFinal(session, output, &size));
    print_last(output + size);
}

static void authenticate(void) {
    CK_MECHANISM hmac = {CKM_SHA256_HMAC, NULL, 0};
    CK_ULONG size = 32;
    OK(p11->C_SignInit(session, &hmac, key_of(CKK_GENERIC_SECRET, CKA_SIGN)));
    for (CK_ULONG i = 0; i < parts; i++) {
        OK(p11->C_SignUpdate(session, input, part));
    }
    OK(p11->C_SignFinal(session, output, &size));
    print_last(output + size);
}

/* Peak resident set size so far, in KiB. */
static long peak(void) {
    char line[256];
    long kibibytes = 0;
    FILE *file = fopen("/proc/self/status", "r");
    while (file != NULL && fgets(line, sizeof line, file) != NULL && sscanf(line, "VmHWM: %ld", &kibibytes) != 1) {
    }
    if (file == NULL || kibibytes == 0) {
        exit(2);
    }
    fclose(file);
    return kibibytes;
}

int main(int argc, char **argv) {
    void *library = argc == 6 ? dlopen(argv[1], RTLD_NOW) : NULL;
    CK_C_GetFunctionList get = library ? (CK_C_GetFunctionList)dlsym(library, "C_GetFunctionList") : NULL;
    if (get == NULL || get(&p11) != CKR_OK) {
        return 2;
    }
    part = strtoul(argv[5], NULL, 10);
    parts = (strtoul(argv[4], NULL, 10) << 20) / part;
    input = malloc(part);
    output = malloc(part + 2 * BLOCK);
    memset(input, 0, part);
    memset(output, 1, part + 2 * BLOCK);
    OK(p11->C_Initialize(NULL));
    open_token(argv[2], argv[3]);
    long before = peak();
    encrypt();
    digest();
    authenticate();
    printf("%ld\n", peak() - before);
    OK(p11->C_Finalize(NULL));
    return 0;
}
