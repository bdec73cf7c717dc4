package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.AttributesChangedProto;
import io.craton.hsm.core.codec.proto.DeletionProto;
import io.craton.hsm.core.codec.proto.KeyContentProto;
import io.craton.hsm.core.codec.proto.KeyRotatedProto;
import io.craton.hsm.core.codec.proto.KeyStageProto;
import io.craton.hsm.core.codec.proto.KeyVersionProto;
import io.craton.hsm.core.codec.proto.RotationScheduleProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.token.TokenEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The persisted form of {@link VersionLedger} and of the events that change it. */
final class RotationRecords {
    /** The current version and its successor. */
    private static final int MAX_CHANGED_VERSIONS = 2;

    private RotationRecords() {}

    static void write(VersionLedger value, TokenStateProto.Builder proto) {
        value.versions().values().forEach(version -> proto.addKeyVersions(write(version)));
        value.deletions()
                .forEach((series, it) ->
                        proto.addKeyDeletions(write(new TokenEvent.DeletionScheduled(series, Optional.of(it)))));
    }

    /** @param objects the objects of the token */
    static VersionLedger read(TokenStateProto proto, Set<ObjectHandle> objects) {
        List<VersionRecord> versions = read(proto.getKeyVersionsList());
        @Nullable ObjectHandle key = null;
        for (VersionRecord version : versions) {
            key = Check.after(key, version.key(), Comparator.naturalOrder(), "key versions");
            Check.that(objects.contains(key), "a version without an object");
        }
        VersionLedger ledger = VersionLedger.EMPTY.with(versions);
        @Nullable ObjectHandle series = null;
        for (DeletionProto entry : proto.getKeyDeletionsList()) {
            TokenEvent.DeletionScheduled it = read(entry);
            series = Check.after(series, it.series(), Comparator.naturalOrder(), "scheduled deletions");
            ledger = ledger.withDeletion(series, it.deletion());
            Check.that(ledger.deletionOf(series).isPresent(), "a scheduled deletion without a key or a time");
        }
        return ledger;
    }

    static DeletionProto write(TokenEvent.DeletionScheduled event) {
        return event.deletion().map(RotationRecords::write).orElse(DeletionProto.getDefaultInstance()).toBuilder()
                .setSeries(event.series().value())
                .build();
    }

    static DeletionProto write(ScheduledDeletion it) {
        return DeletionProto.newBuilder()
                .setBy(UsageRecords.write(it.by()))
                .setDueMillis(it.dueMillis())
                .setEpoch(it.epoch())
                .setIsPurgeable(it.isPurgeable())
                .build();
    }

    static TokenEvent.DeletionScheduled read(DeletionProto proto) {
        Check.known(proto);
        return new TokenEvent.DeletionScheduled(
                SharedRecords.objectHandle(proto.getSeries()),
                proto.hasBy() ? Optional.of(deletion(proto)) : Optional.empty());
    }

    static ScheduledDeletion deletion(DeletionProto proto) {
        Check.known(proto);
        return new ScheduledDeletion(
                time(proto.getDueMillis()),
                UsageRecords.read(proto.getBy()),
                Check.within(ScheduledDeletion.HELD, Long.MAX_VALUE, proto.getEpoch(), "epoch"),
                proto.getIsPurgeable());
    }

    static KeyRotatedProto write(TokenEvent.KeyRotated event) {
        KeyRotatedProto.Builder proto = KeyRotatedProto.newBuilder()
                .addAllObjects(
                        event.objects().stream().map(SharedRecords::write).toList())
                .addAllVersions(
                        event.versions().stream().map(RotationRecords::write).toList());
        event.creator().ifPresent(creator -> proto.setCreator(UsageRecords.write(creator)));
        return proto.build();
    }

    static TokenEvent read(KeyRotatedProto proto) {
        Check.known(proto);
        Check.within(0, Rotation.MAX_OBJECTS, proto.getObjectsCount(), "objects of a rotation");
        Check.within(1, MAX_CHANGED_VERSIONS, proto.getVersionsCount(), "versions of a rotation");
        return new TokenEvent.KeyRotated(
                proto.getObjectsList().stream().map(SharedRecords::read).toList(),
                read(proto.getVersionsList()),
                proto.hasCreator() ? Optional.of(UsageRecords.read(proto.getCreator())) : Optional.empty());
    }

