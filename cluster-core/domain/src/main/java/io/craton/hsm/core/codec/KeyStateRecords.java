package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.AuthorProto;
import io.craton.hsm.core.codec.proto.AuthorsRecordedProto;
import io.craton.hsm.core.codec.proto.HoldChangedProto;
import io.craton.hsm.core.codec.proto.KeyStateProto;
import io.craton.hsm.core.codec.proto.KeyStatesChangedProto;
import io.craton.hsm.core.codec.proto.StateChangeProto;
import io.craton.hsm.core.codec.proto.StateEffectProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.Restriction;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.UsageLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The persisted form of {@link KeyStates} and of their changes. */
final class KeyStateRecords {
    private KeyStateRecords() {}

    static void write(KeyStates states, TokenStateProto.Builder proto) {
        states.records()
                .forEach((key, record) ->
                        proto.addKeyStates(write(record).toBuilder().setKey(key.value())));
    }

    static KeyStateProto write(StateRecord record) {
        KeyStateProto.Builder entry = KeyStateProto.newBuilder().setTimesDisabled(record.timesDisabled());
        record.last().ifPresent(change -> entry.setLast(write(change)));
        record.earlyStartMillis().ifPresent(entry::setEarlyStartMillis);
        record.scheduledEnd().ifPresent(change -> entry.setScheduledEnd(write(change)));
        record.holds().forEach(hold -> entry.addHolds(hold.ordinal()));
        if (!record.constraints().equals(Constraints.NONE)) {
            entry.setConstraints(ConstraintRecords.write(record.constraints()));
        }
        return entry.addAllAuthors(write(record.authors())).build();
    }

    /** @param objects the objects of the token */
    static KeyStates read(TokenStateProto proto, Set<ObjectHandle> objects) {
        PSortedMap<ObjectHandle, StateRecord> records = TreePMap.empty();
        PSortedSet<ObjectHandle> destroyed = TreePSet.empty();
        Set<Long> copied = Set.copyOf(proto.getCopiedKeysList());
        @Nullable ObjectHandle key = null;
        for (KeyStateProto entry : proto.getKeyStatesList()) {
            key = Check.after(key, SharedRecords.objectHandle(entry.getKey()), Comparator.naturalOrder(), "key states");
            records = records.plus(key, read(entry));
            destroyed = objects.contains(key) || copied.contains(key.value()) ? destroyed : destroyed.plus(key);
        }
        Check.within(0, KeyStates.MAX_DESTROYED, destroyed.size(), "states of destroyed keys");
        return KeyStates.EMPTY.plus(records, destroyed);
    }

    static StateRecord read(KeyStateProto proto) {
        Check.known(proto);
        return new StateRecord(
                proto.hasLast() ? Optional.of(read(proto.getLast())) : Optional.empty(),
                proto.hasEarlyStartMillis()
                        ? Optional.of(Check.within(0, UsageLimits.MAX_MILLIS, proto.getEarlyStartMillis(), "time"))
                        : Optional.empty(),
                proto.hasScheduledEnd() ? Optional.of(read(proto.getScheduledEnd())) : Optional.empty(),
                proto.getHoldsList().stream()
                        .map(KeyStateRecords::hold)
                        .distinct()
                        .sorted()
                        .toList(),
                proto.getTimesDisabled(),
                proto.hasConstraints() ? ConstraintRecords.read(proto.getConstraints()) : Constraints.NONE,
                authors(proto.getAuthorsList()));
    }

    private static KeyHold hold(int ordinal) {
        return KeyHold.values()[(int) Check.within(0, KeyHold.values().length - 1, ordinal, "hold")];
    }

    static HoldChangedProto write(TokenEvent.HoldChanged it) {
        return HoldChangedProto.newBuilder()
                .addAllObjects(it.objects().stream().map(ObjectHandle::value).toList())
                .setHold(it.hold().ordinal())
                .setIsPlaced(it.isPlaced())
                .build();
    }

