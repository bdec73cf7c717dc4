package io.craton.hsm.keys.file;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.x509.Der;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;

/** Reads PKCS#12 files that are protected by a password (RFC 7292), including Java's secret keys. */
final class Pkcs12Reader {
    static final int VERSION = 3;
    static final int BMP_STRING = 0x1e;

    private final Entries entries;
    private final Password password;
    private final PasswordCiphers keys;
    private final Scratch scratch;

    Pkcs12Reader(Entries entries, Password password, Password keyPassword) {
        this.entries = entries;
        this.password = password;
        this.keys = new PasswordCiphers(keyPassword);
        this.scratch = password.scratch();
    }

    /** @param fields those of a PFX after its version */
    void read(Der.Reader fields) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        Der.Reader outer = fields.enter(Der.SEQUENCE);
        if (Oid.read(outer) != Oid.DATA) {
            throw KeyFileException.unsupported("PKCS#12 with a signature");
        }
        byte[] content = data(outer);
        if (fields.hasMore()) {
            verify(fields.enter(Der.SEQUENCE), content);
        }
        Der.Reader safes = new Der.Reader(Ber.toDer(content, scratch)).enter(Der.SEQUENCE);
        while (safes.hasMore()) {
            Der.Reader bags = new Der.Reader(safe(safes.enter(Der.SEQUENCE))).enter(Der.SEQUENCE);
            while (bags.hasMore()) {
                bag(bags.enter(Der.SEQUENCE));
            }
        }
    }

    private byte[] data(Der.Reader info) throws Der.MalformedException {
        return scratch.secret(info.enter(Der.CONTEXT_0).enter(Der.OCTET_STRING).rest());
    }

    private void verify(Der.Reader mac, byte[] content)
            throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        Der.Reader digest = mac.enter(Der.SEQUENCE);
        Der.Reader algorithm = digest.enter(Der.SEQUENCE);
        Oid kind = Oid.read(algorithm);
        byte[] salt = mac.enter(Der.OCTET_STRING).rest();
        byte[] computed = kind == Oid.PBMAC1
                ? new PasswordCiphers(password).pbmac1(algorithm.enter(Der.SEQUENCE), content)
                : password.mac(hash(kind), salt, mac.hasMore() ? Password.count(mac) : 1, content);
        if (!MessageDigest.isEqual(computed, digest.enter(Der.OCTET_STRING).rest())) {
            throw KeyFileException.wrongPassword();
        }
    }

    private static String hash(Oid identifier) throws KeyFileException {
        return switch (identifier) {
            case SHA1 -> "SHA-1";
            case SHA224 -> "SHA-224";
            case SHA256 -> "SHA-256";
            case SHA384 -> "SHA-384";
            case SHA512 -> "SHA-512";
            default -> throw KeyFileException.unsupported("the algorithm of its MAC");
        };
    }

    private byte[] safe(Der.Reader info) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        return switch (Oid.read(info)) {
            case DATA -> Ber.toDer(data(info), scratch);
            case ENCRYPTED_DATA -> {
                Der.Reader outer = info.enter(Der.CONTEXT_0).enter(Der.SEQUENCE);
                outer.unsigned();
                Der.Reader inner = outer.enter(Der.SEQUENCE);
                inner.enter(Der.OBJECT_IDENTIFIER);
                Der.Reader algorithm = inner.enter(Der.SEQUENCE);
                Der.Reader encrypted = inner.nextIs(Der.CONTEXT_0)
                        ? new Der.Reader(Ber.joined(inner.enter(Der.CONTEXT_0), scratch)).enter(Der.OCTET_STRING)
                        : inner.enter(Der.CONTEXT_0_PRIMITIVE);
                yield new PasswordCiphers(password).decrypt(algorithm, encrypted.rest());
            }
            default -> throw KeyFileException.unsupported("PKCS#12 that is encrypted to a public key");
        };
    }

    private void bag(Der.Reader bag) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        Oid kind = Oid.read(bag);
        Der.Reader value = bag.enter(Der.CONTEXT_0);
        String alias = bag.hasMore() ? alias(bag.enter(Der.SET)) : "";
        if (kind != Oid.CERTIFICATE_BAG && !entries.wants(alias)) {
            return;
        }
        switch (kind) {
            case KEY_BAG -> entries.pkcs8(alias, scratch.secret(value.rest()));
            case SHROUDED_KEY_BAG -> entries.pkcs8(alias, keys.decryptKey(value.enter(Der.SEQUENCE)));
            case CERTIFICATE_BAG -> entries.certificate(alias, typed(value, Oid.X509_CERTIFICATE));
            case SECRET_BAG ->
                secretKey(
                        alias, keys.decryptKey(new Der.Reader(typed(value, Oid.SHROUDED_KEY_BAG)).enter(Der.SEQUENCE)));
            case REVOCATION_LIST_BAG -> {
                // Tokens have no objects for them.
            }
            default -> throw KeyFileException.unsupported("the type of an entry");
        }
    }

    private byte[] typed(Der.Reader value, Oid expected) throws Der.MalformedException, KeyFileException {
        Der.Reader fields = value.enter(Der.SEQUENCE);
        if (Oid.read(fields) != expected) {
            throw KeyFileException.unsupported("the type of an entry");
        }
        return data(fields);
    }

    /** Java encodes a secret key like a private key in PKCS#8. */
    private void secretKey(String alias, byte[] encoded) throws Der.MalformedException, KeyFileException {
        Der.Reader fields = new Der.Reader(encoded).enter(Der.SEQUENCE);
        fields.unsigned();
        Optional<KeyType> type = switch (Oid.read(fields.enter(Der.SEQUENCE))) {
            case AES, AES_128_CBC, AES_192_CBC, AES_256_CBC -> Optional.of(KeyType.AES);
            case HMAC_SHA1, HMAC_SHA224, HMAC_SHA256, HMAC_SHA384, HMAC_SHA512 -> Optional.of(KeyType.GENERIC_SECRET);
            default -> Optional.empty();
        };
        entries.secretKey(
                alias, type, scratch.secret(fields.enter(Der.OCTET_STRING).rest()));
    }

    private static String alias(Der.Reader attributes) throws Der.MalformedException {
        while (attributes.hasMore()) {
            Der.Reader attribute = attributes.enter(Der.SEQUENCE);
            if (Oid.read(attribute) == Oid.FRIENDLY_NAME) {
                return new String(attribute.enter(Der.SET).enter(BMP_STRING).rest(), StandardCharsets.UTF_16BE);
            }
        }
        return "";
    }
}
