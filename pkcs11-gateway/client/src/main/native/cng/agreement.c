/* ECDH. The token computes the shared secret, and the provider derives the caller's key from it. */
#include "bytes.h"
#include "key.h"
#include "provider.h"

#define MAX_SECRET_BYTES 66
#define MAX_HASH_BYTES 64
#define KDF_RAW L"TRUNCATE"

struct secret {
    struct entry entry;
    uint8_t value[MAX_SECRET_BYTES];
    CK_ULONG size;
};

static SECURITY_STATUS derive_secret(struct session *session, CK_OBJECT_HANDLE own, const struct public_key *peer, struct secret *secret) {
    const CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    const CK_KEY_TYPE type = CKK_GENERIC_SECRET;
    const CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
    CK_ECDH1_DERIVE_PARAMS parameters = {CKD_NULL, 0, NULL, peer->size, (CK_BYTE *)peer->value};
    CK_MECHANISM mechanism = FIELD(CKM_ECDH1_DERIVE, parameters);
    CK_OBJECT_HANDLE derived;
    secret->size = peer->size / 2;
    CK_ATTRIBUTE template[] = {FIELD(CKA_CLASS, class), FIELD(CKA_KEY_TYPE, type), FIELD(CKA_VALUE_LEN, secret->size), FIELD(CKA_TOKEN, no),
        FIELD(CKA_SENSITIVE, no), FIELD(CKA_EXTRACTABLE, yes)};
    CK_RV rv = p11->C_DeriveKey(session->handle, &mechanism, own, template, ARRAYSIZE(template), &derived);
    if (rv == CKR_OK) {
        rv = p11->C_GetAttributeValue(session->handle, derived, &(CK_ATTRIBUTE){CKA_VALUE, secret->value, secret->size}, 1);
        (void)status_of(p11->C_DestroyObject(session->handle, derived)); /* at the latest, it ends with the session */
    }
    return status_of(rv);
}

static SECURITY_STATUS agree(struct key *own, struct key *peer, struct secret *secret) {
    struct session *session;
    ch_lock(&peer->lock);
    struct public_key point = peer->facts.public_key;
    bool is_draft = peer->state == DRAFT;
    ch_unlock(&peer->lock);
    ch_lock(&own->lock);
    SECURITY_STATUS status = is_draft ? NTE_BAD_KEY_STATE : point.curve == NULL || point.curve != own->facts.public_key.curve ? NTE_BAD_ALGID : key_begin(own, &session);
    CK_OBJECT_HANDLE object = own->object;
    ch_unlock(&own->lock);
    return status == ERROR_SUCCESS ? token_end(session, derive_secret(session, object, &point, secret)) : status;
}

SECURITY_STATUS WINAPI ksp_agree(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE own_handle, NCRYPT_KEY_HANDLE peer_handle, NCRYPT_SECRET_HANDLE *handle, DWORD flags) {
    struct key *own = key_retain(provider, own_handle);
    struct key *peer = key_retain(provider, peer_handle);
    struct secret *secret = entry_new(SECRET, sizeof *secret, NULL);
    SECURITY_STATUS status = own == NULL || peer == NULL ? NTE_INVALID_HANDLE
        : handle == NULL ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, 0) ? NTE_BAD_FLAGS
        : secret == NULL ? NTE_NO_MEMORY : agree(own, peer, secret);
    if (status == ERROR_SUCCESS) {
        *handle = entry_publish(&secret->entry, NULL);
    } else {
        entry_release(secret);
    }
    entry_release(own);
    entry_release(peer);
    return status;
}

static bool hash_parameters(BCRYPT_HASH_HANDLE hash, const NCryptBufferDesc *list, ULONG type) {
    bool is_hashed = true;
    for (ULONG i = 0; is_hashed && list != NULL && i < list->cBuffers; i++) {
        is_hashed = list->pBuffers[i].BufferType != type || BCryptHashData(hash, list->pBuffers[i].pvBuffer, list->pBuffers[i].cbBuffer, 0) == 0;
    }
    return is_hashed;
}

