package io.craton.hsm.kms.rpc;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.rpc.v1.KmsProto;
import io.craton.hsm.kms.rpc.v1.RenewCredentialRequest;
import io.craton.hsm.kms.rpc.v1.RenewCredentialResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/** An rpc of {@code kms.proto} with its handler. Every rpc has a request type of its own, which identifies it. */
sealed interface RpcMethod {
    ServiceDescriptor SERVICE = KmsProto.getDescriptor().findServiceByName("Kms");

    /** Works on the token that its request names. */
    record OnToken(MethodDescriptor descriptor, Message prototype, BiFunction<RpcCall, Message, Message> handler)
            implements RpcMethod {
        /** @throws Refusal if the request is not carried out */
        Message call(RpcCall call, Message request) {
            if (descriptor.getInputType().findFieldByName("name") != null) {
                Fields.require("name", !Fields.text(request, "name").isEmpty());
            }
            return handler.apply(call, request);
        }
    }

    /** Works on the caller's credential, which the handler has to check. The request has no fields, and is not read. */
    record OnCredential(
            MethodDescriptor descriptor, Message prototype, BiFunction<KmsAccess, KmsRequest, Message> handler)
            implements RpcMethod {}

    MethodDescriptor descriptor();

    /** The empty request. */
    Message prototype();

    @SuppressWarnings("unchecked") // Requests are built from the prototype.
    static <Q extends Message> OnToken of(Q prototype, BiFunction<RpcCall, Q, Message> handler) {
        return new OnToken(rpcOf(prototype), prototype, (call, request) -> handler.apply(call, (Q) request));
    }

    private static MethodDescriptor rpcOf(Message request) {
        return SERVICE.getMethods().stream()
                .filter(it -> it.getInputType().equals(request.getDescriptorForType()))
                .findFirst()
                .orElseThrow();
    }

    /** The one table of methods, under their tags in the OpenAPI document. A test checks that it covers the service. */
    static Map<String, List<? extends RpcMethod>> byTag() {
        Map<String, List<? extends RpcMethod>> table = new LinkedHashMap<>();
        table.put("Keys", KeyMethods.all());
        table.put("Cryptography", OperationMethods.all());
        table.put("Key establishment", EstablishmentMethods.all());
        table.put("Secrets", SecretMethods.all());
        table.put("Approvals", AccessMethods.all());
        table.put("Batches", List.of(new Batches(OperationMethods.all()).method()));
        Message renewal = RenewCredentialRequest.getDefaultInstance();
        table.put("Credentials", List.of(new OnCredential(rpcOf(renewal), renewal, RpcMethod::renew)));
        return table;
    }

    static List<RpcMethod> all() {
        return byTag().values().stream().<RpcMethod>flatMap(List::stream).toList();
    }

    private static Message renew(KmsAccess access, KmsRequest http) {
        ApplicationAuthenticator.Renewed renewed = access.renew(http);
        long expires = Objects.requireNonNull(renewed.application().expires()).getEpochSecond();
        return RenewCredentialResponse.newBuilder()
                .setSecret(renewed.secret())
                .setExpireTime(Timestamp.newBuilder().setSeconds(expires))
                .build();
    }
}
