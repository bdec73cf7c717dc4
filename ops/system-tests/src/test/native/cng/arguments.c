/* Wrong handles, null pointers, unknown flags, short buffers and damaged blobs. */
#include <stddef.h>

#include "cng.h"

#define UNKNOWN_FLAG 0x01000000

_Static_assert(offsetof(struct ksp_functions, OpenProvider) == 8 && sizeof(struct ksp_functions) == 8 + 29 * 8, "a version and 29 functions");

static BCRYPT_PKCS1_PADDING_INFO padding = {L"SHA256"};
static struct bytes out, blob;
static NCRYPT_HANDLE made;

/* The functions that take only a provider. Each has one pointer that must not be null. */
static void with_provider(LONG code, NCRYPT_PROV_HANDLE handle, bool has_pointers, DWORD flags) {
    NCRYPT_HANDLE *result = has_pointers ? &made : NULL;
    const wchar_t *name = has_pointers ? NCRYPT_NAME_PROPERTY : NULL;
    void *state = NULL;
    IS(code, OpenKey, handle, result, L"arguments", 0, flags);
    IS(code, CreatePersistedKey, handle, result, L"RSA", L"new", 0, flags);
    IS(code, ImportKey, handle, 0, BCRYPT_PUBLIC_KEY_BLOB, NULL, result, FROM(blob), flags);
    IS(code, GetProviderProperty, handle, name, INTO(out), flags);
    IS(code, SetProviderProperty, handle, name, FROM(blob), flags);
    IS(code, IsAlgSupported, handle, name, flags);
    IS(code, EnumAlgorithms, handle, 0, &out.size, (NCryptAlgorithmName **)result, flags);
    IS(code, EnumKeys, handle, NULL, (NCryptKeyName **)result, &state, flags);
}

static void with_key(LONG code, NCRYPT_PROV_HANDLE handle, NCRYPT_KEY_HANDLE key, bool has_pointers, DWORD flags) {
    DWORD *size = has_pointers ? &out.size : NULL;
    IS(code, GetKeyProperty, handle, key, NCRYPT_NAME_PROPERTY, out.data, sizeof out.data, size, flags);
    IS(code, SetKeyProperty, handle, key, NCRYPT_LENGTH_PROPERTY, (BYTE *)size, sizeof *size, flags);
    IS(code, ExportKey, handle, key, 0, BCRYPT_PUBLIC_KEY_BLOB, NULL, out.data, sizeof out.data, size, flags);
    IS(code, SignHash, handle, key, &padding, hash, 32, out.data, sizeof out.data, size, BCRYPT_PAD_PKCS1 | flags);
    IS(code, VerifySignature, handle, key, &padding, hash, 32, has_pointers ? out.data : NULL, 256, BCRYPT_PAD_PKCS1 | flags);
    IS(code, Encrypt, handle, key, hash, 32, NULL, out.data, sizeof out.data, size, NCRYPT_PAD_PKCS1_FLAG | flags);
    IS(code, Decrypt, handle, key, blob.data, 256, NULL, out.data, sizeof out.data, size, NCRYPT_PAD_PKCS1_FLAG | flags);
    IS(code, SecretAgreement, handle, key, key, has_pointers ? &made : NULL, flags);
    if (has_pointers) {
        IS(code, FinalizeKey, handle, key, flags);
        IS(code, DeleteKey, handle, key, flags);
    }
}

