package io.craton.hsm.core.object;

import io.craton.hsm.core.EnumIds;
import java.util.Optional;

/**
 * All attributes of objects (PKCS#11 3.2, section 4). The gateway maps them to wire numbers; {@link #id} is the
 * persisted number.
 */
public enum AttributeType {
    CLASS(1, Kind.CLASS),
    TOKEN(2, Kind.FLAG),
    PRIVATE(3, Kind.FLAG),
    LABEL(4, Kind.BYTES),
    APPLICATION(5, Kind.BYTES),
    VALUE(6, Kind.BYTES),
    OBJECT_ID(7, Kind.BYTES),
    CERTIFICATE_TYPE(8, Kind.NUMBER),
    ISSUER(9, Kind.BYTES),
    SERIAL_NUMBER(10, Kind.BYTES),
    SUBJECT(11, Kind.BYTES),
    ID(12, Kind.BYTES),
    TRUSTED(13, Kind.FLAG),
    CERTIFICATE_CATEGORY(14, Kind.NUMBER),
    CHECK_VALUE(15, Kind.BYTES),
    START_DATE(16, Kind.BYTES),
    END_DATE(17, Kind.BYTES),
    KEY_TYPE(18, Kind.KEY_TYPE),
    SENSITIVE(19, Kind.FLAG),
    ENCRYPT(20, Kind.FLAG),
    DECRYPT(21, Kind.FLAG),
    WRAP(22, Kind.FLAG),
    UNWRAP(23, Kind.FLAG),
    SIGN(24, Kind.FLAG),
    SIGN_RECOVER(25, Kind.FLAG),
    VERIFY(26, Kind.FLAG),
    VERIFY_RECOVER(27, Kind.FLAG),
    DERIVE(28, Kind.FLAG),
    MODULUS(29, Kind.BYTES),
    MODULUS_BITS(30, Kind.NUMBER),
    PUBLIC_EXPONENT(31, Kind.BYTES),
    PRIVATE_EXPONENT(32, Kind.BYTES),
    PRIME_1(33, Kind.BYTES),
    PRIME_2(34, Kind.BYTES),
    EXPONENT_1(35, Kind.BYTES),
    EXPONENT_2(36, Kind.BYTES),
    COEFFICIENT(37, Kind.BYTES),
    VALUE_LEN(38, Kind.NUMBER),
    EXTRACTABLE(39, Kind.FLAG),
    LOCAL(40, Kind.FLAG),
    NEVER_EXTRACTABLE(41, Kind.FLAG),
    ALWAYS_SENSITIVE(42, Kind.FLAG),
    KEY_GEN_MECHANISM(43, Kind.MECHANISM),
    MODIFIABLE(44, Kind.FLAG),
    COPYABLE(45, Kind.FLAG),
    DESTROYABLE(46, Kind.FLAG),
    EC_PARAMS(47, Kind.BYTES),
    EC_POINT(48, Kind.BYTES),
    ALWAYS_AUTHENTICATE(49, Kind.FLAG),
    WRAP_WITH_TRUSTED(50, Kind.FLAG),
    UNIQUE_ID(51, Kind.BYTES),
    PUBLIC_KEY_INFO(52, Kind.BYTES),
    URL(53, Kind.BYTES),
    HASH_OF_SUBJECT_PUBLIC_KEY(54, Kind.BYTES),
    HASH_OF_ISSUER_PUBLIC_KEY(55, Kind.BYTES),
    JAVA_MIDP_SECURITY_DOMAIN(56, Kind.NUMBER),
    NAME_HASH_ALGORITHM(57, Kind.NUMBER),
    OWNER(58, Kind.BYTES),
    AC_ISSUER(59, Kind.BYTES),
    ATTR_TYPES(60, Kind.BYTES),
    HASH_OF_CERTIFICATE(61, Kind.BYTES),
    TRUST_SERVER_AUTH(62, Kind.NUMBER),
    TRUST_CLIENT_AUTH(63, Kind.NUMBER),
    TRUST_CODE_SIGNING(64, Kind.NUMBER),
    TRUST_EMAIL_PROTECTION(65, Kind.NUMBER),
    TRUST_IPSEC_IKE(66, Kind.NUMBER),
    TRUST_TIME_STAMPING(67, Kind.NUMBER),
    TRUST_OCSP_SIGNING(68, Kind.NUMBER),
    PROFILE_ID(69, Kind.NUMBER),
    MECHANISM_TYPE(70, Kind.MECHANISM),

