package io.craton.hsm.kms.vault.transit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.VaultClient;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of the largest batch fit into one request that decrypts, rewraps or verifies them. */
class LargestBatchTest {
    private final VaultClient vault = VaultClient.of(new KmsFixture());

    /** With RSA, long references fill the request, and short plaintexts grow the most. */
    @ParameterizedTest
    @CsvSource({"aes256-gcm96,1548,0", "chacha20-poly1305,1548,0", "rsa-2048,3,2060"})
    void decryptsAndRewrapsWhatOneRequestHasEncrypted(String type, int plaintextBytes, int referenceChars) {
        vault.post("transit/keys/key", "{'type':'%s'}", type).data();
        String plaintext = Base64.getEncoder().encodeToString(new byte[plaintextBytes]);
        String item = "{'plaintext':'%s','reference':'%s'}".formatted(plaintext, "r".repeat(referenceChars));
        String longest = padded(Collections.nCopies(Parameters.MAX_ITEMS, item));

        JsonNode encrypted = results("encrypt", longest);
        JsonNode rewrapped = results("rewrap", "{'batch_input':" + encrypted + "}");

        assertThat(encrypted.toString()).hasSizeGreaterThan(KmsRequest.MAX_BODY_BYTES);
        assertThat(results("decrypt", "{'batch_input':" + rewrapped + "}").findValuesAsText("plaintext"))
                .hasSize(Parameters.MAX_ITEMS)
                .containsOnly(plaintext);
        assertThat(vault.post("transit/encrypt/key", longest + " ").error(413)).contains("longer than 2 MiB");
    }

    @Test
    void signsNoMoreThanOneRequestCanVerify() {
        vault.post("transit/keys/key", "{'type':'ml-dsa','parameter_set':'87'}").data();
        String input = "'input':'" + Base64.getEncoder().encodeToString(new byte[3_000]) + "'";
        int items = 520;

        VaultClient.Answer signed =
                vault.post("transit/sign/key", padded(Collections.nCopies(items, "{" + input + "}")));
        List<String> signatures = signed.json().findValuesAsText("signature");
        String verifications = signatures.stream()
                .map(it -> "{" + input + ",'signature':'" + it + "'}")
                .collect(Collectors.joining(",", "{'batch_input':[", "]}"));

        assertThat(signed.status()).isEqualTo(413);
        assertThat(verifications).hasSizeGreaterThan(2 * KmsRequest.MAX_BODY_BYTES);
        assertThat(results("verify", verifications).findValuesAsText("valid"))
                .hasSameSizeAs(signatures)
                .containsOnly("true");
    }

    private JsonNode results(String operation, String body) {
        return vault.post("transit/" + operation + "/key", body).data().get("batch_results");
    }

    private static String padded(List<String> items) {
        String body = "{'batch_input':[" + String.join(",", items) + "]}";
        return body + " ".repeat(KmsRequest.MAX_BODY_BYTES - body.length());
    }
}
