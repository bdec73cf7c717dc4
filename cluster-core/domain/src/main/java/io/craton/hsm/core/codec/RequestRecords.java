package io.craton.hsm.core.codec;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.proto.KeyLeftProto;
import io.craton.hsm.core.codec.proto.RememberedRequestProto;
import io.craton.hsm.core.codec.proto.RequestCountProto;
import io.craton.hsm.core.codec.proto.RequestRememberedProto;
import io.craton.hsm.core.codec.proto.RequestSignatureProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.repeat.ClientChange.Signature;
import io.craton.hsm.core.repeat.RememberedRequest;
import io.craton.hsm.core.repeat.RememberedRequest.KeyLeft;
import io.craton.hsm.core.repeat.RequestLedger;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import java.util.List;
import java.util.Optional;

/** The persisted form of {@link RequestLedger} and of its event. A token backup has no requests. */
final class RequestRecords {
    private RequestRecords() {}

    /** The ledger without the content of its tables. */
    static RequestLedger read(TokenStateProto proto) {
        RequestLedger empty = RequestLedger.EMPTY;
        return new RequestLedger(
                empty.requests(), empty.callers(), empty.counts(), time(proto.getOldestRequestMillis()));
    }

    static RequestRememberedProto write(TokenEvent.RequestRemembered event) {
        RequestRememberedProto.Builder proto = RequestRememberedProto.newBuilder()
                .setCaller(event.caller().toByteString())
                .setId(event.id().toByteString())
                .setSignature(write(event.signature()))
                .setAtMillis(event.atMillis())
                .setKeptFromMillis(event.keptFromMillis())
                .addAllObjects(values(event.objects()));
        event.target().ifPresent(it -> proto.setTarget(it.value()));
        return proto.build();
    }

    static TokenEvent read(RequestRememberedProto proto) {
        Check.known(proto);
        return new TokenEvent.RequestRemembered(
                digest(proto.getCaller()),
                digest(proto.getId()),
                read(proto.getSignature()),
                time(proto.getAtMillis()),
                time(proto.getKeptFromMillis()),
                proto.hasTarget() ? Optional.of(SharedRecords.objectHandle(proto.getTarget())) : Optional.empty(),
                handles(proto.getObjectsList()));
    }

    static RememberedRequestProto write(RememberedRequest request) {
        RememberedRequestProto.Builder proto = RememberedRequestProto.newBuilder()
                .setSignature(write(request.signature()))
                .setAtMillis(request.atMillis())
                .addAllObjects(values(request.objects()));
        request.key()
                .ifPresent(it -> proto.setKey(KeyLeftProto.newBuilder()
                        .setSelected(it.selected().value())
                        .setCurrent(it.current().value())
                        .setNewest(it.newest().value())));
        return proto.build();
    }

    static RememberedRequest read(RememberedRequestProto proto) {
        Check.known(proto);
        return new RememberedRequest(
                read(proto.getSignature()),
                time(proto.getAtMillis()),
                handles(proto.getObjectsList()),
                proto.hasKey() ? Optional.of(read(proto.getKey())) : Optional.empty());
    }

    static RequestCountProto write(int count) {
        return RequestCountProto.newBuilder().setCount(count).build();
    }

    static int read(RequestCountProto proto) {
        Check.known(proto);
        return (int) Check.within(1, Integer.MAX_VALUE, proto.getCount(), "remembered requests");
    }

    static Octets digest(ByteString bytes) {
        return Check.octets(bytes, FieldDigest.BYTES, FieldDigest.BYTES, "digest of a request");
    }

    private static KeyLeft read(KeyLeftProto proto) {
        Check.known(proto);
        return new KeyLeft(
                SharedRecords.objectHandle(proto.getSelected()),
                SharedRecords.objectHandle(proto.getCurrent()),
                SharedRecords.objectHandle(proto.getNewest()));
    }

    private static RequestSignatureProto write(Signature signature) {
        return RequestSignatureProto.newBuilder()
                .setContent(signature.content().toByteString())
                .setKind(signature.kind().toByteString())
                .setAttempt(signature.attempt())
                .build();
    }

    private static Signature read(RequestSignatureProto proto) {
        Check.known(proto);
        return new Signature(digest(proto.getContent()), digest(proto.getKind()), proto.getAttempt());
    }

    private static long time(long millis) {
        return Check.within(0, Long.MAX_VALUE, millis, "time of a request");
    }

    private static List<Long> values(List<ObjectHandle> handles) {
        return handles.stream().map(ObjectHandle::value).toList();
    }

    private static List<ObjectHandle> handles(List<Long> values) {
        Check.within(0, TokenLimits.MAX_OBJECTS_AT_ONCE, values.size(), "objects at once");
        return values.stream().map(SharedRecords::objectHandle).toList();
    }
}
