package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.HandlesProto;
import io.craton.hsm.core.codec.proto.KeyRequestDoneProto;
import io.craton.hsm.core.codec.proto.PartProto;
import io.craton.hsm.core.codec.proto.PartsRecordedProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.PartLedger;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The persisted form of {@link PartLedger}, and of the key events that list objects. */
final class PartRecords {
    /** Each new object can complete a version. */
    private static final int MAX_RECORDED = TokenLimits.MAX_OBJECTS_AT_ONCE * Key.MAX_PARTS;

    private PartRecords() {}

    static void write(PartLedger value, TokenStateProto.Builder proto) {
        value.records().values().forEach(part -> proto.addKeyParts(write(part)));
    }

    /** @param objects the objects of the token; in a part of a backup, they need not include the main parts */
    static PartLedger read(TokenStateProto proto, Set<ObjectHandle> objects) {
        List<PartRecord> parts = read(proto.getKeyPartsList());
        @Nullable ObjectHandle last = null;
        for (PartRecord part : parts) {
            last = Check.after(last, part.part(), Comparator.naturalOrder(), "parts of keys");
            Check.that(objects.contains(last), "a part of a key without an object");
        }
        return PartLedger.EMPTY.with(parts);
    }

    static PartsRecordedProto write(TokenEvent.PartsRecorded event) {
        return PartsRecordedProto.newBuilder()
                .addAllParts(event.parts().stream().map(PartRecords::write).toList())
                .setRevokes(event.revokes())
                .build();
    }

    static TokenEvent read(PartsRecordedProto proto) {
        Check.known(proto);
        Check.within(1, MAX_RECORDED, proto.getPartsCount(), "recorded parts");
        return new TokenEvent.PartsRecorded(read(proto.getPartsList()), proto.getRevokes());
    }

    static HandlesProto write(TokenEvent.PartsDestroyed event) {
        return HandlesProto.newBuilder().addAllHandles(values(event.objects())).build();
    }

    static TokenEvent read(HandlesProto proto) {
        Check.known(proto);
        Check.within(1, TokenLimits.MAX_OBJECTS, proto.getHandlesCount(), "destroyed parts");
        return new TokenEvent.PartsDestroyed(handles(proto.getHandlesList()));
    }

    static HandlesProto write(TokenEvent.KeysOutdated event) {
        return HandlesProto.newBuilder().addAllHandles(values(event.objects())).build();
    }

    static TokenEvent readOutdated(HandlesProto proto) {
        Check.known(proto);
        Check.within(1, TokenLimits.MAX_OBJECTS, proto.getHandlesCount(), "outdated objects");
        return new TokenEvent.KeysOutdated(handles(proto.getHandlesList()));
    }

    static KeyRequestDoneProto write(TokenEvent.KeyRequestDone event) {
        return KeyRequestDoneProto.newBuilder()
                .setCause(SharedRecords.write(event.cause()))
                .addAllObjects(values(event.objects()))
                .build();
    }

    static TokenEvent read(KeyRequestDoneProto proto) {
        Check.known(proto);
        Check.within(0, TokenLimits.MAX_OBJECTS_AT_ONCE, proto.getObjectsCount(), "objects at once");
        return new TokenEvent.KeyRequestDone(SharedRecords.read(proto.getCause()), handles(proto.getObjectsList()));
    }

    static PartProto write(PartRecord part) {
        return PartProto.newBuilder()
                .setPart(part.part().value())
                .setMain(part.main().value())
                .setIsCertificate(part.isCertificate())
                .build();
    }

    private static List<PartRecord> read(List<PartProto> protos) {
        return protos.stream().map(PartRecords::read).toList();
    }

    static PartRecord read(PartProto proto) {
        Check.known(proto);
        Check.that(proto.getPart() != proto.getMain(), "an object is a part of itself");
        return new PartRecord(
                SharedRecords.objectHandle(proto.getPart()),
                SharedRecords.objectHandle(proto.getMain()),
                proto.getIsCertificate());
    }

    private static List<Long> values(List<ObjectHandle> handles) {
        return handles.stream().map(ObjectHandle::value).toList();
    }

    private static List<ObjectHandle> handles(List<Long> values) {
        return values.stream().map(SharedRecords::objectHandle).toList();
    }
}
