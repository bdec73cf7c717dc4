package io.craton.hsm.core.key;

import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.Stop;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.object.rules.ObjectRules;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the {@link Availability} of keys. It follows the dates itself, so a cached key gives the right answer. It has
 * no state, and is pure if its functions are.
 *
 * @param exactCounts the counts of a part that has limits; asked only if uses that nodes have reserved decide the answer
 */
public record AvailabilityRules(
        long nowMillis,
        boolean isTimeAgreed,
        boolean isInApprovedMode,
        Function<DeviceBinding, DeviceHealth> devices,
        Function<Key.Part, LimitStatus> exactCounts) {
    private static final Set<LimitedOperation> ALL =
            Stream.of(LimitedOperation.values()).filter(it -> !it.isGroup()).collect(Collectors.toUnmodifiableSet());

    /** The operations that only an active key performs. */
    private static final Set<LimitedOperation> PROTECTING = countedBy(LimitedOperation.PROTECT);

    private static final Map<Stop, Set<LimitedOperation>> REFUSED = Stream.of(Stop.values())
            .collect(Collectors.toUnmodifiableMap(
                    Function.identity(),
                    stop -> ALL.stream()
                            .filter(it -> stop.refuses(Operation.valueOf(it.name())))
                            .collect(Collectors.toUnmodifiableSet())));

    /** See {@link OperationSpec#constrainedAs}. */
    private static final Map<LimitedOperation, LimitedOperation> AS_WRAPPING =
            Map.of(LimitedOperation.ENCRYPT, LimitedOperation.WRAP, LimitedOperation.DECRYPT, LimitedOperation.UNWRAP);

    /** The obstacles of one part, with the operations that they stop. */
    private static final class Stops {
        final Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
        final Set<LimitedOperation> operations = EnumSet.noneOf(LimitedOperation.class);

        void addIf(boolean applies, Obstacle obstacle, Set<LimitedOperation> stopped) {
            if (applies) {
                obstacles.add(obstacle);
                operations.addAll(stopped);
            }
        }
    }

    /** That of the current version. If this is disabled while an earlier one still works, the key is decrypt-only. */
    public Availability of(Key key) {
        Key.Version current = key.current();
        Availability own = of(current);
        boolean decrypts = own.level() == Availability.Level.DISABLED
                && current.main().isKey()
                && key.versions().reversed().stream()
                        .filter(it -> it.number() < current.number())
                        .anyMatch(it -> of(it).level() != Availability.Level.DISABLED);
        return decrypts ? new Availability(Availability.Level.DECRYPT_ONLY, own.obstacles(), own.refused()) : own;
    }

    public Availability of(Key.Version version) {
        Stops main = ofMainPart(version);
        if (!version.main().isKey() || !version.hasValue() || isOnlyRead(version)) {
            return withoutUsages(version, main);
        }
        Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
        Set<LimitedOperation> refused = EnumSet.noneOf(LimitedOperation.class);
        Set<LimitedOperation> working = EnumSet.noneOf(LimitedOperation.class);
        for (Key.Part part : version.parts()) {
            if (part.isKey()) {
                Stops stops = part.handle().equals(version.handle()) ? main : ofPublicKey(version, part);
                obstacles.addAll(stops.obstacles);
                for (LimitedOperation usage : usages(part)) {
                    boolean isStopped = stops.operations.contains(usage);
                    if (!permits(version, usage)) {
                        obstacles.add(Obstacle.OPERATION_FORBIDDEN);
                        // Wrapping the caller's own bytes needs only the usage to encrypt.
                        Optional.ofNullable(AS_WRAPPING.get(usage))
                                .filter(it -> !isStopped && permits(version, it))
                                .ifPresent(working::add);
                    }
                    (isStopped || !permits(version, usage) ? refused : working).add(usage);
                }
            }
        }
        if (refused.isEmpty() && working.isEmpty()) {
            obstacles.add(Obstacle.NO_USAGE);
        }
        refused.removeAll(working);
        return new Availability(level(main, obstacles, working), List.copyOf(obstacles), List.copyOf(refused));
    }

    /** The reasons that follow from the state, the dates and the constraints of one object. */
    public static Set<Obstacle> ofValidity(KeyValidity validity, long nowMillis) {
        Stops stops = new Stops();
        addValidity(stops, validity, nowMillis);
        return stops.obstacles;
    }

    /** Its applications fetch such a key, and compute with it themselves. */
    private static boolean isOnlyRead(Key.Version version) {
        return version.main().isReadable()
                && version.parts().stream().allMatch(it -> usages(it).isEmpty());
    }

    /** A secret is used by reading it, which the states of SP 800-57 allow even when they stop a key. */
    private Availability withoutUsages(Key.Version version, Stops stops) {
        Attributes object = version.main().attributes();
        boolean isStopped = stops.operations.containsAll(ALL);
        if (version.main().is(ObjectClass.DATA) || version.main().isKey()) {
            stops.addIf(!version.hasValue(), Obstacle.NO_VALUE, ALL);
            stops.obstacles.removeIf(it -> it == Obstacle.SOFT_DELETED && !version.hasValue());
            stops.addIf(ObjectRules.isWithheldData(object), Obstacle.UNEXTRACTABLE, ALL);
            isStopped = !version.holds().isEmpty()
                    || !version.status().validity().revealsValueAt(nowMillis)
                    || !Collections.disjoint(
                            stops.obstacles, Set.of(Obstacle.NO_VALUE, Obstacle.UNEXTRACTABLE, Obstacle.TIME_UNKNOWN));
        }
        Availability.Level level =
                stops.operations.containsAll(PROTECTING) ? Availability.Level.DECRYPT_ONLY : Availability.Level.ENABLED;
        return new Availability(
                isStopped ? Availability.Level.DISABLED : level, List.copyOf(stops.obstacles), List.of());
    }

    private static boolean permits(Key.Version version, LimitedOperation usage) {
        return version.constraints().permits(Operation.valueOf(usage.name()));
    }

    private static Availability.Level level(Stops main, Set<Obstacle> obstacles, Set<LimitedOperation> working) {
        if (working.isEmpty() || main.operations.containsAll(ALL)) {
            return Availability.Level.DISABLED;
        }
        // Anyone can encrypt with a public key, so that alone does not make a stopped private key enabled.
        boolean protects = !main.operations.containsAll(PROTECTING) && !Collections.disjoint(working, PROTECTING);
        return protects || obstacles.isEmpty() ? Availability.Level.ENABLED : Availability.Level.DECRYPT_ONLY;
    }

    private static List<LimitedOperation> usages(Key.Part part) {
        return ALL.stream().filter(it -> it.isPermittedBy(part.attributes())).toList();
    }

    private static Set<LimitedOperation> countedBy(LimitedOperation limit) {
        return ALL.stream().filter(limit::counts).collect(Collectors.toUnmodifiableSet());
    }

    private Stops ofMainPart(Key.Version version) {
        Stops stops = new Stops();
        Attributes attributes = version.main().attributes();
        addState(stops, version.status().validity());
        version.holds().forEach(hold -> stops.addIf(true, Obstacle.of(hold), ALL));
        stops.addIf(
                KeyValidity.of(attributes).isDisabled() && version.holds().isEmpty(), Obstacle.ORIGINAL_DISABLED, ALL);
        addLimits(stops, version.main());
        stops.addIf(
                ModeRefusal.ofKey(attributes, isInApprovedMode).isPresent(),
                isInApprovedMode ? Obstacle.NOT_APPROVED : Obstacle.APPROVED_ONLY,
                ALL);

        KeyDependencies needs = version.dependencies();

        stops.addIf(inheritsApproval(version), Obstacle.ORIGINAL_NEEDS_APPROVAL, ALL);
        stops.addIf(
                !needs.signsStatefully()
                        && version.main().signs()
                        && attributes.keyType().filter(KeyType::isStateful).isPresent(),
                Obstacle.STATEFUL_SIGNING_OFF,
                Set.of(LimitedOperation.SIGN));
        stops.addIf(needs.hasUsedUpIvs(), Obstacle.IVS_USED_UP, Set.of(LimitedOperation.ENCRYPT));
        needs.device().ifPresent(it -> {
            DeviceHealth device = devices.apply(it.binding());
            stops.addIf(!device.isUp(), Obstacle.DEVICE_DOWN, ALL);
            stops.addIf(device.lostKeys().contains(it.label()), Obstacle.LOST_IN_DEVICE, ALL);
            stops.addIf(device.mayOmit(it.label()), Obstacle.MAYBE_LOST_IN_DEVICE, ALL);
        });
        return stops;
    }

    /** An approval names the original, so no use of its copy is ever approved. */
    private static boolean inheritsApproval(Key.Version version) {
        return version.constraints().needsApproval()
                && !version.status().record().constraints().ofVersion().needsApproval()
                && !version.main().is(ObjectClass.PUBLIC_KEY);
    }

    /** It has its own dates and limits, which the token reports only for the current and the selected version. */
    private Stops ofPublicKey(Key.Version version, Key.Part part) {
        Stops stops = new Stops();
        if (part.attributes().has(AttributeType.TOKEN)) {
            KeyValidity validity = KeyValidity.of(part.attributes()).with(version.constraints());
            addState(stops, validity);
            // Only Archive disables a public key without its private key.
            stops.addIf(
                    validity.isDisabled()
                            && !KeyValidity.of(version.main().attributes()).isDisabled(),
                    Obstacle.ARCHIVED,
                    ALL);
            stops.operations.addAll(validity.isDisabled() ? ALL : Set.of());
        } else {
            addState(stops, version.status().validity());
            stops.operations.addAll(version.state() == KeyState.DISABLED ? ALL : Set.of());
        }
        addLimits(stops, part);
        return stops;
    }

    private void addState(Stops stops, KeyValidity validity) {
        addValidity(stops, validity, nowMillis);
        stops.addIf(validity.dependsOnTime() && !isTimeAgreed, Obstacle.TIME_UNKNOWN, ALL);
    }

    private static void addValidity(Stops stops, KeyValidity validity, long now) {
        for (Stop stop : validity.stopsAt(now)) {
            obstacleOf(stop).ifPresent(obstacle -> stops.addIf(true, obstacle, REFUSED.getOrDefault(stop, ALL)));
        }
    }

    /** The holds of a disabled key say more. */
    private static Optional<Obstacle> obstacleOf(Stop stop) {
        return Optional.ofNullable(
                switch (stop) {
                    case DISABLED -> null;
                    case BELOW_MINIMUM_VERSION -> Obstacle.BELOW_MINIMUM_VERSION;
                    case SOFT_DELETED -> Obstacle.SOFT_DELETED;
                    case COMPROMISED -> Obstacle.COMPROMISED;
                    case DEACTIVATED -> Obstacle.DEACTIVATED;
                    case ENDED, EXPIRED -> Obstacle.EXPIRED;
                    case PRE_ACTIVE -> Obstacle.PRE_ACTIVE;
                    case SUSPENDED -> Obstacle.SUSPENDED;
                    case DELETION_SCHEDULED -> Obstacle.DELETION_SCHEDULED;
                    case BELOW_ENCRYPTION_VERSION -> Obstacle.BELOW_ENCRYPTION_VERSION;
                    case NOT_YET_VALID -> Obstacle.NOT_YET_VALID;
                    case BEFORE_PROCESS_START -> Obstacle.BEFORE_PROCESS_START;
                });
    }

    private void addLimits(Stops stops, Key.Part part) {
        LimitStatus known = part.limits().orElse(null);
        if (known == null) {
            return;
        }
        boolean isUncertain =
                known.limits().limits().stream().anyMatch(it -> known.reserved(it) > 0 && known.left(it) == 0);
        LimitStatus counts = isUncertain ? exactCounts.apply(part) : known;
        for (Limit limit : counts.limits().limits()) {
            Set<LimitedOperation> limited = countedBy(limit.operation());
            stops.addIf(counts.count(limit.operation()).isBlocked(), Obstacle.BLOCKED, limited);
            // A limit of zero forbids an operation on purpose.
            stops.addIf(
                    counts.used(limit) >= limit.max(),
                    limit.max() == 0 ? Obstacle.OPERATION_FORBIDDEN : Obstacle.EXHAUSTED,
                    limited);
        }
        stops.addIf(
                counts.limits().oneTimeKeys() > 0 && counts.oneTimeKeysLeft() == 0,
                counts.isIndexLost() ? Obstacle.BLOCKED : Obstacle.EXHAUSTED,
                Set.of(LimitedOperation.SIGN));
    }
}
