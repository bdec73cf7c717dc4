package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.VersionLabels;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One step of a rotation: the labels and stages that the versions of a key get. Pure.
 *
 * @param objects the new and renamed objects
 * @param versions the changed entries of the ledger; the last one is the successor
 */
public record Rotation(List<Part> objects, List<VersionRecord> versions) {
    /** With the suffix, the label still fits the index of labels. */
    public static final int MAX_LABEL_BYTES = 240;

    /** The objects of both versions, which are written in one event. */
    public static final int MAX_OBJECTS = 2 * Key.MAX_PARTS;

    /** A version with its objects, the main part first. */
    public record Member(VersionRecord version, List<Part> parts) {
        public Optional<Part> first(ObjectClass objectClass) {
            return parts.stream().filter(part -> part.is(objectClass)).findFirst();
        }

        /** The label of the part that has the same class as {@code other}. */
        public Optional<Octets> labelOfCounterpart(Part other) {
            return other.attributes().objectClass().flatMap(this::first).map(Part::label);
        }

        private Stream<Part> withoutCertificates() {
            return parts.stream().filter(part -> !part.is(ObjectClass.CERTIFICATE));
        }

        /** Whether the security officer has marked the secret or public key as trusted. */
        private boolean isTrusted() {
            return withoutCertificates().anyMatch(part -> part.attributes().flag(AttributeType.TRUSTED));
        }
    }

    /** The successor gets a suffix, and nothing else changes for applications. */
    public static Rotation staging(Member current, Member successor, long nowMillis) {
        return new Rotation(
                suffixed(successor).toList(),
                List.of(current.version(), successor.version().entering(Key.Stage.STAGED, nowMillis)));
    }

    /**
     * The successor takes over the labels and the schedule, and the current version gets a suffix.
     *
     * @param current empty if it was destroyed while its successor was staged
     */
    public static Rotation promoting(Optional<Member> current, Member successor, long nowMillis) {
        int number = successor.version().number();
        Stream<Part> named = successor.parts().stream()
                .map(part -> labelled(
                        part,
                        current.flatMap(it -> it.labelOfCounterpart(part))
                                .orElseGet(() -> VersionLabels.nameOf(part.label(), number)),
                        number));
        VersionRecord promoted = successor
                .version()
                .entering(Key.Stage.CURRENT, nowMillis)
                .with(current.flatMap(it -> it.version().schedule()).map(it -> it.restartedAt(nowMillis)));
        return new Rotation(
                Stream.concat(current.stream().flatMap(Rotation::suffixed), named)
                        .toList(),
                Stream.concat(
                                current.stream().map(it -> it.version().entering(Key.Stage.PREVIOUS, nowMillis)),
                                Stream.of(promoted))
                        .toList());
    }

    /** The successor takes over the label and the number of a data object, which the same change destroys. */
    public static Rotation replacing(Member current, Member successor, long nowMillis) {
        VersionRecord old = current.version();
        Part main = successor.parts().getFirst();
        return new Rotation(
                List.of(labelled(main, current.parts().getFirst().label(), old.number())),
                List.of(old.successor(main.handle(), old.number()).entering(Key.Stage.CURRENT, nowMillis)));
    }

    private static Stream<Part> suffixed(Member member) {
        int number = member.version().number();
        return member.parts().stream().map(part -> labelled(part, VersionLabels.labelOf(part.label(), number), number));
    }

    private static Part labelled(Part part, Octets label, int version) {
        Attributes.Builder changed = part.attributes().toBuilder().put(AttributeType.LABEL, label);
        if (!part.is(ObjectClass.CERTIFICATE)) {
            changed.put(AttributeType.VENDOR_KEY_VERSION, version);
        }
        return part.with(changed.build());
    }

    /** Why a new version is not ready to replace the current one. */
    public static Optional<KeyRefusal> missing(Member current, Member next) {
        if (current.first(ObjectClass.CERTIFICATE).isPresent()
                && next.first(ObjectClass.CERTIFICATE).isEmpty()) {
            return Optional.of(KeyRefusal.NO_CERTIFICATE);
        }
        return current.isTrusted() && !next.isTrusted() ? Optional.of(KeyRefusal.NOT_TRUSTED) : Optional.empty();
    }

    /** The number of the next version. It skips one that would make the label {@linkplain #isAmbiguous ambiguous}. */
    public static int nextNumber(Member current) {
        int next = current.version().number() + 1;
        while (isAmbiguous(current, next)) {
            next++;
        }
        return next;
    }

    /** Whether a label ends like the suffix of this version, so that grants would take it for that of another key. */
    public static boolean isAmbiguous(Member member, int number) {
        return member.withoutCertificates()
                .anyMatch(part -> !VersionLabels.nameOf(part.label(), number).equals(part.label()));
    }

    /**
     * Whether another object of the same class has a label that the version would get with its suffix.
     *
     * @param labelled finds the objects with a label
     */
    public static boolean isLabelTaken(Member member, int number, Function<Octets, Stream<Part>> labelled) {
        return member.parts().stream()
                .filter(part -> !part.label().isEmpty())
                .anyMatch(part -> labelled.apply(VersionLabels.labelOf(part.label(), number))
                        .anyMatch(other -> other.attributes()
                                .objectClass()
                                .equals(part.attributes().objectClass())));
    }
}