/* Hashes the prefixes, the secret and the suffixes. hmac_key is NULL for a plain hash. */
static SECURITY_STATUS hash_secret(struct secret *secret, const NCryptBufferDesc *list, const NCryptBuffer *hmac_key, uint8_t digest[MAX_HASH_BYTES], ULONG *size) {
    const NCryptBuffer *named = parameter_of(list, KDF_HASH_ALGORITHM);
    wchar_t name[16] = BCRYPT_SHA1_ALGORITHM;
    BCRYPT_ALG_HANDLE algorithm;
    BCRYPT_HASH_HANDLE hash = NULL;
    ULONG written;
    if ((named != NULL && !copy_text(named->pvBuffer, named->cbBuffer, name, ARRAYSIZE(name)))
        || BCryptOpenAlgorithmProvider(&algorithm, name, NULL, hmac_key != NULL ? BCRYPT_ALG_HANDLE_HMAC_FLAG : 0) != 0) {
        return NTE_NOT_SUPPORTED;
    }
    bool is_hashed = BCryptGetProperty(algorithm, BCRYPT_HASH_LENGTH, (UCHAR *)size, sizeof *size, &written, 0) == 0 && *size <= MAX_HASH_BYTES
        && BCryptCreateHash(algorithm, &hash, NULL, 0, hmac_key != NULL ? hmac_key->pvBuffer : NULL, hmac_key != NULL ? hmac_key->cbBuffer : 0, 0) == 0
        && hash_parameters(hash, list, KDF_SECRET_PREPEND) && BCryptHashData(hash, secret->value, secret->size, 0) == 0
        && hash_parameters(hash, list, KDF_SECRET_APPEND) && BCryptFinishHash(hash, digest, *size, 0) == 0;
    (void)BCryptDestroyHash(hash);
    (void)BCryptCloseAlgorithmProvider(algorithm, 0);
    return is_hashed ? ERROR_SUCCESS : NTE_NOT_SUPPORTED;
}

/* As in Windows, a short buffer gets the beginning of the result, and the raw secret is little-endian. */
static SECURITY_STATUS derive(struct secret *secret, const wchar_t *function, const NCryptBufferDesc *list, struct output out, ULONG flags) {
    uint8_t result[MAX_SECRET_BYTES];
    ULONG size = secret->size;
    SECURITY_STATUS status = ERROR_SUCCESS;
    if (wcscmp(function, KDF_RAW) == 0) {
        for (ULONG i = 0; i < size; i++) {
            result[i] = secret->value[size - 1 - i];
        }
    } else if (wcscmp(function, BCRYPT_KDF_HMAC) == 0) {
        NCryptBuffer own = {secret->size, KDF_HMAC_KEY, secret->value}, none = {0};
        const NCryptBuffer *key = (flags & KDF_USE_SECRET_AS_HMAC_KEY_FLAG) != 0 ? &own : parameter_of(list, KDF_HMAC_KEY);
        status = hash_secret(secret, list, key != NULL ? key : &none, result, &size);
    } else {
        status = wcscmp(function, BCRYPT_KDF_HASH) == 0 ? hash_secret(secret, list, NULL, result, &size) : NTE_NOT_SUPPORTED;
    }
    if (status == ERROR_SUCCESS) {
        status = deliver(out, result, out.data != NULL && out.room > 0 && out.room < size ? out.room : size);
    }
    ch_wipe(result, sizeof result);
    return status;
}

SECURITY_STATUS WINAPI ksp_derive(NCRYPT_PROV_HANDLE provider, NCRYPT_SECRET_HANDLE handle, LPCWSTR function, NCryptBufferDesc *parameters, BYTE *out, DWORD room, DWORD *size, ULONG flags) {
    struct secret *secret = provider_exists(provider, NULL) ? entry_retain(SECRET, handle) : NULL;
    SECURITY_STATUS status = secret == NULL ? NTE_INVALID_HANDLE
        : function == NULL || size == NULL || !are_valid_parameters(parameters) ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, KDF_USE_SECRET_AS_HMAC_KEY_FLAG) ? NTE_BAD_FLAGS : derive(secret, function, parameters, (struct output){out, room, size}, flags);
    entry_release(secret);
    return status;
}
