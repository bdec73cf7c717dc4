/* Signatures and RSA encryption. The token also does the work with public keys, in a session object. */
#include "bytes.h"
#include "key.h"
#include "provider.h"

#define PADDING_FLAGS (NCRYPT_NO_PADDING_FLAG | NCRYPT_PAD_PKCS1_FLAG | NCRYPT_PAD_OAEP_FLAG | NCRYPT_PAD_PSS_FLAG)
#define SHA2_PREFIX(total, number, size) {0x30, total, 0x30, 0x0d, 0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, number, 0x05, 0x00, 0x04, size}

enum operation { SIGN, VERIFY, ENCRYPT, DECRYPT };

static const struct hash {
    const wchar_t *name;
    CK_MECHANISM_TYPE mechanism;
    CK_RSA_PKCS_MGF_TYPE mask;
    uint32_t prefix_size;
    uint8_t prefix[19]; /* of the DigestInfo, up to the size of the hash (RFC 8017, section 9.2) */
} hashes[] = {
    {L"SHA1", CKM_SHA_1, CKG_MGF1_SHA1, 15, {0x30, 0x21, 0x30, 0x09, 0x06, 0x05, 0x2b, 0x0e, 0x03, 0x02, 0x1a, 0x05, 0x00, 0x04, 20}},
    {L"SHA256", CKM_SHA256, CKG_MGF1_SHA256, 19, SHA2_PREFIX(0x31, 1, 32)},
    {L"SHA384", CKM_SHA384, CKG_MGF1_SHA384, 19, SHA2_PREFIX(0x41, 2, 48)},
    {L"SHA512", CKM_SHA512, CKG_MGF1_SHA512, 19, SHA2_PREFIX(0x51, 3, 64)},
};

/* One operation in the terms of PKCS#11. */
struct request {
    enum operation operation;
    CK_MECHANISM mechanism;
    CK_RSA_PKCS_PSS_PARAMS pss;
    CK_RSA_PKCS_OAEP_PARAMS oaep;
    uint8_t input[MAX_KEY_BYTES];
    CK_ULONG input_size;
    uint8_t result[MAX_KEY_BYTES]; /* or the signature to verify */
    CK_ULONG result_size;
};

static const struct hash *hash_named(const wchar_t *name) {
    for (size_t i = 0; name != NULL && i < ARRAYSIZE(hashes); i++) {
        if (wcscmp(hashes[i].name, name) == 0) {
            return &hashes[i];
        }
    }
    return NULL;
}

static SECURITY_STATUS append_input(struct request *request, const uint8_t *data, size_t size) {
    if (size > sizeof request->input - request->input_size) {
        return NTE_BAD_DATA;
    }
    memcpy(request->input + request->input_size, data, size);
    request->input_size += (CK_ULONG)size;
    return ERROR_SUCCESS;
}

/* The information of every padding begins with the name of the hash. PKCS#1 v1.5 without one signs the input as it is. */
static SECURITY_STATUS pad_signature(struct request *request, const void *padding, DWORD kind, DWORD hash_size) {
    if (padding == NULL || (kind != NCRYPT_PAD_PKCS1_FLAG && kind != NCRYPT_PAD_PSS_FLAG)) {
        return padding == NULL ? NTE_INVALID_PARAMETER : NTE_BAD_FLAGS;
    }
    const wchar_t *name = ((const BCRYPT_PKCS1_PADDING_INFO *)padding)->pszAlgId;
    const struct hash *hash = hash_named(name);
    request->mechanism.mechanism = CKM_RSA_PKCS;
    if (hash == NULL) {
        return name == NULL && kind == NCRYPT_PAD_PKCS1_FLAG ? ERROR_SUCCESS : NTE_NOT_SUPPORTED;
    }
    if (hash_size != hash->prefix[hash->prefix_size - 1]) {
        return NTE_INVALID_PARAMETER;
    }
    if (kind == NCRYPT_PAD_PKCS1_FLAG) {
        return append_input(request, hash->prefix, hash->prefix_size);
    }
    request->pss = (CK_RSA_PKCS_PSS_PARAMS){hash->mechanism, hash->mask, ((const BCRYPT_PSS_PADDING_INFO *)padding)->cbSalt};
    request->mechanism = (CK_MECHANISM)FIELD(CKM_RSA_PKCS_PSS, request->pss);
    return ERROR_SUCCESS;
}

