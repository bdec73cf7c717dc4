package io.craton.hsm.core.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.ObjectCatalog;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.codec.proto.CopyLinkProto;
import io.craton.hsm.core.codec.proto.CreatorShareProto;
import io.craton.hsm.core.codec.proto.DeletedObjectProto;
import io.craton.hsm.core.codec.proto.DeletionProto;
import io.craton.hsm.core.codec.proto.KeyDeletionProto;
import io.craton.hsm.core.codec.proto.KeyStateProto;
import io.craton.hsm.core.codec.proto.KeyStatisticsProto;
import io.craton.hsm.core.codec.proto.KeyVersionProto;
import io.craton.hsm.core.codec.proto.LimitedKeyProto;
import io.craton.hsm.core.codec.proto.LiveKeyProto;
import io.craton.hsm.core.codec.proto.PartProto;
import io.craton.hsm.core.codec.proto.RememberedRequestProto;
import io.craton.hsm.core.codec.proto.RequestCountProto;
import io.craton.hsm.core.codec.proto.StoredObjectProto;
import io.craton.hsm.core.codec.proto.TokenHeadProto;
import io.craton.hsm.core.codec.proto.UsedKeyProto;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.PartLedger;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.repeat.RequestLedger;
import io.craton.hsm.core.table.MemoryRecords;
import io.craton.hsm.core.table.RecordSource;
import io.craton.hsm.core.table.Table;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.ObjectCounts;
import io.craton.hsm.core.usage.UsageLedger;
import java.util.List;
import java.util.function.Function;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The snapshot format of a {@link TokenState}: a head, and one record for each entry of its tables (ADR 33). A record
 * is checked when it is read, which then throws {@link CorruptRecordException}. Stateless.
 */
public final class TokenRecords {
    private static final String HEAD = "head of a token";
    private static final String RECORD = "record of a token";

    /** Every head has the sizes of these. It may leave out later tables that are empty. */
    private static final int LISTED_TABLES = TokenTable.OUTLINES.ordinal() + 1;

    private TokenRecords() {}

    /** Everything except the content of the tables. */
    public static byte[] head(TokenState state) {
        TokenState bare = new Mapping() {
            @Override
            <K, V> Table<K, V> apply(Table<K, V> table) {
                return Table.empty(table.layout());
            }
        }.of(state);
        ObjectCounts counts = state.counts();
        TokenHeadProto.Builder head = TokenHeadProto.newBuilder()
                .setState(TokenStateCodec.toProto(bare))
                .setSalt(state.catalog().salt().value().toByteString())
                .setPrivateObjects(counts.privateObjects())
                .setKeys(counts.keys())
                .setObjectBytes(counts.bytes());
        List<Table<?, ?>> tables = tables(state);
        int listed = tables.size();
        while (listed > LISTED_TABLES && tables.get(listed - 1).isEmpty()) {
            listed--;
        }
        tables.subList(0, listed).forEach(table -> head.addSizes(table.size()));
        counts.byCreator()
                .forEach((creator, share) -> head.addCreators(CreatorShareProto.newBuilder()
                        .setCreator(UsageRecords.write(creator))
                        .setObjects(share.objects())
                        .setObjectBytes(share.bytes())));
        return Check.readable(head.build(), it -> read(it, MemoryRecords.EMPTY), RecordLimits.MAX_STATE_BYTES, HEAD);
    }

    /** All tables with their codecs, in the order of their ids. */
    public static List<Table<?, ?>> tables(TokenState state) {
        Table<?, ?>[] all = new Table<?, ?>[TokenTable.values().length];
        var _ = new Mapping() {
            @Override
            <K, V> Table<K, V> apply(Table<K, V> table) {
                all[table.layout().id()] = table;
                return table;
            }
        }.of(state);
        return List.of(all);
    }

    /** The same state without its changes on the heap, after a snapshot of exactly this state. */
    public static TokenState rebased(TokenState state, RecordSource saved) {
        return new Mapping() {
            @Override
            <K, V> Table<K, V> apply(Table<K, V> table) {
                return table.rebased(saved);
            }
        }.of(state);
    }

