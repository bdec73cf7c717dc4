package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A data object without a value that stands for a key. It is no secret. Its name is unique among the keys of its token,
 * and grants, audit records and backups cover it like any other object. Methods block, and throw a {@link Refusal}.
 */
public enum Placeholder {
    /** Another name of a key. Its subject is the name of that key. */
    ALIAS("alias-of"),
    /** A key whose value is still to be imported. Its subject is its type and purpose. */
    IMPORT("awaits-import");

    private final String note;

    Placeholder(String note) {
        this.note = note;
    }

    public static boolean isAny(Key.Version data) {
        return data.main().is(ObjectClass.DATA)
                && Stream.of(values())
                        .anyMatch(it -> ApplicationTags.note(data, it.note).isPresent());
    }

    /** Empty unless the object is a placeholder of this kind. */
    public Optional<String> subject(Key key) {
        return key.main().is(ObjectClass.DATA) ? ApplicationTags.note(key.current(), note) : Optional.empty();
    }

    /** @throws Refusal NAME_TAKEN if a key, secret or placeholder has the name */
    public Key create(KeyService keys, String name, String subject, String tags) {
        NameRules.check(name);
        String mark = ApplicationTags.changed("", Map.of(), Map.of(note, subject));
        return keys.secrets().create(name, Octets.EMPTY, KeyTags.changed(tags, mark, ""));
    }

    /** Needs the rights to create and destroy the placeholder. */
    public void setSubject(KeyService keys, Key placeholder, String subject) {
        keys.properties().set(placeholder, KeyProperty.TAGS, tagsWith(placeholder, subject));
    }

    /** @param subject empty for the tags of the key that takes its place */
    public String tagsWith(Key placeholder, String subject) {
        return ApplicationTags.changed(
                KeyProperty.TAGS.of(placeholder), ApplicationTags.of(placeholder.current()), Map.of(note, subject));
    }
}
