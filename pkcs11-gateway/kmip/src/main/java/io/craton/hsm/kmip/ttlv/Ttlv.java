package io.craton.hsm.kmip.ttlv;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One item of a KMIP message in TTLV (tag, type, length, value). A {@link Tag} makes them. Readers throw a {@link
 * KmipError} if an item is missing or has another type. Immutable until it is wiped.
 */
public final class Ttlv {
    private static final byte[] NO_BYTES = {};
    private static final Set<Tag> SECRET = EnumSet.of(
            Tag.KEY_VALUE, Tag.KEY_MATERIAL, Tag.DATA, Tag.OPAQUE_DATA_VALUE, Tag.DERIVATION_DATA, Tag.PASSWORD);

    /** Differs from the code of the tag for extensions. */
    final int tagCode;

    /** As encoded, without padding. Empty for a structure. */
    final byte[] value;

    /** Empty unless this is a structure. */
    final List<Ttlv> children;

    private final Tag tag;
    private final ItemType type;

    Ttlv(int tagCode, List<Ttlv> children) {
        this(tagCode, ItemType.STRUCTURE, NO_BYTES, children);
    }

    Ttlv(int tagCode, ItemType type, byte[] value) {
        this(tagCode, type, value, List.of());
    }

    private Ttlv(int tagCode, ItemType type, byte[] value, List<Ttlv> children) {
        this.tagCode = tagCode;
        this.tag = TagRegistry.tag(tagCode);
        this.type = type;
        this.value = value;
        this.children = children;
    }

    public Tag tag() {
        return tag;
    }

    public ItemType type() {
        return type;
    }

    public boolean is(Tag wanted) {
        return tag == wanted;
    }

    public boolean is(Enumerated wanted) {
        return enumeration() == wanted.code();
    }

    /** The same value under another tag. */
    public Ttlv under(Tag other) {
        return new Ttlv(other.code, type, value, children);
    }

    /** This structure with other items. */
    public Ttlv withItems(List<Ttlv> items) {
        return new Ttlv(tagCode, List.copyOf(items));
    }

    public List<Ttlv> items() {
        checkType(ItemType.STRUCTURE);
        return children;
    }

    public List<Ttlv> all(Tag wanted) {
        return items().stream().filter(it -> it.tag == wanted).toList();
    }

    /** The first item with the tag. */
    public Optional<Ttlv> find(Tag wanted) {
        for (Ttlv item : items()) {
            if (item.tag == wanted) {
                return Optional.of(item);
            }
        }
        return Optional.empty();
    }

    /** The value under the usual tag of an enumeration. */
    public <E extends Enum<E> & Enumerated> Optional<E> find(Class<E> enumeration) {
        return find(tagOf(enumeration)).map(it -> it.as(enumeration));
    }

    public Ttlv get(Tag wanted) {
        return find(wanted)
                .orElseThrow(
                        () -> ResultReason.MISSING_DATA.because(this + " has no " + TagRegistry.words(wanted) + "."));
    }

    public <E extends Enum<E> & Enumerated> E get(Class<E> enumeration) {
        return get(tagOf(enumeration)).as(enumeration);
    }

    private static Tag tagOf(Class<? extends Enumerated> enumeration) {
        return TagRegistry.of(enumeration.getEnumConstants()[0]).tag();
    }

    public boolean has(Tag wanted) {
        return find(wanted).isPresent();
    }

    /** Whether the structure has this Boolean and it is true. */
    public boolean flag(Tag wanted) {
        return find(wanted).map(Ttlv::bool).orElse(false);
    }

    /** Refuses any other item by its name, so that no option is ignored. */
    public void allowOnly(Tag... allowed) {
        for (Ttlv item : items()) {
            if (!Arrays.asList(allowed).contains(item.tag)) {
                throw ResultReason.FEATURE_NOT_SUPPORTED.because(item + " is not supported in " + this + ".");
            }
        }
    }

    public int integer() {
        return read(ItemType.INTEGER).getInt();
    }

    public long longInteger() {
        return read(ItemType.LONG_INTEGER).getLong();
    }

    public boolean bool() {
        return read(ItemType.BOOLEAN).getLong() != 0;
    }

    public int enumeration() {
        return read(ItemType.ENUMERATION).getInt();
    }

    /** @throws KmipError FEATURE_NOT_SUPPORTED if the Java enum lacks the value */
    public <E extends Enum<E> & Enumerated> E as(Class<E> enumeration) {
        for (E constant : enumeration.getEnumConstants()) {
            if (is(constant)) {
                return constant;
            }
        }
        throw ResultReason.FEATURE_NOT_SUPPORTED.because(this + " " + valueName() + " is not supported.");
    }

    /** The name of an enumeration's value, for messages. */
    public String valueName() {
        return TagRegistry.value(tag, enumeration())
                .map(TagRegistry.Value::name)
                .orElseGet(() -> "0x%08X".formatted(enumeration()));
    }

    /** A time whose milliseconds fit a long, with room for sums. */
    public Instant time() {
        long seconds = read(ItemType.DATE_TIME).getLong();
        if (seconds < -(1L << 40) || seconds > 1L << 40) {
            throw ResultReason.NUMERIC_RANGE.because(this + " is out of range.");
        }
        return Instant.ofEpochSecond(seconds);
    }

    public Duration interval() {
        return Duration.ofSeconds(Integer.toUnsignedLong(read(ItemType.INTERVAL).getInt()));
    }

    public String text() {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(read(ItemType.TEXT_STRING))
                    .toString();
        } catch (CharacterCodingException _) {
            throw ResultReason.INVALID_FIELD.because(this + " is not UTF-8.");
        }
    }

    /** The item's own array; see {@link #wipe}. */
    public byte[] bytes() {
        checkType(ItemType.BYTE_STRING);
        return value;
    }

    /** A copy of a big integer without leading zeros. It is read as unsigned, because clients omit the sign of a modulus. */
    public byte[] magnitude() {
        checkType(ItemType.BIG_INTEGER);
        int start = 0;
        while (start < value.length - 1 && value[start] == 0) {
            start++;
        }
        return Arrays.copyOfRange(value, start, value.length);
    }

    public void checkType(ItemType wanted) {
        if (type != wanted) {
            throw ResultReason.INVALID_DATA_TYPE.because(
                    this + " has the type " + type + " instead of " + wanted + ".");
        }
    }

    private ByteBuffer read(ItemType wanted) {
        checkType(wanted);
        return ByteBuffer.wrap(value);
    }

    /** Overwrites the key material, data and passwords in this item. The server does so with every request and response. */
    public void wipe() {
        wipe(false);
    }

    private void wipe(boolean isInSecret) {
        boolean isSecret = isInSecret || SECRET.contains(tag);
        if (isSecret && type.fixedBytes == 0) {
            Arrays.fill(value, (byte) 0);
        }
        // A key value can carry attributes, which are not secret and may be shared.
        if (tag != Tag.ATTRIBUTE && tag != Tag.ATTRIBUTES) {
            children.forEach(it -> it.wipe(isSecret));
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ttlv it
                && tagCode == it.tagCode
                && type == it.type
                && MessageDigest.isEqual(value, it.value)
                && children.equals(it.children);
    }

    @Override
    public int hashCode() {
        return Objects.hash(tagCode, Arrays.hashCode(value), children);
    }

    /** The name of the tag, and never the value. */
    @Override
    public String toString() {
        return tag == Tag.EXTENSION ? "Tag 0x%06X".formatted(tagCode) : TagRegistry.words(tag);
    }
}
