package io.craton.hsm.kms.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import io.grpc.Status;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** What AWS KMS leaves to operators or to time is done through the key service. */
record AwsProtocol(AwsClient client) implements ProtocolClient {
    private static final String SIGN = "'KeyId':'alias/%s','Message':'%s','SigningAlgorithm':'ECDSA_SHA_256'";
    private static final String MAC = "'KeyId':'%s','Message':'%s','MacAlgorithm':'HMAC_SHA_256'";
    private static final String BLOB = "CiphertextBlob";

    @Override
    public Answer create(String name, KeyKind kind) {
        return answer(
                client.named(
                        name,
                        switch (kind) {
                            case AES -> "";
                            case P256 -> "'KeySpec':'ECC_NIST_P256','KeyUsage':'SIGN_VERIFY',";
                            case HMAC -> "'KeySpec':'HMAC_256','KeyUsage':'GENERATE_VERIFY_MAC',";
                            case UNKNOWN -> "'KeySpec':'des-56',";
                        }),
                "KeyId");
    }

    @Override
    public Answer describe(String name) {
        return answer(
                client.on(name, "ListKeyRotations"),
                it -> Integer.toString(it.all("RotationDate").size() + 1));
    }

    @Override
    public Answer list() {
        return answer(client.call("ListKeys", "'Limit':1000"), it -> String.join(",", it.all("KeyId")));
    }

    @Override
    public Answer rotate(String name, int seenVersion) {
        Reply reply = client.on(name, "RotateKeyOnDemand");
        if (!reply.body().contains("asymmetric")) {
            return answer(reply, "KeyId");
        }
        client.fixture().loggedInOperator().rotation().rotate(KeyTarget.of(client.stored(name)), VersionOptions.NEXT);
        return describe(name);
    }

    @Override
    public Answer destroy(String name) {
        return answer(
                client.on(name, "ScheduleKeyDeletion"),
                _ -> client.fixture()
                        .loggedInOperator()
                        .destroy(client.stored(name), true)
                        .toString());
    }

    @Override
    public Answer publicKey(String name) {
        return answer(client.on(name, "GetPublicKey"), it -> PemText.of("PUBLIC KEY", it.bytes("PublicKey")));
    }

    @Override
    public Answer encrypt(String name, byte[] plaintext, byte[] associatedData) {
        return answer(
                client.call("Encrypt", "'KeyId':'%s','Plaintext':'%s'" + context(associatedData), name, plaintext),
                BLOB);
    }

    @Override
    public Answer decrypt(String name, String ciphertext, byte[] associatedData) {
        return answer(
                client.call("Decrypt", "'CiphertextBlob':'%s'" + context(associatedData), ciphertext), "Plaintext");
    }

    @Override
    public Answer dataKey(String name) {
        return answer(client.call("GenerateDataKey", "'KeyId':'%s','KeySpec':'AES_256'", name), BLOB);
    }

    @Override
    public Answer sign(String name, byte[] message) {
        return answer(client.call("Sign", SIGN, name, message), "Signature");
    }

    @Override
    public Answer verify(String name, byte[] message, String signature) {
        return validity(client.call("Verify", SIGN + ",'Signature':'%s'", name, message, signature), "Signature");
    }

    @Override
    public Answer mac(String name, byte[] message) {
        return answer(client.call("GenerateMac", MAC, name, message), "Mac");
    }

    @Override
    public Answer verifyMac(String name, byte[] message, String mac) {
        return validity(client.call("VerifyMac", MAC + ",'Mac':'%s'", name, message, mac), "Mac");
    }

    @Override
    public Answer putSecret(String name, String value, int seenVersion) {
        return answer(client.on(name, "PutSecretValue"), Reply::body);
    }

    @Override
    public Answer getSecret(String name) {
        return answer(client.on(name, "GetSecretValue"), Reply::body);
    }

    @Override
    public byte[] associatedData(String name, int version, byte[] given) {
        String value = HexFormat.of().formatHex(given);
        return client.headed(name, version, ("\0\3row\0" + (char) value.length() + value).getBytes(UTF_8));
    }

    @Override
    public String ciphertext(String name, int version, byte[] value) {
        return Base64.getEncoder().encodeToString(client.headed(name, version, value));
    }

    @Override
    public String signature(int version, byte[] value) {
        return Base64.getEncoder().encodeToString(value);
    }

    @Override
    public List<Answer> createMalformed(String name) {
        return Stream.of(",", "'Description':[],", "'Tags':[],", "'KeySpec':0,")
                .map(it -> answer(client.named(name, it), "KeyId"))
                .toList();
    }

    @Override
    public Unsupported encryptWithUnsupportedOption(String name) {
        return new Unsupported(
                "Recipient",
                answer(client.call("GenerateDataKey", "'KeyId':'%s','KeySpec':'AES_256','Recipient':{}", name), BLOB));
    }

    private static String context(byte[] data) {
        return data.length == 0
                ? ""
                : ",'EncryptionContext':{'row':'" + HexFormat.of().formatHex(data) + "'}";
    }

    private static Answer validity(Reply reply, String what) {
        return reply.body().contains("KMSInvalid" + what)
                ? new Answer(Status.DONE, "false", reply.response())
                : answer(reply, what + "Valid");
    }

    private static Answer answer(Reply reply, String field) {
        return answer(reply, it -> it.text(field));
    }

    /** Without the header that has the random request ID. */
    private static Answer answer(Reply reply, Function<Reply, String> result) {
        Map<String, String> headers = new HashMap<>(reply.response().headers());
        headers.keySet().removeIf("x-amzn-requestid"::equalsIgnoreCase);
        KmsResponse response = new KmsResponse(
                reply.response().status(), headers, reply.response().body(), Map.of());
        if (response.status() == 200) {
            return new Answer(Status.DONE, result.apply(reply), response);
        }
        if (response.status() >= 500) {
            return new Answer(Status.UNAVAILABLE, "", response);
        }
        assertThat(response.status()).isEqualTo(400);
        String type = Json.read(response.body()).orElseThrow().get("__type").asText();
        return new Answer(
                type.matches("(AccessDenied|UnrecognizedClient)Exception") ? Status.DENIED : Status.REFUSED,
                "",
                response);
    }
}
