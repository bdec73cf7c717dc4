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
import io.craton.hsm.core.lifecycle.VersionConstraints;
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
                || (key.versions().getLast().number() == 1 && !key.main().isGenerated() && hasHadValue(key));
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
     * Stores the value, unless the key already has it.
     *
     * @param present the placeholder, or the key after an earlier import
     * @param validToMillis from which the key cannot be used until it is imported again, or {@link VersionConstraints#NEVER}
     * @return false if the value is not of the announced type, or differs from that of an earlier import
     */
    public boolean complete(
            Key present, KeySpec spec, TokenObject wrappingKey, WrappedImport.Wrapped wrapped, long validToMillis) {
        placeholder()
                .ifPresent(it -> require(it.main().attributes(), "replace " + Wording.quote(it.name()), Right.DESTROY));
        KeyEdit end = new KeyEdit.SoftDeletionAt(validToMillis);
        Attributes facts = WrappedImport.explained(
                spec.toString(),
                () -> new SessionKeys(keys).inspect(spec.type(), wrapped.use(wrappingKey.handle()), wrapped.value()));
        Octets check = StableIdentity.importCheckOf(facts)
                .orElseThrow(() -> Refusal.conflict("The token has no check value for keys of this type."));
        if (!KeySpec.describe(facts).equals(spec.toString())
                || !present.main()
                        .attributes()
                        .bytes(AttributeType.VENDOR_IMPORT_CHECK)
                        .orElse(check)
                        .equals(check)) {
            return false;
        }
        new ObjectCreator(keys.token()).requireUsable(present.current(), facts);
        if (present.main().isKey() && present.current().constraints().deletionMillis() != validToMillis) {
            keys.edit(present, List.of(new KeyEdit.SoftDeletion(false), end));
        }
        PendingKey.of(present).ifPresent(announced -> {
            Attributes own = KeyEdits.describedLike(
                    whole(present),
                    Attributes.builder()
                            .put(AttributeType.VENDOR_IMPORT_CHECK, check)
                            .build());
            KeyProperties properties = KeyProperties.DEFAULT
                    .withPurposes(announced.purposes())
                    .bound()
                    .withPart(
                            spec.type().isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY,
                            StableIdentity.inherited(own, present.main().attributes()))
                    .with(List.of(new KeyEdit.ImportOnly(true), end));
            new WrappedImport(keys.namedKeys(), wrappingKey::handle)
                    .importKey(new KeyEstablishment.NewKey(name, spec, properties), Duration.ZERO, wrapped);
        });
        placeholder().ifPresent(it -> keys.destroy(it, true));
        return true;
    }

    /** Destroys a key that this class {@link #manages}, and waits for the same value again. The token refuses this if the key has a restriction that the next import would undo. */
    public void withdraw(Key key, KeySpec spec, KeyPurpose purpose) {
        // The token checks this too, but does not tell the caller why the identity of the key is refused.
        require(key.main().attributes(), "destroy this key", Right.DESTROY);
        placeholder().ifPresent(it -> keys.destroy(it, true));
        Key announced = announce(spec, purpose, whole(key));
        try {
            keys.destroy(key, true);
        } catch (Refusal refusal) {
            // After an unknown outcome, the placeholder may be all that is left of the key.
            if (refusal.kind() == ProblemKind.CONFLICT || refusal.kind() == ProblemKind.NOT_ALLOWED) {
                keys.destroy(announced, true);
            }
            throw refusal;
        }
    }

    /** A {@link Key} lacks the AWS policy. */
    private Attributes whole(Key key) {
        return keys.object(key.main().handle()).attributes();
    }
}
