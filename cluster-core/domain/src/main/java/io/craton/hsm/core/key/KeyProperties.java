package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.ObjectClass;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a caller chooses for a new key besides its name and type, whether it is generated or imported. Immutable.
 */
public final class KeyProperties {
    /** The default purposes of the key's type, no dates, and no way out of the token. */
    public static final KeyProperties DEFAULT =
            new KeyProperties(Attributes.NONE, Set.of(), Exposure.NONE, Map.of(), null, List.of(), List.of());

    /** How the value of a private or secret key may leave its token. */
    public enum Exposure {
        NONE,
        /** Only wrapped by another key. */
        WRAPPED,
        /** Also in plain text, for a caller with the right to export. */
        READABLE
    }

    /** The attributes of the private, secret and public key. */
    private final Attributes common;

    private final Set<KeyPurpose> purposes;
    private final Exposure exposure;
    private final Map<ObjectClass, Attributes> ofParts;
    private final List<KeyEdit> edits;
    private final List<KeyChange> then;

    /** The algorithms that the key allows besides those of its purposes. Null if it allows every mechanism. */
    private final @Nullable Set<Algorithm> binding;

    private KeyProperties(
            Attributes common,
            Set<KeyPurpose> purposes,
            Exposure exposure,
            Map<ObjectClass, Attributes> ofParts,
            @Nullable Set<Algorithm> binding,
            List<KeyEdit> edits,
            List<KeyChange> then) {
        this.then = List.copyOf(then);
        this.edits = List.copyOf(edits);
        this.binding = binding;
        this.ofParts = Map.copyOf(ofParts);
        this.common = common;
        this.purposes = Set.copyOf(purposes);
        this.exposure = exposure;
    }

    /** @param chosen empty for the default of the key's type */
    public KeyProperties withPurposes(Set<KeyPurpose> chosen) {
        return new KeyProperties(common, chosen, exposure, ofParts, binding, edits, then);
    }

    /**
     * Makes a key that allows only the mechanisms of its purposes, for ever and in all its versions. It has one purpose,
     * unless several are chosen.
     *
     * @param further algorithms that the key's type in the caller's protocol also has
     */
    public KeyProperties bound(Algorithm... further) {
        return new KeyProperties(common, purposes, exposure, ofParts, Set.of(further), edits, then);
    }

    public KeyProperties withExposure(Exposure chosen) {
        return new KeyProperties(common, purposes, chosen, ofParts, binding, edits, then);
    }

    /** Sets CKA_ID, by which programs match the parts of a key. Without one, the key gets a random ID. */
    public KeyProperties withId(Octets id) {
        return with(AttributeType.ID, id);
    }

    /**
     * Sets the first and the last day of use, in UTC and as YYYY-MM-DD. Null leaves a date as it is.
     *
     * @throws Refusal if a date is malformed, or the period would end before it starts
     */
    public KeyProperties withDates(@Nullable String first, @Nullable String last) {
        if (first != null && last != null && date(last).isBefore(date(first))) {
            throw Refusal.malformed("The last day of a key must not be before its first day.");
        }
        KeyProperties started = first == null ? this : with(AttributeType.START_DATE, KeyDates.encode(date(first)));
        return last == null ? started : started.with(AttributeType.END_DATE, KeyDates.encode(date(last)));
    }

    private static LocalDate date(String text) {
        LocalDate date;
        try {
            date = LocalDate.parse(text);
        } catch (DateTimeParseException e) {
            throw Refusal.malformed("A date must have the form YYYY-MM-DD.");
        }
        if (date.getYear() < 1_900 || date.getYear() > 9_999) {
            throw Refusal.malformed("The dates of a key must be in the years 1900 to 9999.");
        }
        return date;
    }

    /** Adds constraints, tags or a description. The key has them from the moment that it exists. */
    public KeyProperties with(List<KeyEdit> more) {
        return new KeyProperties(
                common,
                purposes,
                exposure,
                ofParts,
                binding,
                Stream.concat(edits.stream(), more.stream()).toList(),
                then);
    }

    public KeyProperties withTags(Map<String, String> tags) {
        return with(List.of(new KeyEdit.SetTags(tags, false)));
    }

    /** Makes a key that works only with a context. */
    public KeyProperties withDerivation(KeyDerivation chosen) {
        Attributes.Builder changed = common.toBuilder().remove(AttributeType.VENDOR_DERIVATION);
        if (chosen != KeyDerivation.NONE) {
            changed.put(AttributeType.VENDOR_DERIVATION, chosen.number());
        }
        return new KeyProperties(changed.build(), purposes, exposure, ofParts, binding, edits, then);
    }

    /** Gives one part attributes of its own, which override all other properties. */
    public KeyProperties withPart(ObjectClass part, Attributes own) {
        Map<ObjectClass, Attributes> changed = new HashMap<>(ofParts);
        changed.put(part, own);
        return new KeyProperties(common, purposes, exposure, changed, binding, edits, then);
    }

