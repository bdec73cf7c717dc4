package io.craton.hsm.ops.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.auth.application.ApiTokens;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.route.ServingServices;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Development mode in this process, for the contract tests. Their requests reach it through its port. */
public final class DevFixture extends KmsFixture {
    /** The listener takes a longer body only on a connection that has shown a credential before. */
    private static final int LONG_BODY_BYTES = 100_000;

    private static final String IDENTIFICATION =
            "GET /v1/auth/token/lookup-self HTTP/1.1\r\nHost: localhost\r\nX-Vault-Token: " + OWNER + "\r\n\r\n";

    private final ServingServices node;
    private final int port;

    private DevFixture(ServingServices node, int port) {
        super(node.hsm(), node.admin().time());
        this.node = node;
        this.port = port;
        addOwner();
    }

    /** @param stop completing it ends the server, and the future that {@code stopped} gets then completes */
    public static DevFixture start(CompletableFuture<?> stop, CompletableFuture<Boolean> stopped) {
        DevOptions options = CommandLine.populateCommand(
                new DevOptions(), "--port=0", "--plain-http", "--token-label=" + TOKEN, "--tls-name=kms.example.org");
        System.setProperty(
                NodeConfiguration.BACKENDS_PROPERTY,
                Repository.resolve("crypto-backend/module/target/backends").toString());
        StringWriter out = new StringWriter();
        DevServer server = new DevServer(options, new PrintWriter(out), new PrintWriter(new StringWriter()));
        Thread.ofPlatform().daemon().start(() -> {
            try {
                server.run(stop);
                stopped.complete(true);
            } catch (Exception | Error e) {
                server.ready().completeExceptionally(e);
                stopped.completeExceptionally(e);
            }
        });
        ServingServices node = server.ready().join();
        return new DevFixture(
                node, Integer.parseInt(out.toString().replaceFirst("(?s).*VAULT_ADDR=\\S+:(\\d+).*", "$1")));
    }

    @Override
    public void addUnattendedToken(int slot, String label) {
        RequestId request =
                new RequestId(node.hsm().admit(new Peer.Operator("anne")).application(), 1);
        try (NewToken token = new NewToken("", label, 0, pin(), pin(), true, Optional.empty())) {
            Refusal.valueOf(node.admin()
                    .tokenManager()
                    .create(
                            new SlotId(slot),
                            token,
                            request,
                            System.nanoTime() + Duration.ofMinutes(1).toNanos()));
        }
    }

    @Override
    protected Secret pin() {
        return node.hsm().secrets().take("123456".getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String application(String name, ClientProfile profile, String... grants) {
        String token = super.application(name, profile, grants);
        Instant expires = Instant.now().plus(Duration.ofDays(1));
        if (node.applications().current().find(name).isEmpty()) {
            change(new ApplicationCommand.Create(
                    name,
                    ApplicationCommand.Settings.of(
                            EnumSet.complementOf(EnumSet.of(ApplicationInterface.PKCS11)),
                            List.of(
                                    ApiTokens.chosen(token, expires),
                                    node.applications()
                                            .chosenAccessKey(accessKeyId(name), SECRET_ACCESS_KEY, expires)))));
        }
        Stream.of(grants).forEach(grant -> change(new ApplicationCommand.AddGrant(name, Grant.parse(grant))));
        return token;
    }

    private void change(ApplicationCommand command) {
        try {
            assertThat(node.applications().change(command, "test"))
                    .isInstanceOf(ApplicationService.Result.Changed.class);
        } catch (AgreedState.UnavailableException e) {
            throw new AssertionError(e);
        }
    }

    /** The JDK's client would replace the header Host, which the clients of the clouds choose, and drop the trailers. */
    @Override
    public KmsResponse send(KmsRequest request) {
        Map<String, List<String>> headers = new HashMap<>(Map.of("host", List.of("localhost")));
        headers.putAll(request.headers());
        headers.put("content-length", List.of(String.valueOf(request.body().length)));
        StringBuilder head = new StringBuilder(
                request.method() + " " + URI.create(request.path()).toASCIIString()
                        + (request.query().isEmpty() ? "" : "?" + request.query()) + " HTTP/1.1\r\n");
        headers.forEach((name, values) -> values.forEach(value -> head.append(name + ": " + value + "\r\n")));
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            if (request.body().length > LONG_BODY_BYTES) {
                socket.getOutputStream().write(IDENTIFICATION.getBytes(StandardCharsets.UTF_8));
                assertThat(response(in).status()).isEqualTo(200);
            }
            socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().write(request.body());
            return response(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KmsResponse response(InputStream in) throws IOException {
        int status = Integer.parseInt(line(in).split(" ", 3)[1]);
        Map<String, String> headers = fields(in);
        headers.remove("date");
        if (headers.remove("transfer-encoding") == null) {
            byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
            headers.remove("content-length");
            return new KmsResponse(status, headers, body, Map.of());
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int length = Integer.parseInt(line(in), 16); length > 0; length = Integer.parseInt(line(in), 16)) {
            body.writeBytes(in.readNBytes(length));
            line(in);
        }
        return new KmsResponse(status, headers, body.toByteArray(), fields(in));
    }

    private static Map<String, String> fields(InputStream in) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            String[] field = line.split(":", 2);
            fields.put(field[0].toLowerCase(Locale.ROOT), field[1].strip());
        }
        return fields;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the response ends in the middle of a line");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
