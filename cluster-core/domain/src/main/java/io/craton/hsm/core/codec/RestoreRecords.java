package io.craton.hsm.core.codec;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.codec.proto.RestoringProto;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UsageLedger;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The persisted form of {@link TokenPart} and of the steps of a restore. A part is a token state without an identity,
 * so it has the same fields and checks as a snapshot. Stateless.
 */
public final class RestoreRecords {
    private RestoreRecords() {}

    public static byte[] encode(TokenPart part) {
        TokenState state = TokenState.withoutObjects(
                new SlotId(0),
                Optional.empty(),
                TreePMap.empty(),
                Optional.empty(),
                1,
                0,
                part.objects().isEmpty() ? 0 : part.objects().getLast().handle().value() >>> 1,
                Optional.empty(),
                part.encryptions(),
                UsageLedger.EMPTY.withTotals(part.totals()),
                part.lifecycles());
        return TokenStateCodec.encode(state.withObjects(part.objects()));
    }

    /** @throws CorruptRecordException if the bytes are not a valid part */
    public static TokenPart decode(byte[] bytes) {
        TokenState state = TokenStateCodec.decode(bytes);
        Check.that(state.lifecycles().deleted().objects().isEmpty(), "deleted objects in a backup");
        return new TokenPart(
                List.copyOf(state.objects().values()),
                state.lifecycles(),
                TreePMap.from(state.usage().totals()),
                state.encryptions());
    }

    static RestoringProto write(TokenEvent.Restoring event) {
        RestoringProto.Builder proto = RestoringProto.newBuilder().setBy(SharedRecords.write(event.by()));
        return (switch (event.step()) {
                    case RestoreStep.Begin(int handles) -> proto.setBegin(handles);
                    case RestoreStep.Add(TokenPart part) -> proto.setAdd(ByteString.copyFrom(encode(part)));
                    case RestoreStep.Finish(TokenState.Identity identity) ->
                        proto.setFinish(TokenStateCodec.write(identity));
                    case RestoreStep.Cancel() -> proto.setCancel(true);
                })
                .build();
    }

    static TokenEvent read(RestoringProto proto) {
        Check.known(proto);
        RestoreStep step = switch (proto.getStepCase()) {
            case BEGIN ->
                new RestoreStep.Begin((int) Check.within(0, RestoreStep.MAX_HANDLES, proto.getBegin(), "handles"));
            case ADD -> new RestoreStep.Add(decode(proto.getAdd().toByteArray()));
            case FINISH -> new RestoreStep.Finish(TokenStateCodec.identity(proto.getFinish()));
            case CANCEL -> {
                SharedRecords.flag(proto.getCancel());
                yield new RestoreStep.Cancel();
            }
            case STEP_NOT_SET -> throw new CorruptRecordException("restore without a step");
        };
        return new TokenEvent.Restoring(SharedRecords.read(proto.getBy()), step);
    }
}
