package io.craton.hsm.ops.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.program.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests ceremonies without a cluster, with keys from OpenSSL. {@code KeyCeremonyIT} tests them with one. */
class CeremonyTest {
    private static final String PLAN = """
            {"title": "Test", "cluster": "demo", "threshold": 2, "custodians": [
              {"name": "alice", "publicKey": "alice.pub"}, {"name": "bob", "publicKey": "bob.pub"}]}
            """;

    @TempDir
    Path directory;

    private final ShareSet.Split split = ShareSet.split(2, 2, new Random(1)::nextBytes);

    private String shell(String script) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
        assertThat(process.exitValue()).as(script).isZero();
        return Files.readString(output);
    }

    private CeremonyPlan plan(String algorithm, String text) throws Exception {
        shell("for n in alice bob; do openssl genpkey -algorithm " + algorithm
                + " -out $n.key; openssl pkey -in $n.key -pubout -out $n.pub; done");
        return CeremonyPlan.read(Files.writeString(directory.resolve("plan.json"), text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RSA",
                "X25519",
                "X448",
                "EC -pkeyopt ec_paramgen_curve:P-256",
                "EC -pkeyopt ec_paramgen_curve:P-384",
                "EC -pkeyopt ec_paramgen_curve:P-521"
            })
    void onlyItsCustodianOpensAShare(String algorithm) throws Exception {
        var _ = new CeremonyDirectory(directory, plan(algorithm, PLAN), split);
        ShareEnvelope envelope = ShareEnvelope.parse(Files.readString(directory.resolve("bob.share")));

        assertThat(envelope.open(PemFiles.privateKey(directory.resolve("bob.key"), envelope.keyType()))
                        .text())
                .isEqualTo(split.shares().getLast().text());
        assertThatThrownBy(() -> envelope.open(PemFiles.privateKey(directory.resolve("alice.key"), envelope.keyType())))
                .isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void encryptsToAnMlKemKey() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("ML-KEM-768").generateKeyPair();
        Share share = split.shares().getFirst();

        String pem = ShareEnvelope.seal(share, keys.getPublic()).pem();

        assertThat(ShareEnvelope.parse(pem).open(keys.getPrivate()).text()).isEqualTo(share.text());
    }

    @Test
    void opensslDecryptsAShareForAnRsaKey() throws Exception {
        var _ = new CeremonyDirectory(directory, plan("RSA", PLAN), split);

        assertThat(shell("sed '/-----/d' alice.share | base64 -d | openssl pkeyutl -decrypt -inkey alice.key"
                        + " -pkeyopt rsa_padding_mode:oaep -pkeyopt rsa_oaep_md:sha256"))
                .isEqualTo(new String(split.shares().getFirst().text(), StandardCharsets.US_ASCII));
    }

    @Test
    void oneCustodianCannotConfirmForAnother() throws Exception {
        CeremonyDirectory files = new CeremonyDirectory(directory, plan("X25519", PLAN), split);
        String code = ShareEnvelope.confirmation(split.shares().getFirst());
        List<String> notes = new ArrayList<>();
        Files.writeString(directory.resolve("alice.confirmation"), code + "\n");
        Files.writeString(directory.resolve("bob.confirmation"), code + "\n");

        assertThat(files.unconfirmed(notes::add)).containsExactly("bob");
        assertThat(files.unconfirmed(notes::add)).containsExactly("bob");
        assertThat(notes)
                .containsExactly(
                        "alice has confirmed share 1.", "The confirmation of bob does not match share 2. Replace it.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            X25519  | bob.pub     | alice.pub   | the same name or the same key
            X25519  | "bob"       | "Alice"     | the same name or the same key
            X25519  | "bob"       | "../bob"    | use up to 64 letters
            X25519  | bob.pub     | none.pub    | no such file
            X25519  | : 2         | : 1         | the threshold must be between 2 and
            X25519  | : 2         | : 3         | the threshold must be between 2 and
            X25519  | threshold   | treshold    | unknown field treshold
            X25519  | "Test"      | "Test       | line 1
            X25519  | "cluster"   | "title"     | a repeated field
            ED25519 | Test        | Test        | cannot encrypt to the key in
            RSA -pkeyopt rsa_keygen_bits:1024 | Test | Test | at least 2048 bits
            EC -pkeyopt ec_paramgen_curve:secp256k1 | Test | Test | cannot encrypt to the key in
            """)
    void explainsAMistakeInThePlan(String algorithm, String right, String wrong, String message) {
        assertThatThrownBy(() -> plan(algorithm, PLAN.replace(right, wrong)))
                .isInstanceOf(CliException.class)
                .hasMessageContaining(message);
    }

    @Test
    void neverOverwritesTheSharesOfAnEarlierCeremony() throws IOException {
        Files.writeString(directory.resolve("alice.share"), "earlier");

        assertThatThrownBy(() -> CeremonyDirectory.requireEmpty(directory)).hasMessageContaining("is not empty");
    }
}
