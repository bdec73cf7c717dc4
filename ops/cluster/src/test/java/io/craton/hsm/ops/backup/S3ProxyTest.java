package io.craton.hsm.ops.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.backup.HttpMock.Reply;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3ProxyTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    /** Lists a bucket as a node does: with the environment of its process, and the flags of every JVM. */
    static final class Node {
        private Node() {}

        static void main(String[] arguments) throws IOException {
            BackupSettings.S3 s3 = new BackupSettings.S3(
                    URI.create(arguments[0]),
                    "vault",
                    "",
                    "us-east-1",
                    true,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(Path.of(arguments[1])),
                    Duration.ofMinutes(1));
            BackupStore.of(new BackupSettings(Path.of("/"), Optional.of(s3), false))
                    .list("prod");
        }
    }

    @Test
    void reachesTheBucketThroughAProxyThatAloneGetsItsPassword() throws Exception {
        try (HttpMock s3 = HttpMock.withTls(_ -> Reply.ok(HttpMock.EMPTY_BUCKET));
                ServerSocket proxy = new ServerSocket(0, 1, LOOPBACK)) {
            CompletableFuture<List<String>> connect = new CompletableFuture<>();
            Thread.startVirtualThread(new FutureTask<>(() -> tunnel(proxy, s3.port(), connect)));

            listInAnotherProcess(s3, "http://me:p%40ss@127.0.0.1:" + proxy.getLocalPort());

            assertThat(connect.getNow(List.of()))
                    .contains(
                            "CONNECT localhost:" + s3.port() + " HTTP/1.1",
                            "Proxy-Authorization: Basic "
                                    + Base64.getEncoder().encodeToString("me:p@ss".getBytes(US_ASCII)));
            assertThat(s3.requests().getFirst().header("Proxy-Authorization")).isEmpty();
        }
    }

    private static void listInAnotherProcess(HttpMock s3, String proxy) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + Repository.resolve("ops/packaging/jvm/base.args"),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Node.class.getName(),
                        s3.url().toString(),
                        s3.bucket(Optional.empty()).authorities().orElseThrow().toString())
                .inheritIO();
        builder.environment().clear();
        builder.environment().putAll(HttpMock.ACCESS_KEY);
        builder.environment().put("HTTPS_PROXY", proxy);
        Process node = builder.start();
        try {
            assertThat(node.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(node.exitValue()).isZero();
        } finally {
            node.destroyForcibly();
        }
    }

    private static long tunnel(ServerSocket proxy, int port, CompletableFuture<List<String>> connect)
            throws IOException {
        try (Socket client = proxy.accept();
                Socket server = new Socket(LOOPBACK, port)) {
            // The client sends nothing more before the answer, so the reader takes no bytes of the tunnel.
            connect.complete(new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList());
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
            Thread.startVirtualThread(
                    new FutureTask<>(() -> server.getInputStream().transferTo(client.getOutputStream())));
            return client.getInputStream().transferTo(server.getOutputStream());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://s3.example.com      | ''                    | true
            https://s3.example.com      | ample.com             | true
            https://s3.example.com      | s3.example.com:9000   | true
            https://s3.example.com      | 'other, .Example.com' | false
            https://s3.example.com      | *.example.com         | false
            https://s3.example.com      | example.com:443       | false
            https://s3.example.com      | *                     | false
            https://[2001:db8::1]:9000  | 2001:db8::1           | false
            https://127.0.0.1:9000      | ''                    | false
            http://localhost            | ''                    | false
            """)
    void decidesByTheHostWhetherToUseTheProxy(URI target, String exempt, boolean isUsed) throws IOException {
        assertThat(S3Proxy.to(target, Map.of("https_proxy", "127.0.0.1:3128", "NO_PROXY", exempt))
                        .isPresent())
                .isEqualTo(isUsed);
    }

    @ParameterizedTest
    @CsvSource({"socks5://me:s3cret@127.0.0.1", "http://me:s3cret with spaces@127.0.0.1"})
    void refusesAnUnusableProxyWithoutQuotingIt(String proxy) {
        assertThatIOException()
                .isThrownBy(() -> S3Proxy.to(URI.create("https://localhost"), Map.of("HTTPS_PROXY", proxy)))
                .withMessageContaining("HTTPS_PROXY")
                .withMessageNotContaining("s3cret")
                .withNoCause();
    }
}
