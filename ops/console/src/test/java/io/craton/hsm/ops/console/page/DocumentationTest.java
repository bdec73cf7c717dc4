package io.craton.hsm.ops.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.OpenConnections;
import io.javalin.Javalin;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a socket, because an HTTP client would normalise the paths. */
class DocumentationTest {
    private Path site;
    private Javalin server;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        site = directory.resolve("site");
        Files.createDirectories(site.resolve("docs"));
        Files.writeString(directory.resolve("cluster.key"), "the secret");
        Files.writeString(site.resolve("index.html"), "the index");
        server = Javalin.create(new Documentation(site)::addTo).start("127.0.0.1", 0);
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    @Test
    void everyGuideThatAPageLinksToExists() throws IOException {
        List<String> guides = new ArrayList<>();
        try (Stream<Path> templates = Files.list(Path.of("src/main/jte"))) {
            for (Path template : templates.filter(Files::isRegularFile).toList()) {
                Pattern.compile("ui\\.guide\\(page = \"([^\"#]+)")
                        .matcher(Files.readString(template))
                        .results()
                        .forEach(link -> guides.add(link.group(1)));
            }
        }
        assertThat(guides).isNotEmpty();
        Stream.of(Frame.Section.values()).map(Frame.Section::guide).forEach(guides::add);
        assertThat(guides).allMatch(guide -> Files.exists(Path.of("../..", guide)));
    }

    @Test
    void servesPagesOnlyInASandbox() throws IOException {
        assertThat(get(Documentation.address("index.md")))
                .contains(" 200 ", "text/html", "Content-Security-Policy: sandbox ", "the index")
                .doesNotContain("allow-same-origin");
        assertThat(get("/help/")).contains("Location: /help/docs/README.html");
    }

    @Test
    void servesNothingOutsideTheSite() throws IOException {
        for (String up : List.of("../", "docs/../../", "%2e%2e/", "..%2f", "..;/", "..\\", site.getParent() + "/")) {
            assertThat(get("/help/" + up + "cluster.key"))
                    .startsWith("HTTP/1.1 4")
                    .doesNotContain("the secret");
        }
        assertThat(get("/help/docs")).contains(" 404 ");
    }

    @Test
    void explainsHowToBuildAMissingSite() throws IOException {
        Files.delete(site.resolve("index.html"));

        assertThat(get("/help/docs/glossary.html")).contains(" 503 ", "run bin/docs", "docs/glossary.md");
    }

    @Test
    void slowReadersDoNotBlockOthers() throws IOException {
        try (RandomAccessFile large = new RandomAccessFile(site.resolve("large").toFile(), "rw")) {
            large.setLength(1L << 30);
        }
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < OpenConnections.MAX_PER_SOURCE; i++) {
                slow.add(request("/help/large"));
                assertThat(slow.getLast().getInputStream().readNBytes(12))
                        .asString()
                        .endsWith("200");
            }
            assertThat(get("/help/index.html")).contains("the index");
        } finally {
            slow.forEach(Deadline::abort);
        }
    }

    private String get(String path) throws IOException {
        try (Socket socket = request(path)) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private Socket request(String path) throws IOException {
        Socket socket = new Socket("127.0.0.1", server.port());
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
        return socket;
    }
}
