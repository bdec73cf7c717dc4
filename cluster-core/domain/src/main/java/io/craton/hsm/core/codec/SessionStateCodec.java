package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.ReceiptStateProto;
import io.craton.hsm.core.codec.proto.SessionStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.session.ReceiptState;
import io.craton.hsm.core.session.SessionLimits;
import io.craton.hsm.core.session.SessionState;
import java.util.Optional;

/**
 * The snapshot format of a {@link SessionState}: a {@link SessionStateProto} of version {@value #VERSION}. Equal states
 * have equal bytes. It validates like {@link TokenStateCodec}. Stateless.
 */
public final class SessionStateCodec {
    static final int VERSION = 1;
    private static final String WHAT = "session state";

    private SessionStateCodec() {}

    public static byte[] encode(SessionState state) {
        return Check.readable(toProto(state), SessionStateCodec::fromProto, RecordLimits.MAX_STATE_BYTES, WHAT);
    }

    public static SessionState decode(byte[] bytes) {
        return fromProto(Check.parse(SessionStateProto.parser(), bytes, RecordLimits.MAX_STATE_BYTES, WHAT));
    }

    private static SessionStateProto toProto(SessionState state) {
        SessionStateProto.Builder proto = SessionStateProto.newBuilder()
                .setVersion(VERSION)
                .setHandle(state.handle().value())
                .addAllObjects(SharedRecords.writeObjects(state.objects().values()))
                .setObjectCounter(state.objectCounter())
                .addAllResults(SharedRecords.write(state.results()))
                .setEnded(state.ended());
        state.host().ifPresent(proto::setHost);
        state.receipts().ifPresent(receipts -> proto.setReceipts(write(receipts)));
        return proto.build();
    }

    static ReceiptStateProto write(ReceiptState receipts) {
        return ReceiptStateProto.newBuilder()
                .setKey(receipts.key().toByteString())
                .setMoves(receipts.moves())
                .setIsIssuing(receipts.isIssuing())
                .setVersion(receipts.version())
                .setLastAssigned(receipts.lastAssigned())
                .setLoggedOutAt(receipts.loggedOutAt())
                .build();
    }

    static ReceiptState read(ReceiptStateProto proto) {
        Check.known(proto);
        long last = Check.within(0, Long.MAX_VALUE, proto.getLastAssigned(), "last assigned version");
        return new ReceiptState(
                Check.octets(proto.getKey(), 1, RecordLimits.MAX_WRAPPED_BYTES, "receipt key"),
                Check.within(0, Long.MAX_VALUE, proto.getMoves(), "moves"),
                proto.getIsIssuing(),
                Check.within(0, last, proto.getVersion(), "version"),
                last,
                Check.within(0, last, proto.getLoggedOutAt(), "version at the logout"));
    }

    private static SessionState fromProto(SessionStateProto proto) {
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        SessionState state = new SessionState(
                SharedRecords.sessionHandle(proto.getHandle()),
                proto.hasHost() ? Optional.of(SharedRecords.node(proto.getHost())) : Optional.empty(),
                SharedRecords.readObjects(proto.getObjectsList(), SessionLimits.MAX_OBJECTS),
                Check.within(0, Long.MAX_VALUE, proto.getObjectCounter(), "object counter"),
                SharedRecords.readResults(proto.getResultsList(), SessionLimits.MAX_RESULTS),
                proto.getEnded(),
                proto.hasReceipts() ? Optional.of(read(proto.getReceipts())) : Optional.empty());
        for (ObjectHandle object : state.objects().keySet()) {
            Check.that(
                    object.isSessionObject() && object.owner(state.handle()).equals(state.handle()),
                    "an object of another session");
        }
        return state;
    }
}
