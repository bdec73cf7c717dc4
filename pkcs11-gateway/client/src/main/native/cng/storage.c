/* Opens, creates, imports, exports, deletes and lists keys. */
#include "bytes.h"
#include "key.h"
#include "provider.h"

#define DEFAULT_RSA_BITS 2048
#define NEW_ID_BYTES 16
/* A list of keys is complete or refused. Keys in a larger token can still be opened by name. */
#define MAX_LISTED_KEYS 100000
/* The keys with one label that NCRYPT_OVERWRITE_KEY_FLAG replaces. There are several only after an interrupted attempt. */
#define MAX_REPLACED 8
/* Flags without effect: the token always validates keys, and has no legacy store. */
#define IGNORED_FLAGS (NCRYPT_NO_KEY_VALIDATION | NCRYPT_WRITE_KEY_TO_LEGACY_STORE_FLAG)
#define CREATION_FLAGS (NCRYPT_MACHINE_KEY_FLAG | NCRYPT_OVERWRITE_KEY_FLAG)

static const CK_BBOOL yes = CK_TRUE, no = CK_FALSE;

/* Hands the key to the caller after a success, and frees it otherwise. */
static SECURITY_STATUS publish(struct key *key, SECURITY_STATUS status, NCRYPT_KEY_HANDLE *handle) {
    if (status == ERROR_SUCCESS) {
        *handle = entry_publish(&key->entry, NULL);
    } else {
        entry_release(key);
    }
    return status;
}

/* Programs set the PIN on the handle of an open key. Until then, only the public key is visible. */
static CK_OBJECT_CLASS visible_class(const struct session *session) {
    return session->is_logged_in ? CKO_PRIVATE_KEY : CKO_PUBLIC_KEY;
}

static SECURITY_STATUS open_named(struct key *key, const struct key_name *name) {
    struct session *session;
    CK_OBJECT_HANDLE found[2];
    CK_ULONG count = ARRAYSIZE(found);
    SECURITY_STATUS status = token_begin(&key->pin, LOGIN_IF_POSSIBLE, &session);
    if (status != ERROR_SUCCESS) {
        return status;
    }
    status = token_admits_caller() ? find_named(session, visible_class(session), name, found, &count) : NTE_PERM;
    if (status == ERROR_SUCCESS) {
        status = count == 0 ? NTE_BAD_KEYSET : count > 1 ? NTE_KEYSET_ENTRY_BAD : read_facts(session, found[0], &key->facts);
    }
    key->state = PERSISTED;
    key->object = status == ERROR_SUCCESS && session->is_logged_in ? found[0] : CK_INVALID_HANDLE;
    key->generation = session->generation;
    return token_end(session, status);
}

SECURITY_STATUS WINAPI ksp_open_key(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE *handle, LPCWSTR text, DWORD key_spec, DWORD flags) {
    struct key *key;
    struct key_name name;
    (void)key_spec; /* a name has one key */
    SECURITY_STATUS status = key_new(provider, flags, &key);
    if (status != ERROR_SUCCESS) {
        return status;
    }
    status = handle == NULL || text == NULL ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, NCRYPT_MACHINE_KEY_FLAG) ? NTE_BAD_FLAGS
        : parse_name(text, &name) ? open_named(key, &name) : NTE_BAD_KEYSET;
    return publish(key, status, handle);
}

/* ---- new keys ---- */

/* Without a name, the key is ephemeral. The provider chooses the ID. */
static bool set_name(struct key *key, const wchar_t *text) {
    return text == NULL || text[0] == L'\0' || (parse_name(text, &key->facts.name) && key->facts.name.id_size == 0);
}

SECURITY_STATUS WINAPI ksp_create_key(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE *handle, LPCWSTR algorithm_name, LPCWSTR name, DWORD key_spec, DWORD flags) {
    struct key *key;
    SECURITY_STATUS status = key_new(provider, flags, &key);
    if (status != ERROR_SUCCESS) {
        return status;
    }
    if (handle == NULL || algorithm_name == NULL || !set_name(key, name)) {
        return publish(key, NTE_INVALID_PARAMETER, handle);
    }
    const struct algorithm *algorithm = algorithm_named(algorithm_name);
    if (algorithm == NULL || has_other_flags(flags, CREATION_FLAGS)) {
        return publish(key, algorithm == NULL ? NTE_NOT_SUPPORTED : NTE_BAD_FLAGS, handle);
    }
    key->facts.public_key.curve = algorithm->curve;
    key->facts.usage = key_spec == AT_SIGNATURE && algorithm->curve == NULL ? NCRYPT_ALLOW_SIGNING_FLAG : algorithm->usage;
    key->bits = algorithm->curve == NULL ? DEFAULT_RSA_BITS : algorithm->curve->bits;
    return publish(key, ERROR_SUCCESS, handle);
}

