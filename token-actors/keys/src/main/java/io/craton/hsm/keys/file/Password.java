package io.craton.hsm.keys.file;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.seal.StorageCrypto;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The password of a key file, and the keys that are derived from it. All results are wiped with the scratch. */
final class Password {
    /** What a PKCS#12 derivation is for (RFC 7292, appendix B.3). */
    enum Purpose {
        KEY(1),
        IV(2),
        MAC(3);

        private final byte id;

        Purpose(int id) {
            this.id = (byte) id;
        }
    }

    /** Programs disagree on the empty password of PKCS#12 (RFC 7292, appendices B.1 and B.2). */
    enum Empty {
        TERMINATOR,
        NO_BYTES
    }

    private final char[] characters;
    private final Empty empty;
    private final Scratch scratch;

    /** The caller keeps ownership of {@code characters}. */
    Password(char[] characters, Empty empty, Scratch scratch) {
        this.characters = characters;
        this.empty = empty;
        this.scratch = scratch;
    }

    boolean isEmpty() {
        return characters.length == 0;
    }

    Scratch scratch() {
        return scratch;
    }

    PBEKeySpec spec() {
        return new PBEKeySpec(characters);
    }

    /** UTF-16, big-endian. */
    byte[] wide() {
        ByteBuffer bytes = ByteBuffer.wrap(scratch.secret(new byte[2 * characters.length]));
        bytes.asCharBuffer().put(characters);
        return bytes.array();
    }

    byte[] utf8() {
        ByteBuffer text = StandardCharsets.UTF_8.encode(CharBuffer.wrap(characters));
        return scratch.secret(Arrays.copyOf(scratch.secret(text.array()), text.limit()));
    }

    /** Reads a number of iterations or bytes. One that does not fit becomes the largest. */
    static int count(Der.Reader reader) throws Der.MalformedException {
        BigInteger count = new BigInteger(1, reader.unsigned());
        return count.bitLength() < Integer.SIZE ? count.intValue() : Integer.MAX_VALUE;
    }

    /** RFC 8018, section 5.2. */
    byte[] pbkdf2(String hmac, byte[] salt, int iterations, int bytes)
            throws GeneralSecurityException, KeyFileException {
        scratch.spend(
                (long) iterations * Math.ceilDiv(bytes, Mac.getInstance(hmac).getMacLength()));
        if (salt.length == 0) {
            throw KeyFileException.unsupported("an empty salt");
        }
        // A file with weaker parameters is imported as if it were in plain text.
        if (StorageCrypto.isValidated()
                && hmac.equals("HmacSHA256")
                && MechanismPolicy.APPROVED.isStrongEnough(
                        new MechanismParameters.Password(Hash.SHA_256, Octets.copyOf(salt), iterations),
                        characters.length)) {
            return scratch.secret(StorageCrypto.pbkdf2(utf8(), salt, iterations, bytes));
        }
        PBEKeySpec spec = new PBEKeySpec(characters, salt, iterations, 8 * bytes);
        try {
            return scratch.secret(SecretKeyFactory.getInstance("PBKDF2With" + hmac)
                    .generateSecret(spec)
                    .getEncoded());
        } finally {
            spec.clearPassword();
        }
    }

    /** OpenSSL's EVP_BytesToKey with MD5 and one iteration, for its traditional PEM format. */
    byte[] traditional(byte[] salt, int bytes) throws GeneralSecurityException {
        byte[] text = utf8();
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] key = scratch.secret(new byte[bytes]);
        byte[] block = {};
        for (int done = 0; done < bytes; done += block.length) {
            md5.update(block);
            md5.update(text);
            block = scratch.secret(md5.digest(salt));
            System.arraycopy(block, 0, key, done, Math.min(block.length, bytes - done));
        }
        return key;
    }

    /** The MAC of a PKCS#12 file (RFC 7292, section 5.1). */
    byte[] mac(String hash, byte[] salt, int iterations, byte[] content)
            throws GeneralSecurityException, KeyFileException {
        Mac mac = Mac.getInstance("Hmac" + hash.replace("-", ""));
        mac.init(
                new SecretKeySpec(pkcs12(Purpose.MAC, hash, salt, iterations, mac.getMacLength()), mac.getAlgorithm()));
        return mac.doFinal(content);
    }

    /** RFC 7292, appendix B.2. */
    byte[] pkcs12(Purpose purpose, String hash, byte[] salt, int iterations, int bytes)
            throws GeneralSecurityException, KeyFileException {
        MessageDigest digest = MessageDigest.getInstance(hash);
        int hashBytes = digest.getDigestLength();
        int blockBytes = hashBytes > 32 ? 128 : 64;
        scratch.spend((long) iterations * Math.ceilDiv(bytes, hashBytes));
        int terminatorBytes = isEmpty() && empty == Empty.NO_BYTES ? 0 : 2;
        byte[] terminated = scratch.secret(Arrays.copyOf(wide(), 2 * characters.length + terminatorBytes));
        byte[][] inputs = {repeated(salt, blockBytes), repeated(terminated, blockBytes)};
        byte[] key = scratch.secret(new byte[bytes]);
        byte[] block = scratch.secret(new byte[hashBytes]);
        for (int done = 0; done < bytes; done += hashBytes) {
            digest.update(repeated(new byte[] {purpose.id}, blockBytes));
            digest.update(inputs[0]);
            digest.update(inputs[1]);
            digest.digest(block, 0, hashBytes);
            for (int i = 1; i < iterations; i++) {
                digest.update(block);
                digest.digest(block, 0, hashBytes);
            }
            System.arraycopy(block, 0, key, done, Math.min(hashBytes, bytes - done));
            for (byte[] input : inputs) {
                addToEachBlock(input, repeated(block, blockBytes));
            }
        }
        return key;
    }

    private byte[] repeated(byte[] value, int blockBytes) {
        byte[] blocks = scratch.secret(new byte[blockBytes * Math.ceilDiv(value.length, blockBytes)]);
        for (int i = 0; i < blocks.length; i++) {
            blocks[i] = value[i % value.length];
        }
        return blocks;
    }

    /** Adds {@code summand} + 1 to each block, as big-endian numbers. */
    private static void addToEachBlock(byte[] blocks, byte[] summand) {
        for (int start = 0; start < blocks.length; start += summand.length) {
            int carry = 1;
            for (int i = summand.length - 1; i >= 0; i--) {
                carry += (blocks[start + i] & 0xff) + (summand[i] & 0xff);
                blocks[start + i] = (byte) carry;
                carry >>>= 8;
            }
        }
    }
}
