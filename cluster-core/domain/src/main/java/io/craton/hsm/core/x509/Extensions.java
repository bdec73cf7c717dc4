package io.craton.hsm.core.x509;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.stream.Stream;

/** Encodes extensions of certificates (RFC 5280, section 4.2). */
public final class Extensions {

    public static final String SUBJECT_KEY_ID = "2.5.29.14";
    public static final String SUBJECT_ALT_NAME = "2.5.29.17";
    public static final String CRL_NUMBER = "2.5.29.20";
    public static final String NAME_CONSTRAINTS = "2.5.29.30";
    public static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    public static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    private static final String KEY_USAGE = "2.5.29.15";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";
    private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
    private static final Octets TRUE = Octets.ofHex("0101ff");
    private static final int KEY_ID_BYTES = 20;

    /** The basic constraints of a certificate that may issue no others. */
    public static final Octets END_ENTITY = of(BASIC_CONSTRAINTS, true, Der.element(Der.SEQUENCE));

    /** The basic constraints of a CA that cannot have subordinate CAs. */
    public static final Octets AUTHORITY = authority(0);

    /** The basic constraints of a CA without a limit on its subordinate CAs. */
    public static final Octets ROOT_AUTHORITY =
            of(BASIC_CONSTRAINTS, true, Der.element(Der.SEQUENCE, TRUE.toByteArray()));

    /** The key usage digitalSignature. */
    public static final Octets SIGNS_DATA = keyUsage("0780");

    /** The key usages digitalSignature and keyEncipherment. */
    public static final Octets SIGNS_DATA_AND_RECEIVES_KEYS = keyUsage("05a0");

    /** The key usage keyCertSign. */
    public static final Octets SIGNS_CERTIFICATES = keyUsage("0204");

    /** The key usages digitalSignature and keyCertSign. */
    public static final Octets SIGNS_DATA_AND_CERTIFICATES = keyUsage("0284");

    /** The key usages keyCertSign and cRLSign. */
    public static final Octets SIGNS_CERTIFICATES_AND_LISTS = keyUsage("0106");

    private Extensions() {}

    public static Octets of(String identifier, boolean critical, byte[] value) {
        return Octets.wrap(Der.element(
                Der.SEQUENCE,
                Der.identifier(identifier),
                critical ? TRUE.toByteArray() : new byte[0],
                Der.element(Der.OCTET_STRING, value)));
    }

    private static Octets keyUsage(String bits) {
        return of(
                KEY_USAGE, true, Der.element(Der.BIT_STRING, Octets.ofHex(bits).toByteArray()));
    }

    /** @param bits the numbers of the usages (RFC 5280, section 4.2.1.3); at least one */
    public static Octets keyUsage(Collection<Integer> bits) {
        int last = Collections.max(bits);
        byte[] value = new byte[2 + last / Byte.SIZE];
        value[0] = (byte) (Byte.SIZE - 1 - last % Byte.SIZE);
        bits.forEach(bit -> value[1 + bit / Byte.SIZE] |= (byte) (0x80 >> (bit % Byte.SIZE)));
        return of(KEY_USAGE, true, Der.element(Der.BIT_STRING, value));
    }

    /** The basic constraints of a CA that may have this many levels of CAs below it, at most 127. */
    public static Octets authority(int levels) {
        return of(BASIC_CONSTRAINTS, true, Der.element(Der.SEQUENCE, TRUE.toByteArray(), Der.unsigned(new byte[] {
            (byte) levels
        })));
    }

    /** The extended key usage. */
    public static Octets purposes(boolean critical, String... identifiers) {
        return of(
                EXTENDED_KEY_USAGE,
                critical,
                Der.element(
                        Der.SEQUENCE,
                        Stream.of(identifiers).map(Der::identifier).toArray(byte[][]::new)));
    }

    /** @param publicKey a SubjectPublicKeyInfo, whose truncated SHA-256 is the identifier (RFC 7093, section 2) */
    public static Octets subjectKey(byte[] publicKey) {
        byte[] id = Arrays.copyOf(Sha256.newDigest().digest(publicKey), KEY_ID_BYTES);
        return of(SUBJECT_KEY_ID, false, Der.element(Der.OCTET_STRING, id));
    }

    /** @param id the subject key identifier of the issuer */
    public static Octets authorityKey(byte[] id) {
        return of(AUTHORITY_KEY_ID, false, Der.element(Der.SEQUENCE, Der.element(Der.CONTEXT_0_PRIMITIVE, id)));
    }
}
