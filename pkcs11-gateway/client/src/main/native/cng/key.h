/* What the handles of providers and keys stand for, and the objects of a key on the token. */
#ifndef CRATON_KEY_H
#define CRATON_KEY_H

#include "formats.h"
#include "handles.h"
#include "lock.h"
#include "token.h"

#define MAX_LABEL_BYTES 512
/* A longer CKA_ID is ignored. */
#define MAX_ID_BYTES 64
/* A label, ";id=", the ID in hexadecimal, and a zero. */
#define NAME_LENGTH (MAX_LABEL_BYTES + 4 + 2 * MAX_ID_BYTES + 1)
#define MAX_CERTIFICATE_BYTES 65536

struct provider {
    struct entry entry;
    ch_mutex lock; /* guards the PIN, which new key handles inherit */
    struct pin pin;
};

/* A label selects the current version of a key. Together with an ID, it selects one version for good. */
struct key_name {
    char label[MAX_LABEL_BYTES + 1];
    uint8_t id[MAX_ID_BYTES];
    uint32_t id_size;
};

struct key_facts {
    struct key_name name;
    struct public_key public_key;
    DWORD usage;
    bool always_authenticates;
};

enum key_state {
    DRAFT,       /* created or imported, and not yet finalised; the token does not know it */
    PUBLIC_ONLY, /* an imported public key */
    EPHEMERAL,   /* a session object that ends with the handle */
    PERSISTED,
};

struct key {
    struct entry entry;
    ch_mutex lock; /* guards all fields; once it is no draft, facts.public_key no longer changes */
    enum key_state state;
    struct key_facts facts;
    DWORD flags; /* NCRYPT_MACHINE_KEY_FLAG and NCRYPT_OVERWRITE_KEY_FLAG, as the caller gave them */
    struct pin pin;
    BYTE clr_mark;           /* what .NET has stored in its property, or 0 */
    CK_OBJECT_HANDLE object; /* the private key, or CK_INVALID_HANDLE until it is needed */
    unsigned generation;     /* of the session that found it */
    /* For a draft: the size to generate, or the key to import. */
    DWORD bits;
    struct private_key imported;
};

/* Copies the provider's PIN, unless pin is NULL. Returns false for a wrong handle. */
bool provider_exists(NCRYPT_PROV_HANDLE provider, struct pin *pin);
/* A draft with the provider's PIN, not yet published. */
SECURITY_STATUS key_new(NCRYPT_PROV_HANDLE provider, DWORD flags, struct key **key);
/* NULL for a wrong handle. End with entry_release. */
struct key *key_retain(NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE key);
/* Makes the blob the content of a draft. */
SECURITY_STATUS key_set_blob(struct key *key, const wchar_t *type, struct span blob);

/* Both use the syntax LABEL or LABEL;id=HEX. The result of format_name has the ID only if asked, or without a label. */
bool parse_name(const wchar_t *text, struct key_name *name);
bool format_name(const struct key_name *name, bool with_id, wchar_t text[NAME_LENGTH]);

/* Finds up to *count objects of a class by the parts of the name that are not empty. */
SECURITY_STATUS find_named(struct session *session, CK_OBJECT_CLASS class, const struct key_name *name, CK_OBJECT_HANDLE *found, CK_ULONG *count);
/* Reads a private or public key. Returns NTE_NOT_SUPPORTED for other algorithms and for very long labels. */
SECURITY_STATUS read_facts(struct session *session, CK_OBJECT_HANDLE object, struct key_facts *facts);
/* Takes a session with a login, and finds the private key. The caller holds the lock. After success, call token_end. */
SECURITY_STATUS key_begin(struct key *key, struct session **session);
/* Creates a public key with this name on the token, or without one as a session object. */
SECURITY_STATUS create_public_object(struct session *session, const struct key_facts *facts, bool is_persisted, CK_OBJECT_HANDLE *object);
/* Destroys a private key, and then the public key and certificates that belong to it. */
SECURITY_STATUS destroy_key(struct session *session, CK_OBJECT_HANDLE object);

/* The newest certificate for the public key with its ID, or label if it has none. NTE_NOT_FOUND if there is none. */
SECURITY_STATUS read_certificate(struct session *session, const struct key_facts *facts, struct ch_buffer *certificate);
/* Adds the certificate, and then removes the earlier ones. */
SECURITY_STATUS replace_certificate(struct session *session, const struct key_facts *facts, struct span certificate);

#endif
