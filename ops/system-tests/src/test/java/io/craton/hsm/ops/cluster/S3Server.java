package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.backup.BackupStore;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** S3Proxy on loopback, with one bucket. It checks signatures, and has a certificate from a private CA. */
public final class S3Server implements AutoCloseable {
    public static final String SECRET = "secret-of-the-test-bucket";

    private static final String PASSWORD = "password";

    private final Path directory;
    private final int port = FreePorts.take();
    private final TestAuthority authority;
    private final Process process;

    public S3Server(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Files.createDirectories(bucket());
        authority = TestAuthority.create(directory, "storage");
        TlsFiles tls = authority.issue("s3", "IP:127.0.0.1");
        Path keyStore = directory.resolve("s3.p12");
        Process openssl = new ProcessBuilder(
                        "openssl",
                        "pkcs12",
                        "-export",
                        "-in",
                        tls.certificate().toString(),
                        "-inkey",
                        tls.privateKey().toString(),
                        "-passout",
                        "pass:" + PASSWORD,
                        "-out",
                        keyStore.toString())
                .start();
        assertThat(openssl.waitFor(1, TimeUnit.MINUTES)).isTrue();
        Path properties = Files.writeString(directory.resolve("s3proxy.conf"), """
                s3proxy.secure-endpoint=https://127.0.0.1:%d
                s3proxy.keystore-path=%s
                s3proxy.keystore-password=%s
                s3proxy.authorization=aws-v4
                s3proxy.identity=backups
                s3proxy.credential=%s
                jclouds.provider=filesystem-nio2
                jclouds.filesystem.basedir=%s
                """.formatted(
                        port, keyStore, PASSWORD, SECRET, bucket().getParent()));
        setSecret(SECRET);
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        Repository.resolve("ops/system-tests/target/test-programs/s3proxy.jar")
                                .toString(),
                        "--properties",
                        properties.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("s3proxy.log").toFile())
                .start();
    }

    public void awaitStart() throws IOException {
        Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> !process.isAlive() || isListening());
        assertThat(process.isAlive())
                .as(Files.readString(directory.resolve("s3proxy.log")))
                .isTrue();
    }

    private boolean isListening() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The directory in which the server keeps the objects. */
    public Path bucket() {
        return directory.resolve("buckets/vault");
    }

    /** Replaces the secret that clients use. */
    public void setSecret(String secret) throws IOException {
        PrivateFile.replace(
                directory.resolve("credentials"),
                ("[default]\naws_access_key_id = backups\naws_secret_access_key = " + secret + "\n")
                        .getBytes(StandardCharsets.US_ASCII));
    }

    /** Shell commands that send AWS's SDKs here, with the profile {@code storage}, and add the CA to a trust store. */
    public String clientSettings(String trustStore) {
        return """
                keytool -importcert -noprompt -alias storage -file %s -keystore %s -storepass changeit
                sed s/default/storage/ %s >storage.credentials
                echo "export AWS_SHARED_CREDENTIALS_FILE=$PWD/storage.credentials AWS_ENDPOINT_URL_S3=https://127.0.0.1:%d" >>etc/craton-hsm/aws.env
                """.formatted(authority.certificate(), trustStore, directory.resolve("credentials"), port);
    }

    /** For the configuration of a node. */
    public String section() {
        return "backup.s3 { url = \"https://127.0.0.1:%d\", bucket = vault, prefix = hsm, credentials-file = \"%s\", authorities = \"%s\" }\n"
                .formatted(port, directory.resolve("credentials"), authority.certificate());
    }

    /** @param isTrusted whether the client knows the server's CA */
    public BackupStore store(boolean isTrusted) {
        BackupSettings.S3 s3 = new BackupSettings.S3(
                URI.create("https://127.0.0.1:" + port),
                "vault",
                "hsm/",
                "us-east-1",
                true,
                Optional.of(directory.resolve("credentials")),
                Optional.empty(),
                Optional.of(authority.certificate()).filter(_ -> isTrusted),
                Duration.ofMinutes(2));
        return BackupStore.of(new BackupSettings(directory, Optional.of(s3), false));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
