/* Templates, mechanisms and sizes that common programs use, and that must work with the default configuration. */
#include <string.h>

#include "conformance.h"

#define CIPHER_AND_WRAP FIELD(CKA_ENCRYPT, yes), FIELD(CKA_DECRYPT, yes), FIELD(CKA_WRAP, yes), FIELD(CKA_UNWRAP, yes)
#define READABLE FIELD(CKA_SENSITIVE, no), FIELD(CKA_EXTRACTABLE, yes)

static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_ULONG key_bytes = 32;
static CK_OBJECT_CLASS secret_class = CKO_SECRET_KEY, public_class = CKO_PUBLIC_KEY, private_class = CKO_PRIVATE_KEY;
static CK_KEY_TYPE aes_type = CKK_AES, generic_type = CKK_GENERIC_SECRET, ec_type = CKK_EC, rsa_type = CKK_RSA;
static CK_MECHANISM aes_generation = {CKM_AES_KEY_GEN, NULL, 0};
static CK_BYTE p256[] = {6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7};

static CK_ATTRIBUTE read_attribute(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type, void *buffer, CK_ULONG size) {
    CK_ATTRIBUTE attribute = {type, buffer, size};
    OK(C_GetAttributeValue, s, object, &attribute, 1);
    if (attribute.ulValueLen > size) {
        attribute.ulValueLen = 0;
    }
    return attribute;
}

static bool same(CK_ATTRIBUTE a, CK_ATTRIBUTE b) {
    return a.ulValueLen == b.ulValueLen && memcmp(a.pValue, b.pValue, a.ulValueLen) == 0;
}

static void encrypts_and_decrypts(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE encrypting, CK_OBJECT_HANDLE decrypting) {
    CK_MECHANISM ecb = {CKM_AES_ECB, NULL, 0};
    CK_BYTE plain[16] = "one AES block", encrypted[16] = {0}, decrypted[16] = {0};
    CK_ULONG size = sizeof plain;
    OK(C_EncryptInit, s, &ecb, encrypting);
    OK(C_Encrypt, s, plain, sizeof plain, encrypted, &size);
    OK(C_DecryptInit, s, &ecb, decrypting);
    OK(C_Decrypt, s, encrypted, sizeof encrypted, decrypted, &size);
    HOLDS(memcmp(plain, decrypted, sizeof plain) == 0);
}

static void generates_and_imports_keys_with_all_usages(CK_SESSION_HANDLE s) {
    CK_BYTE value[32] = {1};
    /* What python-pkcs11 sends for generate_key(KeyType.AES, 256). */
    CK_ATTRIBUTE python[] = {
        FIELD(CKA_CLASS, secret_class), {CKA_ID, "", 0}, {CKA_LABEL, "", 0}, FIELD(CKA_PRIVATE, yes), FIELD(CKA_SENSITIVE, yes), CIPHER_AND_WRAP,
        FIELD(CKA_SIGN, yes), FIELD(CKA_VERIFY, yes), FIELD(CKA_DERIVE, no), FIELD(CKA_TOKEN, no), FIELD(CKA_VALUE_LEN, key_bytes),
    };
    CK_ATTRIBUTE readable[] = {FIELD(CKA_VALUE_LEN, key_bytes), CIPHER_AND_WRAP, READABLE};
    CK_ATTRIBUTE imported[] = {FIELD(CKA_CLASS, secret_class), FIELD(CKA_KEY_TYPE, aes_type), FIELD(CKA_VALUE, value), CIPHER_AND_WRAP, READABLE};
    CK_OBJECT_HANDLE key = 0;
    OK(C_GenerateKey, s, &aes_generation, python, COUNT(python), &key);
    encrypts_and_decrypts(s, key, key);
    OK(C_GenerateKey, s, &aes_generation, readable, COUNT(readable), &key);
    encrypts_and_decrypts(s, key, key);
    OK(C_CreateObject, s, imported, COUNT(imported), &key);
    encrypts_and_decrypts(s, key, key);
}

