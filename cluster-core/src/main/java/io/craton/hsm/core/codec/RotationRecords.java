package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.KeyRotatedProto;
import io.craton.hsm.core.codec.proto.KeyStageProto;
import io.craton.hsm.core.codec.proto.KeyVersionProto;
import io.craton.hsm.core.codec.proto.RotationScheduleProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.rotation.KeyVersion;
import io.craton.hsm.core.rotation.Rotation;
import io.craton.hsm.core.rotation.RotationLedger;
import io.craton.hsm.core.rotation.RotationSchedule;
import io.craton.hsm.core.token.TokenEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The persisted form of {@link RotationLedger} and of the event that changes it. */
final class RotationRecords {
    /** The current version and its successor. */
    private static final int MAX_CHANGED_VERSIONS = 2;

    private RotationRecords() {}

    static void write(RotationLedger value, TokenStateProto.Builder proto) {
        value.versions().values().forEach(version -> proto.addKeyVersions(write(version)));
    }

    /** @param objects the objects of the token */
    static RotationLedger read(TokenStateProto proto, Set<ObjectHandle> objects) {
        List<KeyVersion> versions = read(proto.getKeyVersionsList());
        @Nullable ObjectHandle key = null;
        for (KeyVersion version : versions) {
            key = Check.after(key, version.key(), Comparator.naturalOrder(), "key versions");
            Check.that(objects.contains(key), "a version without an object");
        }
        return RotationLedger.EMPTY.with(versions);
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

    private static KeyVersionProto write(KeyVersion version) {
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
                .setSinceMillis(version.sinceMillis());
        version.schedule()
                .ifPresent(it -> proto.setSchedule(RotationScheduleProto.newBuilder()
                        .setEveryMillis(it.everyMillis())
                        .setOverlapMillis(it.overlapMillis())
                        .setIsStaged(it.isStaged())
                        .setDueMillis(it.dueMillis())));
        return proto.build();
    }

    private static List<KeyVersion> read(List<KeyVersionProto> protos) {
        return protos.stream().map(RotationRecords::read).toList();
    }

    private static KeyVersion read(KeyVersionProto proto) {
        Check.known(proto);
        return new KeyVersion(
                SharedRecords.objectHandle(proto.getKey()),
                SharedRecords.objectHandle(proto.getSeries()),
                (int) Check.within(1, Integer.MAX_VALUE, proto.getNumber(), "version of a key"),
                switch (proto.getStage()) {
                    case KEY_STAGE_STAGED -> KeyVersion.Stage.STAGED;
                    case KEY_STAGE_CURRENT -> KeyVersion.Stage.CURRENT;
                    case KEY_STAGE_PREVIOUS -> KeyVersion.Stage.PREVIOUS;
                    case KEY_STAGE_UNSPECIFIED, UNRECOGNIZED ->
                        throw new CorruptRecordException("unknown stage of a key");
                },
                time(proto.getSinceMillis()),
                proto.hasSchedule() ? Optional.of(read(proto.getSchedule())) : Optional.empty());
    }

    private static RotationSchedule read(RotationScheduleProto proto) {
        Check.known(proto);
        return new RotationSchedule(
                Check.within(1, RotationSchedule.MAX_MILLIS, proto.getEveryMillis(), "rotation interval"),
                Check.within(0, RotationSchedule.MAX_MILLIS, proto.getOverlapMillis(), "overlap"),
                proto.getIsStaged(),
                time(proto.getDueMillis()));
    }

    private static long time(long found) {
        return Check.within(0, Long.MAX_VALUE, found, "time");
    }
}
