package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.rpc.v1.DecryptRequest;
import io.craton.hsm.kms.rpc.v1.DecryptResponse;
import io.craton.hsm.kms.rpc.v1.DigestRequest;
import io.craton.hsm.kms.rpc.v1.DigestResponse;
import io.craton.hsm.kms.rpc.v1.EncryptRequest;
import io.craton.hsm.kms.rpc.v1.EncryptResponse;
import io.craton.hsm.kms.rpc.v1.GenerateDataKeyRequest;
import io.craton.hsm.kms.rpc.v1.GenerateDataKeyResponse;
import io.craton.hsm.kms.rpc.v1.GenerateRandomRequest;
import io.craton.hsm.kms.rpc.v1.GenerateRandomResponse;
import io.craton.hsm.kms.rpc.v1.MacRequest;
import io.craton.hsm.kms.rpc.v1.MacResponse;
import io.craton.hsm.kms.rpc.v1.SignRequest;
import io.craton.hsm.kms.rpc.v1.SignResponse;
import io.craton.hsm.kms.rpc.v1.SignatureScheme;
import io.craton.hsm.kms.rpc.v1.VerifyMacRequest;
import io.craton.hsm.kms.rpc.v1.VerifyRequest;
import io.craton.hsm.kms.rpc.v1.VerifyResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The methods that sign, encrypt and hash. */
final class OperationMethods {
    private static final int DEFAULT_DATA_KEY_BYTES = 32;

    private OperationMethods() {}

    static List<RpcMethod.OnToken> all() {
        return List.of(
                RpcMethod.of(SignRequest.getDefaultInstance(), OperationMethods::sign),
                RpcMethod.of(VerifyRequest.getDefaultInstance(), OperationMethods::verify),
                RpcMethod.of(EncryptRequest.getDefaultInstance(), OperationMethods::encrypt),
                RpcMethod.of(DecryptRequest.getDefaultInstance(), OperationMethods::decrypt),
                RpcMethod.of(MacRequest.getDefaultInstance(), OperationMethods::mac),
                RpcMethod.of(VerifyMacRequest.getDefaultInstance(), OperationMethods::verifyMac),
                RpcMethod.of(GenerateDataKeyRequest.getDefaultInstance(), OperationMethods::dataKey),
                RpcMethod.of(DigestRequest.getDefaultInstance(), OperationMethods::digest),
                RpcMethod.of(GenerateRandomRequest.getDefaultInstance(), OperationMethods::random));
    }

    private static Message sign(RpcCall call, SignRequest request) {
        Fields.require("message or digest", request.hasMessage() || request.hasDigest());
        KeyOperations operations = call.operations()
                .using(choice(request.getScheme(), hash(request.getHash())))
                .withVersion(request.getVersion());
        KeyOperations.Result signed = request.hasDigest()
                ? operations.signDigest(request.getName(), call.bytes(request.getDigest()))
                : operations.sign(request.getName(), call.bytes(request.getMessage()));
        return SignResponse.newBuilder()
                .setSignature(signed.value().toByteString())
                .setVersion(signed.version())
                .build();
    }

    private static Message verify(RpcCall call, VerifyRequest request) {
        Fields.require("message or digest", request.hasMessage() || request.hasDigest());
        KeyOperations operations = call.operations().using(choice(request.getScheme(), hash(request.getHash())));
        String name = request.getName();
        byte[] signature = request.getSignature().toByteArray();
        return verdict(
                request.hasDigest()
                        ? operations.verifyDigest(
                                name, request.getVersion(), call.bytes(request.getDigest()), signature)
                        : operations.verify(name, request.getVersion(), call.bytes(request.getMessage()), signature));
    }

    private static Message verdict(boolean isValid) {
        return VerifyResponse.newBuilder().setValid(isValid).build();
    }

