package io.craton.hsm.kubernetes;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.kms.rpc.v1.Certificate;
import io.craton.hsm.kms.rpc.v1.DecryptRequest;
import io.craton.hsm.kms.rpc.v1.EncryptRequest;
import io.craton.hsm.kms.rpc.v1.EncryptResponse;
import io.craton.hsm.kms.rpc.v1.GetCertificateRequest;
import io.craton.hsm.kms.rpc.v1.GetJwksRequest;
import io.craton.hsm.kms.rpc.v1.GetKeyRequest;
import io.craton.hsm.kms.rpc.v1.GetPublicKeyRequest;
import io.craton.hsm.kms.rpc.v1.GetSecretRequest;
import io.craton.hsm.kms.rpc.v1.Hash;
import io.craton.hsm.kms.rpc.v1.Jwks;
import io.craton.hsm.kms.rpc.v1.Key;
import io.craton.hsm.kms.rpc.v1.KmsGrpc.KmsFutureStub;
import io.craton.hsm.kms.rpc.v1.PublicKey;
import io.craton.hsm.kms.rpc.v1.Secret;
import io.craton.hsm.kms.rpc.v1.SignRequest;
import io.craton.hsm.kms.rpc.v1.SignatureScheme;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A key or secret in the cluster, as one application sees it. Methods block and fail like {@link ClusterClient#call}.
 *
 * @param bearer is asked for every request
 */
record RemoteKey(ClusterClient cluster, Supplier<String> bearer, String token, String name) {
    /** In place of the number of a version. */
    static final int CURRENT = 0;

    Key describe() {
        return call(kms -> kms.getKey(
                GetKeyRequest.newBuilder().setToken(token).setName(name).build()));
    }

    EncryptResponse encrypt(ByteString plaintext, ByteString associatedData) {
        return call(kms -> kms.encrypt(EncryptRequest.newBuilder()
                .setToken(token)
                .setName(name)
                .setPlaintext(plaintext)
                .setAssociatedData(associatedData)
                .build()));
    }

    ByteString decrypt(ByteString ciphertext, ByteString associatedData) {
        DecryptRequest request = DecryptRequest.newBuilder()
                .setToken(token)
                .setName(name)
                .setCiphertext(ciphertext)
                .setAssociatedData(associatedData)
                .build();
        return call(kms -> kms.decrypt(request)).getPlaintext();
    }

    /** Sends the message, because approved mode signs no digests by default. */
    ByteString sign(ByteString message, SignatureScheme scheme, Hash hash) {
        SignRequest request = SignRequest.newBuilder()
                .setToken(token)
                .setName(name)
                .setMessage(message)
                .setScheme(scheme)
                .setHash(hash)
                .build();
        return call(kms -> kms.sign(request)).getSignature();
    }

    Jwks jwks() {
        return call(kms -> kms.getJwks(
                GetJwksRequest.newBuilder().setToken(token).setName(name).build()));
    }

    PublicKey publicKey(int version) {
        return call(kms -> kms.getPublicKey(GetPublicKeyRequest.newBuilder()
                .setToken(token)
                .setName(name)
                .setVersion(version)
                .build()));
    }

    Certificate certificate(int version) {
        return call(kms -> kms.getCertificate(GetCertificateRequest.newBuilder()
                .setToken(token)
                .setName(name)
                .setVersion(version)
                .build()));
    }

    Secret secret(int version) {
        return call(kms -> kms.getSecret(GetSecretRequest.newBuilder()
                .setToken(token)
                .setName(name)
                .setVersion(version)
                .build()));
    }

    private <R> R call(Function<KmsFutureStub, ListenableFuture<R>> request) {
        return cluster.call(bearer.get(), request);
    }

    /** For example "decrypt-only (expired)". */
    static String availability(Key key) {
        return Availability.inWords(
                key.getAvailability().getLevel(), key.getAvailability().getReasonsList());
    }
}
