/*
 * Queries a token in approved mode as an operator would, and prints one line per result.
 *
 *   p11_approved MODULE PIN_FILE LABEL
 *
 * Prints "mechanism NUMBER" for each listed mechanism; "validation IDENTIFIER FLAG" for each validation object;
 * "FUNCTION RETURN_VALUE FLAGS" with the validation flags after the call; "key WHICH APPROVED FLAGS" for a new key and
 * for the private EC key LABEL, which then signs. Numbers are hexadecimal.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "pkcs11.h"

static CK_FUNCTION_LIST_3_2 *p11;
static CK_SESSION_HANDLE session;
static CK_BYTE data[] = "what is signed and encrypted", out[512];

static void require(CK_RV rv, const char *what) {
    if (rv != CKR_OK) {
        fprintf(stderr, "%s: 0x%lx\n", what, rv);
        exit(1);
    }
}

static void load(const char *module) {
    CK_C_GetInterface get;
    CK_INTERFACE *found;
    void *library = dlopen(module, RTLD_NOW | RTLD_LOCAL);
    void *symbol = library == NULL ? NULL : dlsym(library, "C_GetInterface");
    if (symbol == NULL) {
        fprintf(stderr, "%s\n", dlerror());
        exit(1);
    }
    memcpy(&get, &symbol, sizeof get);
    require(get(NULL, NULL, &found, 0), "C_GetInterface");
    p11 = found->pFunctionList;
}

static void log_in(const char *pin_file) {
    CK_BYTE pin[256];
    FILE *file = fopen(pin_file, "r");
    size_t length = file == NULL ? 0 : fread(pin, 1, sizeof pin, file);
    if (file != NULL) {
        fclose(file);
    }
    require(p11->C_Initialize(NULL), "C_Initialize");
    require(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session), "C_OpenSession");
    require(p11->C_Login(session, CKU_USER, pin, length), "C_Login");
}

static void list_mechanisms(void) {
    CK_MECHANISM_TYPE types[512];
    CK_ULONG count = 512;
    require(p11->C_GetMechanismList(0, types, &count), "C_GetMechanismList");
    for (CK_ULONG i = 0; i < count; i++) {
        printf("mechanism %lx\n", types[i]);
    }
}

static CK_ULONG find(CK_ATTRIBUTE *wanted, CK_ULONG attributes, CK_OBJECT_HANDLE *found, CK_ULONG most) {
    CK_ULONG count;
    require(p11->C_FindObjectsInit(session, wanted, attributes), "C_FindObjectsInit");
    require(p11->C_FindObjects(session, found, most, &count), "C_FindObjects");
    require(p11->C_FindObjectsFinal(session), "C_FindObjectsFinal");
    return count;
}

static void list_validations(void) {
    CK_OBJECT_CLASS class = CKO_VALIDATION;
    CK_ATTRIBUTE wanted = {CKA_CLASS, &class, sizeof class};
    CK_OBJECT_HANDLE found[8];
    CK_ULONG count = find(&wanted, 1, found, 8);
    for (CK_ULONG i = 0; i < count; i++) {
        char identifier[100] = "";
        CK_FLAGS flag = 0;
        CK_ATTRIBUTE read[] = {
            {CKA_VALIDATION_CERTIFICATE_IDENTIFIER, identifier, sizeof identifier - 1}, {CKA_VALIDATION_FLAG, &flag, sizeof flag}};
        require(p11->C_GetAttributeValue(session, found[i], read, 2), "C_GetAttributeValue");
        printf("validation %s %lx\n", identifier, flag);
    }
}

static void tell(const char *function, CK_RV rv) {
    CK_FLAGS flags;
    require(p11->C_GetSessionValidationFlags(session, CKS_LAST_VALIDATION_OK, &flags), "C_GetSessionValidationFlags");
    printf("%s %lx %lx\n", function, rv, flags);
}

static void tell_key(const char *which, CK_OBJECT_HANDLE key) {
    CK_BBOOL approved;
    CK_FLAGS flags;
    CK_ATTRIBUTE read[] = {{CKA_VENDOR_FIPS_APPROVED, &approved, sizeof approved}, {CKA_OBJECT_VALIDATION_FLAGS, &flags, sizeof flags}};
    require(p11->C_GetAttributeValue(session, key, read, 2), "C_GetAttributeValue");
    printf("key %s %x %lx\n", which, approved, flags);
}

static void use_rsa(void) {
    CK_MECHANISM pairs = {CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0}, signing = {CKM_SHA256_RSA_PKCS, NULL, 0}, raw = {CKM_RSA_PKCS, NULL, 0};
    CK_ULONG bits = 2048, size = sizeof out;
    CK_ATTRIBUTE modulus = {CKA_MODULUS_BITS, &bits, sizeof bits};
    CK_OBJECT_HANDLE public_key, private_key;
    tell("C_GenerateKeyPair", p11->C_GenerateKeyPair(session, &pairs, &modulus, 1, NULL, 0, &public_key, &private_key));
    tell_key("new", private_key);
    require(p11->C_SignInit(session, &signing, private_key), "C_SignInit");
    tell("C_Sign", p11->C_Sign(session, data, sizeof data, out, &size));
    require(p11->C_VerifyInit(session, &signing, public_key), "C_VerifyInit");
    tell("C_Verify", p11->C_Verify(session, data, sizeof data, out, size));
    printf("blocked CKM_RSA_PKCS %lx\n", p11->C_SignInit(session, &raw, private_key));
}

static void use_aes(void) {
    CK_MECHANISM keys = {CKM_AES_KEY_GEN, NULL, 0}, ecb = {CKM_AES_ECB, NULL, 0};
    CK_ULONG bytes = 32, size = sizeof out;
    CK_ATTRIBUTE length = {CKA_VALUE_LEN, &bytes, sizeof bytes};
    CK_BYTE iv[12] = {1};
    CK_GCM_PARAMS parameters = {.pIv = iv, .ulIvLen = sizeof iv, .ulIvBits = 96, .ulTagBits = 128};
    CK_MECHANISM gcm = {CKM_AES_GCM, &parameters, sizeof parameters};
    CK_OBJECT_HANDLE key;
    require(p11->C_GenerateKey(session, &keys, &length, 1, &key), "C_GenerateKey");
    require(p11->C_EncryptInit(session, &gcm, key), "C_EncryptInit");
    tell("C_Encrypt", p11->C_Encrypt(session, data, sizeof data, out, &size));
    printf("blocked CKM_AES_ECB %lx\n", p11->C_EncryptInit(session, &ecb, key));
}

static void look_at(char *label) {
    CK_OBJECT_CLASS class = CKO_PRIVATE_KEY;
    CK_ATTRIBUTE wanted[] = {{CKA_CLASS, &class, sizeof class}, {CKA_LABEL, label, strlen(label)}};
    CK_MECHANISM signing = {CKM_ECDSA_SHA256, NULL, 0};
    CK_ULONG size = sizeof out;
    CK_OBJECT_HANDLE key;
    if (find(wanted, 2, &key, 1) == 1) {
        tell_key(label, key);
        require(p11->C_SignInit(session, &signing, key), "C_SignInit");
        tell("C_Sign", p11->C_Sign(session, data, sizeof data, out, &size));
    }
}

int main(int argc, char **argv) {
    if (argc != 4) {
        return 2;
    }
    load(argv[1]);
    log_in(argv[2]);
    list_mechanisms();
    list_validations();
    use_rsa();
    use_aes();
    look_at(argv[3]);
    require(p11->C_Finalize(NULL), "C_Finalize");
    return 0;
}
