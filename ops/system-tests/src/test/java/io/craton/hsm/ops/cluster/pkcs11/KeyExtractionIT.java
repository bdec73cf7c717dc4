package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The default key policy blocks the known key-extraction attacks, and both logs name the rule. {@code p11_extraction.c} runs all attacks once
 * through the client library.
 */
@Tag("cluster")
@Tag("full")
class KeyExtractionIT {
    private static final Duration DEADLINE = Duration.ofSeconds(120);
    private static final String FLOODED_RULE = "key-needs-trusted-wrapping-key";
    private static final int FLOOD_CALLS = 200;

    /** The program's results, each after the lines that the client library logged for it. */
    private static List<String> output = List.of();

    private static List<String> nodeLogs = List.of();
    private static Duration runTime = Duration.ZERO;

    @BeforeAll
    static void runAttacks(@TempDir Path directory) throws IOException {
        TestCluster cluster = TestCluster.shared();
        Path program = cluster.compile("p11_extraction");
        Path configuration = Files.writeString(
                directory.resolve("client.conf"),
                Files.readString(cluster.home().resolve("client.conf")) + "\nlog = stderr\n");
        long startNanos = System.nanoTime();
        output = cluster.run(
                        Map.of("CRATON_HSM_CONFIG", configuration.toString()),
                        DEADLINE,
                        program.toString(),
                        cluster.module().toString(),
                        String.valueOf(cluster.takeSlot()))
                .lines()
                .toList();
        runTime = Duration.ofNanos(System.nanoTime() - startNanos);
        nodeLogs = cluster.nodes().stream()
                .flatMap(node -> cluster.log(node).lines())
                .filter(line -> line.contains("key policy rule"))
                .toList();
    }

    @Test
    void noAttackRecoversTheKey() {
        assertThat(output).filteredOn(line -> !line.contains(FLOODED_RULE)).doesNotContain("LEAKED");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            same-iv-gcm,                        CKR_KEY_NOT_WRAPPABLE,          weak-wrap-mechanism
            same-iv-ccm,                        CKR_KEY_NOT_WRAPPABLE,          weak-wrap-mechanism
            wrap-then-decrypt,                  CKR_KEY_NOT_WRAPPABLE,          wrapping-key-has-other-uses
            wrap-with-known-key,                CKR_KEY_NOT_WRAPPABLE,          wrapping-key-not-trusted
            unwrap-readable,                    CKR_TEMPLATE_INCONSISTENT,      unwrapped-key-readable
            unwrap-with-padding,                CKR_MECHANISM_INVALID,          weak-unwrap-mechanism
            unwrap-with-zero-padding,           CKR_MECHANISM_INVALID,          weak-unwrap-mechanism
            unwrap-with-pkcs7-padding,          CKR_MECHANISM_INVALID,          weak-unwrap-mechanism
            wrap-with-zero-padding,             CKR_KEY_NOT_WRAPPABLE,          weak-wrap-mechanism
            wrap-with-pkcs7-padding,            CKR_KEY_NOT_WRAPPABLE,          weak-wrap-mechanism
            derive-by-hmac,                     CKR_KEY_TYPE_INCONSISTENT,      hmac-with-aes-key
            decapsulate-readable,               CKR_TEMPLATE_INCONSISTENT,      unwrapped-key-readable
            add-decrypt-to-session-key,         CKR_ATTRIBUTE_READ_ONLY,        key-gains-use
            add-decrypt-to-token-key,           CKR_ATTRIBUTE_READ_ONLY,        key-gains-use
            add-decrypt-to-copy,                CKR_ATTRIBUTE_READ_ONLY,        key-gains-use
            hide-decrypt-in-copy,               CKR_ATTRIBUTE_READ_ONLY,        wrapping-key-hides-use
            derive-readable,                    CKR_TEMPLATE_INCONSISTENT,      derived-key-less-protected
            derive-one-byte,                    CKR_KEY_FUNCTION_NOT_PERMITTED, derived-key-is-part-of-secret
            derive-with-cmac-input,             CKR_KEY_FUNCTION_NOT_PERMITTED, secret-key-as-cmac-input
            concatenate-extractable,            CKR_TEMPLATE_INCONSISTENT,      combined-key-extractable
            clone-trusted-key-under-itself,     CKR_KEY_NOT_WRAPPABLE,          wrapping-key-extractable
            clone-trusted-key-under-another,    CKR_KEY_NOT_WRAPPABLE,          wrapping-key-extractable
            clone-unextractable-trusted-key,    CKR_KEY_UNEXTRACTABLE,          key-not-extractable
            read-trusted-key,                   CKR_KEY_NOT_WRAPPABLE,          wrapping-key-extractable
            hide-extractable,                   CKR_ATTRIBUTE_READ_ONLY,        trusted-key-hides-extractable
            wrap-with-trusted-key-that-derives, CKR_KEY_NOT_WRAPPABLE,          wrapping-key-has-other-uses
            copy-trusted-key,                   CKR_ACTION_PROHIBITED,          only-so-changes-trusted
            change-trusted-key,                 CKR_ACTION_PROHIBITED,          only-so-changes-trusted
            trust-own-key,                      CKR_ATTRIBUTE_READ_ONLY,        only-so-sets-trusted
            """)
    void blocksTheAttackAndLogsTheRule(String attack, String code, String rule) {
        int result = lineOf(attack);

        assertThat(codeIn(result)).isEqualTo(code);
        assertThat(output.get(result - 1)).as("client log").endsWith("key policy rule " + rule);
        assertThat(nodeLogs).anyMatch(line -> line.contains("key policy rule " + rule + ", " + code));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wrap-and-unwrap",
                "wrap-and-unwrap-with-imported-trusted-key",
                "derive-with-hmac-input",
                "concatenate-unextractable"
            })
    void allowsTheSafeVariant(String attempt) {
        assertThat(codeIn(lineOf(attempt))).isEqualTo("CKR_OK");
    }

    @Test
    void logsARuleAtMostOnceASecondOnTheNode() {
        assertThat(output).filteredOn(line -> line.endsWith(FLOODED_RULE)).hasSize(FLOOD_CALLS);
        assertThat(nodeLogs.stream().filter(line -> line.contains(FLOODED_RULE)).count())
                .isBetween(1L, runTime.toSeconds() + 1);
    }

    private static int lineOf(String attempt) {
        for (int i = 0; i < output.size(); i++) {
            if (output.get(i).startsWith(attempt + " ")) {
                return i;
            }
        }
        throw new AssertionError("no result of " + attempt + " in " + output);
    }

    private static String codeIn(int line) {
        String result = output.get(line);
        return Ckr.name(Long.parseLong(result.substring(result.indexOf(' ') + 1), 16));
    }
}
