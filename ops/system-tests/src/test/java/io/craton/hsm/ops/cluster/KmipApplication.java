package io.craton.hsm.ops.cluster;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.MaskBit;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.PaddingMethod;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.ops.cluster.Signer.RefusedException;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;

/** Uses the KMIP port of one node, with a connection for each request. Thread-safe. */
public record KmipApplication(SSLContext tls, int port) {
    /** @param files the path of a certificate and its key, without {@code .pem} and {@code .key} */
    public static KmipApplication of(TestCluster cluster, String node, Path files) {
        try (HttpClient http = ApiClient.presenting(cluster.home(), files).build()) {
            return new KmipApplication(http.sslContext(), cluster.kmipPort(node));
        }
    }

    /** Returns the identifier of the private key, which is active. */
    public Ttlv createRsa(String name) throws IOException, RefusedException {
        return call(
                        Operation.CREATE_KEY_PAIR,
                        Tag.COMMON_ATTRIBUTES.of(
                                CryptographicAlgorithm.RSA.item(),
                                Tag.CRYPTOGRAPHIC_LENGTH.of(2048),
                                Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60))),
                        Tag.PRIVATE_KEY_ATTRIBUTES.of(
                                KmipClient.name(name),
                                Tag.CRYPTOGRAPHIC_USAGE_MASK.of(MaskBit.mask(CryptographicUsageMask.SIGN))),
                        Tag.PUBLIC_KEY_ATTRIBUTES.of(
                                Tag.CRYPTOGRAPHIC_USAGE_MASK.of(MaskBit.mask(CryptographicUsageMask.VERIFY))))
                .get(Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER)
                .under(Tag.UNIQUE_IDENTIFIER);
    }

    public List<Ttlv> locate(String name) throws IOException, RefusedException {
        return call(Operation.LOCATE, Tag.ATTRIBUTES.of(KmipClient.name(name))).all(Tag.UNIQUE_IDENTIFIER);
    }

    /** On a connection that the caller keeps. */
    public static List<Ttlv> locate(KmipClient client, String name) {
        return client.call(Operation.LOCATE, Tag.ATTRIBUTES.of(KmipClient.name(name)))
                .all(Tag.UNIQUE_IDENTIFIER);
    }

    public byte[] sign(Ttlv id, String message) throws IOException, RefusedException {
        Ttlv pss = Tag.CRYPTOGRAPHIC_PARAMETERS.of(PaddingMethod.PSS.item(), HashingAlgorithm.SHA_256.item());
        return call(Operation.SIGN, id, pss, Tag.DATA.of(message.getBytes(StandardCharsets.UTF_8)))
                .get(Tag.SIGNATURE_DATA)
                .bytes();
    }

    public Ttlv encrypt(String name) throws IOException, RefusedException {
        Ttlv gcm = Tag.CRYPTOGRAPHIC_PARAMETERS.of(
                BlockCipherMode.GCM.item(), Tag.RANDOM_IV.of(true), Tag.TAG_LENGTH.of(16));
        return call(Operation.ENCRYPT, locate(name).getFirst(), gcm, Tag.DATA.of(new byte[16]));
    }

    public void revoke(Ttlv id) throws IOException, RefusedException {
        call(Operation.REVOKE, id, Tag.REVOCATION_REASON.of(RevocationReasonCode.CESSATION_OF_OPERATION.item()));
    }

    public Ttlv call(Operation operation, Ttlv... payload) throws IOException, RefusedException {
        try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout((int) Signer.DEADLINE.toMillis());
            return KmipClient.of(socket).call(operation, payload);
        } catch (KmipError e) {
            throw new RefusedException(String.valueOf(e.getMessage()));
        }
    }
}
