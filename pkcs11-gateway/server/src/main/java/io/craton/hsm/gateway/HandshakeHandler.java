package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.Admission;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.hsm.ApplicationTicket;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.util.function.LongFunction;

/** Handles the handshake: identifies the application and negotiates the protocol version. Thread-safe. */
final class HandshakeHandler {
    private final HsmService hsm;
    private final GatewaySettings settings;

    HandshakeHandler(HsmService hsm, GatewaySettings settings) {
        this.hsm = hsm;
        this.settings = settings;
    }

    /** The result of a handshake. */
    sealed interface Result {
        /**
         * The peer is accepted as {@code application}.
         *
         * @param reply the reply for a {@linkplain Applications#connected presence}
         */
        record Accepted(ApplicationId application, LongFunction<Reply.Handshake> reply) implements Result {}

        /** The peer gets this code and these {@link ReplyHeader} flags, and the connection is closed. */
        record Refusal(long code, int flags) implements Result {
            Refusal(long code) {
                this(code, 0);
            }
        }
    }

    /** @throws MalformedFrameException if the peer does not follow the protocol and gets no reply */
    Result handle(Request.Handshake handshake, Admission admission) throws MalformedFrameException {
        if (handshake.magic() != Wire.MAGIC || handshake.moves() < 0) {
            throw new MalformedFrameException("not a client of this protocol");
        }
        int version = Math.min(handshake.maxVersion(), Wire.MAX_VERSION);
        if (version < Math.max(handshake.minVersion(), Wire.MIN_VERSION)) {
            return new Result.Refusal(Ckr.FUNCTION_NOT_SUPPORTED);
        }
        if (handshake.applicationId().isEmpty() && handshake.resumeToken().isEmpty()) {
            return accept(hsm.admit(admission.peer()), version);
        }
        if (handshake.applicationId().length() != Wire.APPLICATION_ID_BYTES
                || handshake.resumeToken().length() != Wire.RESUME_TOKEN_BYTES) {
            throw new MalformedFrameException("incomplete application identity");
        }
        ApplicationTicket ticket = new ApplicationTicket(
                new ApplicationId(octets(handshake.applicationId())), octets(handshake.resumeToken()));
        return hsm.isGenuine(ticket, admission.peer())
                ? accept(ticket, version)
                : new Result.Refusal(Ckr.SESSION_CLOSED);
    }

    private Result.Accepted accept(ApplicationTicket ticket, int version) {
        return new Result.Accepted(
                ticket.application(),
                presence -> new Reply.Handshake(
                        version,
                        Slice.of(ticket.application().value().toByteArray()),
                        Slice.of(ticket.proof().toByteArray()),
                        settings.node(),
                        settings.maxFrameBytes(),
                        Wire.MAX_DATA_BYTES,
                        settings.approvedMode() ? 1 : 0,
                        presence));
    }

    private static Octets octets(Slice slice) {
        return Octets.copyOf(slice.array(), slice.offset(), slice.length());
    }
}
