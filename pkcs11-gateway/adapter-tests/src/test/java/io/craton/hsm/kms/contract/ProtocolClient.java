package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.rpc.NativeClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/**
 * What every protocol of the KMS listener can do, for one application and token. An implementation fails if a refusal
 * is not in the protocol's own format. Ciphertexts, signatures and MACs are texts that only it understands.
 */
public interface ProtocolClient {
    /** Named like the protocols of the adapters. */
    enum Protocol {
        GRPC,
        REST,
        VAULT,
        AWS,
        AZURE;

        public ProtocolClient client(KmsFixture fixture, String credential, String token) {
            return switch (this) {
                case GRPC, REST ->
                    new NativeProtocol(
                            new NativeClient(fixture, NativeClient.Encoding.valueOf(name()), credential, token));
                case AWS ->
                    new AwsProtocol(new AwsClient(fixture, credential.replace("-token", ""), token, Duration.ZERO));
                case AZURE -> new AzureProtocol(new AzureClient(fixture, credential, token + ".localhost"));
                case VAULT -> new VaultProtocol(fixture, credential, token);
            };
        }
    }

    enum KeyKind {
        AES,
        P256,
        HMAC,
        /** No protocol has a type with the name {@code des-56}. */
        UNKNOWN
    }

    /** As fine as all protocols distinguish. */
    enum Status {
        DONE,
        /** The request is wrong, or does not fit what the token has. */
        REFUSED,
        /** The credential or a right is missing. */
        DENIED,
        /** Clients repeat such a request. */
        UNAVAILABLE
    }

    /** @param result what the method describes; empty unless it is done */
    record Answer(Status status, String result, KmsResponse response) {
        public String value() {
            assertThat(status).as(this::wire).isEqualTo(Status.DONE);
            return result;
        }

        /** All that the client receives. */
        public String wire() {
            return response.status() + " " + new TreeMap<>(response.headers()) + " "
                    + new String(response.body(), StandardCharsets.ISO_8859_1) + " "
                    + new TreeMap<>(response.trailers());
        }
    }

    Answer create(String name, KeyKind kind);

    /** The number of the current version. */
    Answer describe(String name);

    /** The names of the keys, separated by commas. */
    Answer list();

    Answer rotate(String name, int seenVersion);

    /** With all steps that the protocol needs. */
    Answer destroy(String name);

    /** In PEM. */
    Answer publicKey(String name);

    Answer encrypt(String name, byte[] plaintext, byte[] associatedData);

    /** The plaintext in Base64. */
    Answer decrypt(String name, String ciphertext, byte[] associatedData);

    /** A ciphertext of a data key. */
    Answer dataKey(String name);

    Answer sign(String name, byte[] message);

    /** {@code true} or {@code false}. */
    Answer verify(String name, byte[] message, String signature);

    Answer mac(String name, byte[] message);

    /** {@code true} or {@code false}. */
    Answer verifyMac(String name, byte[] message, String mac);

    /** @param seenVersion 0 for a new secret */
    Answer putSecret(String name, String value, int seenVersion);

    Answer getSecret(String name);

    /** What the adapter passes to the key service for the associated data of a client. */
    default byte[] associatedData(String name, int version, byte[] given) {
        return given;
    }

    /** The protocol's form of a ciphertext that the key service has made. */
    String ciphertext(String name, int version, byte[] value);

    /** The protocol's form of a signature or MAC that the key service has made. */
    String signature(int version, byte[] value);

    /** Sends requests to create a key that are valid except for their encoding. */
    List<Answer> createMalformed(String name);

    /** @param option as the refusal must name it */
    record Unsupported(String option, Answer answer) {}

    /** Asks to encrypt with an option that must not be ignored, such as a nonce of the caller's choice. */
    Unsupported encryptWithUnsupportedOption(String name);
}
