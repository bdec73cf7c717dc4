package io.craton.hsm.core.rotation;

import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.VersionLabels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One step of a rotation: the labels and stages that the versions of a key get. Pure.
 *
 * @param objects the new and renamed objects
 * @param versions the changed entries of the ledger; the last one is the successor
 */
public record Rotation(List<KeyParts.Part> objects, List<KeyVersion> versions) {
    /** With the suffix, the label still fits the index of labels. */
    public static final int MAX_LABEL_BYTES = 240;

    /** The objects of both versions, which are written in one event. */
    public static final int MAX_OBJECTS = 32;

    /** A version with its objects. */
    public record Member(KeyVersion version, KeyParts parts) {}

    /** The successor gets a suffix, and nothing else changes for applications. */
    public static Rotation staging(Member current, Member successor, long nowMillis) {
        return new Rotation(
                suffixed(successor).toList(),
                List.of(current.version(), successor.version().entering(KeyVersion.Stage.STAGED, nowMillis)));
    }

    /**
     * The successor takes over the labels and the schedule, and the current version gets a suffix.
     *
     * @param current empty if it was destroyed while its successor was staged
     */
    public static Rotation promoting(Optional<Member> current, Member successor, long nowMillis) {
        int number = successor.version().number();
        Stream<KeyParts.Part> named = successor
                .parts()
                .all()
                .map(part -> part.labelled(
                        current.flatMap(it -> it.parts()
                                        .first(part.attributes().objectClass().orElseThrow()))
                                .map(KeyParts.Part::label)
                                .orElseGet(() -> VersionLabels.nameOf(part.label(), number)),
                        number));
        KeyVersion promoted = successor
                .version()
                .entering(KeyVersion.Stage.CURRENT, nowMillis)
                .with(current.flatMap(it -> it.version().schedule()).map(it -> it.restartedAt(nowMillis)));
        return new Rotation(
                Stream.concat(current.stream().flatMap(Rotation::suffixed), named)
                        .toList(),
                Stream.concat(
                                current.stream().map(it -> it.version().entering(KeyVersion.Stage.PREVIOUS, nowMillis)),
                                Stream.of(promoted))
                        .toList());
    }

    private static Stream<KeyParts.Part> suffixed(Member member) {
        int number = member.version().number();
        return member.parts().all().map(part -> part.labelled(VersionLabels.labelOf(part.label(), number), number));
    }

    /** Why a staged version is not ready to replace the current one. */
    public static Optional<RotationRefusal> missing(KeyParts current, KeyParts staged) {
        if (current.hasCertificate() && !staged.hasCertificate()) {
            return Optional.of(RotationRefusal.NO_CERTIFICATE);
        }
        return current.isTrusted() && !staged.isTrusted() ? Optional.of(RotationRefusal.NOT_TRUSTED) : Optional.empty();
    }

    /** The number of the next version. It skips one that would make the label {@linkplain #isAmbiguous ambiguous}. */
    public static int nextNumber(Member current) {
        int next = current.version().number() + 1;
        while (isAmbiguous(current.parts(), next)) {
            next++;
        }
        return next;
    }

    /** Whether a label ends like the suffix of this version, so that grants would take it for that of another key. */
    public static boolean isAmbiguous(KeyParts parts, int number) {
        return parts.keys()
                .anyMatch(part -> !VersionLabels.nameOf(part.label(), number).equals(part.label()));
    }

    /** Whether another object of the same class has a label that the version would get with its suffix. */
    public static boolean isLabelTaken(KeyParts parts, int number, KeyParts.Search search) {
        return parts.all()
                .filter(part -> !part.label().isEmpty())
                .anyMatch(part -> search.having(AttributeType.LABEL, VersionLabels.labelOf(part.label(), number))
                        .anyMatch(other -> other.attributes()
                                .objectClass()
                                .equals(part.attributes().objectClass())));
    }

    public KeyVersion successor() {
        return versions.getLast();
    }
}
