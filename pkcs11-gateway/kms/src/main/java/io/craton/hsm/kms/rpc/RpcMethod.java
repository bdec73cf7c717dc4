package io.craton.hsm.kms.rpc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.rpc.v1.KmsProto;
import io.craton.hsm.kms.rpc.v1.RenewCredentialRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * An rpc of {@code kms.proto} with its handler. Every rpc has a request type of its own, which identifies it.
 *
 * @param prototype the empty request
 */
record RpcMethod(MethodDescriptor descriptor, Message prototype, BiFunction<RpcCall, Message, Message> handler) {
    static final ServiceDescriptor SERVICE = KmsProto.getDescriptor().findServiceByName("Kms");

    static <Q extends Message> RpcMethod of(Q prototype, BiFunction<RpcCall, Q, Message> handler) {
        Descriptor type = prototype.getDescriptorForType();
        MethodDescriptor rpc = SERVICE.getMethods().stream()
                .filter(it -> it.getInputType().equals(type))
                .findFirst()
                .orElseThrow();
        @SuppressWarnings("unchecked") // Requests are built from the prototype.
        BiFunction<RpcCall, Message, Message> untyped = (call, request) -> handler.apply(call, (Q) request);
        return new RpcMethod(rpc, prototype, untyped);
    }

    /** The one table of methods, under their tags in the OpenAPI document. A test checks that it covers the service. */
    static Map<String, List<RpcMethod>> byTag() {
        Map<String, List<RpcMethod>> table = new LinkedHashMap<>();
        table.put("Keys", KeyMethods.all());
        table.put("Cryptography", OperationMethods.all());
        table.put("Key establishment", EstablishmentMethods.all());
        table.put("Secrets", SecretMethods.all());
        table.put("Batches", List.of(new Batches(OperationMethods.all()).method()));
        table.put("Credentials", List.of(of(RenewCredentialRequest.getDefaultInstance(), (_, _) -> {
            throw new IllegalStateException("RpcService renews credentials, because that needs no token");
        })));
        return table;
    }

    static List<RpcMethod> all() {
        return byTag().values().stream().flatMap(List::stream).toList();
    }

    /** @throws Refusal if the request is not carried out */
    Message call(RpcCall call, Message request) {
        if (descriptor.getInputType().findFieldByName("name") != null) {
            Fields.require("name", !Fields.text(request, "name").isEmpty());
        }
        return handler.apply(call, request);
    }
}
