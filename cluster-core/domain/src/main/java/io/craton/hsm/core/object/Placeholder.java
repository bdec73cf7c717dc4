package io.craton.hsm.core.object;

import java.util.Optional;

/**
 * The kind of entry that a data object without a value represents. Its name is unique among the keys of its token, and
 * grants, audit records and backups cover it like any other object.
 */
public enum Placeholder {
    /** Another name of a key. Its subject is the {@linkplain StableIdentity#uidOf UID} of that key, with which it ends. */
    ALIAS(1),
    /** A key whose value is still to be imported. Its subject is its type and purpose. */
    IMPORT(2),
    /** A secret that has only settings so far. */
    UNWRITTEN_SECRET(3),
    /** The destroyed current version of a secret, so that its number is not used again. */
    DESTROYED_SECRET(4);

    /** The label of an {@link #IMPORT} is the name of its key with this suffix. */
    public static final String IMPORT_SUFFIX = ".import";

    /** The value of CKA_VENDOR_PLACEHOLDER, which never changes. */
    private final int id;

    Placeholder(int id) {
        this.id = id;
    }

    public boolean marks(Attributes object) {
        return object.number(AttributeType.VENDOR_PLACEHOLDER).equals(Optional.of((long) id));
    }

    /** Whether the object stands for a key, so that it is no secret. */
    public static boolean standsForKey(Attributes object) {
        return ALIAS.marks(object) || IMPORT.marks(object);
    }

    /** Whether the object is a version of a secret that has no value. */
    public static boolean standsForValue(Attributes object) {
        return UNWRITTEN_SECRET.marks(object) || DESTROYED_SECRET.marks(object);
    }

    /** Empty unless the object is a placeholder of this kind. */
    public Optional<String> subject(Attributes object) {
        return marks(object) ? Optional.of(object.text(AttributeType.VENDOR_SUBJECT)) : Optional.empty();
    }

    /** The attributes that make a data object such a placeholder. */
    public Attributes attributes(String subject) {
        return Attributes.builder()
                .put(AttributeType.VENDOR_PLACEHOLDER, id)
                .putText(AttributeType.VENDOR_SUBJECT, subject)
                .build();
    }
}
