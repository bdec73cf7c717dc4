package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.ParameterSet;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An immutable set of public attribute values, at most one per type, ordered by type. It contains no key material. */
public final class Attributes {
    public static final Attributes NONE = new Attributes(new EnumMap<>(AttributeType.class));

    private static final AttributeValue NOT_APPROVED = AttributeValue.of(false);

    /** Never changed. An {@link EnumMap} is copied much faster than a view of it. */
    private final EnumMap<AttributeType, AttributeValue> values;

    private Attributes(EnumMap<AttributeType, AttributeValue> values) {
        this.values = values;
    }

    public static Builder builder() {
        return new Builder(NONE);
    }

    /** A builder that starts from these values. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** The value of an attribute. VENDOR_FIPS_APPROVED is false for keys that do not store it. */
    public Optional<AttributeValue> get(AttributeType type) {
        return Optional.ofNullable(valueOf(type));
    }

    /** Whether a value is stored for the type. */
    public boolean has(AttributeType type) {
        return values.containsKey(type);
    }

    private @Nullable AttributeValue valueOf(AttributeType type) {
        AttributeValue value = values.get(type);
        boolean isImplied = value == null
                && type == AttributeType.VENDOR_FIPS_APPROVED
                && objectClass().filter(ObjectClass::isKey).isPresent();
        return isImplied ? NOT_APPROVED : value;
    }

    /** The flag's value; false where the attribute is absent. */
    public boolean flag(AttributeType type) {
        return values.get(type) instanceof AttributeValue.Flag(boolean value) && value;
    }

    public Optional<Octets> bytes(AttributeType type) {
        return values.get(type) instanceof AttributeValue.Bytes(Octets value) ? Optional.of(value) : Optional.empty();
    }

    /** The bytes of an attribute as UTF-8; empty where it is absent. */
    public String text(AttributeType type) {
        return bytes(type)
                .map(it -> new String(it.toByteArray(), StandardCharsets.UTF_8))
                .orElse("");
    }

    public Optional<Long> number(AttributeType type) {
        return values.get(type) instanceof AttributeValue.Number(long value) ? Optional.of(value) : Optional.empty();
    }

    /** The mechanisms the attribute names; none where it is absent. */
    public List<Mechanism> mechanisms(AttributeType type) {
        return values.get(type) instanceof AttributeValue.MechanismNames(List<Mechanism> value) ? value : List.of();
    }

    /** The template that the attribute holds; an empty one where it is absent. */
    public Attributes template(AttributeType type) {
        return values.get(type) instanceof AttributeValue.Nested(Attributes value) ? value : NONE;
    }

    public Optional<ObjectClass> objectClass() {
        return values.get(AttributeType.CLASS) instanceof AttributeValue.ClassName(ObjectClass value)
                ? Optional.of(value)
                : Optional.empty();
    }

    public Optional<KeyType> keyType() {
        return values.get(AttributeType.KEY_TYPE) instanceof AttributeValue.KeyTypeName(KeyType value)
                ? Optional.of(value)
                : Optional.empty();
    }

    /** The parameter set that these attributes select. Empty if it is unknown, or the key type has none. */
    public Optional<ParameterSet> parameterSet(KeyType keyType) {
        return ParameterSet.selectedBy(
                keyType,
                bytes(AttributeType.EC_PARAMS),
                number(AttributeType.PARAMETER_SET).orElse(0L));
    }

    public Map<AttributeType, AttributeValue> asMap() {
        return Collections.unmodifiableMap(values);
    }

    public void forEach(BiConsumer<AttributeType, AttributeValue> action) {
        values.forEach(action);
    }

    public int size() {
        return values.size();
    }

    /**
     * Whether this set contains every value of {@code wanted}. An empty {@code wanted} matches everything. It compares all
     * values, so that the time does not tell which of them differs, or where.
     */
    public boolean matches(Attributes wanted) {
        boolean matches = true;
        for (Map.Entry<AttributeType, AttributeValue> entry : wanted.values.entrySet()) {
            matches &= entry.getValue().equals(valueOf(entry.getKey()));
        }
        return matches;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Attributes that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** Shows only the types, because values may be labels or identifiers that must not be logged. */
    @Override
    public String toString() {
        return "Attributes" + values.keySet();
    }

    /** Collects values; not thread-safe. */
    public static final class Builder {
        private final EnumMap<AttributeType, AttributeValue> values;

        private Builder(Attributes start) {
            this.values = new EnumMap<>(start.values);
        }

        public Builder put(AttributeType type, AttributeValue value) {
            values.put(type, value);
            return this;
        }

        public Builder put(AttributeType type, boolean value) {
            return put(type, AttributeValue.of(value));
        }

        public Builder put(AttributeType type, long value) {
            return put(type, AttributeValue.of(value));
        }

        public Builder put(AttributeType type, Octets value) {
            return put(type, AttributeValue.of(value));
        }

        /** Puts a text in UTF-8. An empty one removes the attribute. */
        public Builder putText(AttributeType type, String text) {
            return text.isEmpty() ? remove(type) : put(type, Octets.wrap(text.getBytes(StandardCharsets.UTF_8)));
        }

        public Builder put(ObjectClass value) {
            return put(AttributeType.CLASS, AttributeValue.of(value));
        }

        public Builder put(KeyType value) {
            return put(AttributeType.KEY_TYPE, AttributeValue.of(value));
        }

        /** Puts the value unless the type has one already. */
        public Builder putIfAbsent(AttributeType type, AttributeValue value) {
            values.putIfAbsent(type, value);
            return this;
        }

        public Builder putAll(Attributes other) {
            values.putAll(other.values);
            return this;
        }

        public Builder remove(AttributeType type) {
            values.remove(type);
            return this;
        }

        public Attributes build() {
            return new Attributes(new EnumMap<>(values));
        }
    }
}
