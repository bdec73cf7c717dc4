/*
 * Calls the key storage provider through its function table, as CNG would. Exits with 0 if every check holds.
 *
 *   cng DIRECTORY functions | arguments   with the PIN as a property; see functions.c for the files
 *   cng DIRECTORY pins                    without a stored PIN; needs the key "pins"
 *   cng DIRECTORY sign NAME               with the stored PIN; prints the code, and writes signature.bin
 *   cng DIRECTORY overwrite NAME          with the stored PIN; prints the code
 *   cng DIRECTORY linked SUBJECT          like sign, with the key that a certificate in LocalMachine\My is linked to
 *   cng DIRECTORY loop NAME               signs through the provider and through PKCS#11 until standard input ends,
 *                                         and prints "signed" after every twentieth round
 *
 * DIRECTORY has the DLLs.
 */
#include <stdlib.h>

#include "cng.h"
#include "pkcs11.h"

const struct ksp_functions *ksp;
NCRYPT_PROV_HANDLE provider;
wchar_t pin[257];
BYTE hash[64];

static unsigned failures;

void expect(LONG got, LONG wanted, const char *file, int line, const char *text) {
    if (got != wanted) {
        printf("%s:%d: %s is 0x%lx, not 0x%lx\n", file, line, text, got, wanted);
        failures++;
    }
}

struct bytes read_file(const char *name) {
    struct bytes content = {0};
    FILE *file = fopen(name, "rb");
    if (file == NULL) {
        perror(name);
        exit(2);
    }
    content.size = (DWORD)fread(content.data, 1, sizeof content.data - 1, file);
    fclose(file);
    return content;
}

void write_file(const char *name, const struct bytes *content) {
    FILE *file = fopen(name, "wb");
    HOLDS(file != NULL && fwrite(content->data, 1, content->size, file) == content->size && fclose(file) == 0);
}

bool are_equal(struct bytes one, struct bytes other) {
    return one.size == other.size && memcmp(one.data, other.data, one.size) == 0;
}

/* For the provider if key is 0. */
LONG set_pin(NCRYPT_KEY_HANDLE key, const wchar_t *text) {
    DWORD size = (DWORD)((wcslen(text) + 1) * sizeof *text);
    return key == 0 ? ksp->SetProviderProperty(provider, NCRYPT_PIN_PROPERTY, (BYTE *)text, size, 0)
                    : ksp->SetKeyProperty(provider, key, NCRYPT_PIN_PROPERTY, (BYTE *)text, size, 0);
}

NCRYPT_KEY_HANDLE open_key(const wchar_t *name) {
    NCRYPT_KEY_HANDLE key = 0;
    OK(OpenKey, provider, &key, name, 0, NCRYPT_SILENT_FLAG);
    return key;
}

NCRYPT_KEY_HANDLE generate(const wchar_t *algorithm, const wchar_t *name, DWORD flags) {
    NCRYPT_KEY_HANDLE key = 0;
    OK(CreatePersistedKey, provider, &key, algorithm, name, 0, flags);
    OK(FinalizeKey, provider, key, 0);
    return key;
}

struct bytes public_blob(NCRYPT_KEY_HANDLE key) {
    struct bytes blob = {0};
    OK(ExportKey, provider, key, 0, BCRYPT_PUBLIC_KEY_BLOB, NULL, INTO(blob), 0);
    return blob;
}

LONG sign(NCRYPT_KEY_HANDLE key, struct bytes *signature) {
    return ksp->SignHash(provider, key, &(BCRYPT_PKCS1_PADDING_INFO){BCRYPT_SHA256_ALGORITHM}, hash, 32, INTO(*signature), BCRYPT_PAD_PKCS1);
}

static void (*function_of(const wchar_t *directory, const wchar_t *file, const char *name))(void) {
    wchar_t path[MAX_PATH];
    FARPROC function = GetProcAddress(LoadLibraryW(wcscat(wcscat(wcscpy(path, directory), L"\\"), file)), name);
    if (function == NULL) {
        printf("%ls has no %s\n", path, name);
        exit(2);
    }
    return (void (*)(void))function;
}

/* The token locks an application out after five wrong PINs. */
static void test_pins(void) {
    struct bytes signature;
    NCRYPT_KEY_HANDLE key = open_key(L"pins");
    HOLDS(public_blob(key).size > 0);
    HOLDS(sign(key, &signature) == NTE_SILENT_CONTEXT);
    for (unsigned i = 0; i < 12; i++) {
        HOLDS(set_pin(key, L"not the PIN") == NTE_INCORRECT_PASSWORD);
    }
    HOLDS(set_pin(key, pin) == ERROR_SUCCESS && sign(key, &signature) == ERROR_SUCCESS);
    OK(FreeKey, provider, key);
    OK(FreeProvider, provider); /* the last handle ends the login */
    OK(OpenProvider, &provider, KSP_NAME, 0);
    key = open_key(L"pins");
    HOLDS(sign(key, &signature) == NTE_SILENT_CONTEXT);
    OK(FreeKey, provider, key);
}

static void sign_with(const wchar_t *name) {
    struct bytes signature = {0};
    NCRYPT_KEY_HANDLE key = 0;
    LONG status = ksp->OpenKey(provider, &key, name, 0, NCRYPT_MACHINE_KEY_FLAG);
    printf("0x%08lx\n", status == ERROR_SUCCESS ? sign(key, &signature) : status);
    write_file("signature.bin", &signature);
    (void)ksp->FreeKey(provider, key);
}

