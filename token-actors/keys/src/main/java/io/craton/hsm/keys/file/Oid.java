package io.craton.hsm.keys.file;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.x509.Der;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** The object identifiers in key files (RFC 7292 and RFC 8018). */
enum Oid {
    DATA("1.2.840.113549.1.7.1"),
    SIGNED_DATA("1.2.840.113549.1.7.2"),
    ENCRYPTED_DATA("1.2.840.113549.1.7.6"),
    KEY_BAG("1.2.840.113549.1.12.10.1.1"),
    SHROUDED_KEY_BAG("1.2.840.113549.1.12.10.1.2"),
    CERTIFICATE_BAG("1.2.840.113549.1.12.10.1.3"),
    REVOCATION_LIST_BAG("1.2.840.113549.1.12.10.1.4"),
    SECRET_BAG("1.2.840.113549.1.12.10.1.5"),
    FRIENDLY_NAME("1.2.840.113549.1.9.20"),
    LOCAL_KEY_ID("1.2.840.113549.1.9.21"),
    X509_CERTIFICATE("1.2.840.113549.1.9.22.1"),
    JAVA_TRUSTED_USAGE("2.16.840.1.113894.746875.1.1"),
    ANY_USAGE("2.5.29.37.0"),

    PBES2("1.2.840.113549.1.5.13"),
    PBKDF2("1.2.840.113549.1.5.12"),
    PBMAC1("1.2.840.113549.1.5.14"),
    PBE_SHA1_3DES("1.2.840.113549.1.12.1.3"),
    PBE_SHA1_RC2_128("1.2.840.113549.1.12.1.5"),
    PBE_SHA1_RC2_40("1.2.840.113549.1.12.1.6"),
    JKS_PROTECTION("1.3.6.1.4.1.42.2.17.1.1"),
    JCEKS_PROTECTION("1.3.6.1.4.1.42.2.19.1"),

    AES("2.16.840.1.101.3.4.1"),
    AES_128_CBC("2.16.840.1.101.3.4.1.2"),
    AES_192_CBC("2.16.840.1.101.3.4.1.22"),
    AES_256_CBC("2.16.840.1.101.3.4.1.42"),
    DES_EDE3_CBC("1.2.840.113549.3.7"),

    SHA1("1.3.14.3.2.26"),
    SHA224("2.16.840.1.101.3.4.2.4"),
    SHA256("2.16.840.1.101.3.4.2.1"),
    SHA384("2.16.840.1.101.3.4.2.2"),
    SHA512("2.16.840.1.101.3.4.2.3"),
    HMAC_SHA1("1.2.840.113549.2.7"),
    HMAC_SHA224("1.2.840.113549.2.8"),
    HMAC_SHA256("1.2.840.113549.2.9"),
    HMAC_SHA384("1.2.840.113549.2.10"),
    HMAC_SHA512("1.2.840.113549.2.11"),

    /** Stands for every identifier that is not listed. */
    OTHER("0.0");

    private static final Map<Octets, Oid> BY_ENCODING =
            Arrays.stream(values()).collect(Collectors.toMap(it -> Octets.wrap(it.encoded()), it -> it));

    private final String dotted;

    Oid(String dotted) {
        this.dotted = dotted;
    }

    byte[] encoded() {
        return Der.identifier(dotted);
    }

    static Oid read(Der.Reader reader) throws Der.MalformedException {
        byte[] encoded = Der.element(
                Der.OBJECT_IDENTIFIER, reader.enter(Der.OBJECT_IDENTIFIER).rest());
        return BY_ENCODING.getOrDefault(Octets.wrap(encoded), OTHER);
    }
}
