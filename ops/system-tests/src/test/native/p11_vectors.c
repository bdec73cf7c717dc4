/*
 * Runs commands from standard input, one per line, with keys that the caller supplies. Used for known-answer tests
 * through the module.
 *
 *   p11_vectors MODULE TOKEN PIN_FILE
 *
 *   key TYPE=VALUE ...                    replaces the current key with a session object (attributes in hexadecimal)
 *   verify MECHANISM PARAMETERS DATA SIGNATURE
 *   sign | encrypt | decrypt MECHANISM PARAMETERS DATA
 *   derive MECHANISM PARAMETERS BYTES     derives a generic secret and prints its value
 *   decapsulate MECHANISM PARAMETERS DATA the same, from a ciphertext
 *
 * Each command prints one line: the return value (hexadecimal) and the output. Data is hexadecimal, "." for none.
 * Parameters are "." for none, or colon-separated fields: iv:IV, gcm:IV:AAD:TAG_BITS, ccm:BYTES:NONCE:AAD:TAG_BYTES,
 * mac:BYTES, pss:HASH:MGF:SALT_BYTES, oaep:HASH:MGF:LABEL, ecdh:POINT, hkdf:HASH:SALT:INFO, context:CONTEXT for a
 * signature, poly1305:NONCE:AAD. Numbers are decimal, except identifiers such as hashes.
 */
#define _POSIX_C_SOURCE 200809L

#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "pkcs11.h"

enum { MAX_WORDS = 40, MAX_PARTS = 8, MAX_BYTES = 1 << 20 };

static CK_FUNCTION_LIST_3_2 *p11;
static CK_SESSION_HANDLE session;
static CK_OBJECT_HANDLE key;

struct bytes {
    CK_BYTE *data;
    CK_ULONG size;
};

/* Memory for one input line. */
static CK_BYTE arena[4 * MAX_BYTES];
static size_t used;

static void require(int holds, const char *what) {
    if (!holds) {
        fprintf(stderr, "p11_vectors: %s\n", what);
        exit(2);
    }
}

static int digit(char c) {
    return c <= '9' ? c - '0' : (c | 32) - 'a' + 10;
}

static struct bytes hex(const char *text) {
    struct bytes bytes = {arena + used, strcmp(text, ".") == 0 ? 0 : strlen(text) / 2};
    require(used + bytes.size + 1 <= sizeof arena, "a line is too long");
    for (CK_ULONG i = 0; i < bytes.size; i++) {
        bytes.data[i] = (CK_BYTE)(digit(text[2 * i]) << 4 | digit(text[2 * i + 1]));
    }
    used += bytes.size + 1;
    return bytes;
}

static unsigned split(char *text, char by, char **words, unsigned max) {
    unsigned count = 0;
    char separators[] = {by, '\0'};
    char *rest = NULL;
    for (char *word = strtok_r(text, separators, &rest); word != NULL; word = strtok_r(NULL, separators, &rest)) {
        require(count < max, "too many words in a line");
        words[count++] = word;
    }
    return count;
}

/* ---- parameters ---- */

static union {
    CK_GCM_PARAMS gcm;
    CK_CCM_PARAMS ccm;
    CK_SALSA20_CHACHA20_POLY1305_PARAMS poly1305;
    CK_ULONG mac;
    CK_RSA_PKCS_PSS_PARAMS pss;
    CK_RSA_PKCS_OAEP_PARAMS oaep;
    CK_ECDH1_DERIVE_PARAMS ecdh;
    CK_HKDF_PARAMS hkdf;
    CK_SIGN_ADDITIONAL_CONTEXT context;
} parameters;

static CK_ULONG number(const char *text) {
    return strtoul(text, NULL, 10);
}

static CK_ULONG constant(const char *text) {
    return strtoul(text, NULL, 16);
}

static void use(CK_MECHANISM *mechanism, size_t size) {
    mechanism->pParameter = &parameters;
    mechanism->ulParameterLen = size;
}

