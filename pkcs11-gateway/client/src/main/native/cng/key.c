#include "key.h"

#include <stdio.h>
#include <stdlib.h>

#include "log.h"
#include "wide.h"

/* The most objects of one class with the same name that are examined. */
#define MAX_NAMESAKES 64
#define MAX_KEY_INFO_BYTES 1024

static const char ID_MARK[] = ";id=";
static const CK_BBOOL yes = CK_TRUE, no = CK_FALSE;

/* ---- handles ---- */

bool provider_exists(NCRYPT_PROV_HANDLE handle, struct pin *pin) {
    struct provider *provider = entry_retain(PROVIDER, handle);
    bool exists = provider != NULL;
    if (exists && pin != NULL) {
        ch_lock(&provider->lock);
        *pin = provider->pin;
        ch_unlock(&provider->lock);
    }
    entry_release(provider);
    return exists;
}

/* If the session object cannot be destroyed now, it ends with its session. */
static void key_end(struct entry *entry) {
    struct key *key = (struct key *)entry;
    struct session *session;
    if (key->state == EPHEMERAL && key_begin(key, &session) == ERROR_SUCCESS) {
        (void)token_end(session, status_of(p11->C_DestroyObject(session->handle, key->object)));
    }
    ch_buffer_free(&key->imported.encoded);
    token_release();
}

SECURITY_STATUS key_new(NCRYPT_PROV_HANDLE provider, DWORD flags, struct key **created) {
    struct key *key = entry_new(KEY, sizeof *key, key_end);
    if (key == NULL) {
        return NTE_NO_MEMORY;
    }
    token_retain();
    if (!provider_exists(provider, &key->pin)) {
        entry_release(key);
        return NTE_INVALID_HANDLE;
    }
    key->flags = flags;
    *created = key;
    return ERROR_SUCCESS;
}

struct key *key_retain(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key) {
    return provider_exists(provider, NULL) ? entry_retain(KEY, key) : NULL;
}

SECURITY_STATUS key_set_blob(struct key *key, const wchar_t *type, struct span blob) {
    const struct algorithm *algorithm;
    struct public_key public_key;
    struct private_key private_key = {0};
    bool has_algorithm = key->facts.usage != 0;
    SECURITY_STATUS status = read_blob(type, blob, &algorithm, &public_key, &private_key);
    if (status == ERROR_SUCCESS && has_algorithm && public_key.curve != key->facts.public_key.curve) {
        status = NTE_BAD_DATA;
    }
    if (status != ERROR_SUCCESS) {
        ch_buffer_free(&private_key.encoded);
        return status;
    }
    ch_buffer_free(&key->imported.encoded);
    key->imported = private_key;
    key->facts.public_key = public_key;
    key->facts.usage = has_algorithm ? key->facts.usage : algorithm->usage;
    key->bits = bits_of(&public_key);
    return ERROR_SUCCESS;
}

/* ---- names ---- */

/* Cuts a well-formed ID off the text. Anything else is part of the label. */
static void split_id(char *text, struct key_name *name) {
    char *mark = strrchr(text, ID_MARK[0]);
    if (mark == NULL || strncmp(mark, ID_MARK, sizeof ID_MARK - 1) != 0) {
        return;
    }
    const char *digits = mark + sizeof ID_MARK - 1;
    size_t count = strlen(digits);
    if (count == 0 || count % 2 != 0 || count > 2 * MAX_ID_BYTES || strspn(digits, "0123456789abcdefABCDEF") != count) {
        return;
    }
    for (; *digits != '\0'; digits += 2) {
        name->id[name->id_size++] = (uint8_t)strtoul((char[]){digits[0], digits[1], '\0'}, NULL, 16);
    }
    *mark = '\0';
}

bool parse_name(const wchar_t *wide, struct key_name *name) {
    char text[NAME_LENGTH];
    *name = (struct key_name){0};
    if (wide[0] == L'\0' || !ch_to_utf8(wide, text, sizeof text)) {
        return false;
    }
    split_id(text, name);
    return snprintf(name->label, sizeof name->label, "%s", text) <= MAX_LABEL_BYTES;
}

bool format_name(const struct key_name *name, bool with_id, wchar_t wide[NAME_LENGTH]) {
    char text[NAME_LENGTH];
    uint32_t id_size = with_id || name->label[0] == '\0' ? name->id_size : 0;
    int length = snprintf(text, sizeof text, "%s%s", name->label, id_size > 0 ? ID_MARK : "");
    for (uint32_t i = 0; i < id_size; i++) {
        length += snprintf(text + length, sizeof text - (size_t)length, "%02x", name->id[i]);
    }
    return length > 0 && ch_to_wide(text, wide, NAME_LENGTH);
}