    HSS_LEVELS(71, Kind.NUMBER),
    HSS_LMS_TYPE(72, Kind.NUMBER),
    HSS_LMOTS_TYPE(73, Kind.NUMBER),
    /** This and the next are arrays of unsigned longs. */
    HSS_LMS_TYPES(74, Kind.BYTES),
    HSS_LMOTS_TYPES(75, Kind.BYTES),
    /** Never stored: it is computed from the counter of the key when it is read. */
    HSS_KEYS_REMAINING(76, Kind.NUMBER),
    PARAMETER_SET(80, Kind.NUMBER),
    SEED(81, Kind.BYTES),
    ENCAPSULATE(82, Kind.FLAG),
    DECAPSULATE(83, Kind.FLAG),
    /** Vendor-defined: the ciphertext from C_EncapsulateKey, stored so that a retry of the request returns it again. */
    CIPHERTEXT(84, Kind.BYTES),
    /**
     * Vendor-defined: whether an approved service created the key. It is stored only if true; {@link Attributes#get}
     * returns false for other keys.
     */
    VENDOR_FIPS_APPROVED(85, Kind.FLAG),
    VALIDATION_TYPE(86, Kind.NUMBER),
    VALIDATION_VERSION(87, Kind.BYTES),
    VALIDATION_LEVEL(88, Kind.NUMBER),
    VALIDATION_MODULE_ID(89, Kind.BYTES),
    VALIDATION_FLAG(90, Kind.NUMBER),
    VALIDATION_AUTHORITY_TYPE(91, Kind.NUMBER),
    VALIDATION_COUNTRY(92, Kind.BYTES),
    VALIDATION_CERTIFICATE_IDENTIFIER(93, Kind.BYTES),
    VALIDATION_CERTIFICATE_URI(94, Kind.BYTES),
    VALIDATION_VENDOR_URI(95, Kind.BYTES),
    VALIDATION_PROFILE(96, Kind.BYTES),
    ALLOWED_MECHANISMS(100, Kind.MECHANISMS),
    WRAP_TEMPLATE(101, Kind.TEMPLATE),
    UNWRAP_TEMPLATE(102, Kind.TEMPLATE),
    DERIVE_TEMPLATE(103, Kind.TEMPLATE),
    ENCAPSULATE_TEMPLATE(104, Kind.TEMPLATE),
    DECAPSULATE_TEMPLATE(105, Kind.TEMPLATE),
    /** Vendor-defined: the number of the key's state. It is never stored; see {@code KeyStates#overlay}. */
    VENDOR_KEY_STATE(110, Kind.NUMBER),
    /** Vendor-defined: the token keys that a key was copied from; see {@code KeyCopies}. */
    VENDOR_COPY_OF(111, Kind.BYTES),
    /** Vendor-defined: the time of a scheduled deactivation, in milliseconds since the epoch. It is never stored. */
    VENDOR_DEACTIVATION_TIME(112, Kind.NUMBER),
    /** Vendor-defined: like the start date, in milliseconds since the epoch; see {@code KeyDates}. */
    VENDOR_START_TIME(113, Kind.NUMBER),
    /** Vendor-defined: the first millisecond after the active period. */
    VENDOR_END_TIME(114, Kind.NUMBER),
    /** Vendor-defined: the text of the key's {@link io.craton.hsm.core.limit.KeyLimits}. The token stores them apart. */
    VENDOR_USAGE_LIMITS(120, Kind.BYTES),
    /** Vendor-defined: the counts of these limits. Never stored; each read asks the token's leader. */
    VENDOR_USAGE_COUNTS(121, Kind.BYTES),

