package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a caller chooses for a new key besides its name and type, whether it is generated or imported. A new property
 * needs one more method here, which puts its attribute. Immutable.
 */
public final class KeyProperties {
    /** The default purposes of the key's type, no dates, and no way out of the token. */
    public static final KeyProperties DEFAULT = new KeyProperties(Attributes.NONE, Set.of(), Exposure.NONE);

    /** How the value of a private or secret key may leave its token. */
    public enum Exposure {
        NONE,
        /** Only wrapped by another key. */
        WRAPPED,
        /** Also in plain text, for a caller with the right to export. */
        READABLE
    }

    /** The attributes that are the same in the private, secret and public key. */
    private final Attributes common;

    private final Set<KeyPurpose> purposes;
    private final Exposure exposure;

    private KeyProperties(Attributes common, Set<KeyPurpose> purposes, Exposure exposure) {
        this.common = common;
        this.purposes = Set.copyOf(purposes);
        this.exposure = exposure;
    }

    /** @param chosen empty for the default of the key's type */
    public KeyProperties withPurposes(Set<KeyPurpose> chosen) {
        return new KeyProperties(common, chosen, exposure);
    }

    public KeyProperties withExposure(Exposure chosen) {
        return new KeyProperties(common, purposes, chosen);
    }

    /** Sets CKA_ID, by which programs match the parts of a key. Without one, the key gets a random ID. */
    public KeyProperties withId(Octets id) {
        return with(AttributeType.ID, id);
    }

    /**
     * Limits the key to a period of days in UTC, which includes both days.
     *
     * @throws Refusal if the period ends before it starts, or a year does not have four digits
     */
    public KeyProperties withDates(@Nullable LocalDate first, @Nullable LocalDate last) {
        if (first != null && last != null && last.isBefore(first)) {
            throw Refusal.malformed("The last day of a key must not be before its first day.");
        }
        return withDate(AttributeType.START_DATE, first).withDate(AttributeType.END_DATE, last);
    }

    private KeyProperties withDate(AttributeType type, @Nullable LocalDate date) {
        if (date != null && (date.getYear() < 1_900 || date.getYear() > 9_999)) {
            throw Refusal.malformed("The dates of a key must be in the years 1900 to 9999.");
        }
        return date == null ? this : with(type, KeyDates.encode(date));
    }

    private KeyProperties with(AttributeType type, Octets value) {
        return new KeyProperties(common.toBuilder().put(type, value).build(), purposes, exposure);
    }

    public Optional<Octets> id() {
        return common.bytes(AttributeType.ID).filter(id -> !id.isEmpty());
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
        // Among several possible purposes, the token chooses the default.
        if (!purposes.isEmpty() || possible.size() == 1) {
            possible.forEach(it -> it.put(key, objectClass, purposes.isEmpty() || purposes.contains(it)));
        }
        if (objectClass.holdsKeyMaterial()) {
            key.put(AttributeType.PRIVATE, true)
                    .put(AttributeType.SENSITIVE, exposure != Exposure.READABLE)
                    .put(AttributeType.EXTRACTABLE, exposure != Exposure.NONE);
        }
        return key.build();
    }
}
