package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.rules.PlainObjects;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The invariants of the lifecycle workload. It sees every committed event, every answer and every signature. */
final class LifecycleInvariants {
    private final Tally tally;

    /** The token just after each request in a session was committed. */
    private final Map<RequestId, TokenHistory> concluded = new HashMap<>();

    /** By key, the epoch of its latest acknowledged suspension. */
    private final Map<ObjectHandle, Long> suspended = new HashMap<>();

    /** By key, the epoch of its latest committed activation. */
    private final Map<ObjectHandle, Long> activated = new HashMap<>();

    /** By the uid of its successor, the number of the version that a rotation is meant to replace. */
    private final Map<Octets, Integer> requested = new HashMap<>();

    private final Set<Integer> rotated = new HashSet<>();

    /** The uids of the acknowledged versions. */
    private final Map<ObjectHandle, Octets> versions = new HashMap<>();

    /** By key and stamp, the committed limits of all its versions together, beginning with the latest that was acknowledged. */
    private final Map<ObjectHandle, NavigableMap<Long, Long>> limits = new HashMap<>();

    /** The keys with an acknowledged limit. */
    private final Set<ObjectHandle> limited = new HashSet<>();

    private final Map<ObjectHandle, Long> uses = new HashMap<>();

    private TokenState committed = TokenState.blank(World.TOKEN);
    private TokenState answered = TokenState.blank(World.TOKEN);

    LifecycleInvariants(Tally tally) {
        this.tally = tally;
    }

    /** The latest state on which a leader has based an answer. */
    TokenState answered() {
        return answered;
    }

    void requested(ClientOperation.Rotate rotation) {
        requested.put(rotation.successor().uid(), rotation.terms().ifVersion());
    }

    void committed(TokenEvent.KeyEvent event, TokenHistory after) {
        TokenState before = committed;
        committed = after.state();
        switch (event) {
            case TokenEvent.KeyRotated it -> rotated(it, before);
            case TokenEvent.KeyRequestDone it -> concluded.put(it.cause().request(), after);
            case TokenEvent.KeyStatesChanged it
            when it.change().to() == KeyState.ACTIVE -> it.keys().forEach(key -> activated.put(key, after.epoch(key)));
            case TokenEvent.LimitsChanged(LimitEvent.KeyUpdated it) ->
                it.key()
                        .limits()
                        .on(LimitedOperation.SIGN)
                        .forEach(
                                limit -> limitsOf(it.handle()).put(after.state().stamp(), limit.max()));
            case TokenEvent.KeyEvent _ -> {}
        }
        requireAcknowledgedVersions();
    }

    private void rotated(TokenEvent.KeyRotated event, TokenState before) {
        for (StoredObject object : event.objects()) {
            Integer replaced = requested.get(object.uid());
            if (replaced != null && before.object(object.handle()).isEmpty()) {
                Invariants.require(rotated.add(replaced), "two rotations of one version took effect");
                tally.rotations++;
            }
        }
        PlainObjects reader = new PlainObjects(committed);
        Optional<Octets> name = Optional.of(Octets.wrap(KeyOperators.ROTATED_NAME.getBytes(StandardCharsets.UTF_8)));
        List<ObjectHandle> named = committed.objects().values().stream()
                .filter(object -> reader.read(object)
                        .flatMap(it -> it.bytes(AttributeType.LABEL))
                        .equals(name))
                .map(StoredObject::handle)
                .toList();
        Invariants.require(
                named.equals(List.of(KeyOperators.current(committed).key())),
                "the name of a key does not find exactly its current version");
    }

    private void requireAcknowledgedVersions() {
        Map<ObjectHandle, Octets> present = new HashMap<>();
        KeyOperators.versions(committed)
                .forEach(
                        version -> committed.object(version.key()).ifPresent(it -> present.put(it.handle(), it.uid())));
        Invariants.require(present.entrySet().containsAll(versions.entrySet()), "an acknowledged version is lost");
    }

    /** A rotation gets its own version, or is told that it came second only if another one took effect. */
    private void answered(ClientOperation.Rotate rotation, Outcome<Result> result) {
        if (result instanceof Outcome.Done<Result>(Result.Objects(List<ObjectHandle> created))) {
            Octets uid = rotation.successor().uid();
            Invariants.require(
                    versions.computeIfAbsent(created.getFirst(), _ -> uid).equals(uid),
                    "two rotations were given the same version");
            requireAcknowledgedVersions();
        } else if (result.isRefused(KeyRefusal.NOT_CURRENT)) {
            Invariants.require(rotated.contains(rotation.terms().ifVersion()), "no rotation of a version took effect");
            tally.lateRotations++;
        }
    }

    /** A leader answers an operator. {@code decided} is its state just after the decision. */
    void answered(RequestId request, ClientOperation.OnKey operation, Outcome<Result> result, TokenHistory decided) {
        if (decided.state().stamp() > answered.stamp()) {
            answered = decided.state();
        }
        if (operation instanceof ClientOperation.Rotate rotation) {
            answered(rotation, result);
        }
        if (!result.isDone()) {
            return;
        }
        ObjectHandle key = operation.key();
        // A retry in a session acknowledges the first attempt, which later changes may have undone.
        long epoch = concluded.getOrDefault(request, decided).epoch(key);
        if (operation.suspends()) {
            suspended.merge(key, epoch, Math::max);
            tally.suspensions++;
        }
        if (operation instanceof ClientOperation.ChangeKey it && it.change() instanceof KeyChange.SetLimits) {
            limited.add(KeyOperators.keyOf(key));
            Long acknowledged = limitsOf(key)
                    .floorKey(concluded.getOrDefault(request, decided).state().stamp());
            if (acknowledged != null) {
                limitsOf(key).headMap(acknowledged).clear();
            }
        }
    }

    /** A node returns a signature. */
    void signed(KeyEntry entry) {
        ObjectHandle key = entry.key().handle();
        long suspension = suspended.getOrDefault(key, -1L);
        Invariants.require(
                suspension < activated.getOrDefault(key, 0L) && suspension <= entry.keyEpoch(),
                "a key was used after its suspension was acknowledged");
        if (entry.isLimited() || limited.contains(KeyOperators.keyOf(key))) {
            countUse(KeyOperators.keyOf(key));
        }
    }

    /** Until a change of the limit is acknowledged, the former limit and the new one may both apply. */
    private void countUse(ObjectHandle key) {
        long used = uses.merge(key, 1L, Long::sum);
        long allowed = limitsOf(key).values().stream().max(Long::compare).orElse(0L);
        Invariants.require(used <= allowed, "a key was used more often than its limit allows");
        tally.limitedUses++;
        tally.limitsReached += used == allowed ? 1 : 0;
    }

    private NavigableMap<Long, Long> limitsOf(ObjectHandle key) {
        return limits.computeIfAbsent(KeyOperators.keyOf(key), _ -> new TreeMap<>());
    }
}
