/* The function table, and the functions that need no token. */
#include "provider.h"

#include "key.h"
#include "this_process.h"

#define ALL_OPERATIONS 0x7f

__declspec(dllexport) ksp_get_interface_fn GetKeyStorageInterface;

static void provider_end(struct entry *entry) {
    (void)entry;
    token_release();
}

static SECURITY_STATUS WINAPI open_provider(NCRYPT_PROV_HANDLE *handle, LPCWSTR name, DWORD flags) {
    (void)name; /* CNG has already chosen this provider by it */
    if (handle == NULL || has_other_flags(flags, 0)) {
        return handle == NULL ? NTE_INVALID_PARAMETER : NTE_BAD_FLAGS;
    }
    struct provider *provider = entry_new(PROVIDER, sizeof *provider, provider_end);
    if (provider == NULL) {
        return NTE_NO_MEMORY;
    }
    ch_platform_start();
    token_retain();
    *handle = entry_publish(&provider->entry, NULL);
    return ERROR_SUCCESS;
}

static SECURITY_STATUS WINAPI free_provider(NCRYPT_PROV_HANDLE provider) {
    return entry_close(PROVIDER, provider) ? ERROR_SUCCESS : NTE_INVALID_HANDLE;
}

/* Keys and secrets can be freed after their provider. */
static SECURITY_STATUS WINAPI free_key(NCRYPT_PROV_HANDLE provider, NCRYPT_HANDLE key) {
    (void)provider;
    return entry_close(KEY, key) ? ERROR_SUCCESS : NTE_INVALID_HANDLE;
}

static SECURITY_STATUS WINAPI free_secret(NCRYPT_PROV_HANDLE provider, NCRYPT_HANDLE secret) {
    (void)provider;
    return entry_close(SECRET, secret) ? ERROR_SUCCESS : NTE_INVALID_HANDLE;
}

static SECURITY_STATUS WINAPI free_buffer(void *buffer) {
    return entry_close(BUFFER, (uintptr_t)buffer) || entry_close(ENUMERATION, (uintptr_t)buffer) ? ERROR_SUCCESS : NTE_INVALID_PARAMETER;
}

static SECURITY_STATUS WINAPI is_supported(NCRYPT_PROV_HANDLE provider, LPCWSTR algorithm, DWORD flags) {
    return !provider_exists(provider, NULL) ? NTE_INVALID_HANDLE
        : algorithm == NULL ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, 0) ? NTE_BAD_FLAGS
        : algorithm_named(algorithm) == NULL ? NTE_NOT_SUPPORTED : ERROR_SUCCESS;
}

static NCryptAlgorithmName describe(const struct algorithm *algorithm) {
    NCryptAlgorithmName description = {(wchar_t *)algorithm->name, NCRYPT_SIGNATURE_INTERFACE, NCRYPT_SIGNATURE_OPERATION, 0};
    if ((algorithm->usage & NCRYPT_ALLOW_DECRYPT_FLAG) != 0) {
        description.dwClass = NCRYPT_ASYMMETRIC_ENCRYPTION_INTERFACE;
        description.dwAlgOperations |= NCRYPT_ASYMMETRIC_ENCRYPTION_OPERATION;
    } else if ((algorithm->usage & NCRYPT_ALLOW_KEY_AGREEMENT_FLAG) != 0) {
        description.dwClass = NCRYPT_SECRET_AGREEMENT_INTERFACE;
        description.dwAlgOperations |= NCRYPT_SECRET_AGREEMENT_OPERATION;
    }
    return description;
}

static SECURITY_STATUS WINAPI enum_algorithms(NCRYPT_PROV_HANDLE provider, DWORD operations, DWORD *count, NCryptAlgorithmName **list, DWORD flags) {
    SECURITY_STATUS status = !provider_exists(provider, NULL) ? NTE_INVALID_HANDLE
        : count == NULL || list == NULL || operations > ALL_OPERATIONS ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, 0) ? NTE_BAD_FLAGS : ERROR_SUCCESS;
    NCryptAlgorithmName *found = status == ERROR_SUCCESS ? buffer_new(ALGORITHMS * sizeof *found) : NULL;
    if (found == NULL) {
        return status == ERROR_SUCCESS ? NTE_NO_MEMORY : status;
    }
    *list = found;
    *count = 0;
    for (size_t i = 0; i < ALGORITHMS; i++) {
        NCryptAlgorithmName each = describe(&algorithms[i]);
        if (operations == 0 || (each.dwAlgOperations & operations) != 0) {
            found[(*count)++] = each;
        }
    }
    return ERROR_SUCCESS;
}

static SECURITY_STATUS WINAPI unsupported(void) {
    return NTE_NOT_SUPPORTED;
}

static const struct ksp_functions functions = {
    .version = {1, 0},
    .OpenProvider = open_provider,
    .OpenKey = ksp_open_key,
    .CreatePersistedKey = ksp_create_key,
    .GetProviderProperty = ksp_get_provider_property,
    .GetKeyProperty = ksp_get_key_property,
    .SetProviderProperty = ksp_set_provider_property,
    .SetKeyProperty = ksp_set_key_property,
    .FinalizeKey = ksp_finalize_key,
    .DeleteKey = ksp_delete_key,
    .FreeProvider = free_provider,
    .FreeKey = free_key,
    .FreeBuffer = free_buffer,
    .Encrypt = ksp_encrypt,
    .Decrypt = ksp_decrypt,
    .IsAlgSupported = is_supported,
    .EnumAlgorithms = enum_algorithms,
    .EnumKeys = ksp_enum_keys,
    .ImportKey = ksp_import_key,
    .ExportKey = ksp_export_key,
    .SignHash = ksp_sign,
    .VerifySignature = ksp_verify,
    .PromptUser = unsupported,
    .NotifyChangeKey = unsupported,
    .SecretAgreement = ksp_agree,
    .DeriveKey = ksp_derive,
    .FreeSecret = free_secret,
    .KeyDerivation = unsupported,
    .CreateClaim = unsupported,
    .VerifyClaim = unsupported,
};

NTSTATUS WINAPI GetKeyStorageInterface(LPCWSTR name, const struct ksp_functions **table, DWORD flags) {
    (void)name;
    (void)flags;
    if (table == NULL) {
        return (NTSTATUS)STATUS_INVALID_PARAMETER;
    }
    *table = &functions;
    return ERROR_SUCCESS;
}
