package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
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

        /** The first label of its parts, without the suffix of the version. Java gives only the certificate a label. */
        public Octets name() {
            return parts.stream()
                    .map(this::nameOf)
                    .filter(it -> !it.isEmpty())
                    .findFirst()
                    .orElse(Octets.EMPTY);
        }

        private Octets nameOf(Part part) {
            return version.stage() == Key.Stage.CURRENT
                    ? part.label()
                    : VersionLabels.nameOf(part.label(), version.number());
        }

        /** The parts that have the former name, with the new one. */
        public Stream<Part> renamed(Octets former, Octets name) {
            Octets label = version.stage() == Key.Stage.CURRENT ? name : VersionLabels.labelOf(name, version.number());
            return parts.stream()
                    .filter(part -> nameOf(part).equals(former))
                    .map(part -> part.with(part.attributes().toBuilder()
                            .put(AttributeType.LABEL, label)
                            .build()));
        }

        /** This version with the {@link StableIdentity} of another one in its main part, and in no other part. */
        public Member identifiedAs(Member other) {
            Part main = parts.getFirst();
            return new Member(
                    version,
                    Stream.concat(
                                    Stream.of(main.with(StableIdentity.inherited(
                                            main.attributes(),
                                            other.parts.getFirst().attributes()))),
                                    parts.stream()
                                            .skip(1)
                                            .map(part -> part.with(StableIdentity.without(part.attributes()))))
                            .toList());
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
                List.of(
                        current.version().counting(successor.version()),
                        successor.version().entering(Key.Stage.STAGED, nowMillis)));
    }

    /**
     * The successor takes over the labels and the schedule, and the current version gets a suffix.
     *
     * @param current empty only after the restore of a damaged backup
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
                .counting(current.orElse(successor).version())
                .entering(Key.Stage.CURRENT, nowMillis)
                .with(current.flatMap(it -> it.version().schedule()).map(it -> it.restartedAt(nowMillis)));
        return new Rotation(
                Stream.concat(current.stream().map(it -> it.identifiedAs(it)).flatMap(Rotation::suffixed), named)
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
        int next = current.version().lastNumber() + 1;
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
