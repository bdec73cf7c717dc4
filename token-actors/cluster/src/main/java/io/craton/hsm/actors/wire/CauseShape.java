package io.craton.hsm.actors.wire;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.Optional;

/** Serializes the cause of a change: request ID, oldest unanswered number, and the content digest if there is one. */
final class CauseShape extends Serializer<Cause> {
    private static final int MAX_CONTENT_BYTES = 64;

    CauseShape() {
        super(false, true);
    }

    @Override
    public void write(Kryo kryo, Output output, Cause cause) {
        kryo.writeObject(output, cause.request());
        output.writeLong(cause.oldestUnanswered());
        output.writeBoolean(cause.content().isPresent());
        cause.content().ifPresent(content -> Bounded.writeBytes(output, content.toByteArray(), MAX_CONTENT_BYTES));
    }

    @Override
    public Cause read(Kryo kryo, Input input, Class<? extends Cause> type) {
        return new Cause(
                kryo.readObject(input, RequestId.class),
                input.readLong(),
                input.readBoolean()
                        ? Optional.of(Octets.wrap(Bounded.readBytes(input, MAX_CONTENT_BYTES)))
                        : Optional.empty());
    }
}