    /** Vendor-defined: the number of a version of a rotated key, from 1. Keys that were never rotated do not have it. */
    VENDOR_KEY_VERSION(140, Kind.NUMBER),
    /** Vendor-defined: see {@link StableIdentity#uidOf}. */
    VENDOR_KEY_UID(141, Kind.BYTES),
    /** Vendor-defined: see {@link StableIdentity#permanentNameOf}. */
    VENDOR_PERMANENT_NAME(142, Kind.BYTES),
    /** Vendor-defined: the key's {@link KeyTags}. */
    VENDOR_TAGS(150, Kind.BYTES),
    /** Vendor-defined: a name in UTF-8 by which grants select the object. It never changes. */
    VENDOR_OWNER(151, Kind.BYTES),
    /** Vendor-defined: the object's {@link ObjectMetadata}. */
    VENDOR_METADATA(152, Kind.BYTES),
    /** Vendor-defined: what a key is for, as free text in UTF-8. */
    VENDOR_DESCRIPTION(153, Kind.BYTES),
    /** Vendor-defined: the format of a secret, as free text in UTF-8. */
    VENDOR_CONTENT_TYPE(154, Kind.BYTES),
    /** Only in the data of version 1.0.0, until it is converted: what a data object stands for. */
    VENDOR_PLACEHOLDER(155, Kind.NUMBER),
    /** The same: the key or the type of key that it stands for. */
    VENDOR_SUBJECT(156, Kind.BYTES),
    /** Vendor-defined: a digest that recognises the value of a key when it is imported again. */
    VENDOR_IMPORT_CHECK(157, Kind.BYTES),
    /** Vendor-defined: the key's {@link AwsPolicy}. */
    VENDOR_AWS_POLICY(170, Kind.BYTES),
    /** Vendor-defined: the key's {@link AzureNote}s. */
    VENDOR_AZURE_NOTES(171, Kind.BYTES),

    /** Vendor-defined: the number of the key's {@link KeyDerivation}, if it has one. */
    VENDOR_DERIVATION(180, Kind.NUMBER),
    /** Vendor-defined: a key for HMAC that belongs to a key of another type. It is computed from the key's value. */
    VENDOR_HMAC_KEY(181, Kind.BYTES),
    /**
     * Vendor-defined: the exclusive or of an imported HMAC key and the one that the key would have otherwise. It tells
     * nothing about either.
     */
    VENDOR_HMAC_KEY_OFFSET(182, Kind.BYTES),

    /** Vendor-defined: the {@linkplain StableIdentity#uidOf UID} of the key that an alias names. */
    VENDOR_ALIAS_OF(183, Kind.BYTES);

    /**
     * The type of a value. A flag is one byte, a number is an unsigned long, bytes are opaque, and the other kinds are
     * symbolic.
     */
    public enum Kind {
        FLAG,
        NUMBER,
        BYTES,
        CLASS,
        KEY_TYPE,
        MECHANISM,
        /** Several mechanisms. */
        MECHANISMS,
        /** Attributes of other objects. */
        TEMPLATE
    }

    private static final EnumIds<AttributeType> IDS = new EnumIds<>(values(), it -> it.id);

    private final int id;
    private final Kind kind;

    AttributeType(int id, Kind kind) {
        this.id = id;
        this.kind = kind;
    }

    /** The persisted number. It never changes, and increases in the order of declaration, in which sets are written. */
    public int id() {
        return id;
    }

    /** The type with that persisted number. */
    public static Optional<AttributeType> withId(int id) {
        return IDS.find(id);
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Whether this attribute is key material in a private or secret key. Such values are never in {@link Attributes};
     * they are held as {@link io.craton.hsm.core.secret.Secret}.
     */
    public boolean isKeyMaterial() {
        return switch (this) {
            case VALUE,
                    SEED,
                    PRIVATE_EXPONENT,
                    PRIME_1,
                    PRIME_2,
                    EXPONENT_1,
                    EXPONENT_2,
                    COEFFICIENT,
                    VENDOR_HMAC_KEY -> true;
            default -> false;
        };
    }

    /** Whether the value is text that only describes a key. It has no effect, so no grant can select by it. */
    public boolean isDescriptive() {
        return this == VENDOR_TAGS
                || this == VENDOR_METADATA
                || this == VENDOR_DESCRIPTION
                || this == VENDOR_AWS_POLICY
                || this == VENDOR_AZURE_NOTES
                || this == VENDOR_CONTENT_TYPE;
    }
}