static void overwrite(const wchar_t *name) {
    NCRYPT_KEY_HANDLE key = 0;
    OK(CreatePersistedKey, provider, &key, L"ECDSA_P256", name, 0, NCRYPT_OVERWRITE_KEY_FLAG);
    printf("0x%08lx\n", ksp->FinalizeKey(provider, key, 0));
    OK(FreeKey, provider, key);
}

/* What CryptAcquireCertificatePrivateKey does. */
static void sign_for_certificate(const wchar_t *subject) {
    static union {
        CRYPT_KEY_PROV_INFO link;
        BYTE room[4096];
    } property;
    DWORD size = sizeof property;
    HCERTSTORE store = CertOpenStore(CERT_STORE_PROV_SYSTEM_W, 0, 0, CERT_SYSTEM_STORE_LOCAL_MACHINE, L"My");
    PCCERT_CONTEXT certificate = CertFindCertificateInStore(store, X509_ASN_ENCODING, 0, CERT_FIND_SUBJECT_STR_W, subject, NULL);
    bool is_linked = certificate != NULL && CertGetCertificateContextProperty(certificate, CERT_KEY_PROV_INFO_PROP_ID, &property, &size);
    HOLDS(is_linked && wcscmp(property.link.pwszProvName, KSP_NAME) == 0 && property.link.dwProvType == 0 && property.link.dwFlags == NCRYPT_MACHINE_KEY_FLAG);
    sign_with(is_linked ? property.link.pwszContainerName : L"");
}

static DWORD WINAPI await_end_of_input(void *unused) {
    (void)unused;
    return (DWORD)getchar();
}

/* No handle is opened again. The key for PKCS#11 is a session object. */
static void loop(const wchar_t *directory, const wchar_t *name) {
    CK_FUNCTION_LIST *p11;
    CK_SLOT_ID slots[256];
    CK_ULONG count = ARRAYSIZE(slots);
    CK_SESSION_HANDLE session = 0;
    CK_OBJECT_HANDLE public_key = 0, private_key = 0;
    CK_BYTE p256[] = {6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7}, yes = CK_TRUE;
    CK_MECHANISM generation = {CKM_EC_KEY_PAIR_GEN, NULL, 0}, ecdsa = {CKM_ECDSA, NULL, 0};
    HOLDS(set_pin(0, pin) == ERROR_SUCCESS);
    NCRYPT_KEY_HANDLE key = generate(L"ECDSA_P256", name, NCRYPT_OVERWRITE_KEY_FLAG);
    HOLDS(((CK_C_GetFunctionList)function_of(directory, KSP_LIBRARY_FILE, "C_GetFunctionList"))(&p11) == CKR_OK);
    HOLDS(p11->C_GetSlotList(CK_TRUE, slots, &count) == CKR_OK && p11->C_OpenSession(slots[0], CKF_SERIAL_SESSION, NULL, NULL, &session) == CKR_OK);
    HOLDS(p11->C_GenerateKeyPair(session, &generation, &(CK_ATTRIBUTE){CKA_EC_PARAMS, p256, sizeof p256}, 1, &(CK_ATTRIBUTE){CKA_SIGN, &yes, 1}, 1, &public_key, &private_key) == CKR_OK);
    HANDLE input = CreateThread(NULL, 0, await_end_of_input, NULL, 0, NULL);
    for (unsigned round = 1; failures == 0 && WaitForSingleObject(input, 10) == WAIT_TIMEOUT; round++) {
        struct bytes signature;
        expect(sign(key, &signature), ERROR_SUCCESS, __FILE__, __LINE__, "SignHash");
        expect((LONG)p11->C_SignInit(session, &ecdsa, private_key), CKR_OK, __FILE__, __LINE__, "C_SignInit");
        expect((LONG)p11->C_Sign(session, hash, 32, signature.data, &signature.size), CKR_OK, __FILE__, __LINE__, "C_Sign");
        if (round % 20 == 0) {
            printf("signed\n");
        }
    }
    HOLDS(p11->C_CloseSession(session) == CKR_OK);
    OK(DeleteKey, provider, key, 0);
}

int wmain(int count, wchar_t **arguments) {
    const wchar_t *mode = count > 2 ? arguments[2] : L"";
    struct bytes text = read_file("user.pin");
    setvbuf(stdout, NULL, _IONBF, 0);
    MultiByteToWideChar(CP_UTF8, 0, (char *)text.data, (int)strcspn((char *)text.data, "\n"), pin, ARRAYSIZE(pin) - 1);
    memset(hash, 'h', sizeof hash);
    HOLDS(count > 2 && ((ksp_get_interface_fn *)function_of(arguments[1], KSP_FILE, "GetKeyStorageInterface"))(KSP_NAME, &ksp, 0) == 0);
    OK(OpenProvider, &provider, KSP_NAME, 0);
    if (wcscmp(mode, L"functions") == 0) {
        test_functions();
    } else if (wcscmp(mode, L"arguments") == 0) {
        test_arguments();
    } else if (wcscmp(mode, L"pins") == 0) {
        test_pins();
    } else if (count == 4 && wcscmp(mode, L"sign") == 0) {
        sign_with(arguments[3]);
    } else if (count == 4 && wcscmp(mode, L"overwrite") == 0) {
        overwrite(arguments[3]);
    } else if (count == 4 && wcscmp(mode, L"linked") == 0) {
        sign_for_certificate(arguments[3]);
    } else {
        HOLDS(count == 4 && wcscmp(mode, L"loop") == 0);
        loop(arguments[1], arguments[count - 1]);
    }
    OK(FreeProvider, provider);
    return failures != 0;
}
