package io.craton.hsm.kmip.ttlv;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The versions of KMIP, oldest first. Each has added its tags after those of the one before. */
public enum ProtocolVersion {
    V1_0(1, 0, Tag.PASSWORD),
    V1_1(1, 1, Tag.X_509_CERTIFICATE_SUBJECT),
    V1_2(1, 2, Tag.ATTESTATION_CAPABLE_INDICATOR),
    V1_3(1, 3, Tag.CAPABILITY_INFORMATION),
    V1_4(1, 4, Tag.REPLACE_EXISTING),
    V2_0(2, 0, Tag.PUBLIC_PROTECTION_STORAGE_MASKS),
    V2_1(2, 1, Tag.ASYNCHRONOUS_CORRELATION_VALUES);

    private static final Set<Tag> ONLY_IN_1 = EnumSet.of(
            Tag.ATTRIBUTE_INDEX,
            Tag.CERTIFICATE_IDENTIFIER,
            Tag.CERTIFICATE_ISSUER,
            Tag.CERTIFICATE_ISSUER_ALTERNATIVE_NAME,
            Tag.CERTIFICATE_ISSUER_DISTINGUISHED_NAME,
            Tag.CERTIFICATE_SUBJECT,
            Tag.CERTIFICATE_SUBJECT_ALTERNATIVE_NAME,
            Tag.CERTIFICATE_SUBJECT_DISTINGUISHED_NAME,
            Tag.COMMON_TEMPLATE_ATTRIBUTE,
            Tag.CUSTOM_ATTRIBUTE,
            Tag.ISSUER,
            Tag.OPERATION_POLICY_NAME,
            Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE,
            Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE,
            Tag.SERIAL_NUMBER,
            Tag.TEMPLATE,
            Tag.TEMPLATE_ATTRIBUTE);

    /** Their numbers are older than their use as attributes. */
    private static final Set<Tag> ATTRIBUTES_SINCE_2 =
            EnumSet.range(Tag.CERTIFICATE_SUBJECT_CN, Tag.CERTIFICATE_ISSUER_DN_QUALIFIER);

    static {
        ATTRIBUTES_SINCE_2.addAll(List.of(Tag.KEY_FORMAT_TYPE, Tag.OPAQUE_DATA_TYPE));
    }

    private final int major;
    private final int minor;
    private final Tag lastTag;

    ProtocolVersion(int major, int minor, Tag lastTag) {
        this.major = major;
        this.minor = minor;
        this.lastTag = lastTag;
    }

    /** Reads a ProtocolVersion. One that the server does not speak gives the newest before it, or else 1.0. */
    public static ProtocolVersion nearest(Ttlv item) {
        int major = item.get(Tag.PROTOCOL_VERSION_MAJOR).integer();
        int minor = item.get(Tag.PROTOCOL_VERSION_MINOR).integer();
        return Stream.of(values())
                .filter(it -> it.major < major || (it.major == major && it.minor <= minor))
                .reduce(V1_0, (_, newer) -> newer);
    }

    public Ttlv item() {
        return Tag.PROTOCOL_VERSION.of(Tag.PROTOCOL_VERSION_MAJOR.of(major), Tag.PROTOCOL_VERSION_MINOR.of(minor));
    }

    public boolean isAtLeast(ProtocolVersion other) {
        return compareTo(other) >= 0;
    }

    /** Whether attributes travel under their own tags. */
    public boolean is2() {
        return major == 2;
    }

    public boolean knows(Tag tag) {
        return tag.code <= lastTag.code && !(is2() && ONLY_IN_1.contains(tag));
    }

    public boolean knows(Enumerated value) {
        return TagRegistry.of(value).isKnownTo(this);
    }

    public boolean knowsAttribute(Tag tag) {
        return tag.attributeType != null && knows(tag) && (is2() || !ATTRIBUTES_SINCE_2.contains(tag));
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
