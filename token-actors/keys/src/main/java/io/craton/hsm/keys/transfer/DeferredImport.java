package io.craton.hsm.keys.transfer;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.exchange.SessionKeys;
import io.craton.hsm.keys.lifecycle.WrappedImport;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.token.TokenRefusals;
import io.craton.hsm.keys.use.KeyEstablishment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * A two-step import, as in AWS KMS: the key is declared first, and its value arrives later. Until then, a
 * {@link Placeholder} named {@code NAME.import} holds its identity, type and tags. The key hides the placeholder, so
 * that a single change completes the import. Methods block, throw a {@link Refusal}, and can be repeated after an
 * unknown outcome.
 */
public record DeferredImport(KeyService keys, String name) {
    /** Leaves room for the suffixes of the placeholder and the wrapping keys. */
    public static final int MAX_NAME_BYTES = 200;

    private static final String SUFFIX = Placeholder.IMPORT_SUFFIX;

    private static final Duration WRAPPING_KEY_LIFETIME = Duration.ofDays(1);

    /** The name, type and purposes of a key that waits for its value. */
    public record PendingKey(String name, KeySpec spec, Set<KeyPurpose> purposes) {
        /** Empty for other objects, and if the placeholder was damaged through PKCS#11. */
        public static Optional<PendingKey> of(Key object) {
            try {
                return Placeholder.IMPORT
                        .subject(object.main().attributes())
                        .map(it -> it.split(" ", -1))
                        .filter(words -> words.length == 2 && object.name().endsWith(SUFFIX))
                        .map(words -> new PendingKey(
                                object.name().substring(0, object.name().length() - SUFFIX.length()),
                                KeySpec.named(words[0]),
                                KeyPurpose.parse(words[1])));
            } catch (Refusal _) {
                return Optional.empty();
            }
        }
    }

    /** @param texts the tags, the description and the AWS policy of the key */
    public Key announce(KeySpec spec, KeyPurpose purpose, List<KeyEdit> texts) {
        return announce(spec, purpose, KeyEdits.applied(texts, StableIdentity.permanentlyNamed(name)));
    }

    /** @param like has the identity and the texts of the key, and the check of its value if that was imported before */
    private Key announce(KeySpec spec, KeyPurpose purpose, Attributes like) {
        NameRules.check(name);
        Attributes.Builder placeholder =
                KeyEdits.describedLike(like, Placeholder.IMPORT.attributes(spec.name() + " " + purpose.word()))
                        .toBuilder();
        like.bytes(AttributeType.VENDOR_IMPORT_CHECK)
                .ifPresent(it -> placeholder.put(AttributeType.VENDOR_IMPORT_CHECK, it));
        return keys.secrets()
                .createPlaceholder(name + SUFFIX, StableIdentity.inherited(placeholder.build(), like), List.of());
    }

    /** It counts only while no key has the name. */
    public Optional<Key> placeholder() {
        return keys.lookUp(KeySelector.name(name + SUFFIX))
                .filter(it -> PendingKey.of(it).isPresent());
    }

    /** Whether this class has imported the key, or is waiting for it. */
    public static boolean manages(Key key) {
        return PendingKey.of(key).isPresent()
                || (!key.main().isGenerated()
                        && hasHadValue(key)
                        && (!isRotated(key)
                                || !StableIdentity.hasFixedValue(key.main().attributes())));
    }

    private static boolean isRotated(Key key) {
        return key.versions().getLast().number() > 1;
    }

    /** Whether a value was imported for the key or its placeholder, so that it accepts no other. */
    public static boolean hasHadValue(Key key) {
        return key.main().attributes().has(AttributeType.VENDOR_IMPORT_CHECK);
    }

    /** A key that can only unwrap with the mechanism. It is destroyed a day after the last call. */
    public Key wrappingKey(Mechanism mechanism, int bits) {
        String label = wrappingLabel(mechanism, bits);
        Attributes named = TransportKeys.privateKey(label, restrictions(mechanism));
        require(
                named,
                "schedule the deletion of the wrapping key " + Wording.quote(label),
                Right.LIFECYCLE,
                Right.DESTROY);
        TokenObject key = new TransportKeys(keys).prepare(label, bits, restrictions(mechanism));
        return keys.scheduleDeletion(keys.find(key.handle()), WRAPPING_KEY_LIFETIME);
    }

    /** The token checks the rights again. This check keeps a refused request from leaving the objects of its first steps. */
    private void require(Attributes object, String action, Right... rights) {
        if (!Stream.of(rights).allMatch(it -> keys.token().permits(it, object))) {
            throw TokenRefusals.notGranted(
                    Fault.ACTION_PROHIBITED, action, String.join(",", Right.words(Set.of(rights))));
        }
    }

    /** Empty if there was no such {@link #wrappingKey}, or if it has been destroyed. */
    public Optional<TokenObject> findWrappingKey(Mechanism mechanism, int bits) {
        return new TransportKeys(keys).find(wrappingLabel(mechanism, bits), restrictions(mechanism));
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
        return name + SUFFIX + (mechanism == Mechanism.RSA_PKCS_OAEP ? "-oaep-" : "-aes-") + bits;
    }

    /**
     * A wrapped value.
     *
     * @param validToMillis from which it cannot be used until it is imported again, or {@link VersionConstraints#NEVER}
     */
    public record Material(TokenObject wrappingKey, WrappedImport.Wrapped wrapped, long validToMillis) {}

    /** What a wrapped value is. */
    private record Inspected(KeySpec spec, Octets check) {
        boolean isValueOf(Key.Version version) {
            return StableIdentity.importCheckOf(version.main().attributes()).equals(Optional.of(check));
        }
    }

