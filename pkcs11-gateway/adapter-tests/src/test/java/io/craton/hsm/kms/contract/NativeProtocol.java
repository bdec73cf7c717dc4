package io.craton.hsm.kms.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.craton.hsm.kms.rpc.NativeClient;
import io.craton.hsm.kms.rpc.NativeClient.Encoding;
import io.craton.hsm.kms.rpc.NativeClient.Result;
import io.craton.hsm.kms.rpc.v1.CreateKeyRequest;
import io.craton.hsm.kms.rpc.v1.EncryptRequest;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The native API in either encoding. A signature or MAC is the members of the request that verifies it. */
record NativeProtocol(NativeClient client) implements ProtocolClient {
    private static Answer answer(Result result, Function<Result, String> value) {
        Status status = switch (result.problem()) {
            case "" -> Status.DONE;
            case "unavailable" -> Status.UNAVAILABLE;
            case "not-signed-in", "not-allowed" -> Status.DENIED;
            case "malformed-request", "not-found", "conflict", "name-taken", "refused", "too-large" -> Status.REFUSED;
            default -> throw new AssertionError(result.problem() + ": " + result.detail());
        };
        return new Answer(status, status == Status.DONE ? value.apply(result) : "", result.response());
    }

    private static Answer answer(Result result, String member) {
        return answer(result, it -> it.text(member));
    }

    @Override
    public Answer create(String name, KeyKind kind) {
        String type = switch (kind) {
            case AES -> "aes-256";
            case P256 -> "ec-p-256";
            case HMAC -> "generic-secret";
            case UNKNOWN -> "des-56";
        };
        return answer(client.call("CreateKey", "'name':'%s','type':'%s'", name, type), "name");
    }

    @Override
    public Answer describe(String name) {
        return answer(client.call("GetKey", "'name':'%s'", name), "currentVersion");
    }

    @Override
    public Answer list() {
        return answer(
                client.call("ListKeys", "'pageSize':250"),
                it -> String.join(",", it.at("keys").findValuesAsText("name")));
    }

    @Override
    public Answer rotate(String name, int seenVersion) {
        return answer(client.call("RotateKey", "'name':'%s','currentVersion':%d", name, seenVersion), "name");
    }

    @Override
    public Answer destroy(String name) {
        JsonNode uid = client.call("GetKey", "'name':'%s'", name).json().path("uid");
        return answer(client.call("DestroyKey", "'name':'%s','uid':'%s'", name, uid.asText("1")), "");
    }

    @Override
    public Answer publicKey(String name) {
        return answer(client.call("GetPublicKey", "'name':'%s'", name), "pem");
    }

    @Override
    public Answer encrypt(String name, byte[] plaintext, byte[] associatedData) {
        return answer(
                client.call(
                        "Encrypt",
                        "'name':'%s','plaintext':'%s','associatedData':'%s'",
                        name,
                        plaintext,
                        associatedData),
                "ciphertext");
    }

    @Override
    public Answer decrypt(String name, String ciphertext, byte[] associatedData) {
        return answer(
                client.call(
                        "Decrypt",
                        "'name':'%s','ciphertext':'%s','associatedData':'%s'",
                        name,
                        ciphertext,
                        associatedData),
                "plaintext");
    }

    @Override
    public Answer dataKey(String name) {
        return answer(client.call("GenerateDataKey", "'name':'%s'", name), "ciphertext");
    }

    @Override
    public Answer sign(String name, byte[] message) {
        return answer(
                client.call("Sign", "'name':'%s','message':'%s'", name, message),
                it -> signature(it.at("version").asInt(), it.bytes("signature")));
    }

    @Override
    public Answer verify(String name, byte[] message, String signature) {
        return answer(
                client.call("Verify", "'name':'%s','message':'%s','signature':" + signature, name, message), "valid");
    }

    @Override
    public Answer mac(String name, byte[] message) {
        return answer(
                client.call("Mac", "'name':'%s','message':'%s'", name, message),
                it -> signature(it.at("version").asInt(), it.bytes("mac")));
    }

    @Override
    public Answer verifyMac(String name, byte[] message, String mac) {
        return answer(client.call("VerifyMac", "'name':'%s','message':'%s','mac':" + mac, name, message), "valid");
    }

    @Override
    public Answer putSecret(String name, String value, int seenVersion) {
        return answer(
                client.call(
                        "PutSecret",
                        "'name':'%s','value':'%s','currentVersion':%d",
                        name,
                        value.getBytes(UTF_8),
                        seenVersion),
                "name");
    }

    @Override
    public Answer getSecret(String name) {
        return answer(client.call("GetSecret", "'name':'%s'", name), it -> new String(it.bytes("value"), UTF_8));
    }

    @Override
    public String ciphertext(String name, int version, byte[] value) {
        return Base64.getEncoder().encodeToString(prefixed(1, version, value));
    }

    @Override
    public String signature(int version, byte[] value) {
        return "'" + Base64.getEncoder().encodeToString(value) + "','version':" + version;
    }

    @Override
    public List<Answer> createMalformed(String name) {
        return (client.encoding() == Encoding.GRPC ? malformedFrames(name) : malformedJson(name))
                .map(body -> answer(client.send("CreateKey", body), ""))
                .toList();
    }

    private Stream<byte[]> malformedFrames(String name) {
        ByteString valid = CreateKeyRequest.newBuilder()
                .setToken(client.token())
                .setName(name)
                .setType("aes")
                .build()
                .toByteString();
        byte[] frame = frame(valid);
        return Stream.of(
                valid.toByteArray(),
                Arrays.copyOf(frame, frame.length - 1),
                Arrays.copyOf(frame, frame.length + 5),
                frame(valid.substring(0, valid.size() - 1)),
                frame(valid.concat(valid)));
    }

    private static Stream<byte[]> malformedJson(String name) {
        String start = "{\"name\":\"" + name + "\",\"type\":\"aes\"";
        return Stream.of(
                        start,
                        start + "}{}",
                        start + ",\"type\":\"aes\"}",
                        start + ",\"options\":1}",
                        "[" + start + "}]")
                .map(it -> it.getBytes(UTF_8));
    }

    @Override
    public Unsupported encryptWithUnsupportedOption(String name) {
        if (client.encoding() == Encoding.REST) {
            return new Unsupported(
                    "nonce", answer(client.call("Encrypt", "'name':'%s','plaintext':'','nonce':'AAAA'", name), ""));
        }
        ByteString valid = EncryptRequest.newBuilder()
                .setToken(client.token())
                .setName(name)
                .build()
                .toByteString();
        ByteString field15 = ByteString.copyFrom(new byte[] {15 << 3 | 2, 1, 0});
        return new Unsupported("field 15", answer(client.send("Encrypt", frame(valid.concat(field15))), ""));
    }

    private static byte[] frame(ByteString message) {
        return prefixed(0, message.size(), message.toByteArray());
    }

    private static byte[] prefixed(int first, int number, byte[] rest) {
        return ByteBuffer.allocate(5 + rest.length)
                .put((byte) first)
                .putInt(number)
                .put(rest)
                .array();
    }
}
