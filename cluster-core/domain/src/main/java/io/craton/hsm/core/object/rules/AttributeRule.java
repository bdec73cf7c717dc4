package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.object.AttributeValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules for one attribute of one kind of object, from the footnotes of the standard's attribute tables (PKCS#11
 * 3.2, section 4.2).
 *
 * @param created its presence in a template of C_CreateObject (footnotes 1 and 2)
 * @param generated its presence in a template of C_GenerateKey or C_GenerateKeyPair (footnotes 3 and 4)
 * @param change how it may change later (footnotes 8, 11 and 12, and section 4.1.3)
 * @param initial the default value; null if there is none, or it depends on other attributes
 */
public record AttributeRule(
        Presence created,
        Presence generated,
        Change change,
        @Nullable AttributeValue initial) {
    public enum Presence {
        REQUIRED,
        OPTIONAL,
        FORBIDDEN
    }

    enum Change {
        /** Fixed when the object is created. */
        NEVER,
        /** By C_SetAttributeValue and C_CopyObject (footnote 8). */
        FREE,
        /** As {@link #FREE}, from false to true only (footnote 11). */
        TO_TRUE,
        /** As {@link #FREE}, from true to false only (footnote 12). */
        TO_FALSE,
        /** As {@link #FREE}, to an empty value only (section 4.11, for CKA_CHECK_VALUE). */
        TO_NOTHING,
        /** As {@link #FREE}, to usage limits that allow no more than before. */
        TIGHTER,
        /** As {@link #FREE}, to metadata whose revision follows the present one. */
        NEXT_REVISION,
        /** Only by C_CopyObject (section 4.1.3). */
        IN_COPY,
        /** Only by C_CopyObject, from false to true, so that a copy never makes a private object public. */
        IN_COPY_TO_TRUE
    }

    /** The operation for which a template is used. */
    enum Occasion {
        CREATE,
        GENERATE,
        /**
         * Unwrapping and derivation. The value comes from another key, and attributes that depend on it are optional.
         */
        RECEIVE
    }

    Presence presence(Occasion occasion) {
        return switch (occasion) {
            case CREATE -> created;
            case GENERATE -> generated;
            case RECEIVE ->
                created == Presence.FORBIDDEN && generated == Presence.FORBIDDEN
                        ? Presence.FORBIDDEN
                        : Presence.OPTIONAL;
        };
    }

    Optional<AttributeValue> initialValue() {
        return Optional.ofNullable(initial);
    }

    /** Optional in every template, with a default value. */
    static AttributeRule optional(Change change, AttributeValue initial) {
        return new AttributeRule(Presence.OPTIONAL, Presence.OPTIONAL, change, initial);
    }

    /** Optional in every template. If it is absent, other attributes determine its value. */
    static AttributeRule optional(Change change) {
        return new AttributeRule(Presence.OPTIONAL, Presence.OPTIONAL, change, null);
    }

    /** Never changes. Its presence in a template depends on the operation. */
    static AttributeRule fixed(Presence created, Presence generated) {
        return new AttributeRule(created, generated, Change.NEVER, null);
    }

    /** Only ever set by the token itself (footnotes 2, 4 and 6). */
    static AttributeRule byToken() {
        return fixed(Presence.FORBIDDEN, Presence.FORBIDDEN);
    }
}