/* As NSS derives a key from the password of a PKCS#12 file, and as pkcs11-tool derives a shared secret. */
static void derives_keys_with_all_usages(CK_SESSION_HANDLE s) {
    CK_PKCS5_PBKD2_PARAMS2 password = {CKZ_SALT_SPECIFIED, "some salt", 9, 2048, CKP_PKCS5_PBKD2_HMAC_SHA256, NULL, 0, (CK_UTF8CHAR *)"p12 password", 12};
    CK_BYTE point[67] = {0}, value[32];
    CK_ECDH1_DERIVE_PARAMS peer = {CKD_NULL, 0, NULL, sizeof point - 2, point + 2}; /* without the header of the OCTET STRING */
    CK_MECHANISM pbkdf2 = FIELD(CKM_PKCS5_PBKD2, password), ecdh = FIELD(CKM_ECDH1_DERIVE, peer), ec = {CKM_EC_KEY_PAIR_GEN, NULL, 0};
    CK_ATTRIBUTE nss[] = {FIELD(CKA_KEY_TYPE, aes_type), FIELD(CKA_VALUE_LEN, key_bytes), FIELD(CKA_SIGN, yes), CIPHER_AND_WRAP};
    CK_ATTRIBUTE opensc[] = {FIELD(CKA_CLASS, secret_class), FIELD(CKA_KEY_TYPE, generic_type), FIELD(CKA_VALUE_LEN, key_bytes), CIPHER_AND_WRAP, READABLE};
    CK_ATTRIBUTE curve = FIELD(CKA_EC_PARAMS, p256), derive = FIELD(CKA_DERIVE, yes);
    CK_OBJECT_HANDLE key = 0, public = 0, private = 0;
    OK(C_GenerateKey, s, &pbkdf2, nss, COUNT(nss), &key);
    encrypts_and_decrypts(s, key, key);
    OK(C_GenerateKeyPair, s, &ec, &curve, 1, &derive, 1, &public, &private);
    read_attribute(s, keys.ec_public, CKA_EC_POINT, point, sizeof point);
    OK(C_DeriveKey, s, &ecdh, private, opensc, COUNT(opensc), &key);
    HOLDS(read_attribute(s, key, CKA_VALUE, value, sizeof value).ulValueLen == key_bytes);
}

/* One request to a node has room for 64 attributes; the standard has no limit. */
static void reads_many_attributes_in_one_call(CK_SESSION_HANDLE s) {
    enum { MOST = 130 };
    static const CK_ATTRIBUTE_TYPE types[] = {CKA_CLASS, CKA_KEY_TYPE, CKA_VALUE_LEN};
    static const CK_ULONG expected[] = {CKO_SECRET_KEY, CKK_AES, 16}, counts[] = {64, 65, MOST};
    for (size_t round = 0; round < COUNT(counts); round++) {
        CK_ATTRIBUTE template[MOST];
        CK_ULONG values[MOST] = {0};
        for (size_t i = 0; i < counts[round]; i++) {
            template[i] = (CK_ATTRIBUTE)FIELD(types[i % COUNT(types)], values[i]);
        }
        OK(C_GetAttributeValue, s, keys.aes, template, counts[round]);
        for (size_t i = 0; i < counts[round]; i++) {
            HOLDS(template[i].ulValueLen == sizeof *values && values[i] == expected[i % COUNT(types)]);
        }
    }
}

static void keeps_long_labels_and_ids(CK_SESSION_HANDLE s) {
    static const CK_ATTRIBUTE_TYPE types[] = {CKA_LABEL, CKA_ID};
    static const CK_ULONG sizes[] = {256, 257, 1024};
    CK_BYTE name[1024], stored[1024];
    memset(name, 'n', sizeof name);
    for (size_t type = 0; type < COUNT(types); type++) {
        for (size_t size = 0; size < COUNT(sizes); size++) {
            CK_ATTRIBUTE template[] = {{types[type], name, sizes[size]}, FIELD(CKA_VALUE_LEN, key_bytes)};
            CK_OBJECT_HANDLE key = 0;
            OK(C_GenerateKey, s, &aes_generation, template, COUNT(template), &key);
            HOLDS(same(read_attribute(s, key, types[type], stored, sizeof stored), template[0]));
        }
    }
}

/* Recent versions of libp11 always ask for the exponent 2^32 + 1. */
static void supports_an_rsa_exponent_of_33_bits(CK_SESSION_HANDLE s) {
    CK_MECHANISM generation = {CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0}, signing = {CKM_SHA256_RSA_PKCS, NULL, 0};
    CK_BYTE exponent[] = {1, 0, 0, 0, 1}, stored[8], modulus[256], data[] = "signed", signature[256] = {0};
    CK_ULONG bits = 2048, size = sizeof signature;
    CK_ATTRIBUTE template[] = {FIELD(CKA_PUBLIC_EXPONENT, exponent), FIELD(CKA_MODULUS_BITS, bits), FIELD(CKA_VERIFY, yes)}, sign = FIELD(CKA_SIGN, yes);
    CK_OBJECT_HANDLE generated = 0, imported = 0, private = 0;
    OK(C_GenerateKeyPair, s, &generation, template, COUNT(template), &sign, 1, &generated, &private);
    HOLDS(same(read_attribute(s, generated, CKA_PUBLIC_EXPONENT, stored, sizeof stored), template[0]));
    CK_ATTRIBUTE copy[] = {
        FIELD(CKA_CLASS, public_class), FIELD(CKA_KEY_TYPE, rsa_type), FIELD(CKA_VERIFY, yes), template[0],
        read_attribute(s, generated, CKA_MODULUS, modulus, sizeof modulus),
    };
    OK(C_CreateObject, s, copy, COUNT(copy), &imported);
    OK(C_SignInit, s, &signing, private);
    OK(C_Sign, s, data, sizeof data, signature, &size);
    OK(C_VerifyInit, s, &signing, generated);
    OK(C_Verify, s, data, sizeof data, signature, size);
    OK(C_VerifyInit, s, &signing, imported);
    OK(C_Verify, s, data, sizeof data, signature, size);
}

