package io.craton.hsm.ops.node.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.formats.record.AuditRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of a key that the token's leader did not answer. Its record says how the request selected the key, but not
 * which objects that covered. The restored token can tell.
 */
record UnansweredChange(AuditRecord record) {
    private static final List<ObjectHandle> ANY = List.of(ObjectHandle.ofToken(1));

    /** Empty unless the record is of such a change, and that revokes something. */
    static Optional<UnansweredChange> of(AuditRecord record) {
        return Optional.of(new UnansweredChange(record))
                .filter(_ -> record.hasUnknownOutcome()
                        && AdminOperation.named(record.operation()).isEmpty()
                        && !record.details().has("objects"))
                .filter(UnansweredChange::revokesKeys);
    }

    private boolean revokesKeys() {
        return record.slot() >= 0
                && !Revocation.madeBy(covering(ANY.getFirst(), ANY)).isEmpty();
    }

    /** Empty if the request had a name, and the node was told to record none. */
    Optional<KeySelector> selector() {
        return Stream.of("selector", "key", "object")
                .filter(record.details()::has)
                .findFirst()
                .map(name -> KeySelector.parse(record.details().path(name).asText()));
    }

    /** What the change revokes, if it was made to this key. */
    List<Revocation> revocations(Key key) {
        return versions(key).stream()
                .flatMap(it -> Revocation.madeBy(covering(it.selected(), objects(it))).stream())
                .distinct()
                .toList();
    }

    /** The key once for each version that the request named, with that version selected. */
    private List<Key> versions(Key key) {
        if (!record.details().has("versions")) {
            return List.of(key);
        }
        List<String> numbers =
                List.of(record.details().path("versions").asText().split(" "));
        return key.versions().stream()
                .filter(it -> numbers.contains(Integer.toString(it.number()))
                        || (it.stage() == Key.Stage.CURRENT
                                && numbers.contains(Integer.toString(KeyChange.OfVersions.CURRENT))))
                .map(key::selecting)
                .toList();
    }

    /** What the leader's answer would have listed, oldest first. */
    private List<ObjectHandle> objects(Key key) {
        List<Key.Version> all = key.versions();
        List<Key.Version> selected = List.of(key.selectedVersion());
        return switch (record.operation()) {
            case "SetKeyState", "DestroyKey" ->
                (record.details().path("all_versions").asBoolean() ? all : selected)
                        .stream().flatMap(it -> it.handles().stream()).toList();
            case "DisableKey" ->
                mains(Revocation.hold(record).filter(KeyHold::isOnWholeKey).isPresent() ? all : selected);
            default -> mains(all);
        };
    }

    private static List<ObjectHandle> mains(List<Key.Version> versions) {
        return versions.stream().map(Key.Version::handle).toList();
    }

    private AuditRecord covering(ObjectHandle selected, List<ObjectHandle> objects) {
        String part = Long.toString(selected.value());
        ObjectNode details = record.details().deepCopy();
        details.put("key", part)
                .put("object", part)
                .put(
                        "objects",
                        objects.stream().map(it -> Long.toString(it.value())).collect(Collectors.joining(" ")));
        return new AuditRecord(record.line(), record.fields(), record.time(), record.operation(), details);
    }
}
