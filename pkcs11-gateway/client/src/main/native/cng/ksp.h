/*
 * The interface between CNG and a key storage provider. The SDK has it in ncrypt_provider.h, which MinGW lacks. Each
 * function has the contract of the NCrypt function of the same name.
 */
#ifndef CRATON_KSP_H
#define CRATON_KSP_H

#include <windows.h>

#include <bcrypt.h>
#include <ncrypt.h>
#include <wincrypt.h>

#define KSP_NAME L"Craton HSM Key Storage Provider"
#define KSP_FILE L"craton_ksp.dll"
#define KSP_LIBRARY_FILE L"craton_hsm.dll"
/* A property of the provider: the label of its token. Reading it connects and logs in. */
#define KSP_TOKEN_PROPERTY L"Craton Token"

typedef SECURITY_STATUS WINAPI ksp_open_provider_fn(NCRYPT_PROV_HANDLE *provider, LPCWSTR name, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_open_key_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE *key, LPCWSTR name, DWORD key_spec, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_create_key_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE *key, LPCWSTR algorithm, LPCWSTR name, DWORD key_spec, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_get_provider_property_fn(NCRYPT_PROV_HANDLE provider, LPCWSTR name, BYTE *out, DWORD room, DWORD *size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_get_key_property_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, LPCWSTR name, BYTE *out, DWORD room, DWORD *size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_set_provider_property_fn(NCRYPT_PROV_HANDLE provider, LPCWSTR name, BYTE *value, DWORD size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_set_key_property_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, LPCWSTR name, BYTE *value, DWORD size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_change_key_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_free_provider_fn(NCRYPT_PROV_HANDLE provider);
typedef SECURITY_STATUS WINAPI ksp_free_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_HANDLE handle);
typedef SECURITY_STATUS WINAPI ksp_free_buffer_fn(void *buffer);
typedef SECURITY_STATUS WINAPI ksp_cipher_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, BYTE *in, DWORD in_size, void *padding, BYTE *out, DWORD room, DWORD *size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_is_supported_fn(NCRYPT_PROV_HANDLE provider, LPCWSTR algorithm, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_enum_algorithms_fn(NCRYPT_PROV_HANDLE provider, DWORD operations, DWORD *count, NCryptAlgorithmName **list, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_enum_keys_fn(NCRYPT_PROV_HANDLE provider, LPCWSTR scope, NCryptKeyName **name, void **state, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_import_key_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE wrapping_key, LPCWSTR type, NCryptBufferDesc *parameters, NCRYPT_KEY_HANDLE *key, BYTE *blob, DWORD size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_export_key_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, NCRYPT_KEY_HANDLE wrapping_key, LPCWSTR type, NCryptBufferDesc *parameters, BYTE *out, DWORD room, DWORD *size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_sign_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, void *padding, BYTE *hash, DWORD hash_size, BYTE *out, DWORD room, DWORD *size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_verify_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, void *padding, BYTE *hash, DWORD hash_size, BYTE *signature, DWORD size, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_agree_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE own, NCRYPT_KEY_HANDLE peer, NCRYPT_SECRET_HANDLE *secret, DWORD flags);
typedef SECURITY_STATUS WINAPI ksp_derive_fn(NCRYPT_PROV_HANDLE provider, NCRYPT_SECRET_HANDLE secret, LPCWSTR function, NCryptBufferDesc *parameters, BYTE *out, DWORD room, DWORD *size, ULONG flags);
/* On x86-64 the caller removes the arguments, so a function that reads none can take any place. */
typedef SECURITY_STATUS WINAPI ksp_unsupported_fn(void);

struct ksp_functions {
    BCRYPT_INTERFACE_VERSION version;
    ksp_open_provider_fn *OpenProvider;
    ksp_open_key_fn *OpenKey;
    ksp_create_key_fn *CreatePersistedKey;
    ksp_get_provider_property_fn *GetProviderProperty;
    ksp_get_key_property_fn *GetKeyProperty;
    ksp_set_provider_property_fn *SetProviderProperty;
    ksp_set_key_property_fn *SetKeyProperty;
    ksp_change_key_fn *FinalizeKey;
    ksp_change_key_fn *DeleteKey;
    ksp_free_provider_fn *FreeProvider;
    ksp_free_fn *FreeKey;
    ksp_free_buffer_fn *FreeBuffer;
    ksp_cipher_fn *Encrypt;
    ksp_cipher_fn *Decrypt;
    ksp_is_supported_fn *IsAlgSupported;
    ksp_enum_algorithms_fn *EnumAlgorithms;
    ksp_enum_keys_fn *EnumKeys;
    ksp_import_key_fn *ImportKey;
    ksp_export_key_fn *ExportKey;
    ksp_sign_fn *SignHash;
    ksp_verify_fn *VerifySignature;
    ksp_unsupported_fn *PromptUser;
    ksp_unsupported_fn *NotifyChangeKey;
    ksp_agree_fn *SecretAgreement;
    ksp_derive_fn *DeriveKey;
    ksp_free_fn *FreeSecret;
    ksp_unsupported_fn *KeyDerivation;
    ksp_unsupported_fn *CreateClaim;
    ksp_unsupported_fn *VerifyClaim;
};

/* The one export of a provider, GetKeyStorageInterface. */
typedef NTSTATUS WINAPI ksp_get_interface_fn(LPCWSTR name, const struct ksp_functions **functions, DWORD flags);

#endif
