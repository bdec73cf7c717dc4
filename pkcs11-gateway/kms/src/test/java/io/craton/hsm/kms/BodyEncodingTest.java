package io.craton.hsm.kms;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.file.SavedText;
import java.util.Map;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A body is read as it was meant, or refused. No byte is replaced. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BodyEncodingTest {
    private static final String PASSWORD = "P\u00e4ss\u00a7word";

    private final KmsFixture fixture = new KmsFixture();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT  | /secrets/azure?api-version=7.6 | {"value": "TEXT"}
            POST | /v1/secret/data/kv             | {"data": {"password": "TEXT"}}
            """)
    void storesASecretFromWindowsAndRefusesOneInLatin1(String method, String target, String template) {
        String json = template.replace("TEXT", PASSWORD) + "\n";
        KmsResponse refused = send(method, target, json.getBytes(ISO_8859_1));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.body()).asString(UTF_8).contains("UTF-8").doesNotContain("word");
        assertThat(send("GET", target, new byte[0]).status()).isEqualTo(404);
        for (SavedText form : SavedText.values()) {
            assertThat(send(method, target, form.bytes(json)).status()).isEqualTo(200);
            assertThat(send("GET", target, new byte[0]).body()).asString(UTF_8).contains(PASSWORD);
        }
    }

    private KmsResponse send(String method, String target, byte[] body) {
        return fixture.send(KmsFixture.request(
                method,
                target,
                Map.of(
                        "authorization", "Bearer " + KmsFixture.OWNER,
                        "host", "demo.kms.example.org",
                        "content-type", "application/json"),
                body));
    }
}