    private static Message encrypt(RpcCall call, EncryptRequest request) {
        KeyOperations.Result encrypted = call.operations()
                .encrypt(
                        request.getName(), call.bytes(request.getPlaintext()), call.bytes(request.getAssociatedData()));
        return EncryptResponse.newBuilder()
                .setCiphertext(VersionedValue.encode(encrypted.version(), encrypted.value()))
                .setVersion(encrypted.version())
                .build();
    }

    private static Message decrypt(RpcCall call, DecryptRequest request) {
        VersionedValue ciphertext = VersionedValue.decode(request.getCiphertext(), request.getRawVersion());
        byte[] plaintext = call.operations()
                .decrypt(
                        request.getName(),
                        ciphertext.version(),
                        ciphertext.value().toByteArray(),
                        call.bytes(request.getAssociatedData()));
        return DecryptResponse.newBuilder()
                .setPlaintext(call.arrays().field(plaintext))
                .setVersion(ciphertext.version())
                .build();
    }

    private static Message mac(RpcCall call, MacRequest request) {
        KeyOperations.Result mac = call.operations()
                .using(new MechanismChoice(null, hash(request.getHash())))
                .mac(request.getName(), call.bytes(request.getMessage()));
        return MacResponse.newBuilder()
                .setMac(mac.value().toByteString())
                .setVersion(mac.version())
                .build();
    }

    private static Message verifyMac(RpcCall call, VerifyMacRequest request) {
        return verdict(call.operations()
                .using(new MechanismChoice(null, hash(request.getHash())))
                .verifyMac(
                        request.getName(),
                        request.getVersion(),
                        call.bytes(request.getMessage()),
                        call.bytes(request.getMac())));
    }

    private static Message dataKey(RpcCall call, GenerateDataKeyRequest request) {
        int length = request.getLength() == 0 ? DEFAULT_DATA_KEY_BYTES : request.getLength();
        KeyOperations.DataKey key =
                call.operations().dataKey(request.getName(), length, call.bytes(request.getAssociatedData()));
        GenerateDataKeyResponse.Builder response = GenerateDataKeyResponse.newBuilder()
                .setPlaintext(call.arrays().field(key.plaintext()))
                .setCiphertext(VersionedValue.encode(
                        key.encrypted().version(), key.encrypted().value()))
                .setVersion(key.encrypted().version());
        return (request.getOmitPlaintext() ? response.clearPlaintext() : response).build();
    }

    private static Message digest(RpcCall call, DigestRequest request) {
        Hash hash = hash(request.getHash());
        byte[] digest = call.operations().digest(hash == null ? Hash.SHA_256 : hash, call.bytes(request.getMessage()));
        return DigestResponse.newBuilder()
                .setDigest(call.arrays().field(digest))
                .build();
    }

    private static Message random(RpcCall call, GenerateRandomRequest request) {
        KmsRequest.reserveResult(Math.min(request.getLength(), KeyOperations.MAX_RANDOM_BYTES));
        return GenerateRandomResponse.newBuilder()
                .setRandom(call.arrays().field(call.operations().random(request.getLength())))
                .build();
    }

    /** The definition uses the names of the catalogue. */
    static @Nullable Hash hash(io.craton.hsm.kms.rpc.v1.Hash hash) {
        return hash.getNumber() == 0 ? null : Hash.valueOf(hash.name());
    }

    private static MechanismChoice choice(SignatureScheme scheme, @Nullable Hash hash) {
        Algorithm algorithm = switch (scheme) {
            case SIGNATURE_SCHEME_UNSPECIFIED -> null;
            case RSA_PSS -> Algorithm.RSA_PSS;
            case RSA_PKCS1 -> Algorithm.RSA_PKCS1;
            case ECDSA_DER, ECDSA_RAW -> Algorithm.ECDSA;
            case UNRECOGNIZED -> throw Refusal.malformed("The scheme is unknown.");
        };
        return new MechanismChoice(algorithm, hash).withDer(scheme != SignatureScheme.ECDSA_RAW);
    }
}
