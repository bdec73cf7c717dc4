package io.craton.hsm.ops.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.crypto.encoding.EcdsaSignature;
import io.craton.hsm.kms.rpc.v1.SignRequest;
import io.craton.hsm.kms.rpc.v1.SignResponse;
import io.craton.hsm.kms.rpc.v1.SignatureScheme;
import io.craton.hsm.kms.rpc.v1.VerifyRequest;
import io.craton.hsm.kms.rpc.v1.VerifyResponse;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SignatureException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** An application that signs and verifies through one interface of one node. Not thread-safe. */
public sealed interface Signer extends AutoCloseable {
    Duration DEADLINE = Duration.ofSeconds(60);

    /** @param type as in {@code craton-admin key generate} */
    record Key(String name, String type) {
        boolean isRsa() {
            return type.startsWith("rsa-");
        }

        boolean isEc() {
            return type.startsWith("ec-");
        }
    }

    /** @param value for ECDSA, r and s with a fixed length */
    record Signature(Key key, String message, int version, ByteString value) {
        public Signature withMessage(String other) {
            return new Signature(key, other, version, value);
        }
    }

    /** The message begins with the protocol's code: a return value in hexadecimal, or a gRPC or HTTP status. */
    final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;

        public RefusedException(String message) {
            super(message);
        }
    }

    KmsApplication application();

    default boolean supports(Key key) {
        return true;
    }

    /** @param message one word */
    Signature sign(Key key, String message) throws RefusedException, IOException, InterruptedException;

    boolean verify(Signature signature) throws RefusedException, IOException, InterruptedException;

    @Override
    void close() throws IOException;

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** Runs {@code p11_signer.c}, which loads the client library and connects over TLS. */
    record Pkcs11(KmsApplication application, Process process) implements Signer {
        private static final String SIGNATURE_INVALID = "c0";

        public static Pkcs11 start(KmsApplication application) throws IOException {
            Path configuration = application.certificate().resolve("client.conf");
            Files.writeString(configuration, LimitClient.patient(configuration));
            return start(application, configuration);
        }

        public static Pkcs11 start(KmsApplication application, Path configuration) throws IOException {
            TestCluster cluster = application.cluster();
            ProcessBuilder program = new ProcessBuilder(
                    cluster.compile("p11_signer").toString(),
                    cluster.module().toString(),
                    String.valueOf(cluster.slot()),
                    cluster.pinFile().toString());
            program.environment().put("CRATON_HSM_CONFIG", configuration.toString());
            Process process =
                    program.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("ready");
            return new Pkcs11(application, process);
        }

        @Override
        public Signature sign(Key key, String message) throws RefusedException, IOException {
            String[] reply = ask("sign " + key.name() + " " + message).split(" ", -1);
            if (!reply[0].equals("0")) {
                throw new RefusedException(reply[0]);
            }
            return new Signature(key, message, Integer.parseInt(reply[1]), ByteString.fromHex(reply[2]));
        }

        @Override
        public boolean verify(Signature signature) throws RefusedException, IOException {
            String reply = ask("verify " + signature.key().name() + " " + signature.message() + " "
                    + signature.version() + " "
                    + HexFormat.of().formatHex(signature.value().toByteArray()));
            if (!reply.equals("0") && !reply.equals(SIGNATURE_INVALID)) {
                throw new RefusedException(reply);
            }
            return reply.equals("0");
        }

        public void encrypt(Key key) throws RefusedException, IOException {
            String reply = ask("encrypt " + key.name() + " message");
            if (!reply.equals("0")) {
                throw new RefusedException(reply);
            }
        }

        private String ask(String command) throws IOException {
            process.outputWriter(UTF_8).append(command).append('\n').flush();
            String reply = process.inputReader(UTF_8).readLine();
            assertThat(reply).as("the reply of p11_signer").isNotNull();
            return reply;
        }

        /** Returns when the program has closed its session. */
        @Override
        public void close() throws IOException {
            process.outputWriter(UTF_8).close();
            process.onExit().orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS).join();
        }
    }

    /** grpc-java with a client certificate. */
    record Rpc(KmsApplication application, ManagedChannel channel) implements Signer {
        public static Rpc connect(KmsApplication application, String node) throws IOException {
            return connect(application, application.cluster().kmsPort(node));
        }

        public static Rpc connect(KmsApplication application, int port) throws IOException {
            Path files = application.certificate();
            TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder()
                    .trustManager(application.cluster().caFile().toFile())
                    .keyManager(
                            files.resolve("client.pem").toFile(),
                            files.resolve("client.key").toFile());
            return new Rpc(
                    application,
                    Grpc.newChannelBuilderForAddress("127.0.0.1", port, tls.build())
                            .build());
        }

        private static SignatureScheme scheme(Key key) {
            return key.isEc() ? SignatureScheme.ECDSA_RAW : SignatureScheme.SIGNATURE_SCHEME_UNSPECIFIED;
        }

        @Override
        public Signature sign(Key key, String message) throws RefusedException {
            SignRequest request = SignRequest.newBuilder()
                    .setToken(application.cluster().token())
                    .setName(key.name())
                    .setScheme(scheme(key))
                    .setMessage(ByteString.copyFromUtf8(message))
                    .build();
            SignResponse response = call("Sign", request, SignResponse.getDefaultInstance());
            return new Signature(key, message, response.getVersion(), response.getSignature());
        }

        @Override
        public boolean verify(Signature signature) throws RefusedException {
            VerifyRequest request = VerifyRequest.newBuilder()
                    .setToken(application.cluster().token())
                    .setName(signature.key().name())
                    .setScheme(scheme(signature.key()))
                    .setMessage(ByteString.copyFromUtf8(signature.message()))
                    .setVersion(signature.version())
                    .setSignature(signature.value())
                    .build();
            return call("Verify", request, VerifyResponse.getDefaultInstance()).getValid();
        }

        private <Q extends Message, R extends Message> R call(String name, Q request, R empty) throws RefusedException {
            MethodDescriptor<Q, R> method = MethodDescriptor.newBuilder(
                            ProtoUtils.marshaller(request), ProtoUtils.marshaller(empty))
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("craton.kms.v1.Kms/" + name)
                    .build();
            try {
                return ClientCalls.blockingUnaryCall(
                        channel, method, CallOptions.DEFAULT.withDeadlineAfter(DEADLINE), request);
            } catch (StatusRuntimeException e) {
                throw new RefusedException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }

    /** JSON requests with an API token, unless they are signed. */
    record Https(KmsApplication application, String node, HttpClient http) {
        private static final ObjectMapper JSON = new ObjectMapper();

        public static Https connect(KmsApplication application, String node, HttpClient.Version version) {
            return new Https(
                    application,
                    node,
                    ApiClient.builder(application.cluster().home(), null)
                            .version(version)
                            .build());
        }

        /** @param path with {@code TOKEN} in place of the token's label */
        public JsonNode post(String path, Map<String, Object> body)
                throws RefusedException, IOException, InterruptedException {
            return send(HttpRequest.newBuilder(uri(path))
                    .timeout(DEADLINE)
                    .header("Authorization", "Bearer " + application.apiToken())
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
        }

        public JsonNode postSigned(
                AccessKey key, String service, String path, Map<String, String> headers, Map<String, Object> body)
                throws RefusedException, IOException, InterruptedException {
            return send(key.post(uri(path), service, headers, JSON.writeValueAsString(body)));
        }

        private URI uri(String path) {
            TestCluster cluster = application.cluster();
            return URI.create(cluster.kmsUrl(node) + path.replace("TOKEN", cluster.token()));
        }

        private JsonNode send(HttpRequest.Builder request) throws RefusedException, IOException, InterruptedException {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new RefusedException(response.statusCode() + " " + response.body());
            }
            return JSON.readTree(response.body());
        }
    }

    /** The native API as REST. */
    record Rest(Https https) implements Signer {
        @Override
        public KmsApplication application() {
            return https.application();
        }

        @Override
        public Signature sign(Key key, String message) throws RefusedException, IOException, InterruptedException {
            JsonNode reply = https.post(
                    "/kms/v1/tokens/TOKEN/keys/" + key.name() + "/sign",
                    Map.of("message", base64(message), "scheme", Rpc.scheme(key)));
            return new Signature(
                    key,
                    message,
                    reply.path("version").asInt(),
                    ByteString.copyFrom(reply.path("signature").binaryValue()));
        }

        @Override
        public boolean verify(Signature signature) throws RefusedException, IOException, InterruptedException {
            Map<String, Object> request = Map.of(
                    "message", base64(signature.message()),
                    "scheme", Rpc.scheme(signature.key()),
                    "version", signature.version(),
                    "signature", signature.value().toByteArray());
            return https.post("/kms/v1/tokens/TOKEN/keys/" + signature.key().name() + "/verify", request)
                    .required("valid")
                    .booleanValue();
        }

        @Override
        public void close() {
            https.http().close();
        }
    }

    /** Vault's Transit engine, with the options for the formats of the other interfaces. */
    record Transit(Https https) implements Signer {
        @Override
        public KmsApplication application() {
            return https.application();
        }

        @Override
        public Signature sign(Key key, String message) throws RefusedException, IOException, InterruptedException {
            JsonNode data = https.post(
                            "/v1/TOKEN/sign/" + key.name(),
                            Map.of("input", base64(message), "marshaling_algorithm", "jws", "salt_length", "hash"))
                    .path("data");
            int version = data.path("key_version").asInt();
            String value = data.path("signature").asText().replace("vault:v" + version + ":", "");
            return new Signature(
                    key,
                    message,
                    version,
                    ByteString.copyFrom(Base64.getUrlDecoder().decode(value)));
        }

        @Override
        public boolean verify(Signature signature) throws RefusedException, IOException, InterruptedException {
            String value = Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(signature.value().toByteArray());
            Map<String, Object> request = Map.of(
                    "input",
                    base64(signature.message()),
                    "marshaling_algorithm",
                    "jws",
                    "signature",
                    "vault:v" + signature.version() + ":" + value);
            return https.post("/v1/TOKEN/verify/" + signature.key().name(), request)
                    .requiredAt("/data/valid")
                    .booleanValue();
        }

        @Override
        public void close() {
            https.http().close();
        }
    }

    /** AWS KMS, which does not number versions. Its signatures claim the first. */
    record Aws(Https https, AccessKey accessKey) implements Signer {
        @Override
        public KmsApplication application() {
            return https.application();
        }

        @Override
        public void close() {
            https.http().close();
        }

        public JsonNode call(String action, Map<String, Object> body)
                throws RefusedException, IOException, InterruptedException {
            return https.postSigned(
                    accessKey,
                    "kms",
                    "/",
                    Map.of("content-type", "application/x-amz-json-1.1", "x-amz-target", "TrentService." + action),
                    body);
        }

        private static Map<String, Object> request(Key key, String message) {
            String algorithm = switch (key.type()) {
                case "ed25519" -> "ED25519_SHA_512";
                case "ml-dsa-65" -> "ML_DSA_SHAKE_256";
                default -> key.isEc() ? "ECDSA_SHA_256" : "RSASSA_PSS_SHA_256";
            };
            return Map.of("KeyId", "alias/" + key.name(), "Message", base64(message), "SigningAlgorithm", algorithm);
        }

        @Override
        public Signature sign(Key key, String message) throws RefusedException, IOException, InterruptedException {
            byte[] value =
                    call("Sign", request(key, message)).required("Signature").binaryValue();
            try {
                return new Signature(
                        key, message, 1, ByteString.copyFrom(key.isEc() ? EcdsaSignature.toFixed(value, 32) : value));
            } catch (SignatureException e) {
                throw new AssertionError("not DER", e);
            }
        }

        @Override
        public boolean verify(Signature signature) throws RefusedException, IOException, InterruptedException {
            byte[] value = signature.value().toByteArray();
            Map<String, Object> request = new HashMap<>(request(signature.key(), signature.message()));
            request.put("Signature", signature.key().isEc() ? EcdsaSignature.toDer(value) : value);
            try {
                return call("Verify", request).required("SignatureValid").booleanValue();
            } catch (RefusedException e) {
                if (String.valueOf(e.getMessage()).contains("KMSInvalidSignatureException")) {
                    return false;
                }
                throw e;
            }
        }
    }

    /** Azure Key Vault, with the current version of a key. Its signatures claim the first. */
    record Azure(Https https) implements Signer {
        @Override
        public KmsApplication application() {
            return https.application();
        }

        @Override
        public void close() {
            https.http().close();
        }

        @Override
        public boolean supports(Key key) {
            return key.isEc() || key.isRsa();
        }

        public JsonNode call(Key key, String operation, Map<String, Object> body)
                throws RefusedException, IOException, InterruptedException {
            return https.post("/keys/" + key.name() + "/" + operation + "?api-version=7.6", body)
                    .required("value");
        }

        private static String algorithm(Key key) {
            return key.isEc() ? "ES256" : "PS256";
        }

        private static String encoded(byte[] bytes) {
            return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        }

        private static String digest(String message) {
            return encoded(Sha256.newDigest().digest(message.getBytes(UTF_8)));
        }

        @Override
        public Signature sign(Key key, String message) throws RefusedException, IOException, InterruptedException {
            JsonNode value = call(key, "sign", Map.of("alg", algorithm(key), "value", digest(message)));
            return new Signature(
                    key, message, 1, ByteString.copyFrom(Base64.getUrlDecoder().decode(value.asText())));
        }

        @Override
        public boolean verify(Signature signature) throws RefusedException, IOException, InterruptedException {
            Map<String, Object> request = Map.of(
                    "alg",
                    algorithm(signature.key()),
                    "digest",
                    digest(signature.message()),
                    "value",
                    encoded(signature.value().toByteArray()));
            return call(signature.key(), "verify", request).booleanValue();
        }
    }
}
