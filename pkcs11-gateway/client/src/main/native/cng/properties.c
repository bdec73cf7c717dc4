/* The properties of the provider and of keys. */
#include "bytes.h"
#include "key.h"
#include "provider.h"
#include "wide.h"

#define PROPERTY_FLAGS (NCRYPT_PERSIST_FLAG | NCRYPT_PERSIST_ONLY_FLAG)
/* The provider does not know whether the token keeps its keys in a device, so it claims no hardware. */
#define IMPLEMENTATION NCRYPT_IMPL_SOFTWARE_FLAG
#define VERSION 0x00010000
/* .NET sets it on each key that it imports or creates without a name, and fails if it cannot. */
#define CLR_MARK_PROPERTY L"CLR IsEphemeral"

static const NCRYPT_SUPPORTED_LENGTHS rsa_lengths = {2048, 4096, 1024, 2048};

static bool is(const wchar_t *name, const wchar_t *property) {
    return wcscmp(name, property) == 0;
}

static SECURITY_STATUS deliver_number(struct output out, DWORD number) {
    return deliver(out, &number, sizeof number);
}

static SECURITY_STATUS deliver_text(struct output out, const wchar_t *text) {
    return deliver(out, text, (wcslen(text) + 1) * sizeof *text);
}

/* Hints for the dialogs of other providers. */
static bool is_ignored(const wchar_t *name) {
    return is(name, NCRYPT_WINDOW_HANDLE_PROPERTY) || is(name, NCRYPT_USE_CONTEXT_PROPERTY);
}

/* Logs in at once, so that the caller learns of a wrong PIN here. An empty value makes the handle forget its PIN. */
static SECURITY_STATUS set_pin(struct pin *target, struct span value) {
    wchar_t wide[MAX_PIN_BYTES + 1];
    struct pin pin = {0};
    struct session *session;
    bool is_valid = copy_text(value.data, value.size, wide, ARRAYSIZE(wide)) && ch_to_utf8(wide, pin.text, sizeof pin.text);
    SECURITY_STATUS status = is_valid ? ERROR_SUCCESS : NTE_INVALID_PARAMETER;
    if (is_valid && pin.text[0] != '\0') {
        status = token_begin(&pin, LOGIN_REQUIRED, &session);
        status = status == ERROR_SUCCESS ? token_end(session, status) : status;
    }
    if (status == ERROR_SUCCESS) {
        *target = pin;
    }
    ch_wipe(wide, sizeof wide);
    ch_wipe(&pin, sizeof pin);
    return status;
}

static SECURITY_STATUS check_arguments(const void *handle, const wchar_t *name, bool has_buffer, DWORD flags) {
    /* The lowest bits select the parts of a security descriptor. */
    bool ignores_flags = name != NULL && is(name, NCRYPT_SECURITY_DESCR_PROPERTY);
    return handle == NULL ? NTE_INVALID_HANDLE
        : name == NULL || !has_buffer ? NTE_INVALID_PARAMETER
        : !ignores_flags && has_other_flags(flags, PROPERTY_FLAGS) ? NTE_BAD_FLAGS : ERROR_SUCCESS;
}

/* ---- the provider; the caller holds its lock ---- */

static SECURITY_STATUS get_token(const struct provider *provider, struct output out) {
    char label[CH_TOKEN_BYTES];
    wchar_t wide[CH_TOKEN_BYTES];
    struct session *session;
    SECURITY_STATUS status = token_begin(&provider->pin, LOGIN_REQUIRED, &session);
    status = status == ERROR_SUCCESS ? token_end(session, token_label(session, label)) : status;
    return status != ERROR_SUCCESS ? status : ch_to_wide(label, wide, ARRAYSIZE(wide)) ? deliver_text(out, wide) : NTE_BAD_DATA;
}

static SECURITY_STATUS get_of_provider(const struct provider *provider, const wchar_t *name, struct output out) {
    const struct { const wchar_t *name; DWORD value; } numbers[] = {
        {NCRYPT_IMPL_TYPE_PROPERTY, IMPLEMENTATION},
        {NCRYPT_VERSION_PROPERTY, VERSION},
        {NCRYPT_MAX_NAME_LENGTH_PROPERTY, MAX_LABEL_BYTES},
        {NCRYPT_SECURITY_DESCR_SUPPORT_PROPERTY, FALSE},
    };
    for (size_t i = 0; i < ARRAYSIZE(numbers); i++) {
        if (is(name, numbers[i].name)) {
            return deliver_number(out, numbers[i].value);
        }
    }
    return is(name, NCRYPT_NAME_PROPERTY) ? deliver_text(out, KSP_NAME) : is(name, KSP_TOKEN_PROPERTY) ? get_token(provider, out) : NTE_NOT_SUPPORTED;
}

