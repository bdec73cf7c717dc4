package io.craton.hsm.core.rotation;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The versions and rotation schedules of the keys of a token. Immutable. */
public record RotationLedger(PSortedMap<ObjectHandle, KeyVersion> versions) {
    public static final RotationLedger EMPTY = new RotationLedger(TreePMap.empty());

    /** The versions of one key that exist at the same time. They are listed in one message. */
    public static final int MAX_VERSIONS = 400;

    /** The schedules of one token. */
    public static final int MAX_SCHEDULES = 4_096;

    public Optional<KeyVersion> of(ObjectHandle key) {
        return Optional.ofNullable(versions.get(key));
    }

    /** All versions of the same key, oldest first. The ledger need not contain {@code member}. */
    public List<KeyVersion> seriesOf(KeyVersion member) {
        return versions.containsKey(member.key())
                ? versions.tailMap(member.series(), true).values().stream()
                        .filter(version -> version.series().equals(member.series()))
                        .toList()
                : List.of(member);
    }

    /** The versions that have a schedule. */
    public Stream<KeyVersion> scheduled() {
        return versions.values().stream().filter(version -> version.schedule().isPresent());
    }

    public RotationLedger with(List<KeyVersion> changed) {
        PSortedMap<ObjectHandle, KeyVersion> next = versions;
        for (KeyVersion version : changed) {
            next = next.plus(version.key(), version);
        }
        return new RotationLedger(next);
    }

    /** What remains after the object was destroyed. */
    public RotationLedger without(ObjectHandle object) {
        return versions.containsKey(object) ? new RotationLedger(versions.minus(object)) : this;
    }

    /** What remains after the token was initialised again or blanked. */
    public RotationLedger afterInitialization() {
        return EMPTY;
    }
}
