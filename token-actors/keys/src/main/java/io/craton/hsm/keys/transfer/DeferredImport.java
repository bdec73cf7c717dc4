package io.craton.hsm.keys.transfer;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.aws.AwsKeyInfo;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.aws.SameMaterial;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.CreationBasis;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.repeat.RepeatRefusal;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.exchange.SessionKeys;
import io.craton.hsm.keys.lifecycle.WrappedImport;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.use.KeyEstablishment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Gives a value to a key that was {@linkplain io.craton.hsm.keys.lifecycle.NamedKeys#announce announced}, as in AWS KMS.
 * Methods block, throw a {@link Refusal}, and can be repeated after an unknown outcome.
 */
public record DeferredImport(KeyService keys, String name) {
    /** Leaves room for the suffixes of the wrapping keys. */
    public static final int MAX_NAME_BYTES = 200;

    private static final KeyChange END_OF_WRAPPING_KEY =
            new KeyChange.ScheduleDeletion(Duration.ofDays(1).toMillis(), false);

    /** Whether {@link #complete} or {@link #stage} was refused because the key is no longer as the caller has read it. */
    public static boolean isOvertaken(Refusal refusal) {
        return refusal.is(KeyRefusal.NO_SUCH_KEY) || refusal.is(AwsRefusal.OVERTAKEN);
    }

    /** A key that can only unwrap with the mechanism. It is destroyed a day after the last call. */
    public Key wrappingKey(Mechanism mechanism, int bits) {
        Optional<Key> known = findWrappingKey(mechanism, bits);
        if (known.isPresent()) {
            return kept(known.get());
        }
        KeyCreation creation = KeyCreation.DEFAULT.followedBy(List.of(END_OF_WRAPPING_KEY));
        try {
            return new TransportKeys(keys)
                    .generate(wrappingLabel(mechanism, bits), bits, restrictions(mechanism), creation);
        } catch (Refusal refusal) {
            if (!refusal.is(KeyRefusal.NAME_TAKEN)) {
                throw refusal;
            }
            // A simultaneous request may have generated it.
            String label = wrappingLabel(mechanism, bits);
            Key holder = keys.lookUp(KeySelector.name(label)).orElseThrow(() -> refusal);
            return kept(
                    asWrappingKey(Optional.of(holder), mechanism, bits).orElseThrow(() -> TransportKeys.notOwn(label)));
        }
    }

    private Key kept(Key wrappingKey) {
        try {
            return keys.changed(KeyTarget.of(wrappingKey), END_OF_WRAPPING_KEY);
        } catch (Refusal refusal) {
            if (!refusal.is(RepeatRefusal.SEVERAL_CHANGES)) {
                throw refusal;
            }
            // An earlier attempt of this request has generated it, and scheduled its end.
            return keys.find(wrappingKey.selected());
        }
    }

    /** Empty if there was no such {@link #wrappingKey}, or if it has been destroyed. */
    public Optional<Key> findWrappingKey(Mechanism mechanism, int bits) {
        return asWrappingKey(
                keys.operations().lookUp(KeySelector.name(wrappingLabel(mechanism, bits))), mechanism, bits);
    }

    /** Any other key with the name could decrypt the material, or have a known value. */
    private Optional<Key> asWrappingKey(Optional<Key> named, Mechanism mechanism, int bits) {
        Attributes wanted = TransportKeys.privateKey(wrappingLabel(mechanism, bits), restrictions(mechanism));
        return named.filter(it -> it.main().attributes().matches(wanted));
    }

    /**
     * A key that also allowed RSA-OAEP could unwrap the inner key of CKM_RSA_AES_KEY_WRAP. The wrapped value
     * can be unwrapped again, so the result must never be extractable.
     */
    private static Attributes restrictions(Mechanism only) {
        Attributes result = Attributes.builder()
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, false)
                .build();
        return Attributes.builder()
                .put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(List.of(only)))
                .put(AttributeType.UNWRAP_TEMPLATE, AttributeValue.of(result))
                .build();
    }

    private String wrappingLabel(Mechanism mechanism, int bits) {
        return name + (mechanism == Mechanism.RSA_PKCS_OAEP ? ".import-oaep-" : ".import-aes-") + bits;
    }

    /**
     * A wrapped value.
     *
     * @param validToMillis from which it cannot be used until it is imported again, or {@link VersionConstraints#NEVER}
     */
    public record Material(ObjectHandle wrappingKey, WrappedImport.Wrapped wrapped, long validToMillis) {}

    /** What a wrapped value is. */
    private record Inspected(KeySpec spec, Octets check) {
        boolean isValueOf(Key.Version version) {
            Attributes main = version.main().attributes();
            return version.content() == Key.Content.AWAITED
                    ? StableIdentity.mayAwait(main, check)
                    : StableIdentity.importCheckOf(main).equals(Optional.of(check));
        }
    }

    /**
     * Stores a value that the key waits for, or renews one that it has.
     *
     * @param isMeant by their numbers, the versions that the value may belong to
     * @return the number of its version; empty if the value is not of the announced type, or differs from those of earlier
     *     imports
     */
    public Optional<Integer> complete(Key key, KeySpec spec, Material material, IntPredicate isMeant) {
        return inspect(key, spec, material)
                .flatMap(value -> key.versions().stream()
                        .filter(it -> isMeant.test(it.number()) && value.isValueOf(it))
                        .findFirst()
                        .flatMap(it -> store(key, it, value, material)));
    }

    /**
     * Stores another value as the staged version of a key.
     *
     * @return the number of that version; empty if the value is of another type, or is that of another version
     */
    public Optional<Integer> stage(Key key, KeySpec spec, Material material) {
        return inspect(key, spec, material).flatMap(value -> {
            Optional<Key.Version> known =
                    key.versions().stream().filter(value::isValueOf).findFirst();
            if (known.isPresent()) {
                return known.filter(it -> it.stage() == Key.Stage.STAGED)
                        .flatMap(it -> store(key, it, value, material));
            }
            List<KeyEdit> end = List.of(new KeyEdit.SoftDeletionAt(material.validToMillis()));
            VersionOptions next = VersionOptions.NEXT.staging(Staging.ALWAYS).with(end, Attributes.NONE);
            Key added = new WrappedImport(keys.namedKeys(), material::wrappingKey)
                    .addVersion(asRead(key), next, material.wrapped());
            return Optional.of(added.selectedVersion().number());
        });
    }

    /** Empty if the value is not of the announced type. */
    private Optional<Inspected> inspect(Key present, KeySpec spec, Material material) {
        WrappedImport.Wrapped wrapped = material.wrapped();
        Attributes facts = WrappedImport.explained(
                spec.toString(),
                () -> new SessionKeys(keys).inspect(spec.type(), wrapped.use(material.wrappingKey()), wrapped.value()));
        Octets check = StableIdentity.importCheckOf(facts)
                .orElseThrow(() -> Refusal.conflict("The token has no check value for keys of this type and length."));
        Optional<KeySpec> found =
                KeySpec.describe(facts).equals(spec.toString()) ? Optional.of(spec) : longerHmac(spec, facts);
        found.filter(_ -> present.current().hasValue())
                .ifPresent(_ -> new ObjectCreator(keys.token()).requireUsable(present.current(), facts));
        return found.map(it -> new Inspected(it, check));
    }

    /** The length of a generic secret stands for its hash. A longer one gets the key type of that hash instead. */
    private static Optional<KeySpec> longerHmac(KeySpec announced, Attributes facts) {
        return facts.number(AttributeType.VALUE_LEN)
                .filter(_ -> announced.type() == KeyType.GENERIC_SECRET)
                .map(bytes -> bytes * Byte.SIZE)
                .filter(bits -> bits > Integer.parseInt(announced.size()))
                .map(bits -> KeySpec.named("sha" + announced.size() + "-hmac-" + bits));
    }

    private Optional<Integer> store(Key key, Key.Version version, Inspected value, Material material) {
        KeyProperties properties = KeyProperties.DEFAULT
                .withPurposes(Set.copyOf(AwsKeyInfo.of(key).orElseThrow().purposes()))
                .bound()
                .with(List.of(new KeyEdit.ImportOnly(true), new KeyEdit.SoftDeletionAt(material.validToMillis())));
        KeyEstablishment.NewKey unwrapped = new KeyEstablishment.NewKey(key.name(), value.spec(), properties);
        OperationSpec use = material.wrapped().use(material.wrappingKey());
        try {
            // The value was inspected, so its size needs no second check.
            keys.token()
                    .create(
                            name,
                            properties
                                    .creation()
                                    .basedOn(new CreationBasis.ValueOf(
                                            asRead(key).inVersion(version.number()))),
                            unwrapped.unwrapped(
                                    keys.token().session(),
                                    use,
                                    material.wrapped().value(),
                                    ""));
            return Optional.of(version.number());
        } catch (Refusal refusal) {
            // Only the token's leader compares the fingerprint of the value.
            if (refusal.is(KeyRefusal.OTHER_VALUE)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** The key, if it is not pending deletion and still has the material that the caller has seen. */
    private KeyTarget asRead(Key key) {
        return KeyTarget.of(new KeySelector.WithPermanentName(name), SameMaterial.as(key), AwsRequirement.NOT_DELETED);
    }

    /** The SubjectPublicKeyInfo of a wrapping key. */
    public static Octets publicKey(Key wrappingKey) {
        return wrappingKey.main().bytes(AttributeType.PUBLIC_KEY_INFO);
    }
}
