package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.KeyTags;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of the properties that people give a key as text, and that are stored in one attribute each. The key
 * service, the routes, the output of the command line and the console's forms follow from it; see
 * docs/internals/extending.md.
 */
public enum KeyProperty {
    VALID_FROM("validFrom", "Valid from", AttributeType.START_DATE, Kind.DATE, "The first day of use, in UTC."),
    VALID_UNTIL("validUntil", "Valid until", AttributeType.END_DATE, Kind.DATE, "The last day of use, in UTC."),
    TAGS("tags", "Tags", AttributeType.VENDOR_TAGS, Kind.DESCRIPTION, "NAME=VALUE, separated by commas. No secrets.") {
        @Override
        public String changed(String before, String set, String remove) {
            return KeyTags.changed(before, set, remove);
        }

        @Override
        public boolean matches(String text, String filter) {
            return KeyTags.matches(text, filter);
        }
    };

    /** What a property means to the token. */
    public enum Kind {
        /** A day that the token enforces for every part. It is chosen when the key is made. */
        DATE,
        /**
         * UTF-8 text that describes the whole key, and that the token does not act on. It is kept on the main part of
         * the current version. Operators can change it, and lists show it and filter by it.
         */
        DESCRIPTION
    }

    private final String field;
    private final String title;
    private final AttributeType attribute;
    private final Kind kind;
    private final String hint;

    KeyProperty(String field, String title, AttributeType attribute, Kind kind, String hint) {
        this.field = field;
        this.title = title;
        this.attribute = attribute;
        this.kind = kind;
        this.hint = hint;
    }

    public static List<KeyProperty> ofKind(Kind kind) {
        return Stream.of(values()).filter(it -> it.kind == kind).toList();
    }

    public static List<KeyProperty> descriptions() {
        return ofKind(Kind.DESCRIPTION);
    }

    /** @throws Refusal unless this is the {@link #field} of a description */
    public static KeyProperty changeable(String field) {
        return descriptions().stream()
                .filter(it -> it.field.equals(field))
                .findFirst()
                .orElseThrow(() -> Refusal.malformed("Only these properties of a key can be changed: "
                        + descriptions().stream().map(KeyProperty::field).collect(Collectors.joining(", ")) + "."));
    }

    /** Its name in requests, responses and forms. */
    public String field() {
        return field;
    }

    public String title() {
        return title;
    }

    /** A sentence for the person who fills in a form. */
    public String hint() {
        return hint;
    }

    public AttributeType attribute() {
        return attribute;
    }

    /**
     * The value of the attribute for what a person has written.
     *
     * @throws Refusal if the text is malformed or too long
     */
    public Octets encode(String text) {
        return switch (kind) {
            case DATE -> date(text);
            case DESCRIPTION -> Octets.wrap(changed("", text, "").getBytes(StandardCharsets.UTF_8));
        };
    }

    /** The text of a description; empty if the key has none. */
    public String of(Key key) {
        return new String(key.main().bytes(attribute).toByteArray(), StandardCharsets.UTF_8);
    }

    /**
     * The text of a description after a change. Each description implements this, with its own syntax and limits.
     *
     * @param set the entries to add or overwrite
     * @param remove the names of the entries to remove
     * @throws Refusal if a text is malformed, or the result is too long
     */
    public String changed(String before, String set, String remove) {
        throw new UnsupportedOperationException(this + " is not a description");
    }

    /**
     * Whether the text of a description passes the filter of a list.
     *
     * @throws Refusal if the filter is malformed, whatever the text
     */
    public boolean matches(String text, String filter) {
        return text.equals(filter);
    }

    private static Octets date(String text) {
        LocalDate date;
        try {
            date = LocalDate.parse(text);
        } catch (DateTimeParseException e) {
            throw Refusal.malformed("A date must have the form YYYY-MM-DD.");
        }
        if (date.getYear() < 1_900 || date.getYear() > 9_999) {
            throw Refusal.malformed("The dates of a key must be in the years 1900 to 9999.");
        }
        return KeyDates.encode(date);
    }
}
