package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The labels of the versions of a rotated key. The current version has the name of the key as its label. The others
 * have a suffix, as in {@code web.v1}, because many programs list all keys and refuse or confuse equal labels.
 */
public final class VersionLabels {
    private VersionLabels() {}

    /** The label of a version that is not current. An object without a label stays without one. */
    public static Octets labelOf(Octets name, long version) {
        if (name.isEmpty()) {
            return name;
        }
        byte[] suffix = suffix(version);
        byte[] label = Arrays.copyOf(name.toByteArray(), name.length() + suffix.length);
        System.arraycopy(suffix, 0, label, name.length(), suffix.length);
        return Octets.wrap(label);
    }

    /** As {@link #labelOf(Octets, long)}, for text. */
    public static String labelOf(String name, long version) {
        return text(labelOf(Octets.utf8(name), version));
    }

    /** The label without the suffix of this version, if it has it. */
    public static Octets nameOf(Octets label, long version) {
        int end = label.length();
        long rest = version;
        // Grants are checked on the signing path, so a label without the suffix allocates nothing.
        for (; rest > 0 && end > 0 && label.at(end - 1) == '0' + rest % 10; rest /= 10) {
            end--;
        }
        return rest == 0 ? before(label, end) : label;
    }

    /** The label of an object without its version suffix. Only the token can give an object a version. */
    public static Octets nameOf(Attributes object) {
        Octets label = object.bytes(AttributeType.LABEL).orElse(Octets.EMPTY);
        return object.number(AttributeType.VENDOR_KEY_VERSION)
                .map(version -> nameOf(label, version))
                .orElse(label);
    }

    /** The label without anything that looks like the suffix of a version. */
    public static Octets stemOf(Octets label) {
        int end = label.length();
        while (end > 0 && label.at(end - 1) >= '0' && label.at(end - 1) <= '9') {
            end--;
        }
        return end < label.length() ? before(label, end) : label;
    }

    /** As {@link #stemOf(Octets)}, for text. */
    public static String stemOf(String label) {
        return text(stemOf(Octets.utf8(label)));
    }

    private static String text(Octets utf8) {
        return new String(utf8.toByteArray(), StandardCharsets.UTF_8);
    }

    /** What precedes the ".v" that ends at {@code end}, or else the whole label. */
    private static Octets before(Octets label, int end) {
        return end > 2 && label.at(end - 1) == 'v' && label.at(end - 2) == '.'
                ? Octets.copyOf(label.toByteArray(), 0, end - 2)
                : label;
    }

    /** Whether the label of an object ends with the suffix of its version. */
    public static boolean hasSuffix(Attributes object) {
        return !nameOf(object).equals(object.bytes(AttributeType.LABEL).orElse(Octets.EMPTY));
    }

    /**
     * Whether a search has both a label and an ID, so that the label may be the name of another version. An empty ID
     * counts, because only the first version of a key can have it.
     */
    public static boolean namesVersion(Attributes wanted) {
        return wanted.has(AttributeType.LABEL) && wanted.has(AttributeType.ID);
    }

    /** Whether an object of this version matches a search once its label has lost the suffix. */
    public static boolean matchesByName(Attributes object, long version, Attributes wanted) {
        return object.bytes(AttributeType.LABEL)
                .filter(label -> object.toBuilder()
                        .put(AttributeType.LABEL, nameOf(label, version))
                        .build()
                        .matches(wanted))
                .isPresent();
    }

    private static byte[] suffix(long version) {
        return (".v" + version).getBytes(StandardCharsets.US_ASCII);
    }

    /** An object as grants see it after its key is renamed. One with a label of its own keeps that. */
    public static Attributes renamed(Attributes object, String former, String name) {
        return nameOf(object).equals(Octets.utf8(former))
                ? object.toBuilder().putText(AttributeType.LABEL, name).build()
                : object;
    }
}