static CK_MECHANISM mechanism_of(const char *type, char *text) {
    CK_MECHANISM mechanism = {constant(type), NULL, 0};
    char *part[MAX_PARTS];
    unsigned count = split(text, ':', part, MAX_PARTS);
    if (strcmp(part[0], "iv") == 0) {
        struct bytes iv = hex(part[1]);
        return (CK_MECHANISM){mechanism.mechanism, iv.data, iv.size};
    }
    if (strcmp(part[0], "gcm") == 0) {
        struct bytes iv = hex(part[1]), aad = hex(part[2]);
        parameters.gcm = (CK_GCM_PARAMS){iv.data, iv.size, iv.size * 8, aad.data, aad.size, number(part[3])};
        use(&mechanism, sizeof parameters.gcm);
    } else if (strcmp(part[0], "ccm") == 0) {
        struct bytes nonce = hex(part[2]), aad = hex(part[3]);
        parameters.ccm = (CK_CCM_PARAMS){number(part[1]), nonce.data, nonce.size, aad.data, aad.size, number(part[4])};
        use(&mechanism, sizeof parameters.ccm);
    } else if (strcmp(part[0], "poly1305") == 0) {
        struct bytes nonce = hex(part[1]), aad = hex(part[2]);
        parameters.poly1305 = (CK_SALSA20_CHACHA20_POLY1305_PARAMS){nonce.data, nonce.size, aad.data, aad.size};
        use(&mechanism, sizeof parameters.poly1305);
    } else if (strcmp(part[0], "mac") == 0) {
        parameters.mac = number(part[1]);
        use(&mechanism, sizeof parameters.mac);
    } else if (strcmp(part[0], "pss") == 0) {
        parameters.pss = (CK_RSA_PKCS_PSS_PARAMS){constant(part[1]), constant(part[2]), number(part[3])};
        use(&mechanism, sizeof parameters.pss);
    } else if (strcmp(part[0], "oaep") == 0) {
        struct bytes label = hex(part[3]);
        parameters.oaep = (CK_RSA_PKCS_OAEP_PARAMS){constant(part[1]), constant(part[2]), CKZ_DATA_SPECIFIED, label.size == 0 ? NULL : label.data, label.size};
        use(&mechanism, sizeof parameters.oaep);
    } else if (strcmp(part[0], "ecdh") == 0) {
        struct bytes point = hex(part[1]);
        parameters.ecdh = (CK_ECDH1_DERIVE_PARAMS){CKD_NULL, 0, NULL, point.size, point.data};
        use(&mechanism, sizeof parameters.ecdh);
    } else if (strcmp(part[0], "hkdf") == 0) {
        struct bytes salt = hex(part[2]), info = hex(part[3]);
        CK_ULONG kind = salt.size == 0 ? CKF_HKDF_SALT_NULL : CKF_HKDF_SALT_DATA;
        parameters.hkdf = (CK_HKDF_PARAMS){CK_TRUE, CK_TRUE, constant(part[1]), kind, salt.size == 0 ? NULL : salt.data, salt.size, 0, info.data, info.size};
        use(&mechanism, sizeof parameters.hkdf);
    } else if (strcmp(part[0], "context") == 0) {
        struct bytes context = hex(part[1]);
        parameters.context = (CK_SIGN_ADDITIONAL_CONTEXT){CKH_HEDGE_PREFERRED, context.data, context.size};
        use(&mechanism, sizeof parameters.context);
    } else {
        require(count == 1 && strcmp(part[0], ".") == 0, "unknown parameters");
    }
    return mechanism;
}

/* ---- commands ---- */

static void answer(CK_RV rv, struct bytes output) {
    printf("%lx ", rv);
    for (CK_ULONG i = 0; rv == CKR_OK && i < output.size; i++) {
        printf("%02x", output.data[i]);
    }
    printf("%s\n", rv != CKR_OK || output.size == 0 ? "." : "");
    fflush(stdout);
}

static CK_RV make_key(char **words, unsigned count) {
    CK_ATTRIBUTE template[MAX_WORDS];
    CK_ULONG size = 0;
    if (key != CK_INVALID_HANDLE) {
        (void)p11->C_DestroyObject(session, key);
        key = CK_INVALID_HANDLE;
    }
    for (unsigned i = 1; i < count; i++) {
        char *value = strchr(words[i], '=');
        require(value != NULL, "an attribute without a value");
        *value = '\0';
        struct bytes bytes = hex(value + 1);
        template[size++] = (CK_ATTRIBUTE){constant(words[i]), bytes.data, bytes.size};
    }
    return p11->C_CreateObject(session, template, size, &key);
}

/* Derives or decapsulates a readable secret, and reads its value. */
static CK_RV derive(CK_MECHANISM *mechanism, CK_ULONG size, const struct bytes *ciphertext, struct bytes *output) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_KEY_TYPE type = CKK_GENERIC_SECRET;
    CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
    CK_OBJECT_HANDLE derived;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type}, {CKA_SENSITIVE, &no, 1},
        {CKA_EXTRACTABLE, &yes, 1}, {CKA_VALUE_LEN, &size, sizeof size}};
    CK_ATTRIBUTE value = {CKA_VALUE, output->data, output->size};
    CK_ULONG count = size == 0 ? 4 : 5;
    CK_RV rv = ciphertext == NULL
        ? p11->C_DeriveKey(session, mechanism, key, template, count, &derived)
        : p11->C_DecapsulateKey(session, mechanism, key, template, count, ciphertext->data, ciphertext->size, &derived);
    if (rv == CKR_OK) {
        rv = p11->C_GetAttributeValue(session, derived, &value, 1);
        output->size = value.ulValueLen;
        (void)p11->C_DestroyObject(session, derived);
    }
    return rv;
}

