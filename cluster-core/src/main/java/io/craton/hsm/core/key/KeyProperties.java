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
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.ObjectClass;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
            new KeyProperties(Attributes.NONE, Set.of(), Exposure.NONE, Map.of(), null);

    /** How the value of a private or secret key may leave its token. */
    public enum Exposure {
        NONE,
        /** Only wrapped by another key. */
        WRAPPED,
        /** Also in plain text, for a caller with the right to export. */
        READABLE
    }

    /** The attributes of the private, secret and public key. Descriptions are left out of the public key. */
    private final Attributes common;

    private final Set<KeyPurpose> purposes;
    private final Exposure exposure;
    private final Map<ObjectClass, Attributes> ofParts;

    /** The algorithms that the key allows besides those of its purposes. Null if it allows every mechanism. */
    private final @Nullable Set<Algorithm> binding;

    private KeyProperties(
            Attributes common,
            Set<KeyPurpose> purposes,
            Exposure exposure,
            Map<ObjectClass, Attributes> ofParts,
            @Nullable Set<Algorithm> binding) {
        this.binding = binding;
        this.ofParts = Map.copyOf(ofParts);
        this.common = common;
        this.purposes = Set.copyOf(purposes);
        this.exposure = exposure;
    }

    /** @param chosen empty for the default of the key's type */
    public KeyProperties withPurposes(Set<KeyPurpose> chosen) {
        return new KeyProperties(common, chosen, exposure, ofParts, binding);
    }

    /**
     * Makes a key that allows only the mechanisms of its purposes, for ever and in all its versions. It has one purpose,
     * unless several are chosen.
     *
     * @param further algorithms that the key's type in the caller's protocol also has
     */
    public KeyProperties bound(Algorithm... further) {
        return new KeyProperties(common, purposes, exposure, ofParts, Set.of(further));
    }

    public KeyProperties withExposure(Exposure chosen) {
        return new KeyProperties(common, purposes, chosen, ofParts, binding);
    }

    /** Sets CKA_ID, by which programs match the parts of a key. Without one, the key gets a random ID. */
    public KeyProperties withId(Octets id) {
        return with(AttributeType.ID, id);
    }

    /**
     * Sets a property from its text. Dates are days in UTC, and the period includes both.
     *
     * @param text null to leave the property as it is
     * @throws Refusal if the text is malformed, or the period would end before it starts
     */
    public KeyProperties with(KeyProperty property, @Nullable String text) {
        KeyProperties changed = text == null ? this : with(property.attribute(), property.encode(text));
        LocalDate first =
                KeyDates.date(changed.common, AttributeType.START_DATE).orElse(LocalDate.MIN);
        if (KeyDates.date(changed.common, AttributeType.END_DATE)
                .orElse(LocalDate.MAX)
                .isBefore(first)) {
            throw Refusal.malformed("The last day of a key must not be before its first day.");
        }
        return changed;
    }

    /** Makes a key that works only with a context. */
    public KeyProperties withDerivation(KeyDerivation chosen) {
        Attributes.Builder changed = common.toBuilder().remove(AttributeType.VENDOR_DERIVATION);
        if (chosen != KeyDerivation.NONE) {
            changed.put(AttributeType.VENDOR_DERIVATION, chosen.number());
        }
        return new KeyProperties(changed.build(), purposes, exposure, ofParts, binding);
    }

    /** Gives one part attributes of its own, which override all other properties. */
    public KeyProperties withPart(ObjectClass part, Attributes own) {
        Map<ObjectClass, Attributes> changed = new HashMap<>(ofParts);
        changed.put(part, own);
        return new KeyProperties(common, purposes, exposure, changed, binding);
    }

    public Attributes ofPart(ObjectClass part) {
        return ofParts.getOrDefault(part, Attributes.NONE);
    }

    private KeyProperties with(AttributeType type, Octets value) {
        return new KeyProperties(common.toBuilder().put(type, value).build(), purposes, exposure, ofParts, binding);
    }

    public Optional<Octets> id() {
        return common.bytes(AttributeType.ID).filter(id -> !id.isEmpty());
    }

    public String tags() {
        return KeyTags.of(common);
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
        Set<KeyPurpose> chosen =
                purposes.isEmpty() ? Set.of(type == KeyType.AES ? KeyPurpose.ENCRYPT : possible.getFirst()) : purposes;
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
        } else {
            KeyProperty.descriptions().forEach(it -> key.remove(it.attribute()));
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
}
