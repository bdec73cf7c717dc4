package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.rpc.v1.RenewCredentialRequest;
import io.craton.hsm.kms.rpc.v1.RenewCredentialResponse;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The way of a request that gRPC and REST share. Thread-safe. */
final class RpcService {
    private final KmsAccess access;

    RpcService(KmsAccess access) {
        this.access = access;
    }

    /**
     * Authenticates, decodes, calls and encodes, in this order: no parser sees the body of an unauthenticated client.
     *
     * @throws Refusal if the request is not carried out
     */
    byte[] call(
            KmsRequest http,
            RpcMethod method,
            Function<SecretArrays, Message> decoder,
            BiFunction<Message, SecretArrays, byte[]> encoder) {
        RequestTrace.noteCall(method.descriptor().getName());
        if (method.prototype() instanceof RenewCredentialRequest) {
            return renew(http, encoder);
        }
        Authenticated application = access.authenticate(ApplicationInterface.NATIVE, http, http.bearerToken());
        try (SecretArrays arrays = new SecretArrays()) {
            Message request = decoder.apply(arrays);
            String token = Fields.text(request, "token");
            Fields.require("token", !token.isEmpty());
            if (token.length() > TokenLimits.MAX_LABEL_BYTES) {
                // It may be a credential, which the error about a missing token would repeat.
                throw Refusal.malformed("The field token must be the label of a token. Send a credential in the"
                        + " Authorization header.");
            }
            RpcCall call = new RpcCall(access.keys(http, application, token), arrays, http.deadlineNanos());
            return encoder.apply(method.call(call, request), arrays);
        }
    }

    /** The only method without a token. Its request has no fields, so the body is not read. */
    private byte[] renew(KmsRequest http, BiFunction<Message, SecretArrays, byte[]> encoder) {
        ApplicationAuthenticator.Renewed renewed = access.renew(http);
        long expires = Objects.requireNonNull(renewed.application().expires()).getEpochSecond();
        try (SecretArrays arrays = new SecretArrays()) {
            return encoder.apply(
                    RenewCredentialResponse.newBuilder()
                            .setSecret(renewed.secret())
                            .setExpireTime(Timestamp.newBuilder().setSeconds(expires))
                            .build(),
                    arrays);
        }
    }
}
