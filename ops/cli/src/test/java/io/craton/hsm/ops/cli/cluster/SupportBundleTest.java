package io.craton.hsm.ops.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.download.BundleArchive;
import io.craton.hsm.ops.api.download.NodeBundle;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.cli.TrainingCertificates;
import io.craton.hsm.ops.cli.TrainingServer;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests support bundles without a cluster. {@code SupportBundleIT} tests them with one. */
class SupportBundleTest {
    private static final String NOBODY = "https://127.0.0.1:1";

    @TempDir
    Path directory;

    private final StringWriter output = new StringWriter();
    private ClientKey key;
    private Path authority;
    private Path bundle;

    @BeforeEach
    void createCertificates() throws Exception {
        key = TrainingCertificates.write(directory);
        authority = directory.resolve(TrainingCertificates.AUTHORITY);
        bundle = directory.resolve("bundle.zip");
    }

    private int collect(String endpoints) {
        return AdminCli.commandLine(List.of("support-bundle"))
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(
                        "support-bundle",
                        "--out=" + bundle,
                        "--config=" + directory.resolve("admin.conf"),
                        "--endpoint=" + endpoints,
                        "--ca=" + authority,
                        "--certificate=" + key.certificate(),
                        "--private-key=" + key.privateKey());
    }

    private String entry(String name) throws IOException {
        try (ZipFile zip = new ZipFile(bundle.toFile())) {
            return new String(
                    zip.getInputStream(zip.getEntry("craton-support/" + name)).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void saysWhyNoNodeIsReachableInAPrivateFile() throws IOException {
        assertThat(collect(NOBODY + "," + NOBODY + ",https://[")).isEqualTo(ExitCode.OK);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(bundle)))
                .isEqualTo("rw-------");
        assertThat(entry("manifest.json")).contains("TCP connection failed", "Name resolution failed");
        assertThat(entry("127.0.0.1_1/connection.txt")).contains("Name resolution: [127.0.0.1]");
        assertThat(entry("client.txt")).contains("CA certificate: CN=Training CA", "Client certificate: CN=n1");
        assertThat(output.toString()).contains(NOBODY + ": incomplete", "journalctl");
    }

    @Test
    void reportsANodeWhoseCertificateIsFromAnotherAuthority() throws Exception {
        Path other = Files.createDirectory(directory.resolve("other"));
        try (TrainingServer stranger =
                new TrainingServer(TrainingCertificates.write(other), other.resolve(TrainingCertificates.AUTHORITY))) {
            assertThat(collect(stranger.endpoint())).isEqualTo(ExitCode.OK);
        }

        assertThat(entry("manifest.json")).contains("TLS handshake failed").doesNotContain("status.json");
    }

    @Test
    void neverReplacesAFile() throws IOException {
        Files.writeString(bundle, "earlier");

        assertThat(collect(NOBODY)).isEqualTo(ExitCode.USAGE);
        assertThat(bundle).hasContent("earlier");
    }

    @Test
    void leavesOutFilesBeyondTheLimitOfANode() {
        NodeBundle result = new NodeBundle(new BundleArchive(OutputStream.nullOutputStream()), "n1");

        result.add("largest.txt", "x".repeat(NodeBundle.MAX_BYTES));
        result.add("one-more.txt", "x");

        assertThat(result.files()).containsExactly("largest.txt");
        assertThat(result.missing().getFirst().what()).isEqualTo("one-more.txt");
    }

    @Test
    void leavesOutTheMetricsThatNameKeys() {
        assertThat(NodeBundle.withoutKeyLabels("a 1\ncraton_key_uses_total{key=\"x\u2028y\"} 2\nb 3\n"))
                .isEqualTo("a 1\nb 3\n");
    }
}
