package io.craton.hsm.cryptoki;

/** The numbers from PKCS#11 3.2 that users of {@link Pkcs11Session} need. */
public final class Cryptoki {
    public static final long CKO_PUBLIC_KEY = 2;
    public static final long CKO_PRIVATE_KEY = 3;
    public static final long CKO_SECRET_KEY = 4;

    public static final long CKK_RSA = 0;
    public static final long CKK_AES = 0x1f;

    public static final long CKA_CLASS = 0;
    public static final long CKA_TOKEN = 1;
    public static final long CKA_PRIVATE = 2;
    public static final long CKA_LABEL = 3;
    public static final long CKA_VALUE = 0x11;
    public static final long CKA_KEY_TYPE = 0x100;
    public static final long CKA_ID = 0x102;
    public static final long CKA_SENSITIVE = 0x103;
    public static final long CKA_ENCRYPT = 0x104;
    public static final long CKA_DECRYPT = 0x105;
    public static final long CKA_WRAP = 0x106;
    public static final long CKA_UNWRAP = 0x107;
    public static final long CKA_MODULUS = 0x120;
    public static final long CKA_PUBLIC_EXPONENT = 0x122;
    public static final long CKA_VALUE_LEN = 0x161;
    public static final long CKA_EXTRACTABLE = 0x162;

    public static final long CKM_RSA_PKCS_OAEP = 9;
    public static final long CKM_SHA_1 = 0x220;
    public static final long CKM_SHA256 = 0x250;
    public static final long CKM_AES_KEY_GEN = 0x1080;
    public static final long CKM_AES_CBC_PAD = 0x1085;
    public static final long CKM_AES_GCM = 0x1087;
    public static final long CKM_AES_KEY_WRAP = 0x2109;
    public static final long CKM_AES_KEY_WRAP_PAD = 0x210a;
    public static final long CKM_AES_KEY_WRAP_KWP = 0x210b;

    public static final long CKR_OK = 0;
    public static final long CKR_ATTRIBUTE_SENSITIVE = Pkcs11Names.returnValue("ATTRIBUTE_SENSITIVE");
    public static final long CKR_ATTRIBUTE_TYPE_INVALID = Pkcs11Names.returnValue("ATTRIBUTE_TYPE_INVALID");
    public static final long CKR_MECHANISM_INVALID = Pkcs11Names.returnValue("MECHANISM_INVALID");
    public static final long CKR_PIN_INCORRECT = Pkcs11Names.returnValue("PIN_INCORRECT");
    public static final long CKR_USER_ALREADY_LOGGED_IN = Pkcs11Names.returnValue("USER_ALREADY_LOGGED_IN");
    public static final long CKR_CRYPTOKI_ALREADY_INITIALIZED = Pkcs11Names.returnValue("CRYPTOKI_ALREADY_INITIALIZED");

    private Cryptoki() {}
}