static void refuses_wrong_handles(NCRYPT_KEY_HANDLE key) {
    NCRYPT_KEY_HANDLE freed = open_key(L"arguments");
    OK(FreeKey, provider, freed);
    const NCRYPT_HANDLE wrong[] = {0, 1, ~(NCRYPT_HANDLE)0, (NCRYPT_HANDLE)&out, freed};
    for (size_t i = 0; i < ARRAYSIZE(wrong); i++) {
        with_provider(NTE_INVALID_HANDLE, wrong[i], true, 0);
        with_key(NTE_INVALID_HANDLE, wrong[i], key, true, 0);
        with_key(NTE_INVALID_HANDLE, provider, wrong[i], true, 0);
        IS(NTE_INVALID_HANDLE, DeriveKey, provider, wrong[i], BCRYPT_KDF_HASH, NULL, INTO(out), 0);
        IS(NTE_INVALID_HANDLE, FreeProvider, wrong[i]);
        IS(NTE_INVALID_HANDLE, FreeKey, provider, wrong[i]);
        IS(NTE_INVALID_HANDLE, FreeSecret, provider, wrong[i]);
        IS(NTE_INVALID_PARAMETER, FreeBuffer, (void *)wrong[i]);
    }
    with_provider(NTE_INVALID_HANDLE, key, true, 0);
    with_key(NTE_INVALID_HANDLE, provider, provider, true, 0);
    IS(NTE_INVALID_HANDLE, FreeSecret, provider, key);
    IS(NTE_INVALID_PARAMETER, EnumKeys, provider, NULL, (NCryptKeyName **)&made, &(void *){&out}, 0);
}

static void refuses_null_pointers(NCRYPT_KEY_HANDLE key) {
    with_provider(NTE_INVALID_PARAMETER, provider, false, 0);
    with_key(NTE_INVALID_PARAMETER, provider, key, false, 0);
    IS(NTE_INVALID_PARAMETER, OpenProvider, NULL, KSP_NAME, 0);
    IS(NTE_INVALID_PARAMETER, OpenKey, provider, &made, NULL, 0, 0);
    IS(NTE_INVALID_PARAMETER, CreatePersistedKey, provider, &made, NULL, L"new", 0, 0);
    IS(NTE_INVALID_PARAMETER, ImportKey, provider, 0, NULL, NULL, &made, FROM(blob), 0);
    IS(NTE_INVALID_PARAMETER, ImportKey, provider, 0, BCRYPT_PUBLIC_KEY_BLOB, NULL, &made, NULL, 100, 0);
    IS(NTE_INVALID_PARAMETER, ImportKey, provider, 0, BCRYPT_PUBLIC_KEY_BLOB, &(NCryptBufferDesc){NCRYPTBUFFER_VERSION, 1, NULL}, &made, FROM(blob), 0);
    IS(NTE_INVALID_PARAMETER, SignHash, provider, key, NULL, hash, 32, INTO(out), BCRYPT_PAD_PKCS1);
    IS(NTE_INVALID_PARAMETER, SignHash, provider, key, &padding, NULL, 32, INTO(out), BCRYPT_PAD_PKCS1);
    IS(NTE_INVALID_PARAMETER, SignHash, provider, key, &padding, hash, 31, INTO(out), BCRYPT_PAD_PKCS1);
    IS(NTE_INVALID_PARAMETER, Encrypt, provider, key, hash, 32, NULL, INTO(out), NCRYPT_PAD_OAEP_FLAG);
}

/* A call without a buffer, and one with a buffer that is a byte too short, report the size and write nothing. */
#define REPORTS_SIZE(wanted, flags, function, ...) \
    do { \
        DWORD asked = 0, refused = 0; \
        out.data[0] = 0x55; \
        OK(function, __VA_ARGS__, NULL, 0, &asked, flags); \
        IS(NTE_BUFFER_TOO_SMALL, function, __VA_ARGS__, out.data, (wanted) - 1, &refused, flags); \
        HOLDS(asked == (wanted) && refused == (wanted) && out.data[0] == 0x55); \
    } while (0)

