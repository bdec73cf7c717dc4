package io.craton.hsm.crypto.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Imports keys from templates, and exports key values for callers that may read them. */
public final class KeyImporter {
    /** The faults with which approved mode refuses a kind of key. */
    private static final Set<Fault> NOT_APPROVED =
            Set.of(Fault.MECHANISM_INVALID, Fault.KEY_SIZE_RANGE, Fault.CURVE_NOT_SUPPORTED);

    private final MechanismPolicy policy;
    private final SecretMemory secrets;
    private final RsaImport rsa;
    private final EcImport ec;
    private final OctetKeyImport octetKeys;

    public KeyImporter(
            Backends backends,
            MechanismPolicy policy,
            SecretMemory secrets,
            PairwiseCheck pairCheck,
            OctetKeyImport octetKeys) {
        this.policy = policy;
        this.secrets = secrets;
        this.rsa = new RsaImport(secrets);
        this.ec = new EcImport(backends, secrets, pairCheck);
        this.octetKeys = octetKeys;
    }

    /** Approved mode takes only keys that it can use. Every key that is not generated passes through here. */
    public Outcome<KeyImport> importKey(
            ObjectClass objectClass, KeyType type, Attributes attributes, Map<AttributeType, Secret> material) {
        if (!policy.approvedOnly()) {
            return validated(objectClass, type, attributes, material);
        }
        if (type.form() == KeyType.Form.OCTETS
                || (type.isStateful() && !policy.serves(Mechanism.valueOf(type.name()), Operation.VERIFY))) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return validated(objectClass, type, attributes, material).flatMap(key -> {
            Fault refusal = refusal(type, key.facts());
            if (refusal == null) {
                return Outcome.done(key);
            }
            key.material().ifPresent(Secret::close);
            return Outcome.refused(refusal);
        });
    }

    private @Nullable Fault refusal(KeyType type, Attributes facts) {
        return switch (type.form()) {
            case RSA ->
                policy.allowsRsa(
                                RsaImport.number(facts, AttributeType.MODULUS).orElseThrow(),
                                RsaImport.number(facts, AttributeType.PUBLIC_EXPONENT)
                                        .orElseThrow())
                        ? null
                        : Fault.KEY_SIZE_RANGE;
            case EC ->
                KeyPairFactory.refusal(
                        policy,
                        Mechanism.EC_KEY_PAIR_GEN,
                        new KeyPairParameters.Ec(
                                facts.bytes(AttributeType.EC_PARAMS).orElseThrow()));
            case SECRET ->
                KeyPairFactory.refusal(
                        policy,
                        type,
                        facts.number(AttributeType.VALUE_LEN).orElseThrow().intValue());
            case OCTETS, STATEFUL -> null;
        };
    }

    private Outcome<KeyImport> validated(
            ObjectClass objectClass, KeyType type, Attributes attributes, Map<AttributeType, Secret> material) {
        return switch (objectClass) {
            case PUBLIC_KEY ->
                switch (type.form()) {
                    case RSA -> rsa.importPublic(attributes);
                    case EC -> ec.importPublic(attributes);
                    case OCTETS -> octetKeys.importPublic(type, attributes);
                    case STATEFUL -> StatefulKeyFactory.importPublic(type, attributes);
                    case SECRET -> Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
                };
            case PRIVATE_KEY ->
                switch (type.form()) {
                    case RSA -> rsa.importPrivate(attributes, material);
                    case EC -> ec.importPrivate(attributes, material);
                    case OCTETS -> octetKeys.importPrivate(type, attributes, material);
                    case STATEFUL, SECRET -> Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
                };
            case SECRET_KEY ->
                type.isSecret()
                        ? importSecret(type, attributes, material)
                        : Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
            case DATA, CERTIFICATE, DOMAIN_PARAMETERS, TRUST, PROFILE, MECHANISM, VALIDATION ->
                Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        };
    }

    private Outcome<KeyImport> importSecret(KeyType type, Attributes attributes, Map<AttributeType, Secret> material) {
        Secret value = material.get(AttributeType.VALUE);
        if (value == null) {
            return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
        }
        if (!type.hasSecretKeysOf(value.length())) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        if (attributes.number(AttributeType.VALUE_LEN).stream().anyMatch(length -> length != value.length())) {
            return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        }
        Attributes facts = Attributes.builder()
                .put(AttributeType.VALUE_LEN, value.length())
                .build();
        return value.withBytes(bytes -> secrets.hold(bytes.clone()))
                .map(held -> new KeyImport(facts, Optional.of(held)));
    }