SECURITY_STATUS WINAPI ksp_get_provider_property(NCRYPT_PROV_HANDLE handle, LPCWSTR name, BYTE *out, DWORD room, DWORD *size, DWORD flags) {
    struct provider *provider = entry_retain(PROVIDER, handle);
    SECURITY_STATUS status = check_arguments(provider, name, size != NULL, flags);
    if (status == ERROR_SUCCESS) {
        ch_lock(&provider->lock);
        status = get_of_provider(provider, name, (struct output){out, room, size});
        ch_unlock(&provider->lock);
    }
    entry_release(provider);
    return status;
}

SECURITY_STATUS WINAPI ksp_set_provider_property(NCRYPT_PROV_HANDLE handle, LPCWSTR name, BYTE *value, DWORD size, DWORD flags) {
    struct provider *provider = entry_retain(PROVIDER, handle);
    SECURITY_STATUS status = check_arguments(provider, name, value != NULL || size == 0, flags);
    if (status == ERROR_SUCCESS && !is_ignored(name)) {
        ch_lock(&provider->lock);
        status = is(name, NCRYPT_PIN_PROPERTY) ? set_pin(&provider->pin, (struct span){value, size}) : NTE_NOT_SUPPORTED;
        ch_unlock(&provider->lock);
    }
    entry_release(provider);
    return status;
}

/* ---- keys; the caller holds the lock ---- */

static SECURITY_STATUS get_name(const struct key *key, bool is_unique, struct output out) {
    wchar_t text[NAME_LENGTH];
    return key->state != EPHEMERAL && format_name(&key->facts.name, is_unique, text) ? deliver_text(out, text) : NTE_NOT_FOUND;
}

static SECURITY_STATUS get_certificate(const struct key *key, struct output out) {
    struct session *session;
    struct ch_buffer certificate = {0};
    SECURITY_STATUS status = key->state == PERSISTED ? token_begin(&key->pin, LOGIN_IF_POSSIBLE, &session) : NTE_NOT_FOUND;
    status = status == ERROR_SUCCESS ? token_end(session, read_certificate(session, &key->facts, &certificate)) : status;
    status = status == ERROR_SUCCESS ? deliver(out, certificate.data, certificate.size) : status;
    ch_buffer_free(&certificate);
    return status;
}

static SECURITY_STATUS get_of_key(const struct key *key, const wchar_t *name, struct output out) {
    const struct curve *curve = key->facts.public_key.curve;
    const struct algorithm *algorithm = algorithm_of(curve, key->facts.usage);
    DWORD bits = key->state == DRAFT ? key->bits : bits_of(&key->facts.public_key);
    DWORD bytes = (bits + 7) / 8;
    const struct { const wchar_t *name; DWORD value; } numbers[] = {
        {NCRYPT_LENGTH_PROPERTY, bits},
        {L"PublicKeyLength", bits},
        {NCRYPT_BLOCK_LENGTH_PROPERTY, bytes},
        {BCRYPT_SIGNATURE_LENGTH, curve == NULL ? bytes : 2 * bytes},
        {NCRYPT_KEY_USAGE_PROPERTY, key->facts.usage},
        {NCRYPT_EXPORT_POLICY_PROPERTY, 0},
        {NCRYPT_KEY_TYPE_PROPERTY, key->flags & NCRYPT_MACHINE_KEY_FLAG},
        {NCRYPT_IMPL_TYPE_PROPERTY, IMPLEMENTATION},
    };
    for (size_t i = 0; i < ARRAYSIZE(numbers); i++) {
        if (is(name, numbers[i].name)) {
            return deliver_number(out, numbers[i].value);
        }
    }
    if (is(name, NCRYPT_LENGTHS_PROPERTY)) {
        return deliver(out, curve == NULL ? &rsa_lengths : &(NCRYPT_SUPPORTED_LENGTHS){bits, bits, 0, bits}, sizeof rsa_lengths);
    }
    if (is(name, NCRYPT_ALGORITHM_PROPERTY) || is(name, NCRYPT_ALGORITHM_GROUP_PROPERTY)) {
        return deliver_text(out, is(name, NCRYPT_ALGORITHM_PROPERTY) ? algorithm->name : algorithm->group);
    }
    if (is(name, NCRYPT_NAME_PROPERTY) || is(name, NCRYPT_UNIQUE_NAME_PROPERTY)) {
        return get_name(key, is(name, NCRYPT_UNIQUE_NAME_PROPERTY), out);
    }
    if (is(name, NCRYPT_CERTIFICATE_PROPERTY)) {
        return get_certificate(key, out);
    }
    if (is(name, CLR_MARK_PROPERTY)) {
        return key->clr_mark != 0 ? deliver(out, &key->clr_mark, sizeof key->clr_mark) : NTE_NOT_FOUND;
    }
    return is(name, NCRYPT_UI_POLICY_PROPERTY) ? NTE_NOT_FOUND : NTE_NOT_SUPPORTED;
}