/* The objects of a new key. The public key of an ephemeral one is not kept. */
struct pair {
    CK_OBJECT_HANDLE private_key;
    CK_OBJECT_HANDLE public_key;
    bool has_replaced; /* a key that it overwrites may be gone, so it must stay even after a failure */
};

/* Adds the key's numbers to the first `count` attributes of the template. */
static SECURITY_STATUS import(struct session *session, const struct key *key, CK_ATTRIBUTE *template, CK_ULONG count, struct pair *pair) {
    static const CK_ATTRIBUTE_TYPE rsa_types[PARTS] = {
        CKA_MODULUS, CKA_PUBLIC_EXPONENT, CKA_PRIVATE_EXPONENT, CKA_PRIME_1, CKA_PRIME_2, CKA_EXPONENT_1, CKA_EXPONENT_2, CKA_COEFFICIENT};
    const struct curve *curve = key->facts.public_key.curve;
    const struct span *parts = key->imported.parts;
    for (enum part part = MODULUS; curve == NULL && part < PARTS; part++) {
        template[count++] = (CK_ATTRIBUTE){rsa_types[part], (void *)parts[part].data, parts[part].size};
    }
    if (curve != NULL) {
        template[count++] = (CK_ATTRIBUTE){CKA_EC_PARAMS, (void *)curve->oid.data, curve->oid.size};
        template[count++] = (CK_ATTRIBUTE){CKA_VALUE, (void *)parts[PRIVATE_VALUE].data, parts[PRIVATE_VALUE].size};
    }
    CK_OBJECT_HANDLE object = CK_INVALID_HANDLE;
    SECURITY_STATUS status = status_of(p11->C_CreateObject(session->handle, template, count, &object));
    pair->private_key = object;
    return status;
}

static SECURITY_STATUS create_objects(struct session *session, const struct key *key, const struct key_name *name, struct pair *pair) {
    enum { SHARED = 4, PRIVATE = SHARED + 7 };
    const struct curve *curve = key->facts.public_key.curve;
    const CK_OBJECT_CLASS class = CKO_PRIVATE_KEY;
    const CK_KEY_TYPE type = curve == NULL ? CKK_RSA : CKK_EC;
    const DWORD usage = key->facts.usage;
    const CK_BBOOL on_token = name->label[0] != '\0', signs = (usage & NCRYPT_ALLOW_SIGNING_FLAG) != 0;
    const CK_BBOOL decrypts = (usage & NCRYPT_ALLOW_DECRYPT_FLAG) != 0, derives = (usage & NCRYPT_ALLOW_KEY_AGREEMENT_FLAG) != 0;
    CK_ATTRIBUTE template[PRIVATE + PARTS] = {FIELD(CKA_TOKEN, on_token), {CKA_LABEL, (void *)name->label, (CK_ULONG)strlen(name->label)},
        {CKA_ID, (void *)name->id, name->id_size}, FIELD(CKA_DERIVE, derives), FIELD(CKA_CLASS, class), FIELD(CKA_KEY_TYPE, type), FIELD(CKA_PRIVATE, yes),
        FIELD(CKA_SENSITIVE, yes), FIELD(CKA_EXTRACTABLE, no), FIELD(CKA_SIGN, signs), FIELD(CKA_DECRYPT, decrypts)};
    if (key->imported.encoded.size > 0) {
        return import(session, key, template, PRIVATE, pair);
    }
    CK_ATTRIBUTE public_template[SHARED + 4] = {[SHARED] = FIELD(CKA_PRIVATE, no), FIELD(CKA_VERIFY, signs), FIELD(CKA_ENCRYPT, decrypts),
        curve == NULL ? (CK_ATTRIBUTE)FIELD(CKA_MODULUS_BITS, key->bits) : (CK_ATTRIBUTE){CKA_EC_PARAMS, (void *)curve->oid.data, curve->oid.size}};
    CK_MECHANISM mechanism = {curve == NULL ? CKM_RSA_PKCS_KEY_PAIR_GEN : CKM_EC_KEY_PAIR_GEN, NULL, 0};
    memcpy(public_template, template, SHARED * sizeof *template);
    return status_of(p11->C_GenerateKeyPair(
        session->handle, &mechanism, public_template, ARRAYSIZE(public_template), template, PRIVATE, &pair->public_key, &pair->private_key));
}

