package io.craton.hsm.crypto.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.OctetKeyEncoding;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Imports keys from templates, and exports key values for callers that may read them. */
public final class KeyImporter {
    private final SecretMemory secrets;
    private final RsaImport rsa;
    private final EcImport ec;
    private final OctetKeyImport octetKeys;

    public KeyImporter(Backends backends, SecretMemory secrets, PairwiseCheck pairCheck, OctetKeyImport octetKeys) {
        this.secrets = secrets;
        this.rsa = new RsaImport(secrets);
        this.ec = new EcImport(backends, secrets, pairCheck);
        this.octetKeys = octetKeys;
    }

    public Outcome<KeyImport> importKey(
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
        if (!KeyPairFactory.isSize(type, value.length())) {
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

    /** Imports the components of a PKCS#8 key through the same validation as those of a template. */
    public Outcome<KeyImport> importPkcs8(KeyType type, Secret pkcs8) {
        return type == KeyType.RSA || type == KeyType.EC ? importNumbers(type, pkcs8) : importOctets(type, pkcs8);
    }

    /** The template specifies the key type; the encoding specifies the parameter set. */
    private Outcome<KeyImport> importOctets(KeyType type, Secret pkcs8) {
        return pkcs8.withBytes(encoded -> {
            try (OctetKeyEncoding.Parts parts = OctetKeyEncoding.parse(encoded)) {
                ParameterSet set = parts.set();
                Outcome<KeyImport> imported = set.keyType() == type
                        ? octetKeys.importParts(parts)
                        : Outcome.refused(Fault.WRAPPED_KEY_INVALID);
                return imported.isDone()
                        ? imported.map(key -> key.with(set))
                        : Outcome.refused(Fault.WRAPPED_KEY_INVALID);
            } catch (Der.MalformedException e) {
                return Outcome.refused(Fault.WRAPPED_KEY_INVALID);
            }
        });
    }

    private Outcome<KeyImport> importNumbers(KeyType type, Secret pkcs8) {
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        try {
            Attributes.Builder facts = Attributes.builder();
            byte[] encoded = pkcs8.withBytes(byte[]::clone);
            try {
                if (type == KeyType.EC) {
                    EcCurve curve = EcCurve.ofPkcs8(encoded);
                    facts.put(AttributeType.EC_PARAMS, curve.name().ecParams());
                    material.put(AttributeType.VALUE, secrets.take(curve.scalar(encoded)));
                } else {
                    facts.put(AttributeType.MODULUS, octets(encoded, RsaEncoding.Field.MODULUS))
                            .put(AttributeType.PUBLIC_EXPONENT, octets(encoded, RsaEncoding.Field.PUBLIC_EXPONENT));
                    for (AttributeType number :
                            List.of(AttributeType.PRIVATE_EXPONENT, AttributeType.PRIME_1, AttributeType.PRIME_2)) {
                        RsaEncoding.Field field = rsaField(number).orElseThrow();
                        material.put(number, secrets.take(RsaEncoding.field(encoded, field)));
                    }
                }
            } finally {
                Secrets.wipe(encoded);
            }
            Outcome<KeyImport> imported = importKey(ObjectClass.PRIVATE_KEY, type, facts.build(), material);
            return imported.isDone() ? imported : Outcome.refused(Fault.WRAPPED_KEY_INVALID);
        } catch (Der.MalformedException e) {
            return Outcome.refused(Fault.WRAPPED_KEY_INVALID);
        } finally {
            material.values().forEach(Secret::close);
        }
    }

    private static Octets octets(byte[] pkcs8, RsaEncoding.Field field) throws Der.MalformedException {
        return Octets.wrap(RsaEncoding.field(pkcs8, field));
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
