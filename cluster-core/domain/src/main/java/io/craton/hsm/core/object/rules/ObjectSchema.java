package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.AttributeRule.Change.FREE;
import static io.craton.hsm.core.object.rules.AttributeRule.Change.IN_COPY;
import static io.craton.hsm.core.object.rules.AttributeRule.Change.IN_COPY_TO_TRUE;
import static io.craton.hsm.core.object.rules.AttributeRule.Change.NEVER;
import static io.craton.hsm.core.object.rules.AttributeRule.Change.TO_FALSE;
import static io.craton.hsm.core.object.rules.AttributeRule.Change.TO_NOTHING;
import static io.craton.hsm.core.object.rules.AttributeRule.Change.TO_TRUE;
import static io.craton.hsm.core.object.rules.AttributeRule.Presence.FORBIDDEN;
import static io.craton.hsm.core.object.rules.AttributeRule.Presence.OPTIONAL;
import static io.craton.hsm.core.object.rules.AttributeRule.Presence.REQUIRED;
import static io.craton.hsm.core.object.rules.AttributeRule.byToken;
import static io.craton.hsm.core.object.rules.AttributeRule.fixed;
import static io.craton.hsm.core.object.rules.AttributeRule.optional;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The attribute tables of the standard: for each kind of object (a class, and for keys a key type) every attribute it can have, with its
 * {@link AttributeRule}.
 */
public final class ObjectSchema {
    private static final AttributeValue YES = AttributeValue.of(true);
    private static final AttributeValue NO = AttributeValue.of(false);
    private static final AttributeValue EMPTY = AttributeValue.of(Octets.EMPTY);
    private static final AttributeValue ZERO = AttributeValue.of(0);

    /** The default is 65537 (PKCS#11 3.2, section 6.1.4). */
    private static final AttributeValue DEFAULT_EXPONENT = AttributeValue.of(Octets.ofHex("010001"));

    /** If a key type has only one parameter set, a template need not name it. */
    private static final AttributeRule ONLY_SET = optional(NEVER, AttributeValue.of(1));

    private static final Map<ObjectClass, ObjectSchema> WITHOUT_KEY_TYPE = new EnumMap<>(ObjectClass.class);
    private static final Map<ObjectClass, Map<KeyType, ObjectSchema>> OF_KEYS = new EnumMap<>(ObjectClass.class);

    private static final ObjectSchema ATTRIBUTE_CERTIFICATE = attributeCertificate();

    static {
        WITHOUT_KEY_TYPE.put(ObjectClass.DATA, data());
        WITHOUT_KEY_TYPE.put(ObjectClass.CERTIFICATE, publicKeyCertificate());
        WITHOUT_KEY_TYPE.put(ObjectClass.TRUST, trust());
        WITHOUT_KEY_TYPE.put(ObjectClass.PROFILE, builtIn(ObjectClass.PROFILE, AttributeType.PROFILE_ID));
        WITHOUT_KEY_TYPE.put(ObjectClass.MECHANISM, builtIn(ObjectClass.MECHANISM, AttributeType.MECHANISM_TYPE));
        WITHOUT_KEY_TYPE.put(
                ObjectClass.VALIDATION,
                builtIn(
                        ObjectClass.VALIDATION,
                        EnumSet.range(AttributeType.VALIDATION_TYPE, AttributeType.VALIDATION_PROFILE)
                                .toArray(AttributeType[]::new)));
        OF_KEYS.put(
                ObjectClass.DOMAIN_PARAMETERS,
                Map.of(
                        KeyType.EC,
                        domainParameters(),
                        KeyType.EC_EDWARDS,
                        domainParameters(),
                        KeyType.EC_MONTGOMERY,
                        domainParameters()));
        OF_KEYS.put(
                ObjectClass.PUBLIC_KEY,
                Map.of(
                        KeyType.RSA,
                        rsaPublicKey(),
                        KeyType.EC,
                        ecPublicKey(),
                        KeyType.EC_EDWARDS,
                        ecPublicKey(),
                        KeyType.EC_MONTGOMERY,
                        ecPublicKey(),
                        KeyType.ML_KEM,
                        setPublicKey().with(AttributeType.ENCAPSULATE, optional(FREE, YES)),
                        KeyType.ML_DSA,
                        setPublicKey(AttributeType.VERIFY),
                        KeyType.SLH_DSA,
                        setPublicKey(AttributeType.VERIFY),
                        KeyType.CRATON_XWING,
                        setPublicKey()
                                .with(AttributeType.PARAMETER_SET, ONLY_SET)
                                .with(AttributeType.ENCAPSULATE, optional(FREE, YES))));
        OF_KEYS.put(
                ObjectClass.PRIVATE_KEY,
                Map.of(
                        KeyType.RSA,
                        rsaPrivateKey(),
                        KeyType.EC,
                        ecPrivateKey(),
                        KeyType.EC_EDWARDS,
                        ecPrivateKey(),
                        KeyType.EC_MONTGOMERY,
                        montgomeryPrivateKey(),
                        KeyType.ML_KEM,
                        seededPrivateKey().with(AttributeType.DECAPSULATE, optional(FREE, YES)),
                        KeyType.ML_DSA,
                        seededPrivateKey(AttributeType.SIGN),
                        KeyType.SLH_DSA,
                        setPrivateKey(AttributeType.SIGN).with(AttributeType.VALUE, fixed(REQUIRED, FORBIDDEN)),
                        KeyType.CRATON_XWING,
                        setPrivateKey()
                                .with(AttributeType.PARAMETER_SET, ONLY_SET)
                                .with(AttributeType.VALUE, fixed(REQUIRED, FORBIDDEN))
                                .with(AttributeType.DECAPSULATE, optional(FREE, YES))));
        OF_KEYS.put(ObjectClass.SECRET_KEY, secretKeys());
        for (KeyType type : List.of(KeyType.HSS, KeyType.XMSS, KeyType.XMSSMT)) {
            addKey(type, type == KeyType.HSS ? hssPublicKey() : setPublicKey(AttributeType.VERIFY));
            addKey(type, statefulPrivateKey(type));
        }
        for (ObjectClass objectClass : List.of(ObjectClass.PRIVATE_KEY, ObjectClass.SECRET_KEY)) {
            OF_KEYS.getOrDefault(objectClass, Map.of()).forEach(ObjectSchema::addSubkeys);
        }
    }

