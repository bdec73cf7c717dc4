package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.ECKey;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import io.grpc.Status;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Key Vault. A client keeps the version beside a ciphertext or signature, here as {@code NUMBER:HEX}. */
record AzureProtocol(AzureClient client) implements ProtocolClient {
    private static Answer answer(Reply reply, Function<Reply, String> value) {
        Status status = switch (reply.response().status()) {
            case 200, 204 -> Status.DONE;
            case 503 -> Status.UNAVAILABLE;
            case 401 -> Status.DENIED;
            case 403 ->
                reply.json().at("/error/innererror/code").asText().equals("AccessDenied")
                        ? Status.DENIED
                        : Status.REFUSED;
            case 400, 404, 409, 413 -> Status.REFUSED;
            default -> throw new AssertionError(reply.json());
        };
        assertThat(reply.json().at("/error/code").isTextual()).isEqualTo(status != Status.DONE);
        return new Answer(status, status == Status.DONE ? value.apply(reply) : "", reply.response());
    }

    private static String number(Reply reply) {
        return Integer.toString(HexFormat.fromHexDigits(reply.id().replaceFirst(".*/", ""), 0, 8));
    }

    private static String versioned(Reply reply) {
        return number(reply) + ":"
                + Stream.of("/iv", "/value", "/tag")
                        .map(reply::bytes)
                        .map(HexFormat.of()::formatHex)
                        .collect(Collectors.joining());
    }

    private static byte[] bytes(String versioned) {
        return versioned.contains(":") ? HexFormat.of().parseHex(versioned.split(":", 2)[1]) : new byte[0];
    }

    /** The path of the version, or of one that does not exist. */
    private String path(String name, String versioned) {
        String prefix = versioned.contains(":")
                ? "%08x".formatted(Integer.valueOf(versioned.split(":", 2)[0]))
                : "none";
        return "/keys/" + name + "/"
                + client.send("GET /keys/" + name + "/versions").json().findValuesAsText("kid").stream()
                        .map(kid -> kid.replaceFirst(".*/", ""))
                        .filter(id -> id.startsWith(prefix))
                        .findFirst()
                        .orElse(prefix + "0".repeat(24));
    }

    @Override
    public Answer create(String name, KeyKind kind) {
        String type = switch (kind) {
            case AES -> "'oct'";
            case P256 -> "'EC'";
            case HMAC -> "'oct','key_ops':['sign','verify']";
            case UNKNOWN -> "'des-56'";
        };
        return answer(client.send("POST /keys/" + name + "/create", "{'kty':" + type + "}"), Reply::id);
    }

    @Override
    public Answer describe(String name) {
        return answer(client.send("GET /keys/" + name), AzureProtocol::number);
    }

    @Override
    public Answer list() {
        return answer(client.send("GET /keys"), _ -> String.join(",", client.list("/keys")));
    }

    @Override
    public Answer rotate(String name, int seenVersion) {
        return answer(client.send("POST /keys/" + name + "/rotate"), Reply::id);
    }

    @Override
    public Answer destroy(String name) {
        Answer deleted = answer(client.send("DELETE /keys/" + name), Reply::id);
        return deleted.status() == Status.DONE ? answer(client.send("DELETE /deletedkeys/" + name), _ -> "") : deleted;
    }

    @Override
    public Answer publicKey(String name) {
        return answer(client.send("GET /keys/" + name), reply -> {
            try {
                return PemText.of(
                        "PUBLIC KEY",
                        ECKey.parse(reply.at("/key").toString()).toPublicKey().getEncoded());
            } catch (ParseException | JOSEException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Override
    public Answer encrypt(String name, byte[] plaintext, byte[] associatedData) {
        return answer(
                client.send(
                        "POST /keys/" + name + "/encrypt",
                        "{'alg':'A256GCM','value':'%s','aad':'%s'}",
                        plaintext,
                        associatedData),
                AzureProtocol::versioned);
    }

    /** The IV and the tag are fields of fixed lengths. */
    @Override
    public Answer decrypt(String name, String ciphertext, byte[] associatedData) {
        byte[] all = Arrays.copyOf(bytes(ciphertext), Math.max(28, bytes(ciphertext).length));
        int end = all.length - 16;
        Reply reply = client.send(
                "POST " + path(name, ciphertext) + "/decrypt",
                "{'alg':'A256GCM','iv':'%s','value':'%s','tag':'%s','aad':'%s'}",
                Arrays.copyOf(all, 12),
                Arrays.copyOfRange(all, 12, end),
                Arrays.copyOfRange(all, end, all.length),
                associatedData);
        return answer(reply, it -> Base64.getEncoder().encodeToString(it.bytes("/value")));
    }

    /** Clients make their own data keys. */
    @Override
    public Answer dataKey(String name) {
        return encrypt(name, new byte[32], new byte[0]);
    }

    @Override
    public Answer sign(String name, byte[] message) {
        return answer(
                client.use("/keys/" + name, "sign", "ES256", Sha256.newDigest().digest(message)),
                AzureProtocol::versioned);
    }

    @Override
    public Answer verify(String name, byte[] message, String signature) {
        return verify(path(name, signature), "ES256", Sha256.newDigest().digest(message), bytes(signature));
    }

    private Answer verify(String key, String algorithm, byte[] digest, byte[] value) {
        return answer(
                client.send(
                        "POST " + key + "/verify", "{'alg':'%s','digest':'%s','value':'%s'}", algorithm, digest, value),
                it -> it.text("/value"));
    }

    @Override
    public Answer mac(String name, byte[] message) {
        return answer(client.use("/keys/" + name, "sign", "HS256", message), AzureProtocol::versioned);
    }

    @Override
    public Answer verifyMac(String name, byte[] message, String mac) {
        return verify(path(name, mac), "HS256", message, bytes(mac));
    }

    /** The protocol has no place for the version. */
    @Override
    public Answer putSecret(String name, String value, int seenVersion) {
        return answer(client.send("PUT /secrets/" + name, "{'value':'%s'}", value), Reply::id);
    }

    @Override
    public Answer getSecret(String name) {
        return answer(client.send("GET /secrets/" + name), it -> it.text("/value"));
    }

    @Override
    public String ciphertext(String name, int version, byte[] value) {
        return signature(version, value);
    }

    @Override
    public String signature(int version, byte[] value) {
        return version + ":" + HexFormat.of().formatHex(value);
    }

    @Override
    public List<Answer> createMalformed(String name) {
        return Stream.of("", "}{}", ",'kty':'EC'}", ",'tags':[]}", ",'tags':{'a':null}}", ",'key_ops':[null]}")
                .map(end -> answer(client.send("POST /keys/" + name + "/create", "{'kty':'EC'" + end), Reply::id))
                .toList();
    }

    @Override
    public Unsupported encryptWithUnsupportedOption(String name) {
        return new Unsupported(
                "field iv",
                answer(
                        client.send(
                                "POST /keys/" + name + "/encrypt",
                                "{'alg':'A256GCM','value':'','iv':'AAAAAAAAAAAAAAAA'}"),
                        Reply::id));
    }
}