SECURITY_STATUS WINAPI ksp_get_key_property(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE handle, LPCWSTR name, BYTE *out, DWORD room, DWORD *size, DWORD flags) {
    struct key *key = key_retain(provider, handle);
    SECURITY_STATUS status = check_arguments(key, name, size != NULL, flags);
    if (status == ERROR_SUCCESS) {
        ch_lock(&key->lock);
        status = get_of_key(key, name, (struct output){out, room, size});
        ch_unlock(&key->lock);
    }
    entry_release(key);
    return status;
}

static SECURITY_STATUS set_length(struct key *key, DWORD bits) {
    bool is_free = key->facts.public_key.curve == NULL && key->imported.encoded.size == 0;
    bool is_offered = bits >= rsa_lengths.dwMinLength && bits <= rsa_lengths.dwMaxLength && bits % rsa_lengths.dwIncrement == 0;
    if (bits != key->bits && !(is_free && is_offered)) {
        return NTE_NOT_SUPPORTED;
    }
    key->bits = bits;
    return ERROR_SUCCESS;
}

/* "All usages" do not turn a new key for ECDSA into one for ECDH. An imported key may be meant for either. */
static SECURITY_STATUS set_usage(struct key *key, DWORD usage) {
    bool keeps_algorithm = usage == NCRYPT_ALLOW_ALL_USAGES && key->imported.encoded.size == 0;
    usage &= algorithm_of(key->facts.public_key.curve, keeps_algorithm ? key->facts.usage : usage)->usage;
    if (usage == 0) {
        return NTE_NOT_SUPPORTED;
    }
    key->facts.usage = usage;
    return ERROR_SUCCESS;
}

/* Wishes that the provider cannot fulfil are refused, not ignored: export, a dialog for each use, access control lists. */
static SECURITY_STATUS set_number(struct key *key, const wchar_t *name, struct span value) {
    DWORD numbers[2];
    bool is_policy = is(name, NCRYPT_UI_POLICY_PROPERTY); /* a structure: a version, and then flags */
    if (is_policy ? value.size < sizeof numbers : value.size != sizeof *numbers) {
        return NTE_INVALID_PARAMETER;
    }
    memcpy(numbers, value.data, is_policy ? sizeof numbers : sizeof *numbers);
    if (is_policy || is(name, NCRYPT_EXPORT_POLICY_PROPERTY)) {
        return numbers[is_policy] == 0 ? ERROR_SUCCESS : NTE_NOT_SUPPORTED;
    }
    return key->state != DRAFT ? NTE_BAD_KEY_STATE : is(name, NCRYPT_LENGTH_PROPERTY) ? set_length(key, numbers[0]) : set_usage(key, numbers[0]);
}

/* The label is read again, because a rotation may have changed it. */
static SECURITY_STATUS set_certificate(struct key *key, struct span certificate) {
    struct session *session;
    struct key_facts facts;
    SECURITY_STATUS status = key->state == PERSISTED ? key_begin(key, &session) : NTE_BAD_KEY_STATE;
    if (status != ERROR_SUCCESS) {
        return status;
    }
    status = read_facts(session, key->object, &facts);
    return token_end(session, status == ERROR_SUCCESS ? replace_certificate(session, &facts, certificate) : status);
}

static SECURITY_STATUS set_of_key(struct key *key, const wchar_t *name, struct span value) {
    if (is(name, NCRYPT_LENGTH_PROPERTY) || is(name, NCRYPT_KEY_USAGE_PROPERTY) || is(name, NCRYPT_EXPORT_POLICY_PROPERTY) || is(name, NCRYPT_UI_POLICY_PROPERTY)) {
        return set_number(key, name, value);
    }
    if (is_private_blob_type(name)) {
        return key->state == DRAFT ? key_set_blob(key, name, value) : NTE_BAD_KEY_STATE;
    }
    if (is(name, NCRYPT_CERTIFICATE_PROPERTY)) {
        return set_certificate(key, value);
    }
    if (is(name, CLR_MARK_PROPERTY) && value.size == sizeof key->clr_mark) {
        key->clr_mark = value.data[0];
        return ERROR_SUCCESS;
    }
    return is(name, NCRYPT_PIN_PROPERTY) ? set_pin(&key->pin, value) : NTE_NOT_SUPPORTED;
}

SECURITY_STATUS WINAPI ksp_set_key_property(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE handle, LPCWSTR name, BYTE *value, DWORD size, DWORD flags) {
    struct key *key = key_retain(provider, handle);
    SECURITY_STATUS status = check_arguments(key, name, value != NULL || size == 0, flags);
    if (status == ERROR_SUCCESS && !is_ignored(name)) {
        ch_lock(&key->lock);
        status = set_of_key(key, name, (struct span){value, size});
        ch_unlock(&key->lock);
    }
    entry_release(key);
    return status;
}
