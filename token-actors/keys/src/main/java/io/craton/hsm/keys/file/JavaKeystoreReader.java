package io.craton.hsm.keys.file;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.x509.Der;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads JKS and JCEKS. The JDK's own reader is not used, because it deserialises objects and does not limit the work
 * for a whole file.
 */
final class JavaKeystoreReader {
    private static final int JKS = 0xfeedfeed;
    private static final int JCEKS = 0xcececece;
    private static final int VERSION = 2;
    private static final int PRIVATE_KEY = 1;
    private static final int CERTIFICATE = 2;
    private static final int SECRET_KEY = 3;
    private static final int CHECKSUM_BYTES = 20;
    private static final int MAX_PADDING_BYTES = 8;

    /** The format puts this text between the password and the content. */
    private static final String CHECKSUM_TEXT = "Mighty Aphrodite";

    private final Entries entries;
    private final Password password;
    private final PasswordCiphers keys;

    JavaKeystoreReader(Entries entries, Password password, Password keyPassword) {
        this.entries = entries;
        this.password = password;
        this.keys = new PasswordCiphers(keyPassword);
    }

    static boolean recognises(byte[] file) {
        int magic = file.length > CHECKSUM_BYTES ? ByteBuffer.wrap(file).getInt() : 0;
        return magic == JKS || magic == JCEKS;
    }

    void read(byte[] file) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        int length = verifiedLength(file);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(file, 0, length))) {
            in.readInt();
            if (in.readInt() != VERSION) {
                throw KeyFileException.unsupported("this version of the keystore format");
            }
            for (int left = in.readInt(); left > 0; left--) {
                entry(in);
            }
        } catch (IOException e) {
            throw new KeyFileException("the keystore is truncated or damaged");
        }
    }

    /** The length of the content before the checksum, which a line break may follow. */
    private int verifiedLength(byte[] file) throws GeneralSecurityException, KeyFileException {
        int earliestEnd = Math.max(Ber.paddingStart(file), Math.max(CHECKSUM_BYTES, file.length - MAX_PADDING_BYTES));
        for (int end = file.length; end >= earliestEnd; end--) {
            int length = end - CHECKSUM_BYTES;
            MessageDigest checksum = MessageDigest.getInstance("SHA-1");
            checksum.update(password.wide());
            checksum.update(CHECKSUM_TEXT.getBytes(StandardCharsets.US_ASCII));
            checksum.update(file, 0, length);
            if (MessageDigest.isEqual(checksum.digest(), Arrays.copyOfRange(file, length, end))) {
                return length;
            }
        }
        throw KeyFileException.wrongPassword();
    }

    private void entry(DataInputStream in)
            throws IOException, Der.MalformedException, GeneralSecurityException, KeyFileException {
        int kind = in.readInt();
        String alias = in.readUTF();
        in.readLong();
        switch (kind) {
            case PRIVATE_KEY -> {
                byte[] key = SerializedFields.block(in);
                if (entries.wants(alias)) {
                    entries.pkcs8(alias, keys.decryptKey(new Der.Reader(key).enter(Der.SEQUENCE)));
                }
                for (int i = 0, chain = in.readInt(); i < chain; i++) {
                    certificate(i == 0 ? alias : "", in);
                }
            }
            case CERTIFICATE -> certificate(alias, in);
            case SECRET_KEY -> {
                SerializedFields sealed = SerializedFields.read(in, password.scratch());
                if (entries.wants(alias)) {
                    secretKey(alias, sealed);
                }
            }
            default -> throw KeyFileException.unsupported("the type of an entry");
        }
    }

    private void certificate(String alias, DataInputStream in)
            throws IOException, Der.MalformedException, KeyFileException {
        if (!in.readUTF().equals("X.509")) {
            throw KeyFileException.unsupported("a certificate other than X.509");
        }
        entries.certificate(alias, SerializedFields.block(in));
    }

    /** A SealedObject that contains a SecretKeySpec or a KeyRep. */
    private void secretKey(String alias, SerializedFields sealed)
            throws IOException, Der.MalformedException, GeneralSecurityException, KeyFileException {
        byte[] plain = keys.jceks(
                new Der.Reader(sealed.bytes("encodedParams")).enter(Der.SEQUENCE), sealed.bytes("encryptedContent"));
        SerializedFields key;
        try {
            key = SerializedFields.read(new DataInputStream(new ByteArrayInputStream(plain)), password.scratch());
        } catch (IOException e) {
            throw KeyFileException.wrongPassword();
        }
        String algorithm = key.text("algorithm").toUpperCase(Locale.ROOT);
        Optional<KeyType> type = algorithm.equals("AES")
                ? Optional.of(KeyType.AES)
                : Optional.of(KeyType.GENERIC_SECRET).filter(_ -> algorithm.startsWith("HMAC"));
        entries.secretKey(alias, type, key.bytes(key.has("key") ? "key" : "encoded"));
    }
}