/*
 * Without the right to destroy, both keys would stay and share the name. PKCS#11 cannot ask for that right, but setting a
 * label needs it too.
 */
static SECURITY_STATUS check_replaceable(struct session *session, CK_OBJECT_HANDLE object) {
    struct key_facts facts;
    SECURITY_STATUS status = read_facts(session, object, &facts);
    CK_ATTRIBUTE label = {CKA_LABEL, facts.name.label, (CK_ULONG)strlen(facts.name.label)};
    return status == ERROR_SUCCESS ? status_of(p11->C_SetAttributeValue(session->handle, object, &label, 1)) : status;
}

/* Labels are not unique on the token. If two machines take a name at once, each that sees the other gives it up. */
static SECURITY_STATUS take_name(struct session *session, const struct key_name *label, const CK_OBJECT_HANDLE *replaced, CK_ULONG replaced_count, struct pair *pair) {
    CK_OBJECT_HANDLE found[MAX_REPLACED + 2];
    CK_ULONG count = ARRAYSIZE(found);
    SECURITY_STATUS status = find_named(session, CKO_PRIVATE_KEY, label, found, &count);
    if (status == ERROR_SUCCESS && count != replaced_count + 1) {
        return NTE_EXISTS;
    }
    for (CK_ULONG i = 0; status == ERROR_SUCCESS && i < replaced_count; i++) {
        status = destroy_key(session, replaced[i]);
        status = status == NTE_BAD_KEYSET ? ERROR_SUCCESS : status; /* someone else was faster */
        pair->has_replaced |= status == ERROR_SUCCESS || status == NTE_DEVICE_NOT_READY;
    }
    return status;
}

/* A key that is overwritten is destroyed only after its successor exists. */
static SECURITY_STATUS store(struct session *session, struct key *key, struct pair *pair, struct key_facts *facts) {
    struct key_name name = key->facts.name;
    bool is_persisted = name.label[0] != '\0';
    CK_OBJECT_HANDLE replaced[MAX_REPLACED];
    CK_ULONG count = is_persisted ? ARRAYSIZE(replaced) : 0;
    SECURITY_STATUS status = is_persisted ? find_named(session, CKO_PRIVATE_KEY, &name, replaced, &count) : ERROR_SUCCESS;
    if (status != ERROR_SUCCESS || (count > 0 && (key->flags & NCRYPT_OVERWRITE_KEY_FLAG) == 0)) {
        return status == ERROR_SUCCESS ? NTE_EXISTS : status;
    }
    for (CK_ULONG i = 0; status == ERROR_SUCCESS && i < count; i++) {
        status = check_replaceable(session, replaced[i]);
    }
    name.id_size = NEW_ID_BYTES;
    if (status == ERROR_SUCCESS) {
        status = ch_system_random(name.id, name.id_size) ? create_objects(session, key, &name, pair) : NTE_FAIL;
    }
    if (status == ERROR_SUCCESS) {
        status = read_facts(session, pair->private_key, facts);
    }
    if (status == ERROR_SUCCESS && key->facts.public_key.size > 0 && !is_same_key(&key->facts.public_key, &facts->public_key)) {
        status = NTE_BAD_DATA; /* the two halves of the blob do not belong together */
    }
    if (status == ERROR_SUCCESS && is_persisted && pair->public_key == CK_INVALID_HANDLE) {
        status = create_public_object(session, facts, true, &pair->public_key);
    }
    return status == ERROR_SUCCESS && is_persisted ? take_name(session, &key->facts.name, replaced, count, pair) : status;
}

static void discard(struct session *session, CK_OBJECT_HANDLE object) {
    if (object != CK_INVALID_HANDLE) {
        (void)status_of(p11->C_DestroyObject(session->handle, object)); /* logs a failure */
    }
}

/* The caller holds the lock, or has not published the key. After a failure it is still a draft. */
static SECURITY_STATUS finalize(struct key *key) {
    struct session *session;
    struct pair pair = {0};
    struct key_facts facts;
    bool is_persisted = key->facts.name.label[0] != '\0';
    SECURITY_STATUS status = key->state == DRAFT ? token_begin(&key->pin, LOGIN_REQUIRED, &session) : NTE_BAD_KEY_STATE;
    if (status != ERROR_SUCCESS) {
        return status;
    }
    status = token_admits_caller() ? store(session, key, &pair, &facts) : NTE_PERM;
    bool is_refused = status != ERROR_SUCCESS && !pair.has_replaced;
    discard(session, is_refused ? pair.private_key : CK_INVALID_HANDLE);
    discard(session, is_refused || !is_persisted ? pair.public_key : CK_INVALID_HANDLE);
    if (status == ERROR_SUCCESS) {
        key->state = is_persisted ? PERSISTED : EPHEMERAL;
        key->facts = facts;
        key->object = pair.private_key;
        key->generation = session->generation;
        ch_buffer_free(&key->imported.encoded);
    }
    return token_end(session, status);
}