/* The last entry of the template is left free for CKA_PUBLIC_KEY_INFO. It may be absent, empty or that of the key, but not that of another key. */
static void checks_public_key_info(CK_SESSION_HANDLE s, CK_ATTRIBUTE *template, CK_ULONG count, CK_ATTRIBUTE of_another_key) {
    CK_BYTE own[128], stored[128];
    CK_OBJECT_HANDLE key = 0;
    OK(C_CreateObject, s, template, count - 1, &key);
    CK_ATTRIBUTE info = read_attribute(s, key, CKA_PUBLIC_KEY_INFO, own, sizeof own);
    HOLDS(info.ulValueLen == of_another_key.ulValueLen && !same(info, of_another_key));
    template[count - 1] = info;
    OK(C_CreateObject, s, template, count, &key);
    template[count - 1].ulValueLen = 0;
    OK(C_CreateObject, s, template, count, &key);
    HOLDS(same(read_attribute(s, key, CKA_PUBLIC_KEY_INFO, stored, sizeof stored), info));
    template[count - 1] = of_another_key;
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_CreateObject, s, template, count, &key);
}

static void imports_keys_with_public_key_info(CK_SESSION_HANDLE s) {
    CK_BYTE scalar[32] = {0x12, 0x34}, point[67], info[128];
    CK_ATTRIBUTE other = read_attribute(s, keys.ec_public, CKA_PUBLIC_KEY_INFO, info, sizeof info);
    CK_ATTRIBUTE private[] = {FIELD(CKA_CLASS, private_class), FIELD(CKA_KEY_TYPE, ec_type), FIELD(CKA_EC_PARAMS, p256), FIELD(CKA_VALUE, scalar), {0}};
    CK_OBJECT_HANDLE key = 0;
    checks_public_key_info(s, private, COUNT(private), other);
    OK(C_CreateObject, s, private, COUNT(private) - 1, &key);
    CK_ATTRIBUTE public[] = {FIELD(CKA_CLASS, public_class), private[1], private[2], read_attribute(s, key, CKA_EC_POINT, point, sizeof point), {0}};
    checks_public_key_info(s, public, COUNT(public), other);
}

/* Like other modules, this one treats CKM_AES_KEY_WRAP_PAD as RFC 5649. */
static void wraps_with_pad_as_with_kwp(CK_SESSION_HANDLE s) {
    CK_MECHANISM pad = {CKM_AES_KEY_WRAP_PAD, NULL, 0}, kwp = {CKM_AES_KEY_WRAP_KWP, NULL, 0};
    CK_ATTRIBUTE for_wrapping[] = {FIELD(CKA_VALUE_LEN, key_bytes), FIELD(CKA_WRAP, yes), FIELD(CKA_UNWRAP, yes)};
    CK_ATTRIBUTE for_key[] = {FIELD(CKA_VALUE_LEN, key_bytes), FIELD(CKA_ENCRYPT, yes), FIELD(CKA_EXTRACTABLE, yes)};
    CK_ATTRIBUTE for_unwrapped[] = {FIELD(CKA_CLASS, secret_class), FIELD(CKA_KEY_TYPE, aes_type), FIELD(CKA_DECRYPT, yes)};
    CK_BYTE by_pad[40] = {0}, by_kwp[40] = {1};
    CK_ULONG pad_size = sizeof by_pad, kwp_size = sizeof by_kwp;
    CK_OBJECT_HANDLE wrapping = 0, key = 0, unwrapped = 0;
    OK(C_GenerateKey, s, &aes_generation, for_wrapping, COUNT(for_wrapping), &wrapping);
    OK(C_GenerateKey, s, &aes_generation, for_key, COUNT(for_key), &key);
    OK(C_WrapKey, s, &pad, wrapping, key, by_pad, &pad_size);
    OK(C_WrapKey, s, &kwp, wrapping, key, by_kwp, &kwp_size);
    HOLDS(pad_size == sizeof by_pad && kwp_size == pad_size && memcmp(by_pad, by_kwp, sizeof by_pad) == 0);
    OK(C_UnwrapKey, s, &pad, wrapping, by_kwp, sizeof by_kwp, for_unwrapped, COUNT(for_unwrapped), &unwrapped);
    encrypts_and_decrypts(s, key, unwrapped);
}

void test_compatibility(void) {
    CK_SESSION_HANDLE s = open_session();
    generates_and_imports_keys_with_all_usages(s);
    derives_keys_with_all_usages(s);
    reads_many_attributes_in_one_call(s);
    keeps_long_labels_and_ids(s);
    supports_an_rsa_exponent_of_33_bits(s);
    imports_keys_with_public_key_info(s);
    wraps_with_pad_as_with_kwp(s);
    OK(C_CloseAllSessions, slot);
}
