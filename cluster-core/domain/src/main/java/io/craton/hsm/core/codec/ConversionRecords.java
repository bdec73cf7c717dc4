package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.ConvertedProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.token.TokenEvent;

/** The persisted form of {@link ConversionProgress}. */
final class ConversionRecords {
    private ConversionRecords() {}

    static ConvertedProto write(TokenEvent.Converted it) {
        return ConvertedProto.newBuilder()
                .setStage(it.progress().stage())
                .setReached(it.progress().reached().value())
                .addAllObjects(it.objects().stream().map(SharedRecords::write).toList())
                .build();
    }

    static TokenEvent.Converted read(ConvertedProto proto) {
        Check.known(proto);
        int stage = (int) Check.within(0, ConversionProgress.DONE.stage(), proto.getStage(), "stage of the conversion");
        return new TokenEvent.Converted(
                new ConversionProgress(stage, new ObjectHandle(proto.getReached())),
                SharedRecords.readAll(proto.getObjectsList()));
    }
}
