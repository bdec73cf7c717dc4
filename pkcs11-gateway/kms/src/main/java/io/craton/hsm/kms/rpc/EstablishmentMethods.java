package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.kms.rpc.v1.DecapsulateRequest;
import io.craton.hsm.kms.rpc.v1.DecapsulateResponse;
import io.craton.hsm.kms.rpc.v1.Derivation;
import io.craton.hsm.kms.rpc.v1.DeriveKeyRequest;
import io.craton.hsm.kms.rpc.v1.DeriveSecretRequest;
import io.craton.hsm.kms.rpc.v1.DeriveSecretResponse;
import io.craton.hsm.kms.rpc.v1.EncapsulateRequest;
import io.craton.hsm.kms.rpc.v1.EncapsulateResponse;
import io.craton.hsm.kms.rpc.v1.NewKey;
import io.craton.hsm.kms.rpc.v1.UnwrapKeyRequest;
import io.craton.hsm.kms.rpc.v1.WrapKeyRequest;
import io.craton.hsm.kms.rpc.v1.WrapKeyResponse;
import java.util.List;

/** The methods that wrap, derive and encapsulate keys. */
final class EstablishmentMethods {
    private EstablishmentMethods() {}

    static List<RpcMethod.OnToken> all() {
        return List.of(
                RpcMethod.of(WrapKeyRequest.getDefaultInstance(), EstablishmentMethods::wrap),
                RpcMethod.of(UnwrapKeyRequest.getDefaultInstance(), EstablishmentMethods::unwrap),
                RpcMethod.of(DeriveKeyRequest.getDefaultInstance(), EstablishmentMethods::deriveKey),
                RpcMethod.of(DeriveSecretRequest.getDefaultInstance(), EstablishmentMethods::deriveSecret),
                RpcMethod.of(EncapsulateRequest.getDefaultInstance(), EstablishmentMethods::encapsulate),
                RpcMethod.of(DecapsulateRequest.getDefaultInstance(), EstablishmentMethods::decapsulate));
    }

    private static Message wrap(RpcCall call, WrapKeyRequest request) {
        Fields.require("target", !request.getTarget().isEmpty());
        KeyOperations.Result wrapped;
        try {
            wrapped = call.operations().establishment().wrap(request.getName(), request.getTarget());
        } catch (Refusal refusal) {
            throw refusal.is(Fault.KEY_UNEXTRACTABLE)
                    ? Refusal.of(
                            Fault.KEY_UNEXTRACTABLE,
                            "The target is not wrappable. Only a key that was created with options.wrappable can leave its token.")
                    : refusal;
        }
        return WrapKeyResponse.newBuilder()
                .setWrappedKey(VersionedValue.encode(wrapped.version(), wrapped.value()))
                .setVersion(wrapped.version())
                .build();
    }

    private static Message unwrap(RpcCall call, UnwrapKeyRequest request) {
        VersionedValue wrapped = VersionedValue.decode(request.getWrappedKey(), request.getRawVersion());
        return KeyMessages.of(
                call.keys(),
                call.operations()
                        .establishment()
                        .unwrap(
                                request.getName(),
                                wrapped.version(),
                                wrapped.value().toByteArray(),
                                target(call, request.getNewKey())));
    }

    private static Message deriveKey(RpcCall call, DeriveKeyRequest request) {
        return KeyMessages.of(
                call.keys(),
                deriving(call, request.getVersion(), request.getDerivation())
                        .deriveKey(
                                request.getName(), inputs(request.getDerivation()), target(call, request.getNewKey())));
    }

    private static Message deriveSecret(RpcCall call, DeriveSecretRequest request) {
        KeyEstablishment.SharedSecret derived = deriving(call, request.getVersion(), request.getDerivation())
                .derive(request.getName(), inputs(request.getDerivation()), request.getLength());
        return DeriveSecretResponse.newBuilder()
                .setSecret(call.arrays().field(derived.secret()))
                .setVersion(derived.version())
                .build();
    }

    private static Message encapsulate(RpcCall call, EncapsulateRequest request) {
        KeyEstablishment.SharedSecret shared = call.operations().establishment().encapsulate(request.getName());
        return EncapsulateResponse.newBuilder()
                .setSharedSecret(call.arrays().field(shared.secret()))
                .setCiphertext(VersionedValue.encode(shared.version(), shared.ciphertext()))
                .setVersion(shared.version())
                .build();
    }

    private static Message decapsulate(RpcCall call, DecapsulateRequest request) {
        VersionedValue ciphertext = VersionedValue.decode(request.getCiphertext(), request.getRawVersion());
        KeyEstablishment.SharedSecret shared = call.operations()
                .establishment()
                .decapsulate(
                        request.getName(),
                        ciphertext.version(),
                        ciphertext.value().toByteArray());
        return DecapsulateResponse.newBuilder()
                .setSharedSecret(call.arrays().field(shared.secret()))
                .build();
    }

    private static KeyEstablishment deriving(RpcCall call, int version, Derivation derivation) {
        return call.operations()
                .using(new MechanismChoice(null, OperationMethods.hash(derivation.getHash())))
                .withVersion(version)
                .establishment();
    }

    private static KeyEstablishment.Derivation inputs(Derivation derivation) {
        return new KeyEstablishment.Derivation(
                Octets.of(derivation.getPeerPublicKey()),
                Octets.of(derivation.getSalt()),
                Octets.of(derivation.getInfo()));
    }

    private static KeyEstablishment.NewKey target(RpcCall call, NewKey key) {
        Fields.require("new_key.name", !key.getName().isEmpty());
        return new KeyEstablishment.NewKey(
                key.getName(), KeySpec.named(key.getType()), KeyMessages.properties(call, key.getOptions()));
    }
}
