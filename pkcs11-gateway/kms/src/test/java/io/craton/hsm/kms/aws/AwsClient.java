package io.craton.hsm.kms.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Signs and sends requests in process. Fields are JSON with single quotes, and byte arrays become Base64. The real
 * clients in KmsClientsIT show that the signatures are those of AWS.
 */
public record AwsClient(KmsFixture fixture, String application, String region, Duration skew) {
    static final String ARN = "arn:aws:kms:demo:000000000000:";
    static final String ALL_RIGHTS = " allow=use,create,destroy,lifecycle";
    static final byte[] DATA = "attack at dawn".getBytes(UTF_8);

    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    public record Reply(KmsResponse response) {
        public String body() {
            return new String(response.body(), UTF_8);
        }

        public JsonNode ok() {
            assertThat(response.status()).as(this::body).isEqualTo(200);
            return Json.read(response.body()).orElseThrow();
        }

        public String text(String field) {
            return ok().findValue(field).asText();
        }

        public byte[] bytes(String field) {
            return Base64.getDecoder().decode(text(field));
        }

        public List<String> all(String field) {
            return ok().findValuesAsText(field);
        }

        void fails(String error, String... words) {
            fails(400, error, words);
        }

        void fails(int status, String error, String... words) {
            assertThat(body()).contains("\"" + error + "Exception\"");
            List.of(words).forEach(assertThat(body())::contains);
            assertThat(response.status()).isEqualTo(status);
        }
    }

    public AwsClient(KmsFixture fixture, String application) {
        this(fixture, application, KmsFixture.TOKEN, Duration.ZERO);
    }

    AwsClient as(String other, String... grants) {
        fixture.application(other, grants);
        return new AwsClient(fixture, other);
    }

    AwsClient in(String otherRegion) {
        return new AwsClient(fixture, application, otherRegion, skew);
    }

    public Reply call(String operation, String fields, Object... values) {
        return send(request(operation, json(fields, values)));
    }

    public Reply on(String key, String operation) {
        return call(operation, "'KeyId':'%s'", key);
    }

    /** @param fields each followed by a comma */
    public Reply named(String name, String fields) {
        return call("CreateKey", fields + "'Tags':[{'TagKey':'kms:name','TagValue':'%s'}]", name);
    }

    String create() {
        return call("CreateKey", "").text("KeyId");
    }

    public String create(Object spec, Object usage) {
        return call("CreateKey", "'KeySpec':'%s','KeyUsage':'%s'", spec, usage).text("KeyId");
    }

    public Reply alias(String operation, String name, String key) {
        return call(operation, "'AliasName':'alias/%s','TargetKeyId':'%s'", name, key);
    }

    Reply encrypt(String key) {
        return call("Encrypt", "'KeyId':'%s','Plaintext':'%s'", key, DATA);
    }

    Reply decrypt(byte[] blob) {
        return call("Decrypt", "'CiphertextBlob':'%s'", blob);
    }

    Reply sign(String key, Object algorithm) {
        return call("Sign", "'KeyId':'%s','Message':'%s','SigningAlgorithm':'%s'", key, DATA, algorithm);
    }

    Reply verify(String key, Object algorithm, byte[] signature) {
        return call(
                "Verify",
                "'KeyId':'%s','Message':'%s','SigningAlgorithm':'%s','Signature':'%s'",
                key,
                DATA,
                algorithm,
                signature);
    }

    String state(String key) {
        return on(key, "DescribeKey").text("KeyState");
    }

    public Key stored(String name) {
        return fixture.keys().find(new KeySelector.WithPermanentName(name));
    }

    void disableAsOperator(String name) {
        fixture.operatorKeys().states().setHold(stored(name), KeyHold.OPERATOR, true);
    }

    public Reply send(KmsRequest request) {
        return new Reply(fixture.send(request));
    }

    public KmsRequest request(String operation, byte[] body) {
        return signed("/", "kms", Map.of("x-amz-target", "TrentService." + operation), body);
    }

    public KmsRequest signed(String path, String service, Map<String, String> more, byte[] body) {
        String time = TIME.format(fixture.access().time().instant().plus(skew));
        Map<String, String> headers = new TreeMap<>(Map.of("host", "kms.example.org", "x-amz-date", time));
        headers.putAll(more);
        String names = String.join(";", headers.keySet());
        String lines = headers.entrySet().stream()
                .map(it -> it.getKey() + ":" + it.getValue() + "\n")
                .collect(Collectors.joining());
        String canonical = String.join("\n", "POST", path, "", lines, names, Sha256.hex(body));
        String scope = String.join("/", time.substring(0, 8), region, service, "aws4_request");
        String signature = KmsFixture.signature(
                scope, String.join("\n", "AWS4-HMAC-SHA256", time, scope, Sha256.hex(canonical.getBytes(UTF_8))));
        headers.putIfAbsent(
                "authorization",
                "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(KmsFixture.accessKeyId(application), scope, names, signature));
        return KmsFixture.request("POST", path, headers, body);
    }

    static byte[] json(String fields, Object... values) {
        Object[] texts = Stream.of(values)
                .map(it -> it instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : it)
                .toArray();
        return ("{" + fields.formatted(texts) + "}").replace('\'', '"').getBytes(UTF_8);
    }

    /** The documented format, written independently of the adapter. */
    public byte[] headed(String key, int version, byte[] rest) {
        HexFormat hex = HexFormat.of();
        String uid = fixture.keys().lookUp(KeySelector.name(key)).map(Key::uid).orElse("0".repeat(32));
        return hex.parseHex("c1%08x".formatted(version) + uid + hex.formatHex(rest));
    }
}
