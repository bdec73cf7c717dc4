package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.craton.hsm.core.access.AccessStatus;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.kms.rpc.v1.AccessRequest;
import io.craton.hsm.kms.rpc.v1.AccessState;
import io.craton.hsm.kms.rpc.v1.GetAccessRequestRequest;
import io.craton.hsm.kms.rpc.v1.RequestAccessRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The methods with which an application asks for the temporary use of a key. */
final class AccessMethods {
    private AccessMethods() {}

    static List<RpcMethod.OnToken> all() {
        return List.of(
                RpcMethod.of(RequestAccessRequest.getDefaultInstance(), AccessMethods::request),
                RpcMethod.of(GetAccessRequestRequest.getDefaultInstance(), AccessMethods::get));
    }

    private static Message request(RpcCall call, RequestAccessRequest request) {
        AccessTerms terms = AccessTerms.inAdvance(
                request.getOperationsList(),
                request.hasUses() ? request.getUses() : null,
                request.hasPeriodSeconds()
                        ? Duration.ofSeconds(request.getPeriodSeconds())
                        : AccessTerms.DEFAULT_PERIOD,
                request.getDigestsList(),
                request.getReason());
        return message(call.keys().accessRequests().request(call.find(request.getName()), Optional.empty(), terms));
    }

    private static Message get(RpcCall call, GetAccessRequestRequest request) {
        return message(call.keys().accessRequests().status(request.getId(), request.getWait()));
    }

    private static Message message(AccessStatus status) {
        return AccessRequest.newBuilder()
                .setId(status.id())
                .setState(AccessState.valueOf(status.state().name()))
                .setApprovalsNeeded(status.needed())
                .setApprovalsGiven(status.given())
                .setUsesLeft(status.usesLeft())
                .setExpireTime(Timestamp.newBuilder().setSeconds(TimeUnit.MILLISECONDS.toSeconds(status.untilMillis())))
                .build();
    }
}