    static AttributesChangedProto write(TokenEvent.AttributesChanged event) {
        return AttributesChangedProto.newBuilder()
                .addAllObjects(
                        event.objects().stream().map(SharedRecords::write).toList())
                .build();
    }

    static TokenEvent read(AttributesChangedProto proto) {
        Check.known(proto);
        Check.within(1, VersionLedger.MAX_VERSIONS * Key.MAX_PARTS, proto.getObjectsCount(), "changed objects");
        return new TokenEvent.AttributesChanged(
                proto.getObjectsList().stream().map(SharedRecords::read).toList());
    }

    static KeyVersionProto write(VersionRecord version) {
        KeyVersionProto.Builder proto = KeyVersionProto.newBuilder()
                .setKey(version.key().value())
                .setSeries(version.series().value())
                .setNumber(version.number())
                .setStage(
                        switch (version.stage()) {
                            case STAGED -> KeyStageProto.KEY_STAGE_STAGED;
                            case CURRENT -> KeyStageProto.KEY_STAGE_CURRENT;
                            case PREVIOUS -> KeyStageProto.KEY_STAGE_PREVIOUS;
                        })
                .setContent(
                        switch (version.content()) {
                            case VALUE -> KeyContentProto.KEY_CONTENT_VALUE;
                            case AWAITED -> KeyContentProto.KEY_CONTENT_AWAITED;
                            case REMOVED -> KeyContentProto.KEY_CONTENT_REMOVED;
                        })
                .setSinceMillis(version.sinceMillis())
                .setLastNumber(version.lastNumber() > version.number() ? version.lastNumber() : 0);
        version.schedule().ifPresent(it -> {
            RotationScheduleProto.Builder schedule = RotationScheduleProto.newBuilder()
                    .setEveryMillis(it.everyMillis())
                    .setOverlapMillis(it.overlapMillis())
                    .setIsOverlapDefault(!it.isOverlapChosen())
                    .setIsStaged(it.isStaged())
                    .setDueMillis(it.dueMillis());
            it.author().ifPresent(author -> schedule.setAuthor(UsageRecords.write(author)));
            proto.setSchedule(schedule);
        });
        return proto.build();
    }

    private static List<VersionRecord> read(List<KeyVersionProto> protos) {
        return protos.stream().map(RotationRecords::read).toList();
    }

    static VersionRecord read(KeyVersionProto proto) {
        Check.known(proto);
        return new VersionRecord(
                SharedRecords.objectHandle(proto.getKey()),
                SharedRecords.objectHandle(proto.getSeries()),
                (int) Check.within(1, Integer.MAX_VALUE, proto.getNumber(), "version of a key"),
                switch (proto.getStage()) {
                    case KEY_STAGE_STAGED -> Key.Stage.STAGED;
                    case KEY_STAGE_CURRENT -> Key.Stage.CURRENT;
                    case KEY_STAGE_PREVIOUS -> Key.Stage.PREVIOUS;
                    case KEY_STAGE_UNSPECIFIED, UNRECOGNIZED ->
                        throw new CorruptRecordException("unknown stage of a key");
                },
                switch (proto.getContent()) {
                    case KEY_CONTENT_VALUE -> Key.Content.VALUE;
                    case KEY_CONTENT_AWAITED -> Key.Content.AWAITED;
                    case KEY_CONTENT_REMOVED -> Key.Content.REMOVED;
                    case UNRECOGNIZED -> throw new CorruptRecordException("unknown content of a version");
                },
                time(proto.getSinceMillis()),
                proto.hasSchedule() ? Optional.of(read(proto.getSchedule())) : Optional.empty(),
                (int) Check.within(0, Integer.MAX_VALUE, proto.getLastNumber(), "last version of a key"));
    }

    private static RotationSchedule read(RotationScheduleProto proto) {
        Check.known(proto);
        return new RotationSchedule(
                Check.within(1, RotationSchedule.MAX_MILLIS, proto.getEveryMillis(), "rotation interval"),
                Check.within(0, RotationSchedule.MAX_MILLIS, proto.getOverlapMillis(), "overlap"),
                !proto.getIsOverlapDefault(),
                proto.getIsStaged(),
                time(proto.getDueMillis()),
                proto.hasAuthor() ? Optional.of(UsageRecords.read(proto.getAuthor())) : Optional.empty());
    }

    private static long time(long found) {
        return Check.within(0, Long.MAX_VALUE, found, "time");
    }
}
