package io.craton.hsm.core.codec;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.codec.proto.PrivateObjectsDestroyedProto;
import io.craton.hsm.core.codec.proto.SessionChangesMergedProto;
import io.craton.hsm.core.codec.proto.SessionEndedProto;
import io.craton.hsm.core.codec.proto.SessionEventProto;
import io.craton.hsm.core.codec.proto.SessionObjectChangedProto;
import io.craton.hsm.core.codec.proto.SessionObjectDestroyedProto;
import io.craton.hsm.core.codec.proto.SessionObjectsCreatedProto;
import io.craton.hsm.core.codec.proto.SessionResealedProto;
import io.craton.hsm.core.codec.proto.SessionTakenOverProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionLimits;
import io.craton.hsm.core.session.SessionRequest;
import io.craton.hsm.core.token.StoredObject;
import java.util.List;
import java.util.Optional;

/**
 * The persisted format of a {@link SessionEvent}: a {@link SessionEventProto} of version {@value #VERSION} with at most
 * {@value RecordLimits#MAX_EVENT_BYTES} bytes. It validates like {@link TokenEventCodec}. Stateless.
 */
public final class SessionEventCodec {
    static final int VERSION = 1;
    private static final String WHAT = "session event";

    private SessionEventCodec() {}

    public static byte[] encode(SessionEvent event) {
        return Check.readable(toProto(event), SessionEventCodec::fromProto, RecordLimits.MAX_EVENT_BYTES, WHAT);
    }

    public static SessionEvent decode(byte[] bytes) {
        return fromProto(Check.parse(SessionEventProto.parser(), bytes, RecordLimits.MAX_EVENT_BYTES, WHAT));
    }

    private static SessionEventProto toProto(SessionEvent event) {
        SessionEventProto.Builder proto = SessionEventProto.newBuilder().setVersion(VERSION);
        switch (event) {
            case SessionEvent.TakenOver(String node) ->
                proto.setTakenOver(SessionTakenOverProto.newBuilder().setNode(node));
            case SessionEvent.ObjectsCreated(SessionRequest request, List<StoredObject> objects) ->
                proto.setObjectsCreated(SessionObjectsCreatedProto.newBuilder()
                        .setSequence(request.sequence())
                        .setContent(SharedRecords.writeContent(request.content()))
                        .addAllObjects(
                                objects.stream().map(SharedRecords::write).toList()));
            case SessionEvent.ObjectChanged(SessionRequest request, StoredObject object) ->
                proto.setObjectChanged(SessionObjectChangedProto.newBuilder()
                        .setSequence(request.sequence())
                        .setContent(SharedRecords.writeContent(request.content()))
                        .setObject(SharedRecords.write(object)));
            case SessionEvent.ObjectDestroyed(SessionRequest request, ObjectHandle object) ->
                proto.setObjectDestroyed(SessionObjectDestroyedProto.newBuilder()
                        .setSequence(request.sequence())
                        .setContent(SharedRecords.writeContent(request.content()))
                        .setObject(object.value()));
            case SessionEvent.PrivateObjectsDestroyed() ->
                proto.setPrivateObjectsDestroyed(PrivateObjectsDestroyedProto.getDefaultInstance());
            case SessionEvent.Ended() -> proto.setEnded(SessionEndedProto.getDefaultInstance());
            case SessionEvent.Resealed(List<StoredObject> objects) ->
                proto.setResealed(SessionResealedProto.newBuilder()
                        .addAllObjects(
                                objects.stream().map(SharedRecords::write).toList()));
            case SessionEvent.ChangesMerged it -> proto.setChangesMerged(toProto(it));
        }
        return proto.build();
    }

    private static SessionChangesMergedProto.Builder toProto(SessionEvent.ChangesMerged it) {
        SessionChangesMergedProto.Builder proto = SessionChangesMergedProto.newBuilder()
                .setObjectCounter(it.objectCounter())
                .addAllStored(SharedRecords.writeObjects(it.stored()))
                .addAllRemoved(it.removed().stream().map(ObjectHandle::value).toList())
                .addAllResults(SharedRecords.write(it.results()))
                .setReceipts(SessionStateCodec.write(it.receipts()));
        it.host().ifPresent(proto::setHost);
        return proto;
    }

    private static SessionEvent fromProto(SessionEventProto proto) {
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        return switch (proto.getEventCase()) {
            case TAKEN_OVER -> event(proto.getTakenOver());
            case OBJECTS_CREATED -> event(proto.getObjectsCreated());
            case OBJECT_CHANGED -> event(proto.getObjectChanged());
            case OBJECT_DESTROYED -> event(proto.getObjectDestroyed());
            case PRIVATE_OBJECTS_DESTROYED -> {
                Check.known(proto.getPrivateObjectsDestroyed());
                yield new SessionEvent.PrivateObjectsDestroyed();
            }
            case ENDED -> {
                Check.known(proto.getEnded());
                yield new SessionEvent.Ended();
            }
            case RESEALED -> {
                Check.known(proto.getResealed());
                yield new SessionEvent.Resealed(
                        SharedRecords.readAll(proto.getResealed().getObjectsList()));
            }
            case CHANGES_MERGED -> event(proto.getChangesMerged());
            case EVENT_NOT_SET -> throw new CorruptRecordException("session event without a type");
        };
    }

    private static SessionRequest request(long sequence, ByteString content) {
        return new SessionRequest(SharedRecords.sequence(sequence), SharedRecords.content(content));
    }

    private static SessionEvent event(SessionChangesMergedProto it) {
        Check.known(it);
        Check.that(it.getRemovedCount() <= SessionLimits.MAX_OBJECTS, "removed objects", "count", it.getRemovedCount());
        return new SessionEvent.ChangesMerged(
                it.hasHost() ? Optional.of(SharedRecords.node(it.getHost())) : Optional.empty(),
                Check.within(0, Long.MAX_VALUE, it.getObjectCounter(), "object counter"),
                List.copyOf(SharedRecords.readObjects(it.getStoredList(), SessionLimits.MAX_OBJECTS)
                        .values()),
                it.getRemovedList().stream().map(SharedRecords::objectHandle).toList(),
                SharedRecords.readResults(it.getResultsList(), SessionLimits.MAX_RESULTS),
                SessionStateCodec.read(it.getReceipts()));
    }

    private static SessionEvent event(SessionTakenOverProto it) {
        Check.known(it);
        return new SessionEvent.TakenOver(SharedRecords.node(it.getNode()));
    }

    private static SessionEvent event(SessionObjectsCreatedProto it) {
        Check.known(it);
        return new SessionEvent.ObjectsCreated(
                request(it.getSequence(), it.getContent()), SharedRecords.readAll(it.getObjectsList()));
    }

    private static SessionEvent event(SessionObjectChangedProto it) {
        Check.known(it);
        return new SessionEvent.ObjectChanged(
                request(it.getSequence(), it.getContent()), SharedRecords.read(it.getObject()));
    }

    private static SessionEvent event(SessionObjectDestroyedProto it) {
        Check.known(it);
        return new SessionEvent.ObjectDestroyed(
                request(it.getSequence(), it.getContent()), SharedRecords.objectHandle(it.getObject()));
    }
}