SECURITY_STATUS WINAPI ksp_finalize_key(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE handle, DWORD flags) {
    struct key *key = key_retain(provider, handle);
    if (key == NULL) {
        return NTE_INVALID_HANDLE;
    }
    ch_lock(&key->lock);
    SECURITY_STATUS status = has_other_flags(flags, IGNORED_FLAGS) ? NTE_BAD_FLAGS : finalize(key);
    ch_unlock(&key->lock);
    entry_release(key);
    return status;
}

static SECURITY_STATUS import_blob(struct key *key, const wchar_t *type, const NCryptBufferDesc *parameters, struct span blob, DWORD flags) {
    const NCryptBuffer *named = parameter_of(parameters, NCRYPTBUFFER_PKCS_KEY_NAME);
    wchar_t name[NAME_LENGTH] = L"";
    if (parameter_of(parameters, NCRYPTBUFFER_PKCS_SECRET) != NULL) {
        return NTE_NOT_SUPPORTED;
    }
    SECURITY_STATUS status = key_set_blob(key, type, blob);
    if (status != ERROR_SUCCESS || !is_private_blob_type(type)) {
        key->state = PUBLIC_ONLY;
        return status;
    }
    if ((named != NULL && !copy_text(named->pvBuffer, named->cbBuffer, name, NAME_LENGTH)) || !set_name(key, name)) {
        return NTE_INVALID_PARAMETER;
    }
    return (flags & NCRYPT_DO_NOT_FINALIZE_FLAG) != 0 ? ERROR_SUCCESS : finalize(key);
}

SECURITY_STATUS WINAPI ksp_import_key(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE wrapping_key, LPCWSTR type, NCryptBufferDesc *parameters, NCRYPT_KEY_HANDLE *handle, BYTE *blob, DWORD size, DWORD flags) {
    struct key *key;
    SECURITY_STATUS status = key_new(provider, flags, &key);
    if (status != ERROR_SUCCESS) {
        return status;
    }
    status = handle == NULL || type == NULL || blob == NULL || !are_valid_parameters(parameters) ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, CREATION_FLAGS | IGNORED_FLAGS | NCRYPT_DO_NOT_FINALIZE_FLAG) ? NTE_BAD_FLAGS
        : wrapping_key != 0 ? NTE_NOT_SUPPORTED : import_blob(key, type, parameters, (struct span){blob, size}, flags);
    return publish(key, status, handle);
}

/* ---- existing keys ---- */

static SECURITY_STATUS export_public(const struct key *key, const wchar_t *type, struct output out) {
    uint8_t blob[MAX_PUBLIC_BLOB_BYTES];
    const struct public_key *public_key = &key->facts.public_key;
    if (key->state == DRAFT) {
        return NTE_BAD_KEY_STATE;
    }
    size_t size = write_public_blob(type, algorithm_of(public_key->curve, key->facts.usage), public_key, blob);
    return size > 0 ? deliver(out, blob, size) : NTE_NOT_SUPPORTED;
}

SECURITY_STATUS WINAPI ksp_export_key(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE handle, NCRYPT_KEY_HANDLE wrapping_key, LPCWSTR type, NCryptBufferDesc *parameters, BYTE *out, DWORD room, DWORD *size, DWORD flags) {
    struct key *key = key_retain(provider, handle);
    (void)parameters; /* only private keys have some */
    if (key == NULL) {
        return NTE_INVALID_HANDLE;
    }
    ch_lock(&key->lock);
    SECURITY_STATUS status = type == NULL || size == NULL ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, 0) ? NTE_BAD_FLAGS
        : wrapping_key != 0 ? NTE_NOT_SUPPORTED : export_public(key, type, (struct output){out, room, size});
    ch_unlock(&key->lock);
    entry_release(key);
    return status;
}

SECURITY_STATUS WINAPI ksp_delete_key(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE handle, DWORD flags) {
    struct key *key = key_retain(provider, handle);
    struct session *session;
    if (key == NULL) {
        return NTE_INVALID_HANDLE;
    }
    SECURITY_STATUS status = has_other_flags(flags, 0) ? NTE_BAD_FLAGS : ERROR_SUCCESS;
    ch_lock(&key->lock);
    if (status == ERROR_SUCCESS && key->state == PERSISTED) {
        status = key_begin(key, &session);
        status = status == ERROR_SUCCESS ? token_end(session, destroy_key(session, key->object)) : status;
    }
    ch_unlock(&key->lock);
    if (status == ERROR_SUCCESS) {
        (void)entry_close(KEY, handle);
    }
    entry_release(key);
    return status;
}