    private final ObjectClass objectClass;
    private final EnumMap<AttributeType, AttributeRule> rules = new EnumMap<>(AttributeType.class);
    private final Set<AttributeType> defaultUsages;

    private ObjectSchema(ObjectClass objectClass, AttributeType... defaultUsages) {
        this.objectClass = objectClass;
        this.defaultUsages = EnumSet.noneOf(AttributeType.class);
        Collections.addAll(this.defaultUsages, defaultUsages);
    }

    private static void addKey(KeyType type, ObjectSchema schema) {
        Map<KeyType, ObjectSchema> ofClass = new EnumMap<>(OF_KEYS.getOrDefault(schema.objectClass, Map.of()));
        ofClass.put(type, schema);
        OF_KEYS.put(schema.objectClass, ofClass);
    }

    private static void addSubkeys(KeyType type, ObjectSchema schema) {
        if (type.hasHmacKey()) {
            schema.with(
                    fixed(OPTIONAL, FORBIDDEN), AttributeType.VENDOR_HMAC_KEY, AttributeType.VENDOR_HMAC_KEY_OFFSET);
        }
        if (KeyDerivation.CONTEXT.suits(type)) {
            schema.with(AttributeType.VENDOR_DERIVATION, optional(NEVER));
        }
    }

    /** The table for the class and key type; empty where there is no such object, such as a secret key of type RSA. */
    static Optional<ObjectSchema> of(ObjectClass objectClass, @Nullable KeyType keyType) {
        if (!objectClass.hasKeyType()) {
            return Optional.ofNullable(WITHOUT_KEY_TYPE.get(objectClass));
        }
        Map<KeyType, ObjectSchema> ofClass = OF_KEYS.get(objectClass);
        return keyType == null || ofClass == null ? Optional.empty() : Optional.ofNullable(ofClass.get(keyType));
    }