    /**
     * Imports the components of a PKCS#8 key through the same validation as those of a template. The caller specifies
     * the key type; the encoding specifies the curve or parameter set.
     */
    public Outcome<KeyImport> importPkcs8(KeyType type, Secret pkcs8) {
        return pkcs8.withBytes(encoded -> {
            try (Template key = KeyTemplates.privateKey("PRIVATE KEY", encoded, secrets)) {
                Attributes given = key.attributes();
                Outcome<KeyImport> imported = given.keyType().equals(Optional.of(type))
                        ? importKey(ObjectClass.PRIVATE_KEY, type, given, key.keyMaterial())
                                .flatMap(it -> confirmed(type, given, it))
                        : Outcome.refused(Fault.WRAPPED_KEY_INVALID);
                // Approved mode unwraps only authenticated ciphertexts, so naming the reason gives no oracle.
                boolean notApproved = policy.approvedOnly()
                        && imported instanceof Outcome.Refused<KeyImport>(Fault fault, var _)
                        && NOT_APPROVED.contains(fault);
                return imported.isDone() || notApproved ? imported : Outcome.refused(Fault.WRAPPED_KEY_INVALID);
            } catch (Der.MalformedException e) {
                return Outcome.refused(Fault.WRAPPED_KEY_INVALID);
            } catch (SecretMemoryException e) {
                return Outcome.refused(Fault.DEVICE_MEMORY);
            }
        });
    }

    /** Compares the public key of the encoding with the computed one. A refusal closes the material. */
    private static Outcome<KeyImport> confirmed(KeyType type, Attributes given, KeyImport key) {
        Optional<Octets> claimed = given.bytes(AttributeType.PUBLIC_KEY_INFO);
        if (claimed.isPresent() && !claimed.equals(key.facts().bytes(AttributeType.PUBLIC_KEY_INFO))) {
            key.material().ifPresent(Secret::close);
            return Outcome.refused(Fault.WRAPPED_KEY_INVALID);
        }
        return Outcome.done(given.parameterSet(type).map(key::with).orElse(key));
    }

    public Outcome<Secret> export(KeyType type, Secret material, AttributeType which) {
        return switch (type.form()) {
            case SECRET ->
                which == AttributeType.VALUE
                        ? material.withBytes(bytes -> secrets.hold(bytes.clone()))
                        : Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID);
            case RSA ->
                rsaField(which)
                        .map(field -> read(material, pkcs8 -> RsaEncoding.field(pkcs8, field)))
                        .orElseGet(() -> Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID));
            case EC ->
                which == AttributeType.VALUE
                        ? read(material, pkcs8 -> EcCurve.ofPkcs8(pkcs8).scalar(pkcs8))
                        : Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID);
            case OCTETS -> octetKeys.export(material, which);
            case STATEFUL -> Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID);
        };
    }

    private interface FieldReader {
        byte[] read(byte[] pkcs8) throws Der.MalformedException;
    }

    private Outcome<Secret> read(Secret material, FieldReader reader) {
        return material.withBytes(pkcs8 -> {
            try {
                return secrets.hold(reader.read(pkcs8));
            } catch (Der.MalformedException e) {
                throw new IllegalArgumentException("the key material does not match the key type", e);
            }
        });
    }

    private static Optional<RsaEncoding.Field> rsaField(AttributeType which) {
        return switch (which) {
            case PRIVATE_EXPONENT -> Optional.of(RsaEncoding.Field.PRIVATE_EXPONENT);
            case PRIME_1 -> Optional.of(RsaEncoding.Field.PRIME_1);
            case PRIME_2 -> Optional.of(RsaEncoding.Field.PRIME_2);
            case EXPONENT_1 -> Optional.of(RsaEncoding.Field.EXPONENT_1);
            case EXPONENT_2 -> Optional.of(RsaEncoding.Field.EXPONENT_2);
            case COEFFICIENT -> Optional.of(RsaEncoding.Field.COEFFICIENT);
            default -> Optional.empty();
        };
    }
}
