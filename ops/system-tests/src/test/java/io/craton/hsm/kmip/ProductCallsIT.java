package io.craton.hsm.kmip;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the calls of each product to a node with the default configuration. Each has the files that onboarding writes for it,
 * and a TLS library that is set up like its own, as far as that is known.
 */
@Tag("cluster")
@Tag("full")
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProductCallsIT extends ProductCallsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(200);

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static AdminProgram admin;

    private final List<AutoCloseable> connections = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        cluster = TestCluster.up(1);
        admin = AdminProgram.demo(cluster, directory);
        Files.writeString(directory.resolve("password"), "a long password");
    }

    @AfterEach
    void disconnect() throws Exception {
        for (AutoCloseable connection : connections) {
            connection.close();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Override
    KmipClient clientOf(ClientProfile profile, ClientProfile owner) {
        Path files = onboarded(profile, owner);
        try {
            return switch (profile) {
                case KMIP, OPENBAO -> through(goRelay(), address(), files.toString());
                case VAST -> overHttps(files);
                case VEEAM, MONGODB, MONGODB_DELEGATED -> withJava(files);
                case VSPHERE, SYNOLOGY, FORTIGATE, MYSQL -> withOpenSsl(files, "-tls1_2 -cipher ECDHE+aRSA+AESGCM");
                case NONE, PYKMIP, PERCONA, EDB -> withOpenSsl(files, "-tls1_2");
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path onboarded(ClientProfile profile, ClientProfile owner) {
        Path files = directory.resolve(profile.text());
        if (!Files.exists(files)) {
            admin.doneWhenAvailable("application onboard %1$s --for %1$s --token %2$s --out %3$s --password-file %4$s"
                            .formatted(profile.text(), cluster.token(), files, directory.resolve("password"))
                    + (owner == profile ? "" : " --key seal"));
            if (owner != profile) {
                admin.done("application grant %s --token %s --owner %s --allow encrypt,decrypt"
                        .formatted(profile.text(), cluster.token(), owner.text()));
            }
        }
        return files;
    }

    private static String address() {
        return "127.0.0.1:" + cluster.kmipPort("n1");
    }

    private static String goRelay() {
        String relay = directory.resolve("tls-relay").toString();
        if (!Files.exists(Path.of(relay))) {
            String source = Repository.resolve("ops/system-tests/src/test/resources/tls-relay.go")
                    .toString();
            cluster.run(Map.of(), PATIENCE, CondaProgram.GO.path().toString(), "build", "-o", relay, source);
        }
        return relay;
    }

    private KmipClient withOpenSsl(Path files, String options) throws IOException {
        // MySQL has names of its own for the files.
        String credential = Files.exists(files.resolve("ssl"))
                ? " -CAfile %1$s/ssl/CA.pem -cert %1$s/ssl/cert.pem -key %1$s/ssl/key.pem "
                : " -CAfile %1$s/ca.pem -cert %1$s/client.pem -key %1$s/client.key ";
        String command = "openssl s_client -quiet -verify_quiet -verify_return_error -verify_ip 127.0.0.1 -connect ";
        return through((command + address() + credential.formatted(files) + options).split(" ", -1));
    }

    private KmipClient through(String... relay) throws IOException {
        Process process = new ProcessBuilder(relay)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        connections.add(process::destroy);
        return KmipClient.of(process.getInputStream(), process.getOutputStream());
    }

    private static SSLContext javaTls(Path files) {
        return TestAuthority.foreign(
                        new TlsFiles(files.resolve("ca.pem"), files.resolve("client.pem"), files.resolve("client.key")))
                .context();
    }

    private KmipClient withJava(Path files) throws IOException {
        SSLSocket socket =
                (SSLSocket) javaTls(files).getSocketFactory().createSocket("127.0.0.1", cluster.kmipPort("n1"));
        connections.add(socket);
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        return KmipClient.of(socket);
    }

    private KmipClient overHttps(Path files) {
        HttpClient http = HttpClient.newBuilder()
                .sslContext(javaTls(files))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        connections.add(http);
        HttpRequest.Builder post = HttpRequest.newBuilder(URI.create(cluster.kmsUrl("n1") + "/kmip"))
                .header("Content-Type", "application/octet-stream");
        return new KmipClient(
                message -> http.sendAsync(
                                post.POST(HttpRequest.BodyPublishers.ofByteArray(message))
                                        .build(),
                                HttpResponse.BodyHandlers.ofByteArray())
                        .join()
                        .body(),
                ProtocolVersion.V2_1);
    }
}