static CK_ATTRIBUTE label_of(const struct key_name *name) {
    return (CK_ATTRIBUTE){CKA_LABEL, (void *)name->label, (CK_ULONG)strlen(name->label)};
}

static CK_ATTRIBUTE id_of(const struct key_name *name) {
    return (CK_ATTRIBUTE){CKA_ID, (void *)name->id, name->id_size};
}

static SECURITY_STATUS find_exactly(struct session *session, CK_OBJECT_CLASS class, const struct key_name *name, CK_OBJECT_HANDLE *found, CK_ULONG *count) {
    bool has_label = name->label[0] != '\0' || name->id_size == 0;
    CK_ATTRIBUTE template[] = {FIELD(CKA_CLASS, class), has_label ? label_of(name) : id_of(name), id_of(name)};
    return token_find(session, template, has_label && name->id_size > 0 ? 3 : 2, found, count);
}

/* Cuts a suffix such as ".v2" off the label. Returns false if there is none. */
static bool cut_version(char *label) {
    char *dot = strrchr(label, '.');
    if (dot == NULL || dot == label || dot[1] != 'v' || dot[2] == '\0' || dot[2 + strspn(dot + 2, "0123456789")] != '\0') {
        return false;
    }
    *dot = '\0';
    return true;
}

/* A staged version loses the suffix of its label when it becomes the current one, and keeps its ID. */
SECURITY_STATUS find_named(struct session *session, CK_OBJECT_CLASS class, const struct key_name *name, CK_OBJECT_HANDLE *found, CK_ULONG *count) {
    struct key_name current = *name;
    CK_ULONG room = *count;
    SECURITY_STATUS status = find_exactly(session, class, name, found, count);
    if (status != ERROR_SUCCESS || *count > 0 || name->id_size == 0 || !cut_version(current.label)) {
        return status;
    }
    *count = room;
    return find_exactly(session, class, &current, found, count);
}

/* ---- keys ---- */

SECURITY_STATUS read_facts(struct session *session, CK_OBJECT_HANDLE object, struct key_facts *facts) {
    uint8_t info[MAX_KEY_INFO_BYTES];
    CK_BBOOL signs = CK_FALSE, verifies = CK_FALSE, decrypts = CK_FALSE, encrypts = CK_FALSE, derives = CK_FALSE, asks = CK_FALSE;
    *facts = (struct key_facts){0};
    CK_ATTRIBUTE template[] = {FIELD(CKA_PUBLIC_KEY_INFO, info), {CKA_LABEL, facts->name.label, MAX_LABEL_BYTES}, FIELD(CKA_ID, facts->name.id),
        FIELD(CKA_SIGN, signs), FIELD(CKA_VERIFY, verifies), FIELD(CKA_DECRYPT, decrypts), FIELD(CKA_ENCRYPT, encrypts), FIELD(CKA_DERIVE, derives),
        FIELD(CKA_ALWAYS_AUTHENTICATE, asks)};
    CK_RV rv = p11->C_GetAttributeValue(session->handle, object, template, ARRAYSIZE(template));
    /* Each class lacks some of these attributes. */
    if (rv != CKR_OK && rv != CKR_ATTRIBUTE_TYPE_INVALID && rv != CKR_BUFFER_TOO_SMALL) {
        return status_of(rv);
    }
    if (template[0].ulValueLen > sizeof info || template[1].ulValueLen != strlen(facts->name.label)
        || !read_key_info((struct span){info, template[0].ulValueLen}, &facts->public_key)) {
        return NTE_NOT_SUPPORTED;
    }
    bool is_rsa = facts->public_key.curve == NULL;
    facts->name.id_size = template[2].ulValueLen <= MAX_ID_BYTES ? template[2].ulValueLen : 0;
    facts->usage = (signs || verifies ? NCRYPT_ALLOW_SIGNING_FLAG : 0) | (is_rsa && (decrypts || encrypts) ? NCRYPT_ALLOW_DECRYPT_FLAG : 0)
        | (!is_rsa && derives ? NCRYPT_ALLOW_KEY_AGREEMENT_FLAG : 0);
    facts->always_authenticates = asks;
    return ERROR_SUCCESS;
}