/* ---- EnumKeys ---- */

struct enumeration {
    struct entry entry;
    ch_mutex lock;
    CK_ULONG count;
    CK_ULONG next;
    CK_OBJECT_HANDLE objects[MAX_LISTED_KEYS + 1];
};

struct listed_key {
    NCryptKeyName head;
    wchar_t name[NAME_LENGTH];
};

static SECURITY_STATUS begin_listing(struct session *session, void **state) {
    struct enumeration *listing = entry_new(ENUMERATION, sizeof *listing, NULL);
    if (listing == NULL) {
        return NTE_NO_MEMORY;
    }
    CK_OBJECT_CLASS class = visible_class(session);
    CK_ATTRIBUTE template[] = {FIELD(CKA_CLASS, class), FIELD(CKA_TOKEN, yes)};
    listing->count = ARRAYSIZE(listing->objects);
    SECURITY_STATUS status = token_find(session, template, ARRAYSIZE(template), listing->objects, &listing->count);
    if (status != ERROR_SUCCESS || listing->count > MAX_LISTED_KEYS) {
        entry_release(listing);
        return status == ERROR_SUCCESS ? NTE_NO_MEMORY : status;
    }
    *state = (void *)entry_publish(&listing->entry, listing);
    return ERROR_SUCCESS;
}

/* Skips keys that CNG cannot use, and those that were destroyed meanwhile. */
static SECURITY_STATUS list_next(struct session *session, struct enumeration *listing, DWORD flags, NCryptKeyName **result) {
    struct key_facts facts;
    wchar_t name[NAME_LENGTH];
    for (; listing->next < listing->count; listing->next++) {
        SECURITY_STATUS status = read_facts(session, listing->objects[listing->next], &facts);
        if (status != ERROR_SUCCESS && status != NTE_NOT_SUPPORTED && status != NTE_BAD_KEYSET) {
            return status;
        }
        if (status == ERROR_SUCCESS && format_name(&facts.name, false, name)) {
            struct listed_key *listed = buffer_new(sizeof *listed);
            if (listed == NULL) {
                return NTE_NO_MEMORY;
            }
            const wchar_t *algorithm = algorithm_of(facts.public_key.curve, facts.usage)->name;
            listed->head = (NCryptKeyName){wcscpy(listed->name, name), (wchar_t *)algorithm, 0, flags & NCRYPT_MACHINE_KEY_FLAG};
            *result = &listed->head;
            listing->next++;
            return ERROR_SUCCESS;
        }
    }
    return NTE_NO_MORE_ITEMS;
}

static SECURITY_STATUS enumerate(struct session *session, NCryptKeyName **name, void **state, DWORD flags) {
    SECURITY_STATUS status = *state == NULL ? begin_listing(session, state) : ERROR_SUCCESS;
    struct enumeration *listing = status == ERROR_SUCCESS ? entry_retain(ENUMERATION, (uintptr_t)*state) : NULL;
    if (listing == NULL) {
        return status == ERROR_SUCCESS ? NTE_INVALID_PARAMETER : status;
    }
    ch_lock(&listing->lock);
    status = list_next(session, listing, flags, name);
    ch_unlock(&listing->lock);
    entry_release(listing);
    return status;
}

SECURITY_STATUS WINAPI ksp_enum_keys(NCRYPT_PROV_HANDLE handle, LPCWSTR scope, NCryptKeyName **name, void **state, DWORD flags) {
    struct provider *provider = entry_retain(PROVIDER, handle); /* keeps the token */
    struct session *session;
    struct pin pin;
    SECURITY_STATUS status = provider == NULL || !provider_exists(handle, &pin) ? NTE_INVALID_HANDLE
        : name == NULL || state == NULL || scope != NULL ? NTE_INVALID_PARAMETER
        : has_other_flags(flags, NCRYPT_MACHINE_KEY_FLAG) ? NTE_BAD_FLAGS : token_begin(&pin, LOGIN_IF_POSSIBLE, &session);
    if (status == ERROR_SUCCESS) {
        status = token_end(session, enumerate(session, name, state, flags));
    }
    ch_wipe(&pin, sizeof pin);
    entry_release(provider);
    return status;
}