    /** For a generated RSA key. The token decides which exponents it generates. */
    public KeyProperties withPublicExponent(int exponent) {
        Octets bytes = Octets.wrap(BigInteger.valueOf(exponent).toByteArray());
        return withPart(
                ObjectClass.PUBLIC_KEY,
                ofPart(ObjectClass.PUBLIC_KEY).toBuilder()
                        .put(AttributeType.PUBLIC_EXPONENT, bytes)
                        .build());
    }

    public Attributes ofPart(ObjectClass part) {
        return ofParts.getOrDefault(part, Attributes.NONE);
    }

    private KeyProperties with(AttributeType type, Octets value) {
        return new KeyProperties(
                common.toBuilder().put(type, value).build(), purposes, exposure, ofParts, binding, edits, then);
    }

    public Optional<Octets> id() {
        return common.bytes(AttributeType.ID).filter(id -> !id.isEmpty());
    }

    public List<KeyEdit> edits() {
        return edits;
    }

    public Exposure exposure() {
        return exposure;
    }

    /**
     * The attributes of one part of a key with these properties. Private and secret keys need a login.
     *
     * @throws Refusal if keys of this type cannot have the purposes
     */
    public Attributes attributes(String name, ObjectClass objectClass, KeyType type) {
        Attributes.Builder key = common.toBuilder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, Octets.wrap(name.getBytes(StandardCharsets.UTF_8)));
        List<KeyPurpose> possible = KeySpec.purposesOf(type);
        if (!possible.containsAll(purposes)) {
            throw Refusal.malformed(
                    "The usage of this type of key must be one or more of: " + KeyPurpose.words(possible) + ".");
        }
        if (!KeyDerivation.of(common).suits(type)) {
            throw Refusal.malformed(
                    "Only AES, ChaCha20 and Ed25519 keys can be derived, and only AES and ChaCha20 keys convergent.");
        }
        if (type == KeyType.EC_MONTGOMERY) {
            // The token sets CKA_SIGN by default, but no mechanism signs with these keys.
            KeyPurpose.SIGN.put(key, objectClass, false);
        }
        Set<KeyPurpose> chosen = purposesOf(type);
        // Among several possible purposes of a key that is not bound, the token chooses the default.
        if (!purposes.isEmpty() || possible.size() == 1 || binding != null) {
            possible.forEach(it -> it.put(key, objectClass, chosen.contains(it)));
        }
        if (binding != null) {
            key.put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(mechanisms(type, chosen, binding)));
        }
        if (objectClass.holdsKeyMaterial()) {
            key.put(AttributeType.PRIVATE, true)
                    .put(AttributeType.SENSITIVE, exposure != Exposure.READABLE)
                    .put(AttributeType.EXTRACTABLE, exposure != Exposure.NONE);
            key.putAll(KeyEdits.applied(edits, Attributes.NONE));
        } else {
            key.remove(AttributeType.VENDOR_DERIVATION);
        }
        return key.putAll(ofPart(objectClass)).build();
    }

    private static List<Mechanism> mechanisms(KeyType type, Set<KeyPurpose> purposes, Set<Algorithm> further) {
        Set<Algorithm> algorithms = new HashSet<>(further);
        purposes.forEach(it -> algorithms.addAll(it.algorithms()));
        return Stream.of(Mechanism.values())
                .filter(it -> it.accepts(type) && algorithms.contains(it.algorithm()))
                .toList();
    }

    /** What the request that creates such a key carries besides its templates. */
    public KeyCreation creation() {
        return KeyCreation.DEFAULT.with(edits).followedBy(then);
    }

    /** Adds changes that are made together with the creation; see {@link KeyCreation#then}. */
    public KeyProperties followedBy(List<KeyChange> more) {
        return new KeyProperties(
                common,
                purposes,
                exposure,
                ofParts,
                binding,
                edits,
                Stream.concat(then.stream(), more.stream()).toList());
    }

    /**
     * For a key that an operator generates. It has one purpose, unless several are chosen. A key that only encrypts is
     * bound by default, because decrypting with AES-CTR or raw RSA makes new ciphertexts and signatures.
     *
     * @param isBound null for the default
     */
    public KeyProperties separated(KeyType type, @Nullable Boolean isBound) {
        Set<KeyPurpose> chosen = purposesOf(type);
        boolean onlyEncrypts = chosen.equals(Set.of(KeyPurpose.ENCRYPT));
        KeyProperties single = withPurposes(chosen);
        if (!Objects.requireNonNullElse(isBound, onlyEncrypts)) {
            return single;
        }
        // Azure's external key manager wraps data, not objects of the token.
        return chosen.contains(KeyPurpose.ENCRYPT) ? single.bound(Algorithm.AES_KW, Algorithm.AES_KWP) : single.bound();
    }

    private Set<KeyPurpose> purposesOf(KeyType type) {
        return purposes.isEmpty()
                ? Set.of(
                        type == KeyType.AES
                                ? KeyPurpose.ENCRYPT
                                : KeySpec.purposesOf(type).getFirst())
                : purposes;
    }
}