    /** Reads no record. */
    public static TokenState read(byte[] head, RecordSource records) {
        return read(Check.parse(TokenHeadProto.parser(), head, RecordLimits.MAX_STATE_BYTES, HEAD), records);
    }

    private static TokenState read(TokenHeadProto head, RecordSource records) {
        Check.known(head);
        Check.within(LISTED_TABLES, TokenTable.values().length, head.getSizesCount(), "tables in the " + HEAD);
        Salt salt = new Salt(Check.octets(head.getSalt(), Salt.BYTES, Salt.BYTES, "salt"));
        return new Mapping() {
            @Override
            <K, V> Table<K, V> apply(Table<K, V> table) {
                Check.that(table.isEmpty(), "records in the " + HEAD);
                int id = table.layout().id();
                return Table.stored(table.layout(), records, id < head.getSizesCount() ? count(head.getSizes(id)) : 0);
            }
        }.of(TokenStateCodec.fromProto(head.getState()), salt, counts(head));
    }

    private static ObjectCounts counts(TokenHeadProto head) {
        PSortedMap<KeyUser, ObjectCounts.Share> shares = TreePMap.empty();
        for (CreatorShareProto share : head.getCreatorsList()) {
            Check.known(share);
            shares = shares.plus(
                    UsageRecords.read(share.getCreator()),
                    new ObjectCounts.Share(count(share.getObjects()), bytes(share.getObjectBytes())));
        }
        return new ObjectCounts(
                count(head.getPrivateObjects()), count(head.getKeys()), bytes(head.getObjectBytes()), shares);
    }

    private static int count(int found) {
        return (int) Check.within(0, Integer.MAX_VALUE, found, "count");
    }

    private static long bytes(long found) {
        return Check.within(0, Long.MAX_VALUE, found, "size of objects");
    }

    /** Gives each table of a state its codec, and replaces it. */
    private abstract static class Mapping {
        abstract <K, V> Table<K, V> apply(Table<K, V> table);

        TokenState of(TokenState state) {
            return of(state, state.catalog().salt(), state.counts());
        }

        TokenState of(TokenState it, Salt salt, ObjectCounts counts) {
            return new TokenState(
                    it.slot(),
                    it.occupant(),
                    table(it.stored(), StoredObjectProto.parser(), SharedRecords::write, SharedRecords::read),
                    table(it.outlines(), StoredObjectProto.parser(), SharedRecords::write, SharedRecords::read),
                    new ObjectCatalog(
                            salt, index(it.catalog().byTerm()), set(it.catalog().subfolders())),
                    counts,
                    it.applications(),
                    it.loginKey(),
                    it.stamp(),
                    it.sessionCounter(),
                    it.objectCounter(),
                    it.initialization(),
                    encryptions(it.encryptions(), salt),
                    usage(it.usage()),
                    lifecycles(it.lifecycles()));
        }

        private EncryptionLedger encryptions(EncryptionLedger it, Salt salt) {
            return new EncryptionLedger(
                    salt,
                    table(
                            it.counts(),
                            UsedKeyProto.parser(),
                            used -> UsedKeyProto.newBuilder().setUsed(used).build(),
                            proto -> Check.within(1, TokenLimits.MAX_ENCRYPTIONS, proto.getUsed(), "encryptions used")),
                    apply(it.byCount()
                            .withValues(
                                    Octets::toByteArray, key -> SharedRecords.fingerprint(ByteString.copyFrom(key)))),
                    it.floor());
        }

        private UsageLedger usage(UsageLedger it) {
            return new UsageLedger(
                    table(it.totals(), KeyStatisticsProto.parser(), UsageRecords::write, UsageRecords::totals),
                    table(it.histories(), KeyStatisticsProto.parser(), UsageRecords::write, UsageRecords::history),
                    index(it.byLastDay()),
                    it.users(),
                    it.reporters());
        }

