package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.LimitCounterProto;
import io.craton.hsm.core.codec.proto.LimitEventProto;
import io.craton.hsm.core.codec.proto.LimitedKeyProto;
import io.craton.hsm.core.codec.proto.LimitsMovedProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.codec.proto.UseBlockProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitCounter;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.limit.UseBlock;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The persisted form of {@link LimitLedger} and its events. */
final class LimitRecords {
    /** Counts continue without a limit only for the blocks that were open, so they stay far below this. */
    private static final long MAX_COUNT = 4 * Limit.MAX;

    private static final int MAX_HOLDER_BYTES = RecordLimits.MAX_NODE_BYTES + 64;

    private LimitRecords() {}

    static void write(LimitLedger value, TokenStateProto.Builder proto) {
        value.keys().forEach((handle, key) -> proto.addLimitedKeys(write(handle, key)));
        proto.setLimitsEpoch(value.epoch()).setStatefulSigning(value.signsStatefully());
    }

    /** @param objects the objects of the token */
    static LimitLedger read(TokenStateProto proto, Set<ObjectHandle> objects) {
        PSortedMap<ObjectHandle, LimitedKey> keys = TreePMap.empty();
        ObjectHandle last = null;
        for (LimitedKeyProto key : proto.getLimitedKeysList()) {
            last = Check.after(last, handle(key), Comparator.naturalOrder(), "limited keys");
            Check.that(objects.contains(last), "limits of an object that does not exist");
            keys = keys.plus(last, read(key));
        }
        return LimitLedger.empty(epoch(proto.getLimitsEpoch()), proto.getStatefulSigning())
                .plus(keys);
    }

    static LimitEventProto write(LimitEvent event) {
        LimitEventProto.Builder proto = LimitEventProto.newBuilder();
        return switch (event) {
            case LimitEvent.KeyUpdated(ObjectHandle handle, LimitedKey key, boolean revokes) ->
                (revokes ? proto.setKeyRevoked(write(handle, key)) : proto.setKeyUpdated(write(handle, key))).build();
            case LimitEvent.Moved(ObjectHandle from, ObjectHandle to) ->
                proto.setMoved(LimitsMovedProto.newBuilder()
                                .setFrom(from.value())
                                .setTo(to.value()))
                        .build();
            case LimitEvent.EpochBegan(long epoch) -> proto.setEpochBegan(epoch).build();
            case LimitEvent.StatefulSigningSet(boolean isOn) ->
                proto.setStatefulSigningSet(isOn).build();
        };
    }

    static LimitEvent read(LimitEventProto proto) {
        Check.known(proto);
        return switch (proto.getEventCase()) {
            case KEY_UPDATED ->
                new LimitEvent.KeyUpdated(handle(proto.getKeyUpdated()), read(proto.getKeyUpdated()), false);
            case KEY_REVOKED ->
                new LimitEvent.KeyUpdated(handle(proto.getKeyRevoked()), read(proto.getKeyRevoked()), true);
            case MOVED -> {
                Check.known(proto.getMoved());
                yield new LimitEvent.Moved(
                        SharedRecords.objectHandle(proto.getMoved().getFrom()),
                        SharedRecords.objectHandle(proto.getMoved().getTo()));
            }
            case EPOCH_BEGAN -> new LimitEvent.EpochBegan(epoch(proto.getEpochBegan()));
            case STATEFUL_SIGNING_SET -> new LimitEvent.StatefulSigningSet(proto.getStatefulSigningSet());
            case EVENT_NOT_SET -> throw new CorruptRecordException("limit event without a type");
        };
    }

    private static LimitedKeyProto write(ObjectHandle handle, LimitedKey key) {
        return write(key).toBuilder().setHandle(handle.value()).build();
    }

    static LimitedKeyProto write(LimitedKey key) {
        LimitedKeyProto.Builder proto = LimitedKeyProto.newBuilder()
                .setLimits(key.limits().text())
                .setNextIndex(key.nextIndex())
                .setIndexLost(key.isIndexLost())
                .setSetByOperator(key.isSetByOperator());
        key.counters().forEach((operation, counter) -> proto.addCounters(write(operation, counter)));
        return proto.build();
    }

    private static LimitCounterProto write(LimitedOperation operation, LimitCounter counter) {
        LimitCounterProto.Builder proto = LimitCounterProto.newBuilder()
                .setOperation(operation.label())
                .setTotal(counter.total())
                .setDay(counter.day())
                .setToday(counter.today())
                .setBlocked(counter.isBlocked());
        counter.blocks()
                .forEach(block -> proto.addBlocks(UseBlockProto.newBuilder()
                        .setHolder(block.holder())
                        .setSequence(block.sequence())
                        .setSize(block.size())
                        .setDay(block.day())));
        return proto.build();
    }

    private static ObjectHandle handle(LimitedKeyProto proto) {
        return SharedRecords.objectHandle(proto.getHandle());
    }

    static LimitedKey read(LimitedKeyProto proto) {
        Check.known(proto);
        KeyLimits limits = KeyLimits.parse(proto.getLimits())
                .filter(parsed -> parsed.text().equals(proto.getLimits()))
                .orElseThrow(() -> new CorruptRecordException("malformed usage limits"));
        PSortedMap<LimitedOperation, LimitCounter> counters = TreePMap.empty();
        LimitedOperation last = null;
        for (LimitCounterProto counter : proto.getCountersList()) {
            LimitedOperation operation = LimitedOperation.labelled(counter.getOperation())
                    .orElseThrow(() -> new CorruptRecordException("counter of an unknown operation"));
            last = Check.after(last, operation, Comparator.naturalOrder(), "counters");
            counters = counters.plus(operation, read(counter));
        }
        return new LimitedKey(
                limits,
                counters,
                Check.within(0, limits.oneTimeKeys(), proto.getNextIndex(), "next index"),
                proto.getIndexLost(),
                proto.getSetByOperator());
    }

    private static LimitCounter read(LimitCounterProto proto) {
        Check.known(proto);
        Check.within(0, LimitCounter.MAX_HOLDERS, proto.getBlocksCount(), "number of blocks");
        List<UseBlock> blocks =
                proto.getBlocksList().stream().map(LimitRecords::read).toList();
        Check.that(
                blocks.stream().map(UseBlock::holder).distinct().count() == blocks.size(), "two blocks of one holder");
        return new LimitCounter(
                Check.within(0, MAX_COUNT, proto.getTotal(), "count"),
                day(proto.getDay()),
                Check.within(0, MAX_COUNT, proto.getToday(), "count"),
                proto.getBlocked(),
                blocks);
    }

    private static UseBlock read(UseBlockProto proto) {
        Check.known(proto);
        return new UseBlock(
                Check.text(proto.getHolder(), 1, MAX_HOLDER_BYTES, "holder"),
                Check.within(1, Long.MAX_VALUE, proto.getSequence(), "sequence"),
                Check.within(0, Limit.MAX, proto.getSize(), "size of a block"),
                day(proto.getDay()));
    }

    private static int day(int found) {
        return (int) Check.within(0, Integer.MAX_VALUE, found, "day");
    }

    private static long epoch(long found) {
        return Check.within(0, Long.MAX_VALUE, found, "epoch");
    }
}
