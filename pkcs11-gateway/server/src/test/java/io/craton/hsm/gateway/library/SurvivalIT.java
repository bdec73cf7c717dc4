package io.craton.hsm.gateway.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.gateway.GatewayServer;
import io.craton.hsm.gateway.GatewaySettings;
import io.craton.hsm.gateway.GatewayStartException;
import io.craton.hsm.gateway.InterceptedHsm;
import io.craton.hsm.gateway.Registered;
import io.craton.hsm.gateway.library.NativeTests.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Applications log in, create and destroy objects and run multi-part operations while their connection fails in every
 * way and at every request. No call may fail, and every result must be correct.
 */
@Timeout(240)
@Tag("full")
final class SurvivalIT {
    /** Requests between two injected faults. One run of the application sends about forty requests. */
    private static final int EVERY = 12;

    private static final int RESTARTS = 6;

    private static final Outcome UNDISTURBED = new Outcome(0, "");

    private static Path application;

    private final InterceptedHsm hsm = InterceptedHsm.withDemoToken();

    @TempDir
    private Path directory;

    @BeforeAll
    static void build() throws Exception {
        application = NativeTests.built("one_life");
    }

    private GatewayServer start() throws GatewayStartException {
        GatewaySettings settings = Registered.openGateway(directory.resolve("gateway"));
        Duration patience = Duration.ofSeconds(10);
        return GatewayServer.start(settings.withTimeouts(patience, patience, patience), hsm);
    }

    @AfterEach
    void nothingIsLeft() {
        await().untilAsserted(() -> assertThat(hsm.sessions()).isZero());
        assertThat(hsm.openSecrets()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void noFaultOfTheLineReachesTheApplication(BadLine.Fault fault) throws Exception {
        try (GatewayServer _ = start()) {
            for (int moment = 0; moment < EVERY; moment++) {
                int chosen = moment;
                Path socket = directory.resolve("line");
                try (BadLine line =
                        BadLine.to(directory.resolve("gateway"), socket, fault, number -> number % EVERY == chosen)) {
                    assertThat(live(socket)).as("from request %d on", chosen).isEqualTo(UNDISTURBED);
                    assertThat(line.faults()).isGreaterThan(1);
                }
            }
        }
    }

    @Test
    void noRestartOfTheGatewayReachesTheApplication() throws Exception {
        GatewayServer gateway = start();
        try (ExecutorService applications = Executors.newSingleThreadExecutor()) {
            for (int i = 0; i < RESTARTS; i++) {
                // The previous life ended on this gateway, and its requests do not count.
                long moment = gateway.metrics().requests() + 5 + 6L * i;
                Future<Outcome> life = applications.submit(() -> live(directory.resolve("gateway")));
                GatewayServer running = gateway;

                await().pollInterval(Duration.ofMillis(1))
                        .until(() -> running.metrics().requests() >= moment || life.isDone());
                running.close();
                gateway = start();
                assertThat(life.get()).isEqualTo(UNDISTURBED);
            }
        } finally {
            gateway.close();
        }
    }

    private Outcome live(Path socket) throws IOException, InterruptedException {
        Path configuration = directory.resolve("client.conf");
        Files.writeString(configuration, "socket = " + socket + "\nattempt_timeout_ms = 400\n");
        return NativeTests.run(List.of(
                "env", "CRATON_HSM_CONFIG=" + configuration, application.toString(), NativeTests.LIBRARY.toString()));
    }
}