    /** The table for an object of which these attributes are given; empty where there is no such object, or its class is not named. */
    static Optional<ObjectSchema> find(Attributes given) {
        boolean isAttributeCertificate = given.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE))
                && given.number(AttributeType.CERTIFICATE_TYPE).equals(Optional.of(ValueRules.X_509_ATTR_CERT));
        return isAttributeCertificate
                ? Optional.of(ATTRIBUTE_CERTIFICATE)
                : given.objectClass()
                        .flatMap(objectClass -> of(objectClass, given.keyType().orElse(null)));
    }

    /**
     * The table for an object that exists.
     *
     * @throws IllegalArgumentException if these are not the attributes of an object
     */
    public static ObjectSchema of(Attributes object) {
        return find(object)
                .orElseThrow(() -> new IllegalArgumentException("not the attributes of an object: " + object));
    }

    ObjectClass objectClass() {
        return objectClass;
    }

    Map<AttributeType, AttributeRule> rules() {
        return Collections.unmodifiableMap(rules);
    }

    public Optional<AttributeRule> rule(AttributeType type) {
        return Optional.ofNullable(rules.get(type));
    }

    boolean has(AttributeType type) {
        return rules.containsKey(type);
    }

    /** Whether the value of the attribute is key material in an object of this kind (footnote 7). */
    boolean isKeyMaterial(AttributeType type) {
        return objectClass.holdsKeyMaterial() && type.isKeyMaterial() && has(type);
    }

    /** The default usages of this kind of key, for templates that enable none of them. */
    Set<AttributeType> defaultUsages() {
        return Collections.unmodifiableSet(defaultUsages);
    }

    private ObjectSchema with(AttributeType type, AttributeRule rule) {
        rules.put(type, rule);
        return this;
    }

    private ObjectSchema with(AttributeRule rule, AttributeType... types) {
        for (AttributeType type : types) {
            rules.put(type, rule);
        }
        return this;
    }

    /** Section 4.4. Private and secret keys are private unless the template says otherwise. */
    private ObjectSchema storage() {
        AttributeValue isPrivate = AttributeValue.of(objectClass.holdsKeyMaterial());
        return with(AttributeType.CLASS, fixed(REQUIRED, OPTIONAL))
                .with(AttributeType.TOKEN, optional(IN_COPY, NO))
                .with(AttributeType.PRIVATE, optional(IN_COPY_TO_TRUE, isPrivate))
                .with(AttributeType.LABEL, optional(FREE, EMPTY))
                .with(AttributeType.MODIFIABLE, optional(IN_COPY, YES))
                .with(AttributeType.COPYABLE, optional(TO_FALSE, YES))
                .with(AttributeType.DESTROYABLE, optional(IN_COPY, YES))
                .with(AttributeType.UNIQUE_ID, byToken());
    }

    /** What keys, data and certificates need as the objects of a key management protocol. */
    private ObjectSchema managed() {
        return storage()
                .with(optional(FREE), AttributeType.VENDOR_START_TIME, AttributeType.VENDOR_END_TIME)
                .with(AttributeType.VENDOR_OWNER, optional(NEVER))
                .with(AttributeType.VENDOR_METADATA, optional(AttributeRule.Change.NEXT_REVISION));
    }

    /** Section 4.5, and the restrictions of a secret. Without them, its value can be read. */
    private static ObjectSchema data() {
        return new ObjectSchema(ObjectClass.DATA)
                .managed()
                .with(optional(NEVER, EMPTY), AttributeType.APPLICATION, AttributeType.OBJECT_ID, AttributeType.VALUE)
                .with(AttributeType.SENSITIVE, optional(TO_TRUE))
                .with(AttributeType.EXTRACTABLE, optional(TO_FALSE))
                .with(AttributeType.DERIVE, optional(NEVER))
                .with(optional(NEVER), AttributeType.VENDOR_KEY_UID, AttributeType.VENDOR_PERMANENT_NAME)
                .with(
                        optional(FREE),
                        AttributeType.VENDOR_TAGS,
                        AttributeType.VENDOR_DESCRIPTION,
                        AttributeType.VENDOR_CONTENT_TYPE)
                .with(AttributeType.VENDOR_AWS_POLICY, optional(NEVER))
                .with(byToken(), AttributeType.VENDOR_KEY_VERSION, AttributeType.VENDOR_ALIAS_OF);
    }

    /** Section 4.6.2. */
    private static ObjectSchema certificate() {
        return new ObjectSchema(ObjectClass.CERTIFICATE)
                .managed()
                .with(AttributeType.CERTIFICATE_TYPE, fixed(REQUIRED, FORBIDDEN))
                .with(
                        optional(NEVER, EMPTY),
                        AttributeType.PUBLIC_KEY_INFO,
                        AttributeType.START_DATE,
                        AttributeType.END_DATE)
                .with(AttributeType.SERIAL_NUMBER, optional(FREE, EMPTY))
                .with(AttributeType.CERTIFICATE_CATEGORY, optional(NEVER, ZERO))
                .with(AttributeType.CHECK_VALUE, optional(TO_NOTHING))
                .with(AttributeType.TRUSTED, optional(FREE, NO));
    }

    /** Section 4.6.3: only the label, id, issuer and serial number can change after creation. */
    private static ObjectSchema publicKeyCertificate() {
        return certificate()
                .with(AttributeType.SUBJECT, fixed(REQUIRED, FORBIDDEN))
                .with(
                        optional(NEVER, EMPTY),
                        AttributeType.VALUE,
                        AttributeType.URL,
                        AttributeType.HASH_OF_SUBJECT_PUBLIC_KEY,
                        AttributeType.HASH_OF_ISSUER_PUBLIC_KEY)
                .with(optional(FREE, EMPTY), AttributeType.ID, AttributeType.ISSUER)
                .with(AttributeType.JAVA_MIDP_SECURITY_DOMAIN, optional(NEVER, ZERO))
                .with(AttributeType.NAME_HASH_ALGORITHM, optional(NEVER));
    }

    /** Section 4.6.5. */
    private static ObjectSchema attributeCertificate() {
        return certificate()
                .with(fixed(REQUIRED, FORBIDDEN), AttributeType.OWNER, AttributeType.VALUE)
                .with(optional(FREE, EMPTY), AttributeType.AC_ISSUER, AttributeType.ATTR_TYPES);
    }

    /** The trust settings and the hash that identifies the certificate can change. */
    private static ObjectSchema trust() {
        return new ObjectSchema(ObjectClass.TRUST)
                .storage()
                .with(fixed(REQUIRED, FORBIDDEN), AttributeType.ISSUER, AttributeType.SERIAL_NUMBER)
                .with(AttributeType.HASH_OF_CERTIFICATE, optional(FREE, EMPTY))
                .with(AttributeType.NAME_HASH_ALGORITHM, optional(FREE))
                .with(
                        optional(FREE, AttributeValue.of(CertificateTrust.UNKNOWN)),
                        CertificateTrust.USES.toArray(AttributeType[]::new));
    }

    /** Section 4.12. */
    private static ObjectSchema domainParameters() {
        return new ObjectSchema(ObjectClass.DOMAIN_PARAMETERS)
                .storage()
                .with(fixed(REQUIRED, FORBIDDEN), AttributeType.KEY_TYPE, AttributeType.EC_PARAMS)
                .with(AttributeType.LOCAL, byToken());
    }

    /** Sections 4.13 to 4.15: built-in objects, which callers cannot create. */
    private static ObjectSchema builtIn(ObjectClass objectClass, AttributeType... about) {
        ObjectSchema schema = new ObjectSchema(objectClass).storage();
        return schema.with(byToken(), schema.rules.keySet().toArray(AttributeType[]::new))
                .with(byToken(), about);
    }

    /** Section 4.8. */
    private ObjectSchema key() {
        return managed()
                .with(AttributeType.KEY_TYPE, fixed(REQUIRED, OPTIONAL))
                .with(optional(FREE, EMPTY), AttributeType.ID, AttributeType.START_DATE, AttributeType.END_DATE)
                .with(
                        byToken(),
                        AttributeType.VENDOR_KEY_STATE,
                        AttributeType.VENDOR_COPY_OF,
                        AttributeType.VENDOR_DEACTIVATION_TIME)
                .with(optional(NEVER), AttributeType.VENDOR_KEY_UID, AttributeType.VENDOR_PERMANENT_NAME)
                .with(AttributeType.VENDOR_KEY_VERSION, byToken())
                .with(optional(FREE), AttributeType.VENDOR_TAGS, AttributeType.VENDOR_DESCRIPTION)
                .with(optional(NEVER), AttributeType.VENDOR_IMPORT_CHECK, AttributeType.VENDOR_AWS_POLICY)
                .with(AttributeType.DERIVE, optional(FREE, NO))
                .with(AttributeType.ALLOWED_MECHANISMS, optional(NEVER))
                .with(AttributeType.VENDOR_USAGE_LIMITS, optional(AttributeRule.Change.TIGHTER))
                .with(AttributeType.VENDOR_USAGE_COUNTS, byToken())
                .with(
                        byToken(),
                        AttributeType.LOCAL,
                        AttributeType.KEY_GEN_MECHANISM,
                        AttributeType.VENDOR_FIPS_APPROVED);
    }

    /** Section 4.9. */
    private static ObjectSchema publicKey(AttributeType... defaultUsages) {
        return new ObjectSchema(ObjectClass.PUBLIC_KEY, defaultUsages)
                .key()
                .with(AttributeType.SUBJECT, optional(FREE, EMPTY))
                .with(
                        optional(FREE),
                        AttributeType.ENCRYPT,
                        AttributeType.VERIFY,
                        AttributeType.VERIFY_RECOVER,
                        AttributeType.WRAP,
                        AttributeType.ENCAPSULATE)
                .with(optional(NEVER), AttributeType.WRAP_TEMPLATE, AttributeType.ENCAPSULATE_TEMPLATE)
                .with(AttributeType.TRUSTED, optional(FREE, NO))
                .with(AttributeType.PUBLIC_KEY_INFO, fixed(OPTIONAL, FORBIDDEN));
    }

    /** What private and secret keys share: sections 4.10 and 4.11. */
    private ObjectSchema keyMaterial() {
        return key().with(AttributeType.SENSITIVE, optional(TO_TRUE, YES))
                .with(AttributeType.VENDOR_AZURE_NOTES, optional(NEVER))
                .with(AttributeType.EXTRACTABLE, optional(TO_FALSE, NO))
                .with(AttributeType.WRAP_WITH_TRUSTED, optional(TO_TRUE, NO))
                .with(optional(NEVER), AttributeType.UNWRAP_TEMPLATE, AttributeType.DERIVE_TEMPLATE)
                .with(byToken(), AttributeType.ALWAYS_SENSITIVE, AttributeType.NEVER_EXTRACTABLE);
    }

    /** Section 4.10. */
    private static ObjectSchema privateKey(AttributeType... defaultUsages) {
        return new ObjectSchema(ObjectClass.PRIVATE_KEY, defaultUsages)
                .keyMaterial()
                .with(AttributeType.SUBJECT, optional(FREE, EMPTY))
                .with(
                        optional(FREE),
                        AttributeType.DECRYPT,
                        AttributeType.SIGN,
                        AttributeType.SIGN_RECOVER,
                        AttributeType.UNWRAP,
                        AttributeType.DECAPSULATE)
                .with(AttributeType.VENDOR_CONTENT_TYPE, optional(FREE))
                .with(AttributeType.DECAPSULATE_TEMPLATE, optional(NEVER))
                .with(AttributeType.ALWAYS_AUTHENTICATE, optional(NEVER, NO))
                .with(AttributeType.PUBLIC_KEY_INFO, fixed(OPTIONAL, FORBIDDEN));
    }

    /**
     * Secret keys default to signing and verifying unless their type has another purpose. This covers generic secrets
     * and HMAC keys (section 6.22).
     */
    private static Map<KeyType, ObjectSchema> secretKeys() {
        Map<KeyType, ObjectSchema> schemas = new EnumMap<>(KeyType.class);
        for (KeyType type : KeyType.values()) {
            if (type.isSecret()) {
                schemas.put(type, secretKey(AttributeType.SIGN, AttributeType.VERIFY));
            }
        }
        schemas.put(KeyType.AES, secretKey(AttributeType.ENCRYPT, AttributeType.DECRYPT));
        schemas.put(KeyType.CHACHA20, secretKey(AttributeType.ENCRYPT, AttributeType.DECRYPT));
        schemas.put(KeyType.HKDF, secretKey());
        return schemas;
    }

    /** Sections 4.11, 6.8 (generic) and 6.10.2 (AES). */
    private static ObjectSchema secretKey(AttributeType... defaultUsages) {
        return new ObjectSchema(ObjectClass.SECRET_KEY, defaultUsages)
                .keyMaterial()
                .with(
                        optional(FREE),
                        AttributeType.ENCRYPT,
                        AttributeType.DECRYPT,
                        AttributeType.SIGN,
                        AttributeType.VERIFY,
                        AttributeType.WRAP,
                        AttributeType.UNWRAP)
                .with(AttributeType.WRAP_TEMPLATE, optional(NEVER))
                .with(AttributeType.CHECK_VALUE, optional(TO_NOTHING))
                .with(AttributeType.TRUSTED, optional(FREE, NO))
                .with(AttributeType.VALUE, fixed(REQUIRED, FORBIDDEN))
                .with(AttributeType.VALUE_LEN, fixed(FORBIDDEN, REQUIRED))
                .with(AttributeType.CIPHERTEXT, byToken());
    }

    /** Section 6.1.2. */
    private static ObjectSchema rsaPublicKey() {
        return publicKey(AttributeType.VERIFY, AttributeType.ENCRYPT)
                .with(AttributeType.MODULUS, fixed(REQUIRED, FORBIDDEN))
                .with(AttributeType.MODULUS_BITS, fixed(FORBIDDEN, REQUIRED))
                .with(AttributeType.PUBLIC_EXPONENT, new AttributeRule(REQUIRED, OPTIONAL, NEVER, DEFAULT_EXPONENT));
    }

    /** Section 6.1.3. */
    private static ObjectSchema rsaPrivateKey() {
        return privateKey(AttributeType.SIGN, AttributeType.DECRYPT)
                .with(
                        fixed(REQUIRED, FORBIDDEN),
                        AttributeType.MODULUS,
                        AttributeType.PUBLIC_EXPONENT,
                        AttributeType.PRIVATE_EXPONENT)
                .with(
                        fixed(OPTIONAL, FORBIDDEN),
                        AttributeType.PRIME_1,
                        AttributeType.PRIME_2,
                        AttributeType.EXPONENT_1,
                        AttributeType.EXPONENT_2,
                        AttributeType.COEFFICIENT);
    }

    /** Sections 6.3.3, 6.3.5 and 6.3.7. */
    private static ObjectSchema ecPublicKey() {
        return publicKey(AttributeType.VERIFY)
                .with(AttributeType.EC_PARAMS, fixed(REQUIRED, REQUIRED))
                .with(AttributeType.EC_POINT, fixed(REQUIRED, FORBIDDEN));
    }

    /** Sections 6.3.4 and 6.3.6. */
    private static ObjectSchema ecPrivateKey() {
        return privateKey(AttributeType.SIGN)
                .with(fixed(REQUIRED, FORBIDDEN), AttributeType.EC_PARAMS, AttributeType.VALUE);
    }

    /** Section 6.3.8. These keys can only derive. */
    private static ObjectSchema montgomeryPrivateKey() {
        return privateKey()
                .with(fixed(REQUIRED, FORBIDDEN), AttributeType.EC_PARAMS, AttributeType.VALUE)
                .with(AttributeType.DERIVE, optional(FREE, YES));
    }

    /** Sections 6.67.2, 6.68.2 and 6.69.2. */
    private static ObjectSchema setPublicKey(AttributeType... defaultUsages) {
        return publicKey(defaultUsages)
                .with(AttributeType.PARAMETER_SET, fixed(REQUIRED, REQUIRED))
                .with(AttributeType.VALUE, fixed(REQUIRED, FORBIDDEN));
    }

    private static ObjectSchema setPrivateKey(AttributeType... defaultUsages) {
        return privateKey(defaultUsages).with(AttributeType.PARAMETER_SET, fixed(REQUIRED, FORBIDDEN));
    }

    /** Section 6.65.2. */
    private static ObjectSchema hssPublicKey() {
        return publicKey(AttributeType.VERIFY)
                .with(byToken(), AttributeType.HSS_LEVELS, AttributeType.HSS_LMS_TYPE, AttributeType.HSS_LMOTS_TYPE)
                .with(AttributeType.VALUE, fixed(REQUIRED, FORBIDDEN));
    }

    /** Sections 6.65.3, 6.66.4 and 6.66.5. {@link StatefulKeyRules} has further restrictions. */
    private static ObjectSchema statefulPrivateKey(KeyType type) {
        ObjectSchema key = privateKey(AttributeType.SIGN)
                .with(AttributeType.COPYABLE, optional(TO_FALSE, NO))
                .with(AttributeType.VALUE, fixed(REQUIRED, FORBIDDEN))
                .with(AttributeType.HSS_KEYS_REMAINING, byToken());
        return type == KeyType.HSS
                ? key.with(
                        fixed(REQUIRED, REQUIRED),
                        AttributeType.HSS_LEVELS,
                        AttributeType.HSS_LMS_TYPES,
                        AttributeType.HSS_LMOTS_TYPES)
                : key.with(AttributeType.PARAMETER_SET, fixed(REQUIRED, FORBIDDEN));
    }

    /** Sections 6.67.3 and 6.68.3: a seed or a value, or both. */
    private static ObjectSchema seededPrivateKey(AttributeType... defaultUsages) {
        return setPrivateKey(defaultUsages).with(fixed(OPTIONAL, FORBIDDEN), AttributeType.VALUE, AttributeType.SEED);
    }
}