/* Finds the object of this class that has the name and the public key. Anyone who may create objects can reuse a name. */
static SECURITY_STATUS find_part(struct session *session, CK_OBJECT_CLASS class, const struct key_facts *wanted, CK_OBJECT_HANDLE *object, struct key_facts *facts) {
    CK_OBJECT_HANDLE found[MAX_NAMESAKES];
    CK_ULONG count = ARRAYSIZE(found);
    SECURITY_STATUS status = find_named(session, class, &wanted->name, found, &count);
    for (CK_ULONG i = 0; status == ERROR_SUCCESS && i < count; i++) {
        status = read_facts(session, found[i], facts);
        if (status == ERROR_SUCCESS && is_same_key(&facts->public_key, &wanted->public_key)) {
            *object = found[i];
            return ERROR_SUCCESS;
        }
        status = status == NTE_NOT_SUPPORTED || status == NTE_BAD_KEYSET ? ERROR_SUCCESS : status;
    }
    return status == ERROR_SUCCESS ? NTE_BAD_KEYSET : status;
}

SECURITY_STATUS key_begin(struct key *key, struct session **session) {
    struct key_facts facts;
    if (key->state == DRAFT || key->state == PUBLIC_ONLY) {
        return key->state == DRAFT ? NTE_BAD_KEY_STATE : NTE_NO_KEY;
    }
    SECURITY_STATUS status = token_begin(&key->pin, LOGIN_REQUIRED, session);
    if (status != ERROR_SUCCESS || (key->object != CK_INVALID_HANDLE && key->generation == (*session)->generation)) {
        return status;
    }
    status = find_part(*session, CKO_PRIVATE_KEY, &key->facts, &key->object, &facts);
    if (status != ERROR_SUCCESS) {
        return token_end(*session, status);
    }
    key->generation = (*session)->generation;
    key->facts.usage = facts.usage;
    key->facts.always_authenticates = facts.always_authenticates;
    return ERROR_SUCCESS;
}

SECURITY_STATUS create_public_object(struct session *session, const struct key_facts *facts, bool is_persisted, CK_OBJECT_HANDLE *object) {
    const struct public_key *key = &facts->public_key;
    const CK_OBJECT_CLASS class = CKO_PUBLIC_KEY;
    const CK_KEY_TYPE type = key->curve == NULL ? CKK_RSA : CKK_EC;
    const CK_BBOOL on_token = is_persisted, verifies = (facts->usage & NCRYPT_ALLOW_SIGNING_FLAG) != 0;
    const CK_BBOOL encrypts = (facts->usage & NCRYPT_ALLOW_DECRYPT_FLAG) != 0, derives = (facts->usage & NCRYPT_ALLOW_KEY_AGREEMENT_FLAG) != 0;
    uint8_t point[3 + MAX_KEY_BYTES] = {0x04, 0x81}; /* an OCTET STRING */
    size_t head = key->size < 0x80 ? 2 : 3;
    point[head - 1] = (uint8_t)key->size;
    memcpy(point + head, key->value, key->size);
    CK_ATTRIBUTE template[] = {{CKA_MODULUS, (void *)key->value, key->size}, {CKA_PUBLIC_EXPONENT, (void *)key->exponent, key->exponent_size},
        FIELD(CKA_CLASS, class), FIELD(CKA_KEY_TYPE, type), FIELD(CKA_TOKEN, on_token), FIELD(CKA_PRIVATE, no), FIELD(CKA_VERIFY, verifies),
        FIELD(CKA_ENCRYPT, encrypts), FIELD(CKA_DERIVE, derives), label_of(&facts->name), id_of(&facts->name)};
    if (key->curve != NULL) {
        template[0] = (CK_ATTRIBUTE){CKA_EC_PARAMS, (void *)key->curve->oid.data, key->curve->oid.size};
        template[1] = (CK_ATTRIBUTE){CKA_EC_POINT, point, (CK_ULONG)(head + key->size)};
    }
    return status_of(p11->C_CreateObject(session->handle, template, ARRAYSIZE(template) - (is_persisted ? 0 : 2), object));
}

/* ---- certificates ---- */

