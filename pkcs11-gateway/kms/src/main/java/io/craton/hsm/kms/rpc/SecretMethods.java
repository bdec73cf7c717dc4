package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.kms.rpc.v1.GetSecretRequest;
import io.craton.hsm.kms.rpc.v1.PutSecretRequest;
import io.craton.hsm.kms.rpc.v1.Secret;
import java.util.List;
import java.util.OptionalInt;

/** The methods that store and read secrets. {@link KeyMethods} describes, lists and destroys them. */
final class SecretMethods {
    private SecretMethods() {}

    static List<RpcMethod.OnToken> all() {
        return List.of(
                RpcMethod.of(PutSecretRequest.getDefaultInstance(), SecretMethods::put),
                RpcMethod.of(GetSecretRequest.getDefaultInstance(), SecretMethods::get));
    }

    private static Message put(RpcCall call, PutSecretRequest request) {
        VersionedSecrets.Written written = call.keys()
                .secrets()
                .put(request.getName(), OptionalInt.of(request.getCurrentVersion()), Octets.of(request.getValue()));
        return KeyMessages.of(call.keys(), written.secret().key());
    }

    private static Message get(RpcCall call, GetSecretRequest request) {
        Key secret = call.find(request.getName(), true);
        Key.Version version = request.getVersion() == 0 ? secret.current() : call.version(secret, request.getVersion());
        return Secret.newBuilder()
                .setValue(
                        call.arrays().field(call.keys().secrets().read(version).toByteArray()))
                .setVersion(version.number())
                .build();
    }
}
