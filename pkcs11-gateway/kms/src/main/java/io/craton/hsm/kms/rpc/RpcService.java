package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;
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
        try (SecretArrays arrays = new SecretArrays()) {
            Message response = switch (method) {
                case RpcMethod.OnToken onToken -> call(http, onToken, decoder, arrays);
                case RpcMethod.OnCredential onCredential ->
                    onCredential.handler().apply(access, http);
            };
            return encoder.apply(response, arrays);
        }
    }

    private Message call(
            KmsRequest http, RpcMethod.OnToken method, Function<SecretArrays, Message> decoder, SecretArrays arrays) {
        Authenticated application = access.authenticate(ApplicationInterface.NATIVE, http, http.bearerToken());
        Message request = decoder.apply(arrays);
        String token = Fields.text(request, "token");
        Fields.require("token", !token.isEmpty());
        if (token.length() > TokenLimits.MAX_LABEL_BYTES) {
            // It may be a credential, which the error about a missing token would repeat.
            throw Refusal.malformed("The field token must be the label of a token. Send a credential in the"
                    + " Authorization header.");
        }
        return method.call(
                new RpcCall(access.keys(http, application, token), arrays, http.deadlineNanos(), http.body().length),
                request);
    }
}
