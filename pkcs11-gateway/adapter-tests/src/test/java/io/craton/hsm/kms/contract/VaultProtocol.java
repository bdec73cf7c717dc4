package io.craton.hsm.kms.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.rpc.NativeClient;
import io.grpc.Status;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Transit and KV under the mount of a token. */
record VaultProtocol(KmsFixture fixture, String credential, String token) implements ProtocolClient {
    private Answer send(String method, String path, byte[] body, Function<JsonNode, String> value) {
        KmsResponse response = fixture.send(
                KmsFixture.request(method, "/v1/" + token + "/" + path, Map.of("x-vault-token", credential), body));
        JsonNode json = Json.read(response.body()).orElse(MissingNode.getInstance());
        Status status = switch (response.status()) {
            case 200, 204 -> Status.DONE;
            case 503 -> Status.UNAVAILABLE;
            case 403 -> Status.DENIED;
            case 400, 404, 413 -> Status.REFUSED;
            default -> throw new AssertionError(response.status() + ": " + json);
        };
        assertThat(json.path("errors").isArray()).as("%s", json).isEqualTo(status != Status.DONE);
        return new Answer(status, status == Status.DONE ? value.apply(json.path("data")) : "", response);
    }

    private Answer get(String path, Function<JsonNode, String> value) {
        return send("GET", path, new byte[0], value);
    }

    private Answer post(String path, String member, String members, Object... arguments) {
        byte[] body = Json.write(NativeClient.object("{" + members + "}", arguments));
        return send("POST", path, body, it -> it.path(member).asText());
    }

    @Override
    public Answer create(String name, KeyKind kind) {
        String type = switch (kind) {
            case AES -> "'aes256-gcm96'";
            case P256 -> "'ecdsa-p256'";
            case HMAC -> "'hmac','key_size':32";
            case UNKNOWN -> "'des-56'";
        };
        return post("keys/" + name, "name", "'type':" + type);
    }

    @Override
    public Answer describe(String name) {
        return get("keys/" + name, it -> it.path("latest_version").asText());
    }

    /** Vault has no empty lists. */
    @Override
    public Answer list() {
        return get(
                "keys?list=true",
                it -> it.path("keys").valueStream().map(JsonNode::asText).collect(Collectors.joining(",")));
    }

    /** The protocol has no place for the version. */
    @Override
    public Answer rotate(String name, int seenVersion) {
        return post("keys/" + name + "/rotate", "name", "");
    }

    @Override
    public Answer destroy(String name) {
        Answer allowed = post("keys/" + name + "/config", "name", "'deletion_allowed':true");
        return allowed.status() == Status.DONE || allowed.status() == Status.DENIED
                ? send("DELETE", "keys/" + name, new byte[0], _ -> "")
                : allowed;
    }

    @Override
    public Answer publicKey(String name) {
        return get(
                "keys/" + name,
                it -> it.at("/keys/" + it.path("latest_version") + "/public_key")
                        .asText());
    }

    @Override
    public Answer encrypt(String name, byte[] plaintext, byte[] associatedData) {
        return post(
                "encrypt/" + name, "ciphertext", "'plaintext':'%s','associated_data':'%s'", plaintext, associatedData);
    }

    @Override
    public Answer decrypt(String name, String ciphertext, byte[] associatedData) {
        return post(
                "decrypt/" + name, "plaintext", "'ciphertext':'%s','associated_data':'%s'", ciphertext, associatedData);
    }

    @Override
    public Answer dataKey(String name) {
        return post("datakey/wrapped/" + name, "ciphertext", "");
    }

    @Override
    public Answer sign(String name, byte[] message) {
        return post("sign/" + name, "signature", "'input':'%s'", (Object) message);
    }

    @Override
    public Answer verify(String name, byte[] message, String signature) {
        return post("verify/" + name, "valid", "'input':'%s','signature':'%s'", message, signature);
    }

    @Override
    public Answer mac(String name, byte[] message) {
        return post("hmac/" + name, "hmac", "'input':'%s'", (Object) message);
    }

    @Override
    public Answer verifyMac(String name, byte[] message, String mac) {
        return post("verify/" + name, "valid", "'input':'%s','hmac':'%s'", message, mac);
    }

    @Override
    public Answer putSecret(String name, String value, int seenVersion) {
        return post("data/" + name, "version", "'data':{'value':'%s'},'options':{'cas':%d}", value, seenVersion);
    }

    @Override
    public Answer getSecret(String name) {
        return get("data/" + name, it -> it.at("/data/value").asText());
    }

    @Override
    public String ciphertext(String name, int version, byte[] value) {
        return "vault:v" + version + ":" + Base64.getEncoder().encodeToString(value);
    }

    @Override
    public String signature(int version, byte[] value) {
        return ciphertext("", version, value);
    }

    @Override
    public List<Answer> createMalformed(String name) {
        String start = "{\"type\":\"ed25519\"";
        return Stream.of(
                        start,
                        start + "}{}",
                        start + ",\"type\":\"ed25519\"}",
                        start + ",\"exportable\":[]}",
                        "[" + start + "}]")
                .map(body -> send("POST", "keys/" + name, body.getBytes(UTF_8), _ -> ""))
                .toList();
    }

    @Override
    public Unsupported encryptWithUnsupportedOption(String name) {
        return new Unsupported("nonce", post("encrypt/" + name, "", "'plaintext':'','nonce':'AAAAAAAAAAAAAAAA'"));
    }
}