static SECURITY_STATUS pad_message(struct request *request, const BCRYPT_OAEP_PADDING_INFO *padding, DWORD kind) {
    if (kind != NCRYPT_PAD_OAEP_FLAG) {
        request->mechanism.mechanism = kind == NCRYPT_PAD_PKCS1_FLAG ? CKM_RSA_PKCS : CKM_RSA_X_509;
        return kind == NCRYPT_PAD_PKCS1_FLAG || kind == NCRYPT_NO_PADDING_FLAG ? ERROR_SUCCESS : NTE_BAD_FLAGS;
    }
    const struct hash *hash = padding == NULL ? NULL : hash_named(padding->pszAlgId);
    if (hash == NULL) {
        return padding == NULL ? NTE_INVALID_PARAMETER : NTE_NOT_SUPPORTED;
    }
    request->oaep = (CK_RSA_PKCS_OAEP_PARAMS){hash->mechanism, hash->mask, CKZ_DATA_SPECIFIED, padding->pbLabel, padding->cbLabel};
    request->mechanism = (CK_MECHANISM)FIELD(CKM_RSA_PKCS_OAEP, request->oaep);
    return ERROR_SUCCESS;
}

static SECURITY_STATUS prepare(struct request *request, const struct public_key *key, struct span input, const void *padding, DWORD flags) {
    bool is_signature = request->operation == SIGN || request->operation == VERIFY;
    if (input.data == NULL && input.size > 0) {
        return NTE_INVALID_PARAMETER;
    }
    request->mechanism.mechanism = CKM_ECDSA;
    SECURITY_STATUS status = has_other_flags(flags, PADDING_FLAGS) ? NTE_BAD_FLAGS
        : key->curve != NULL ? (is_signature ? ERROR_SUCCESS : NTE_NOT_SUPPORTED)
        : is_signature ? pad_signature(request, padding, flags & PADDING_FLAGS, input.size) : pad_message(request, padding, flags & PADDING_FLAGS);
    return status == ERROR_SUCCESS && input.size > 0 ? append_input(request, input.data, input.size) : status;
}

/* pin is NULL unless the key needs it for each use. */
static SECURITY_STATUS execute(struct session *session, CK_OBJECT_HANDLE object, const struct pin *pin, struct request *request) {
    const CK_C_SignInit begin[] = {[SIGN] = p11->C_SignInit, [VERIFY] = p11->C_VerifyInit, [ENCRYPT] = p11->C_EncryptInit, [DECRYPT] = p11->C_DecryptInit};
    const CK_C_Sign finish[] = {[SIGN] = p11->C_Sign, [ENCRYPT] = p11->C_Encrypt, [DECRYPT] = p11->C_Decrypt};
    SECURITY_STATUS status = status_of(begin[request->operation](session->handle, &request->mechanism, object));
    if (status != ERROR_SUCCESS) {
        return status;
    }
    status = pin == NULL ? ERROR_SUCCESS : token_authorize(session, pin);
    if (status != ERROR_SUCCESS) {
        (void)begin[request->operation](session->handle, NULL, CK_INVALID_HANDLE); /* cancels it */
        return status;
    }
    if (request->operation == VERIFY) {
        return status_of(p11->C_Verify(session->handle, request->input, request->input_size, request->result, request->result_size));
    }
    request->result_size = sizeof request->result;
    return status_of(finish[request->operation](session->handle, request->input, request->input_size, request->result, &request->result_size));
}