/* Finds those that contain the public key, the oldest first. Keeps the value of the last one, unless newest is NULL. */
static SECURITY_STATUS find_certificates(struct session *session, const struct key_facts *facts, CK_OBJECT_HANDLE found[MAX_NAMESAKES], CK_ULONG *count, struct ch_buffer *newest) {
    struct key_name name = facts->name;
    CK_ULONG candidates = MAX_NAMESAKES;
    uint8_t *value = malloc(MAX_CERTIFICATE_BYTES);
    if (name.id_size > 0) {
        name.label[0] = '\0';
    }
    SECURITY_STATUS status = value == NULL ? NTE_NO_MEMORY : find_named(session, CKO_CERTIFICATE, &name, found, &candidates);
    *count = 0;
    for (CK_ULONG i = 0; status == ERROR_SUCCESS && i < candidates; i++) {
        CK_ATTRIBUTE attribute = {CKA_VALUE, value, MAX_CERTIFICATE_BYTES};
        struct public_key key;
        struct span subject;
        status = status_of(p11->C_GetAttributeValue(session->handle, found[i], &attribute, 1));
        if (status == ERROR_SUCCESS && read_certificate_key((struct span){value, attribute.ulValueLen}, &key, &subject) && is_same_key(&key, &facts->public_key)) {
            found[(*count)++] = found[i];
            if (newest != NULL) {
                ch_buffer_free(newest);
                status = ch_buffer_append(newest, value, attribute.ulValueLen) ? ERROR_SUCCESS : NTE_NO_MEMORY;
            }
        }
    }
    free(value);
    return status;
}

static SECURITY_STATUS destroy_all(struct session *session, const CK_OBJECT_HANDLE *objects, CK_ULONG count) {
    CK_RV rv = CKR_OK;
    for (CK_ULONG i = 0; rv == CKR_OK && i < count; i++) {
        rv = p11->C_DestroyObject(session->handle, objects[i]);
    }
    return status_of(rv);
}

SECURITY_STATUS read_certificate(struct session *session, const struct key_facts *facts, struct ch_buffer *certificate) {
    CK_OBJECT_HANDLE found[MAX_NAMESAKES];
    CK_ULONG count;
    SECURITY_STATUS status = find_certificates(session, facts, found, &count, certificate);
    return status == ERROR_SUCCESS && count == 0 ? NTE_NOT_FOUND : status;
}

SECURITY_STATUS replace_certificate(struct session *session, const struct key_facts *facts, struct span certificate) {
    const CK_OBJECT_CLASS class = CKO_CERTIFICATE;
    const CK_CERTIFICATE_TYPE type = CKC_X_509;
    CK_OBJECT_HANDLE earlier[MAX_NAMESAKES], added;
    CK_ULONG count;
    struct public_key key;
    struct span subject;
    if (!read_certificate_key(certificate, &key, &subject) || !is_same_key(&key, &facts->public_key)) {
        return NTE_BAD_PUBLIC_KEY;
    }
    CK_ATTRIBUTE template[] = {FIELD(CKA_CLASS, class), FIELD(CKA_CERTIFICATE_TYPE, type), FIELD(CKA_TOKEN, yes), FIELD(CKA_PRIVATE, no), label_of(&facts->name),
        id_of(&facts->name), {CKA_SUBJECT, (void *)subject.data, subject.size}, {CKA_VALUE, (void *)certificate.data, certificate.size}};
    SECURITY_STATUS status = find_certificates(session, facts, earlier, &count, NULL);
    if (status == ERROR_SUCCESS) {
        status = status_of(p11->C_CreateObject(session->handle, template, ARRAYSIZE(template), &added));
    }
    return status == ERROR_SUCCESS ? destroy_all(session, earlier, count) : status;
}

/* The private key goes first, so that nothing is lost if the token refuses that. */
SECURITY_STATUS destroy_key(struct session *session, CK_OBJECT_HANDLE object) {
    struct key_facts facts, public_facts;
    CK_OBJECT_HANDLE others[MAX_NAMESAKES + 1];
    CK_ULONG count = 0;
    SECURITY_STATUS status = read_facts(session, object, &facts);
    if (status == ERROR_SUCCESS) {
        status = find_certificates(session, &facts, others, &count, NULL);
    }
    if (status == ERROR_SUCCESS) {
        status = find_part(session, CKO_PUBLIC_KEY, &facts, &others[count], &public_facts);
        count += status == ERROR_SUCCESS;
        status = status == ERROR_SUCCESS || status == NTE_BAD_KEYSET ? destroy_all(session, &object, 1) : status;
    }
    if (status == ERROR_SUCCESS && destroy_all(session, others, count) != ERROR_SUCCESS) {
        ch_warn(token_config(), "CNG: a private key was destroyed, but its public key or certificate remains on the token");
    }
    return status;
}
