package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks the objects of a request as one new key. The token then refuses them if another key has their label or ID,
 * which PKCS#11 does not require, and keys without an ID get a random one.
 *
 * @param firstVersion above 1 for a key whose older versions were destroyed in another system. The label must then not
 *     end like that of the version.
 * @param edits the constraints that it has from the start; its texts are among the attributes of its main part
 * @param ignoresCase whether the label is also taken if another key has it with other capital letters
 * @param then changes of the new key that are made together with its creation, with the rights that they need
 * @param basis for an alias, and for the steps of an import
 * @param hasHistory whether each further private or secret key among the objects begins a further version. The result
 *     lists only the objects of the first.
 * @param before conditions and changes of other objects, which come first in the same command
 * @param uid 16 random bytes for the CKA_UNIQUE_ID of the first object, if the command refers to that
 * @param companions public keys and certificates that the calling node stores together with an unwrapped key
 */
public record KeyCreation(
        int firstVersion,
        List<KeyEdit> edits,
        boolean ignoresCase,
        List<KeyChange> then,
        Optional<CreationBasis> basis,
        boolean hasHistory,
        List<KeyChange.Independent> before,
        Optional<Octets> uid,
        List<Attributes> companions) {
    /** A key that begins with version 1. */
    public static final KeyCreation DEFAULT = new KeyCreation(1);

    public KeyCreation(int firstVersion) {
        this(firstVersion, List.of());
    }

    public KeyCreation(int firstVersion, List<KeyEdit> edits) {
        this(firstVersion, edits, false, List.of(), Optional.empty(), false, List.of(), Optional.empty(), List.of());
    }

    public KeyCreation {
        edits = edits.stream().filter(it -> !(it instanceof KeyEdit.OfText)).toList();
        if (firstVersion < 1) {
            throw new IllegalArgumentException("first version " + firstVersion);
        }
    }

    public KeyCreation with(List<KeyEdit> chosen) {
        return new KeyCreation(firstVersion, chosen, ignoresCase, then, basis, hasHistory, before, uid, companions);
    }

    public KeyCreation ignoringCase(boolean chosen) {
        return new KeyCreation(firstVersion, edits, chosen, then, basis, hasHistory, before, uid, companions);
    }

    /** Adds to the changes that it has. */
    public KeyCreation followedBy(List<KeyChange> more) {
        return withChanges(Stream.concat(then.stream(), more.stream()).toList());
    }

    public KeyCreation withoutChanges() {
        return withChanges(List.of());
    }

    private KeyCreation withChanges(List<KeyChange> chosen) {
        return new KeyCreation(firstVersion, edits, ignoresCase, chosen, basis, hasHistory, before, uid, companions);
    }

    public KeyCreation basedOn(CreationBasis chosen) {
        return new KeyCreation(
                firstVersion, edits, ignoresCase, then, Optional.of(chosen), hasHistory, before, uid, companions);
    }

    public KeyCreation withHistory() {
        return new KeyCreation(firstVersion, edits, ignoresCase, then, basis, true, before, uid, companions);
    }

    public KeyCreation after(List<KeyChange.Independent> chosen) {
        return new KeyCreation(
                firstVersion, edits, ignoresCase, then, basis, hasHistory, List.copyOf(chosen), uid, companions);
    }

    public KeyCreation withUid(Octets chosen) {
        return new KeyCreation(
                firstVersion, edits, ignoresCase, then, basis, hasHistory, before, Optional.of(chosen), companions);
    }

    public KeyCreation withCompanions(List<Attributes> chosen) {
        return new KeyCreation(firstVersion, edits, ignoresCase, then, basis, hasHistory, before, uid, chosen);
    }

    /** All that it may change besides storing the objects. */
    public Stream<KeyChange> changes() {
        return Stream.concat(before.stream(), then.stream());
    }
}
