/* Key encapsulation with mechanisms other than ML-KEM. */
#include <string.h>

#include "conformance.h"

static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_ULONG bytes = 32, bits = 2048;
static CK_BYTE p256[] = {6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7};
static CK_BYTE x25519[] = {6, 3, 0x2b, 0x65, 0x6e};

#define FLAG(type, value) {type, &(value), sizeof(value)}

/* A ciphertext length query creates no key, and the keys of both sides encrypt identically. */
static void shares(CK_SESSION_HANDLE s, CK_MECHANISM_TYPE generation, CK_ATTRIBUTE kind, CK_MECHANISM_TYPE type, void *parameters, CK_ULONG parameters_size, CK_ULONG wanted) {
    CK_MECHANISM pair = {generation, NULL, 0}, way = {type, parameters, parameters_size}, ecb = {CKM_AES_ECB, NULL, 0};
    CK_KEY_TYPE aes = CKK_AES;
    CK_ATTRIBUTE for_sender[] = {FLAG(CKA_ENCAPSULATE, yes), kind}, for_receiver[] = {FLAG(CKA_DECAPSULATE, yes)};
    CK_ATTRIBUTE template[] = {FLAG(CKA_KEY_TYPE, aes), FLAG(CKA_VALUE_LEN, bytes), FLAG(CKA_EXTRACTABLE, no)};
    CK_BYTE ciphertext[1120], block[16] = {0}, here_sees[16], there_sees[16];
    CK_ULONG size = 0, sixteen = 16;
    CK_OBJECT_HANDLE public_key, private_key, here, there;
    OK(C_GenerateKeyPair, s, &pair, for_sender, kind.pValue == NULL ? 1 : 2, for_receiver, 1, &public_key, &private_key);
    OK(C_EncapsulateKey, s, &way, public_key, template, 3, NULL, &size, NULL);
    HOLDS(size == wanted);
    size--;
    IS(CKR_BUFFER_TOO_SMALL, C_EncapsulateKey, s, &way, public_key, template, 3, ciphertext, &size, &here);
    OK(C_EncapsulateKey, s, &way, public_key, template, 3, ciphertext, &size, &here);
    HOLDS(size == wanted);
    OK(C_DecapsulateKey, s, &way, private_key, template, 3, ciphertext, size, &there);
    OK(C_EncryptInit, s, &ecb, here);
    OK(C_Encrypt, s, block, sizeof block, here_sees, &sixteen);
    OK(C_EncryptInit, s, &ecb, there);
    OK(C_Encrypt, s, block, sizeof block, there_sees, &sixteen);
    HOLDS(memcmp(here_sees, there_sees, sizeof here_sees) == 0);
    IS(CKR_KEY_TYPE_INCONSISTENT, C_EncapsulateKey, s, &way, keys.aes, template, 3, NULL, &size, NULL);
}

void test_encapsulation(void) {
    CK_SESSION_HANDLE s = open_session();
    CK_ECDH1_DERIVE_PARAMS plain = {CKD_NULL, 0, NULL, 0, NULL}, hashed = {CKD_SHA256_KDF, 0, NULL, 0, NULL};
    CK_RSA_PKCS_OAEP_PARAMS oaep = {CKM_SHA256, CKG_MGF1_SHA256, CKZ_DATA_SPECIFIED, NULL, 0};
    shares(s, CKM_EC_KEY_PAIR_GEN, (CK_ATTRIBUTE){CKA_EC_PARAMS, p256, sizeof p256}, CKM_ECDH1_DERIVE, &plain, sizeof plain, 65);
    shares(s, CKM_EC_KEY_PAIR_GEN, (CK_ATTRIBUTE){CKA_EC_PARAMS, p256, sizeof p256}, CKM_ECDH1_COFACTOR_DERIVE, &hashed, sizeof hashed, 65);
    shares(s, CKM_EC_MONTGOMERY_KEY_PAIR_GEN, (CK_ATTRIBUTE){CKA_EC_PARAMS, x25519, sizeof x25519}, CKM_ECDH1_DERIVE, &hashed, sizeof hashed, 32);
    shares(s, CKM_RSA_PKCS_KEY_PAIR_GEN, (CK_ATTRIBUTE){CKA_MODULUS_BITS, &bits, sizeof bits}, CKM_RSA_PKCS_OAEP, &oaep, sizeof oaep, 256);
    shares(s, CKM_CRATON_XWING_KEY_PAIR_GEN, (CK_ATTRIBUTE){0, NULL, 0}, CKM_CRATON_XWING, NULL, 0, 1120);
    OK(C_CloseSession, s);
}