        private KeyLifecycles lifecycles(KeyLifecycles it) {
            KeyStates states = it.states();
            LimitLedger limits = it.limits();
            DeviceLedger devices = it.devices();
            return new KeyLifecycles(
                    new PartLedger(
                            table(it.parts().records(), PartProto.parser(), PartRecords::write, PartRecords::read),
                            index(it.parts().byMain())),
                    versions(it.versions()),
                    new KeyStates(
                            table(
                                    states.records(),
                                    KeyStateProto.parser(),
                                    KeyStateRecords::write,
                                    KeyStateRecords::read),
                            set(states.destroyed()),
                            index(states.byTime()),
                            index(states.expiries())),
                    new LimitLedger(
                            table(limits.keys(), LimitedKeyProto.parser(), LimitRecords::write, LimitRecords::read),
                            index(limits.warned()),
                            limits.epoch(),
                            limits.signsStatefully()),
                    new DuplicatedKeys(
                            table(
                                    it.duplicates().originals(),
                                    CopyLinkProto.parser(),
                                    original -> CopyLinkProto.newBuilder()
                                            .setOriginal(original.value())
                                            .build(),
                                    proto -> DuplicateRecords.handle(proto.getOriginal())),
                            index(it.duplicates().byOriginal()),
                            set(it.duplicates().copied()),
                            it.duplicates().backedUpTo()),
                    new DeviceLedger(
                            devices.device(),
                            table(devices.live(), LiveKeyProto.parser(), DeviceRecords::write, DeviceRecords::read),
                            devices.pending()),
                    requests(it.requests()),
                    deleted(it.deleted()),
                    it.settings(),
                    it.conversion());
        }

        private DeletedKeys deleted(DeletedKeys it) {
            return new DeletedKeys(
                    table(it.objects(), DeletedObjectProto.parser(), DeletionRecords::write, DeletionRecords::read),
                    table(it.deletions(), KeyDeletionProto.parser(), DeletionRecords::write, DeletionRecords::read),
                    index(it.byTime()),
                    index(it.byMain()),
                    index(it.queues()),
                    table(it.queueSizes(), CreatorShareProto.parser(), DeletionRecords::write, DeletionRecords::read));
        }

        private RequestLedger requests(RequestLedger it) {
            return new RequestLedger(
                    table(it.requests(), RememberedRequestProto.parser(), RequestRecords::write, RequestRecords::read),
                    apply(it.callers()
                            .withValues(Octets::toByteArray, id -> RequestRecords.digest(ByteString.copyFrom(id)))),
                    table(it.counts(), RequestCountProto.parser(), RequestRecords::write, RequestRecords::read),
                    it.oldestMillis());
        }

        private VersionLedger versions(VersionLedger it) {
            return new VersionLedger(
                    table(it.versions(), KeyVersionProto.parser(), RotationRecords::write, RotationRecords::read),
                    table(it.deletions(), DeletionProto.parser(), RotationRecords::write, RotationRecords::deletion),
                    index(it.bySeries()),
                    index(it.scheduled()),
                    index(it.deletionsByTime()),
                    set(it.others()));
        }

        private HandleIndex index(HandleIndex index) {
            return new HandleIndex(set(index.entries()));
        }

        private <K> Table<K, Boolean> set(Table<K, Boolean> members) {
            return apply(members.withValues(_ -> new byte[0], _ -> true));
        }

        private <K, V, P extends MessageLite> Table<K, V> table(
                Table<K, V> table, Parser<P> parser, Function<V, P> write, Function<P, V> read) {
            return apply(table.withValues(
                    value -> Check.readable(
                            write.apply(value),
                            proto -> {
                                var _ = read.apply(proto);
                            },
                            RecordLimits.MAX_EVENT_BYTES,
                            RECORD),
                    bytes -> read.apply(Check.parse(parser, bytes, RecordLimits.MAX_EVENT_BYTES, RECORD))));
        }
    }
}