    /**
     * Stores the first value, or renews one that the key already has.
     *
     * @param present the placeholder, or the key after an earlier import
     * @param isMeant by their numbers, the versions that the value may belong to
     * @return the number of its version; empty if the value is not of the announced type, or differs from those of earlier
     *     imports
     */
    public Optional<Integer> complete(Key present, KeySpec spec, Material material, IntPredicate isMeant) {
        placeholder()
                .ifPresent(it -> require(it.main().attributes(), "replace " + Wording.quote(it.name()), Right.DESTROY));
        Optional<Integer> number = inspect(present, spec, material)
                .flatMap(value -> present.main().isKey()
                        ? present.versions().stream()
                                .filter(it -> isMeant.test(it.number()) && value.isValueOf(it))
                                .findFirst()
                                .map(it -> renew(present, it, material.validToMillis()))
                        : fill(present, value, material));
        number.flatMap(_ -> placeholder()).ifPresent(it -> keys.destroy(it, true));
        return number;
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
                        .map(it -> renew(key, it, material.validToMillis()));
            }
            List<KeyEdit> end = List.of(new KeyEdit.SoftDeletionAt(material.validToMillis()));
            Key added = new WrappedImport(keys.namedKeys(), material.wrappingKey()::handle)
                    .addVersion(key, material.wrapped(), Staging.ALWAYS, end);
            return Optional.of(added.versions().getLast().number());
        });
    }

    /** Empty if the value is not of the announced type. */
    private Optional<Inspected> inspect(Key present, KeySpec spec, Material material) {
        WrappedImport.Wrapped wrapped = material.wrapped();
        Attributes facts = WrappedImport.explained(
                spec.toString(),
                () -> new SessionKeys(keys)
                        .inspect(spec.type(), wrapped.use(material.wrappingKey().handle()), wrapped.value()));
        Octets check = StableIdentity.importCheckOf(facts)
                .orElseThrow(() -> Refusal.conflict("The token has no check value for keys of this type and length."));
        Optional<KeySpec> found =
                KeySpec.describe(facts).equals(spec.toString()) ? Optional.of(spec) : longerHmac(spec, facts);
        found.ifPresent(_ -> new ObjectCreator(keys.token()).requireUsable(present.current(), facts));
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

    private int renew(Key key, Key.Version version, long validToMillis) {
        if (version.constraints().deletionMillis() != validToMillis) {
            keys.edit(
                    key.selecting(version),
                    List.of(new KeyEdit.SoftDeletion(false), new KeyEdit.SoftDeletionAt(validToMillis)));
        }
        return version.number();
    }

    private Optional<Integer> fill(Key placeholder, Inspected value, Material material) {
        Attributes announced = placeholder.main().attributes();
        if (!announced
                .bytes(AttributeType.VENDOR_IMPORT_CHECK)
                .orElse(value.check())
                .equals(value.check())) {
            return Optional.empty();
        }
        Attributes own = KeyEdits.describedLike(
                whole(placeholder),
                Attributes.builder()
                        .put(AttributeType.VENDOR_IMPORT_CHECK, value.check())
                        .build());
        KeyProperties properties = KeyProperties.DEFAULT
                .withPurposes(PendingKey.of(placeholder).orElseThrow().purposes())
                .bound()
                .withPart(
                        value.spec().type().isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY,
                        StableIdentity.inherited(own, announced))
                .with(List.of(new KeyEdit.ImportOnly(true), new KeyEdit.SoftDeletionAt(material.validToMillis())));
        new WrappedImport(keys.namedKeys(), material.wrappingKey()::handle)
                .importKey(
                        new KeyEstablishment.NewKey(name, value.spec(), properties), Duration.ZERO, material.wrapped());
        return Optional.of(1);
    }

    /**
     * Destroys a key that this class {@link #manages}, and waits for the same value again. The token refuses this if the
     * key has a restriction that the next import would undo, so an expiry is lifted first. The key is disabled for that,
     * and stays so if the process dies.
     */
    public void withdraw(Key key, KeySpec spec, KeyPurpose purpose) {
        if (isRotated(key)) {
            throw Refusal.conflict(
                    "The key has had several values, and could not get their versions back. Disable it, or schedule its deletion.");
        }
        // The token checks this too, but does not tell the caller why the identity of the key is refused.
        require(key.main().attributes(), "destroy this key", Right.DESTROY);
        VersionConstraints before = key.current().constraints();
        boolean isDisabled = key.current().holds().equals(List.of(KeyHold.APPLICATION));
        boolean expires = before.deletionMillis() != VersionConstraints.NEVER
                && !before.isDeleted()
                && (isDisabled || key.current().status().validity().recorded() == KeyState.ACTIVE);
        if (expires) {
            keys.setEnabled(key, false);
            keys.edit(key, List.of(new KeyEdit.SoftDeletion(false)));
        }
        try {
            placeholder().ifPresent(it -> keys.destroy(it, true));
            announce(spec, purpose, whole(key));
            keys.destroy(key, true);
        } catch (Refusal refusal) {
            // After an unknown outcome, the placeholder may be all that is left of the key.
            if (Set.of(ProblemKind.CONFLICT, ProblemKind.NOT_ALLOWED, ProblemKind.FULL)
                    .contains(refusal.kind())) {
                if (expires) {
                    keys.edit(key, List.of(new KeyEdit.SoftDeletionAt(before.deletionMillis())));
                    keys.setEnabled(key, !isDisabled);
                }
                // A concurrent request may have destroyed the key, which then needs its placeholder.
                keys.find(key.selected());
                placeholder().ifPresent(it -> keys.destroy(it, true));
            }
            throw refusal;
        }
    }

    /** A {@link Key} lacks the AWS policy. */
    private Attributes whole(Key key) {
        return keys.object(key.main().handle()).attributes();
    }
}
