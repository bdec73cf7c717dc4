package io.craton.hsm.ops.cert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class CertCliTest {
    private static final String VECTORS = """
            {"vsId":7,"algorithm":"SHA2-256","revision":"1.0","testGroups":[{"tgId":1,"testType":"%s","tests":[{"tcId":1,"msg":"616263","len":24}]}]}""";

    @TempDir
    private Path directory;

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    @Test
    void exitsWithTheMatchingCode() throws IOException {
        String responses = directory.resolve("responses.json").toString();
        String vectors = file("vectors.json", VECTORS.formatted("AFT"));

        assertThat(CertCli.execute("acvp", "run", "--backend", "jdk", "--out", responses, vectors))
                .isEqualTo(ExitCode.OK);
        assertThat(CertCli.execute("acvp", "compare", responses, responses)).isEqualTo(ExitCode.OK);
        assertThat(CertCli.execute("acvp", "compare", responses, vectors)).isEqualTo(ExitCode.FAILED);
        assertThat(CertCli.execute(
                        "acvp",
                        "run",
                        "--backend",
                        "jdk",
                        "--out",
                        responses,
                        file("odd.json", VECTORS.formatted("ODD"))))
                .isEqualTo(ExitCode.FAILED);
        assertThat(CertCli.execute("acvp", "run", "--out", responses, file("later.json", "{\"vsId\":1,\"retry\":30}")))
                .isEqualTo(ExitCode.NOT_READY);
        assertThat(CertCli.execute(
                        "acvp", "run", "--out", responses, file("old.json", "{\"vsId\":1,\"status\":\"expired\"}")))
                .isEqualTo(ExitCode.EXPIRED);
        assertThat(CertCli.execute(
                        "acvp",
                        "run",
                        "--partial",
                        "--backend",
                        "jdk",
                        "--out",
                        responses,
                        file("odd.json", VECTORS.formatted("ODD"))))
                .isEqualTo(ExitCode.OK);
        assertThat(CertCli.execute("acvp", "run", vectors)).isEqualTo(ExitCode.USAGE);
        assertThat(CertCli.execute("acvp", "wrapper", "--dialect", "other")).isEqualTo(ExitCode.USAGE);
        assertThat(CertCli.execute("acvp", "run", "--help")).isEqualTo(ExitCode.OK);
    }

    private static String output(String... arguments) {
        StringWriter out = new StringWriter();
        assertThat(CertCli.program().setOut(new PrintWriter(out)).execute(arguments))
                .isEqualTo(ExitCode.OK);
        return out.toString();
    }

    private String key(String permissions, int bytes) throws IOException {
        Path key = Files.writeString(directory.resolve(permissions), "k".repeat(bytes));
        return Files.setPosixFilePermissions(key, PosixFilePermissions.fromString(permissions))
                .toString();
    }

    @Test
    void reportsWhatWasSignedAndWhatWasChangedSince() throws IOException {
        String key = key("rw-------", 32);
        String program = file("program", "as it was built");

        output("sign", "--key-file", key, "--release-version", "1.2", "--commit", "4b825dc", "--time", "0", program);

        assertThat(output("verify", "--key-file", key, program))
                .contains("program: signature valid; version 1.2, commit 4b825dc, built 1970-01-01T00:00:00Z, key ");
        assertThat(CertCli.execute("verify", "--key-file", key("r--------", 33), program))
                .isEqualTo(ExitCode.FAILED);
        Files.write(Path.of(program), new byte[1], StandardOpenOption.APPEND);
        assertThat(CertCli.execute("verify", "--key-file", key, program)).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void acceptsNoKeyThatOthersCanReadOrThatIsShort() throws IOException {
        String program = file("program", "as it was built");
        for (String key : new String[] {key("rw-r-----", 32), key("rw-------", 31), "/there/is/none"}) {
            assertThat(CertCli.execute("sign", "--time", "0", "--key-file", key, program))
                    .isEqualTo(ExitCode.FAILED);
        }
        assertThat(CertCli.execute("sign", "--time", "0", program)).isEqualTo(ExitCode.USAGE);
        assertThat(Path.of(program)).hasContent("as it was built");
    }

    @Test
    void describesTheEntropySourceAsItIsTested() throws IOException {
        JsonNode source = new ObjectMapper().readTree(output("entropy")).get(1);
        assertThat(source.path("hminEstimate").asDouble()).isEqualTo(4);
        assertThat(source.at("/healthTests/repetitionCount/cutoff").asInt()).isEqualTo(11);
        assertThat(source.at("/healthTests/adaptiveProportion/cutoff").asInt()).isEqualTo(78);
    }

    @Test
    void collectsAsManySamplesAsAreAskedFor() throws IOException {
        Path samples = directory.resolve("samples");
        output("entropy", "collect", "--samples", "100001", "--out", samples.toString());
        assertThat(samples).hasSize(100_001);
        output("entropy", "collect", "--restarts", "--out", samples.toString());
        assertThat(samples).hasSize(1_000_000);
    }

    @Test
    void tellsItsVersion() {
        assertThat(new ProgramVersion().getVersion()[0]).startsWith("Craton HSM ");
        assertThat(CertCli.execute("--version")).isEqualTo(ExitCode.OK);
    }

    @Test
    void keepsTheLogOfEachRunOfTheHarness() throws IOException {
        Path log = directory.resolve("jdk.json");

        assertThat(CertCli.execute("harness", "--backend", "jdk", "--out", log.toString()))
                .isEqualTo(ExitCode.OK);
        assertThat(log).content().contains("\"passed\" : true", "no CMVP certificate");
        // No backends directory is configured here.
        assertThat(CertCli.execute("harness", "--backend", "bcfips", "--out", log.toString()))
                .isEqualTo(ExitCode.FAILED);
        assertThat(log).content().contains("\"passed\" : false", "no backends directory is configured");
    }

    @Test
    void namesACertificateOnlyIfThereIsOne() throws IOException {
        Path states = directory.resolve("states.json");

        assertThat(CertCli.execute("fsm", "--cmvp-certificate", "4943", "--out", states.toString()))
                .isEqualTo(ExitCode.OK);
        assertThat(states).content().startsWith("%% CMVP certificate #4943");
        assertThat(CertCli.execute("fsm", "--cmvp-certificate", "pending")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void packsTheSameBytesTwice() throws IOException {
        String log = directory.resolve("jdk.json").toString();
        CertCli.execute("harness", "--backend", "jdk", "--out", log);
        Path first = directory.resolve("first.zip");
        Path second = directory.resolve("second.zip");
        String repository = builtRepository().toString();

        assertThat(pack(repository, log, first)).isEqualTo(ExitCode.OK);
        assertThat(pack(repository, log, second)).isEqualTo(ExitCode.OK);
        assertThat(second).hasSameBinaryContentAs(first);
        CertCli.execute("harness", "--backend", "bcfips", "--out", log);
        assertThat(pack(repository, log, second)).isEqualTo(ExitCode.FAILED);
    }

    private static int pack(String repository, String log, Path archive) {
        return CertCli.execute(
                "package",
                "--repository",
                repository,
                "--time",
                "1795996800",
                "--harness",
                log,
                "--out",
                archive.toString());
    }

    /** A repository with one file of each kind that a build produces. */
    private Path builtRepository() throws IOException {
        Path repository = directory.resolve("repository");
        Files.createDirectories(repository.resolve("ops/node/target/lib"));
        Files.createDirectories(repository.resolve("pkcs11-gateway/client/target/native"));
        Files.createDirectories(repository.resolve("crypto-backend/module/target/backends/bc"));
        try (JarOutputStream jar = new JarOutputStream(
                Files.newOutputStream(repository.resolve("ops/node/target/ops-node-1.jar")), new Manifest())) {
            jar.finish();
        }
        Files.writeString(repository.resolve("ops/node/target/ops-node-0.jar"), "of an earlier build");
        Files.writeString(repository.resolve("ops/node/target/classpath"), "lib/cluster-core-domain-1.jar");
        Files.writeString(repository.resolve("ops/node/target/lib/cluster-core-domain-1.jar"), "one");
        Files.writeString(
                repository.resolve("ops/node/target/bom.json"), "{\"bomFormat\":\"CycloneDX\",\"components\":[]}");
        Files.copy(
                repository.resolve("ops/node/target/ops-node-1.jar"),
                repository.resolve("ops/node/target/lib/crypto-backend-module-1.jar"));
        Files.writeString(
                repository.resolve("pkcs11-gateway/client/target/native/libcraton_hsm.so"),
                "linked with OpenSSL 3.0.19 27 Jan 2026");
        Files.writeString(repository.resolve("crypto-backend/module/target/backends/bc/provider.jar"), "provider");
        return repository;
    }
}