/* Threads that share a handle wait for each other only until they have a session. */
static SECURITY_STATUS run(struct key *key, struct request *request) {
    bool is_public = request->operation == VERIFY || request->operation == ENCRYPT;
    struct session *session;
    ch_lock(&key->lock);
    SECURITY_STATUS status = is_public ? token_begin(&key->pin, LOGIN_IF_POSSIBLE, &session) : key_begin(key, &session);
    struct key_facts facts = key->facts;
    CK_OBJECT_HANDLE object = key->object;
    struct pin pin = key->pin;
    ch_unlock(&key->lock);
    if (status == ERROR_SUCCESS && is_public) {
        facts.usage = request->operation == VERIFY ? NCRYPT_ALLOW_SIGNING_FLAG : NCRYPT_ALLOW_DECRYPT_FLAG;
        status = create_public_object(session, &facts, false, &object);
        if (status == ERROR_SUCCESS) {
            status = execute(session, object, NULL, request);
            (void)status_of(p11->C_DestroyObject(session->handle, object)); /* at the latest, it ends with the session */
        }
        status = token_end(session, status);
    } else if (status == ERROR_SUCCESS) {
        status = token_end(session, execute(session, object, facts.always_authenticates ? &pin : NULL, request));
    }
    ch_wipe(&pin, sizeof pin);
    return status;
}

static SECURITY_STATUS check_key(struct key *key) {
    if (key == NULL) {
        return NTE_INVALID_HANDLE;
    }
    ch_lock(&key->lock);
    bool is_draft = key->state == DRAFT;
    ch_unlock(&key->lock);
    return is_draft ? NTE_BAD_KEY_STATE : ERROR_SUCCESS;
}

/* A query for the size, or a buffer that is certainly too small, does not use the key. */
static SECURITY_STATUS produce(enum operation operation, struct key *key, struct span input, const void *padding, struct output out, DWORD flags) {
    struct request request = {.operation = operation};
    SECURITY_STATUS status = check_key(key);
    if (status == ERROR_SUCCESS) {
        status = out.size == NULL ? NTE_INVALID_PARAMETER : prepare(&request, &key->facts.public_key, input, padding, flags);
    }
    if (status == ERROR_SUCCESS && (out.data == NULL || operation != DECRYPT)) {
        /* r and s are as long as the coordinates of the point. */
        status = announce(out, key->facts.public_key.size - (key->facts.public_key.curve != NULL));
    }
    if (status == ERROR_SUCCESS && out.data != NULL) {
        status = run(key, &request);
        status = status == ERROR_SUCCESS ? deliver(out, request.result, request.result_size) : status;
    }
    ch_wipe(&request, sizeof request);
    entry_release(key);
    return status;
}

SECURITY_STATUS WINAPI ksp_sign(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, void *padding, BYTE *hash, DWORD hash_size, BYTE *out, DWORD room, DWORD *size, DWORD flags) {
    return produce(SIGN, key_retain(provider, key), (struct span){hash, hash_size}, padding, (struct output){out, room, size}, flags);
}

SECURITY_STATUS WINAPI ksp_encrypt(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, BYTE *in, DWORD in_size, void *padding, BYTE *out, DWORD room, DWORD *size, DWORD flags) {
    return produce(ENCRYPT, key_retain(provider, key), (struct span){in, in_size}, padding, (struct output){out, room, size}, flags);
}

SECURITY_STATUS WINAPI ksp_decrypt(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key, BYTE *in, DWORD in_size, void *padding, BYTE *out, DWORD room, DWORD *size, DWORD flags) {
    return produce(DECRYPT, key_retain(provider, key), (struct span){in, in_size}, padding, (struct output){out, room, size}, flags);
}

SECURITY_STATUS WINAPI ksp_verify(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE handle, void *padding, BYTE *hash, DWORD hash_size, BYTE *signature, DWORD size, DWORD flags) {
    struct key *key = key_retain(provider, handle);
    struct request request = {.operation = VERIFY, .result_size = size};
    SECURITY_STATUS status = check_key(key);
    if (status == ERROR_SUCCESS) {
        status = signature == NULL ? NTE_INVALID_PARAMETER
            : size > sizeof request.result ? NTE_BAD_SIGNATURE : prepare(&request, &key->facts.public_key, (struct span){hash, hash_size}, padding, flags);
    }
    if (status == ERROR_SUCCESS) {
        memcpy(request.result, signature, size);
        status = run(key, &request);
    }
    entry_release(key);
    return status;
}