static void reports_sizes(NCRYPT_KEY_HANDLE key) {
    REPORTS_SIZE(sizeof KSP_NAME, 0, GetProviderProperty, provider, NCRYPT_NAME_PROPERTY);
    REPORTS_SIZE(sizeof L"arguments", 0, GetKeyProperty, provider, key, NCRYPT_NAME_PROPERTY);
    REPORTS_SIZE(sizeof(DWORD), 0, GetKeyProperty, provider, key, NCRYPT_LENGTH_PROPERTY);
    REPORTS_SIZE(sizeof(NCRYPT_SUPPORTED_LENGTHS), 0, GetKeyProperty, provider, key, NCRYPT_LENGTHS_PROPERTY);
    REPORTS_SIZE(blob.size, 0, ExportKey, provider, key, 0, BCRYPT_RSAPUBLIC_BLOB, NULL);
    REPORTS_SIZE(256, BCRYPT_PAD_PKCS1, SignHash, provider, key, &padding, hash, 32);
    REPORTS_SIZE(256, NCRYPT_PAD_PKCS1_FLAG, Encrypt, provider, key, hash, 32, NULL);
}

static void refuses_keys_in_the_wrong_state(NCRYPT_KEY_HANDLE key) {
    IS(NTE_BAD_KEY_STATE, FinalizeKey, provider, key, 0);
    IS(NTE_NOT_SUPPORTED, CreatePersistedKey, provider, &made, L"DSA", L"new", 0, 0);
    OK(CreatePersistedKey, provider, &made, L"RSA", L"new", 0, 0);
    HOLDS(sign(made, &out) == NTE_BAD_KEY_STATE);
    OK(FreeKey, provider, made);
    OK(ImportKey, provider, 0, BCRYPT_RSAPUBLIC_BLOB, NULL, &made, FROM(blob), 0);
    HOLDS(sign(made, &out) == NTE_NO_KEY);
    OK(FreeKey, provider, made);
}

/* Each blob ends at a page that cannot be read. Without finalising, the token is not involved. */
static void reads_nothing_beyond_a_blob(const wchar_t *type, struct bytes whole) {
    BYTE *pages = VirtualAlloc(NULL, 0x3000, MEM_COMMIT, PAGE_READWRITE), *end = pages + 0x2000;
    HOLDS(VirtualProtect(end, 0x1000, PAGE_NOACCESS, &(DWORD){0}));
    for (DWORD size = 1; size < whole.size; size++) {
        memcpy(end - size, whole.data, size);
        IS(NTE_BAD_DATA, ImportKey, provider, 0, type, NULL, &made, end - size, size, NCRYPT_DO_NOT_FINALIZE_FLAG);
    }
    for (DWORD at = 0; at < whole.size; at++) {
        BYTE *changed = memcpy(end - whole.size, whole.data, whole.size);
        changed[at] = 0xff;
        LONG status = ksp->ImportKey(provider, 0, type, NULL, &made, changed, whole.size, NCRYPT_DO_NOT_FINALIZE_FLAG);
        HOLDS(status == NTE_BAD_DATA || (status == ERROR_SUCCESS && ksp->FreeKey(provider, made) == ERROR_SUCCESS));
    }
}

void test_arguments(void) {
    HOLDS(ksp->version.MajorVersion == 1 && set_pin(0, pin) == ERROR_SUCCESS);
    NCRYPT_KEY_HANDLE key = generate(L"RSA", L"arguments", 0);
    blob = public_blob(key);
    refuses_wrong_handles(key);
    refuses_null_pointers(key);
    with_provider(NTE_BAD_FLAGS, provider, true, UNKNOWN_FLAG);
    with_key(NTE_BAD_FLAGS, provider, key, true, UNKNOWN_FLAG);
    reports_sizes(key);
    refuses_keys_in_the_wrong_state(key);
    reads_nothing_beyond_a_blob(BCRYPT_RSAPUBLIC_BLOB, blob);
    reads_nothing_beyond_a_blob(NCRYPT_PKCS8_PRIVATE_KEY_BLOB, read_file("rsa.p8"));
    reads_nothing_beyond_a_blob(NCRYPT_PKCS8_PRIVATE_KEY_BLOB, read_file("ec.p8"));
    HOLDS(ksp->PromptUser() == NTE_NOT_SUPPORTED && ksp->VerifyClaim() == NTE_NOT_SUPPORTED);
    OK(DeleteKey, provider, key, 0);
}