static void run(char *line) {
    char *words[MAX_WORDS];
    unsigned count = split(line, ' ', words, MAX_WORDS);
    struct bytes nothing = {NULL, 0};
    used = 0;
    require(count > 1, "a line without a command");
    if (strcmp(words[0], "key") == 0) {
        answer(make_key(words, count), nothing);
        return;
    }
    require(count > 3, "a command without data");
    CK_MECHANISM mechanism = mechanism_of(words[1], words[2]);
    if (strcmp(words[0], "verify") == 0) {
        struct bytes data = hex(words[3]), signature = hex(words[4]);
        CK_RV rv = p11->C_VerifyInit(session, &mechanism, key);
        answer(rv != CKR_OK ? rv : p11->C_Verify(session, data.data, data.size, signature.data, signature.size), nothing);
        return;
    }
    struct bytes output = {arena + sizeof arena - MAX_BYTES, MAX_BYTES};
    CK_RV rv;
    if (strcmp(words[0], "derive") == 0) {
        rv = derive(&mechanism, number(words[3]), NULL, &output);
    } else if (strcmp(words[0], "decapsulate") == 0) {
        struct bytes data = hex(words[3]);
        rv = derive(&mechanism, 0, &data, &output);
    } else if (strcmp(words[0], "sign") == 0) {
        struct bytes data = hex(words[3]);
        rv = p11->C_SignInit(session, &mechanism, key);
        rv = rv != CKR_OK ? rv : p11->C_Sign(session, data.data, data.size, output.data, &output.size);
    } else if (strcmp(words[0], "encrypt") == 0) {
        struct bytes data = hex(words[3]);
        rv = p11->C_EncryptInit(session, &mechanism, key);
        rv = rv != CKR_OK ? rv : p11->C_Encrypt(session, data.data, data.size, output.data, &output.size);
    } else {
        require(strcmp(words[0], "decrypt") == 0, "unknown command");
        struct bytes data = hex(words[3]);
        rv = p11->C_DecryptInit(session, &mechanism, key);
        rv = rv != CKR_OK ? rv : p11->C_Decrypt(session, data.data, data.size, output.data, &output.size);
    }
    answer(rv, output);
}

static void log_in(const char *token, const char *pin_file) {
    CK_SLOT_ID slots[64];
    CK_ULONG count = 64;
    CK_TOKEN_INFO info;
    CK_BYTE pin[256];
    FILE *file = fopen(pin_file, "re");
    require(file != NULL, "no PIN file");
    CK_ULONG length = fread(pin, 1, sizeof pin, file);
    fclose(file);
    while (length > 0 && pin[length - 1] == '\n') {
        length--;
    }
    require(p11->C_GetSlotList(CK_TRUE, slots, &count) == CKR_OK, "no slots");
    for (CK_ULONG i = 0; i < count; i++) {
        if (p11->C_GetTokenInfo(slots[i], &info) == CKR_OK && strncmp((const char *)info.label, token, strlen(token)) == 0) {
            require(p11->C_OpenSession(slots[i], CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session) == CKR_OK, "no session");
            require(p11->C_Login(session, CKU_USER, pin, length) == CKR_OK, "no login");
            return;
        }
    }
    require(0, "no such token");
}

int main(int argc, char **argv) {
    static char line[2 * sizeof arena];
    CK_C_GetInterface get = NULL;
    CK_INTERFACE *found = NULL;
    CK_VERSION version = {3, 2};
    require(argc == 4, "usage: p11_vectors MODULE TOKEN PIN_FILE");
    void *library = dlopen(argv[1], RTLD_NOW | RTLD_LOCAL);
    void *symbol = library == NULL ? NULL : dlsym(library, "C_GetInterface");
    memcpy(&get, &symbol, sizeof get);
    require(get != NULL && get((CK_UTF8CHAR *)"PKCS 11", &version, &found, 0) == CKR_OK, "no module of PKCS#11 3.2");
    p11 = found->pFunctionList;
    require(p11->C_Initialize(NULL) == CKR_OK, "C_Initialize failed");
    log_in(argv[2], argv[3]);
    while (fgets(line, sizeof line, stdin) != NULL) {
        line[strcspn(line, "\n")] = '\0';
        run(line);
    }
    return p11->C_Finalize(NULL) == CKR_OK ? 0 : 1;
}