    static TokenEvent read(HoldChangedProto proto) {
        Check.known(proto);
        Check.within(1, VersionLedger.MAX_VERSIONS * Key.MAX_PARTS, proto.getObjectsCount(), "objects of a hold");
        return new TokenEvent.HoldChanged(
                proto.getObjectsList().stream().map(SharedRecords::objectHandle).toList(),
                hold(proto.getHold()),
                proto.getIsPlaced());
    }

    static KeyStatesChangedProto write(TokenEvent.KeyStatesChanged it) {
        return KeyStatesChangedProto.newBuilder()
                .addAllKeys(it.keys().stream().map(ObjectHandle::value).toList())
                .setChange(write(it.change()))
                .setEffect(
                        switch (it.effect()) {
                            case IMMEDIATE -> StateEffectProto.STATE_EFFECT_IMMEDIATE;
                            case EARLY_START -> StateEffectProto.STATE_EFFECT_EARLY_START;
                            case SCHEDULED_END -> StateEffectProto.STATE_EFFECT_SCHEDULED_END;
                            case CANCELLED_END -> StateEffectProto.STATE_EFFECT_CANCELLED_END;
                        })
                .build();
    }

    static TokenEvent read(KeyStatesChangedProto proto) {
        Check.known(proto);
        Check.within(1, KeyStates.MAX_KEYS_AT_ONCE, proto.getKeysCount(), "keys of a change of state");
        return new TokenEvent.KeyStatesChanged(
                proto.getKeysList().stream().map(SharedRecords::objectHandle).toList(),
                read(proto.getChange()),
                switch (proto.getEffect()) {
                    case STATE_EFFECT_IMMEDIATE -> StateChange.Effect.IMMEDIATE;
                    case STATE_EFFECT_EARLY_START -> StateChange.Effect.EARLY_START;
                    case STATE_EFFECT_SCHEDULED_END -> StateChange.Effect.SCHEDULED_END;
                    case STATE_EFFECT_CANCELLED_END -> StateChange.Effect.CANCELLED_END;
                    case STATE_EFFECT_UNSPECIFIED, UNRECOGNIZED ->
                        throw new CorruptRecordException("change of state without an effect");
                });
    }

    private static StateChangeProto write(StateChange change) {
        return StateChangeProto.newBuilder()
                .setTo(change.to().id())
                .setReason(change.reason())
                .setIsPostponable(change.isPostponable())
                .setBy(UsageRecords.write(change.by()))
                .build();
    }

    private static StateChange read(StateChangeProto proto) {
        Check.known(proto);
        long id = Check.within(KeyState.ACTIVE.id(), KeyState.COMPROMISED.id(), proto.getTo(), "key state");
        return new StateChange(
                KeyState.withId(id).orElseThrow(),
                Check.text(proto.getReason(), 0, StateChange.MAX_REASON_BYTES, "reason"),
                UsageRecords.read(proto.getBy()),
                proto.getIsPostponable());
    }

    static AuthorsRecordedProto write(TokenEvent.AuthorsRecorded it) {
        return AuthorsRecordedProto.newBuilder()
                .addAllObjects(DeletionRecords.write(it.objects()))
                .addAllAuthors(write(it.authors()))
                .build();
    }

    static TokenEvent read(AuthorsRecordedProto proto) {
        Check.known(proto);
        return new TokenEvent.AuthorsRecorded(
                DeletionRecords.handles(proto.getObjectsList()), authors(proto.getAuthorsList()));
    }

    private static List<AuthorProto> write(List<Restriction.Author> authors) {
        return authors.stream()
                .map(it -> AuthorProto.newBuilder()
                        .setRestriction(it.restriction().ordinal())
                        .setUser(UsageRecords.write(it.user()))
                        .build())
                .toList();
    }

    private static List<Restriction.Author> authors(List<AuthorProto> protos) {
        Check.within(0, Restriction.MAX_AUTHORS, protos.size(), "authors");
        protos.forEach(Check::known);
        Restriction[] all = Restriction.values();
        return protos.stream()
                .map(it -> new Restriction.Author(
                        all[(int) Check.within(0, all.length - 1, it.getRestriction(), "restriction")],
                        UsageRecords.read(it.getUser())))
                .toList();
    }
}
