package io.craton.hsm.keys.file;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.StorageCrypto;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;
import javax.crypto.spec.RC2ParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The password-based encryption schemes of key files. Only PBES2 with AES-256 is written. */
final class PasswordCiphers {
    /** As for PINs. */
    static final int ITERATIONS = 600_000;

    /** Readers accept only few iterations for an empty password, which protects nothing anyway. */
    private static final int ITERATIONS_WITHOUT_PASSWORD = 2_048;

    private static final int SHA1_BYTES = 20;
    private static final int MAX_MAC_KEY_BYTES = 128;
    private static final int KEY_BYTES = 32;
    private static final int BLOCK_BYTES = 16;
    private static final int OLD_BLOCK_BYTES = 8;

    private final Password password;

    PasswordCiphers(Password password) {
        this.password = password;
    }

    /** Decrypts the fields of an EncryptedPrivateKeyInfo (RFC 5958, section 3). */
    byte[] decryptKey(Der.Reader fields) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        return decrypt(
                fields.enter(Der.SEQUENCE), fields.enter(Der.OCTET_STRING).rest());
    }

    /** @param algorithm the fields of an AlgorithmIdentifier */
    byte[] decrypt(Der.Reader algorithm, byte[] data)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        return whole(
                switch (Oid.read(algorithm)) {
                    case PBES2 -> pbes2(algorithm.enter(Der.SEQUENCE), data);
                    case PBE_SHA1_3DES -> pkcs12(algorithm.enter(Der.SEQUENCE), "DESede", 24, data);
                    case PBE_SHA1_RC2_128 -> pkcs12(algorithm.enter(Der.SEQUENCE), "RC2", 16, data);
                    case PBE_SHA1_RC2_40 -> pkcs12(algorithm.enter(Der.SEQUENCE), "RC2", 5, data);
                    case JKS_PROTECTION -> jks(data);
                    case JCEKS_PROTECTION -> jceks(algorithm.enter(Der.SEQUENCE), data);
                    default -> throw KeyFileException.unsupported("its encryption scheme, which may be DES or RC4,");
                });
    }

    /** Decrypts a key in OpenSSL's traditional format. {@code header} is the value of DEK-Info. */
    byte[] decryptTraditional(String header, byte[] data) throws GeneralSecurityException, KeyFileException {
        String name = header.substring(0, header.indexOf(','));
        String hex = header.substring(name.length() + 1);
        byte[] iv = HexFormat.of().parseHex(hex, 0, hex.length() & ~1);
        byte[] salt = Arrays.copyOf(iv, OLD_BLOCK_BYTES);
        return whole(
                switch (name) {
                    case "AES-128-CBC" -> cbc("AES", password.traditional(salt, 16), iv, data);
                    case "AES-192-CBC" -> cbc("AES", password.traditional(salt, 24), iv, data);
                    case "AES-256-CBC" -> cbc("AES", password.traditional(salt, 32), iv, data);
                    case "DES-EDE3-CBC" -> cbc("DESede", password.traditional(salt, 24), iv, data);
                    default -> throw KeyFileException.unsupported("the cipher " + name);
                });
    }

    /** One wrong password in 256 gives valid padding, but hardly ever a valid structure. */
    private byte[] whole(byte[] plain) throws KeyFileException {
        try {
            return Ber.toDer(plain, password.scratch());
        } catch (Der.MalformedException e) {
            throw KeyFileException.wrongPassword();
        }
    }

    /**
     * The parameters of PBKDF2 (RFC 8018, appendix A.2).
     *
     * @param keyBytes 0 if they name no length
     */
    private record Pbkdf2(Octets salt, int iterations, int keyBytes, String hmac) {
        static Pbkdf2 read(Der.Reader algorithm) throws Der.MalformedException, KeyFileException {
            if (Oid.read(algorithm) != Oid.PBKDF2) {
                throw KeyFileException.unsupported("a key derivation other than PBKDF2, such as scrypt,");
            }
            Der.Reader fields = algorithm.enter(Der.SEQUENCE);
            return new Pbkdf2(
                    Octets.wrap(fields.enter(Der.OCTET_STRING).rest()),
                    Password.count(fields),
                    fields.nextIs(Der.INTEGER) ? Password.count(fields) : 0,
                    hmacName(fields.hasMore() ? Oid.read(fields.enter(Der.SEQUENCE)) : Oid.HMAC_SHA1));
        }

        byte[] derive(Password password, int bytes) throws GeneralSecurityException, KeyFileException {
            return password.pbkdf2(hmac, salt.toByteArray(), iterations, bytes);
        }
    }

    private static String hmacName(Oid identifier) throws KeyFileException {
        return switch (identifier) {
            case HMAC_SHA1 -> "HmacSHA1";
            case HMAC_SHA224 -> "HmacSHA224";
            case HMAC_SHA256 -> "HmacSHA256";
            case HMAC_SHA384 -> "HmacSHA384";
            case HMAC_SHA512 -> "HmacSHA512";
            default -> throw KeyFileException.unsupported("the hash of its key derivation or MAC");
        };
    }

    /** The MAC of a PKCS#12 file with PBMAC1 (RFC 9579). Anyone could guess a short key, so that is refused. */
    byte[] pbmac1(Der.Reader parameters, byte[] content)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        Pbkdf2 derivation = Pbkdf2.read(parameters.enter(Der.SEQUENCE));
        String hmac = hmacName(Oid.read(parameters.enter(Der.SEQUENCE)));
        if (derivation.keyBytes < SHA1_BYTES || derivation.keyBytes > MAX_MAC_KEY_BYTES) {
            throw KeyFileException.unsupported("the key length of its MAC");
        }
        byte[] key = derivation.derive(password, derivation.keyBytes);
        if (hmac.equals("HmacSHA256")) {
            return StorageCrypto.authenticate(key, content);
        }
        Mac mac = Mac.getInstance(hmac);
        mac.init(new SecretKeySpec(key, hmac));
        return mac.doFinal(content);
    }

    /** RFC 8018, appendix A.4. */
    private byte[] pbes2(Der.Reader parameters, byte[] data)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        Pbkdf2 derivation = Pbkdf2.read(parameters.enter(Der.SEQUENCE));
        Der.Reader scheme = parameters.enter(Der.SEQUENCE);
        Oid cipher = Oid.read(scheme);
        int keyBytes = switch (cipher) {
            case AES_128_CBC -> 16;
            case AES_192_CBC, DES_EDE3_CBC -> 24;
            case AES_256_CBC -> 32;
            default -> throw KeyFileException.unsupported("a cipher other than AES-CBC and Triple DES");
        };
        byte[] iv = scheme.enter(Der.OCTET_STRING).rest();
        byte[] key = derivation.derive(password, keyBytes);
        return cbc(cipher == Oid.DES_EDE3_CBC ? "DESede" : "AES", key, iv, data);
    }

    /** RFC 7292, appendix C. */
    private byte[] pkcs12(Der.Reader parameters, String cipher, int keyBytes, byte[] data)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        byte[] salt = parameters.enter(Der.OCTET_STRING).rest();
        int iterations = Password.count(parameters);
        return cbc(
                cipher,
                password.pkcs12(Password.Purpose.KEY, "SHA-1", salt, iterations, keyBytes),
                password.pkcs12(Password.Purpose.IV, "SHA-1", salt, iterations, OLD_BLOCK_BYTES),
                data);
    }

    /** A salt, the key XORed with a chain of SHA-1 values, and a SHA-1 checksum. */
    private byte[] jks(byte[] data) throws GeneralSecurityException, KeyFileException {
        if (data.length < 2 * SHA1_BYTES) {
            throw KeyFileException.wrongPassword();
        }
        MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
        byte[] secret = password.wide();
        byte[] plain = password.scratch().secret(Arrays.copyOfRange(data, SHA1_BYTES, data.length - SHA1_BYTES));
        byte[] stream = Arrays.copyOf(data, SHA1_BYTES);
        for (int i = 0; i < plain.length; i++) {
            if (i % SHA1_BYTES == 0) {
                sha1.update(secret);
                stream = password.scratch().secret(sha1.digest(stream));
            }
            plain[i] ^= stream[i % SHA1_BYTES];
        }
        sha1.update(secret);
        if (!MessageDigest.isEqual(
                sha1.digest(plain), Arrays.copyOfRange(data, data.length - SHA1_BYTES, data.length))) {
            throw KeyFileException.wrongPassword();
        }
        return plain;
    }

    /** @param parameters the fields of a PBEParameter */
    byte[] jceks(Der.Reader parameters, byte[] data)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        String scheme = "PBEWithMD5AndTripleDES";
        byte[] salt = parameters.enter(Der.OCTET_STRING).rest();
        int iterations = Password.count(parameters);
        password.scratch().spend(iterations);
        PBEKeySpec spec = password.spec();
        try {
            Cipher cipher = Cipher.getInstance(scheme);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(scheme).generateSecret(spec),
                    new PBEParameterSpec(salt, iterations),
                    ModuleRandom.secure());
            return finish(cipher, data);
        } finally {
            spec.clearPassword();
        }
    }

    private byte[] cbc(String name, byte[] key, byte[] iv, byte[] data)
            throws GeneralSecurityException, KeyFileException {
        if (name.equals("AES")) {
            return finish(StorageCrypto.cbc(Cipher.DECRYPT_MODE, key, iv), data);
        }
        Cipher cipher = Cipher.getInstance(name + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(key, name),
                name.equals("RC2") ? new RC2ParameterSpec(8 * key.length, iv) : new IvParameterSpec(iv),
                ModuleRandom.secure());
        return finish(cipher, data);
    }

    private byte[] finish(Cipher cipher, byte[] data) throws GeneralSecurityException, KeyFileException {
        try {
            return password.scratch().secret(cipher.doFinal(data));
        } catch (BadPaddingException e) {
            throw KeyFileException.wrongPassword();
        }
    }

    /** Returns an EncryptedPrivateKeyInfo. */
    byte[] encryptKey(byte[] pkcs8) throws GeneralSecurityException, KeyFileException {
        byte[] salt = random();
        byte[] iv = random();
        Cipher cipher = StorageCrypto.cbc(Cipher.ENCRYPT_MODE, newKey(salt), iv);
        byte[] parameters = Der.element(
                Der.SEQUENCE,
                derivation(salt, new byte[0]),
                algorithm(Oid.AES_256_CBC, Der.element(Der.OCTET_STRING, iv)));
        return Der.element(
                Der.SEQUENCE, algorithm(Oid.PBES2, parameters), Der.element(Der.OCTET_STRING, cipher.doFinal(pkcs8)));
    }

    /** Returns the MacData of PKCS#12. Its traditional key derivation is not approved, unlike that of PBMAC1. */
    byte[] authenticate(byte[] content) throws GeneralSecurityException, KeyFileException {
        byte[] salt = random();
        byte[] algorithm;
        byte[] mac;
        if (StorageCrypto.isValidated() && !password.isEmpty()) {
            algorithm = algorithm(
                    Oid.PBMAC1,
                    Der.element(
                            Der.SEQUENCE,
                            derivation(salt, Der.unsigned(new byte[] {KEY_BYTES})),
                            algorithm(Oid.HMAC_SHA256, Ber.nothing())));
            mac = StorageCrypto.authenticate(newKey(salt), content);
        } else {
            algorithm = algorithm(Oid.SHA256, Ber.nothing());
            mac = password.mac("SHA-256", salt, iterations(), content);
        }
        return Der.element(
                Der.SEQUENCE,
                Der.element(Der.SEQUENCE, algorithm, Der.element(Der.OCTET_STRING, mac)),
                Der.element(Der.OCTET_STRING, salt),
                encodedIterations());
    }

    private byte[] newKey(byte[] salt) throws GeneralSecurityException, KeyFileException {
        return password.pbkdf2("HmacSHA256", salt, iterations(), KEY_BYTES);
    }

    /** The AlgorithmIdentifier of {@link #newKey}. */
    private byte[] derivation(byte[] salt, byte[] optionalKeyLength) {
        return algorithm(
                Oid.PBKDF2,
                Der.element(
                        Der.SEQUENCE,
                        Der.element(Der.OCTET_STRING, salt),
                        encodedIterations(),
                        optionalKeyLength,
                        algorithm(Oid.HMAC_SHA256, Ber.nothing())));
    }

    private int iterations() {
        return password.isEmpty() ? ITERATIONS_WITHOUT_PASSWORD : ITERATIONS;
    }

    private byte[] encodedIterations() {
        return Der.unsigned(BigInteger.valueOf(iterations()).toByteArray());
    }

    static byte[] algorithm(Oid identifier, byte[] parameters) {
        return Der.element(Der.SEQUENCE, identifier.encoded(), parameters);
    }

    static byte[] random() {
        byte[] bytes = new byte[BLOCK_BYTES];
        ModuleRandom.fill(bytes);
        return bytes;
    }
}
