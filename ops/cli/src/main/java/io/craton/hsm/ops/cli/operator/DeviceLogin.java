package io.craton.hsm.ops.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Signs in with the OpenID device flow (RFC 8628): shows the verification address and code, then polls any node until
 * the user has confirmed. Ctrl-C cancels the sign-in and saves nothing.
 */
final class DeviceLogin {
    private static final JsonNode WAITING =
            JsonNodeFactory.instance.objectNode().put("state", "waiting");
    private static final int MAX_INTERVAL_SECONDS = 60;

    /** RFC 8628, section 3.5. */
    private static final int SLOW_DOWN_SECONDS = 5;

    private static final long MAX_LIFETIME_SECONDS = Duration.ofMinutes(30).toSeconds();

    private final AdminClient client;
    private final AdminCommand command;

    DeviceLogin(AdminClient client, AdminCommand command) {
        this.client = client;
        this.command = command;
    }

    /** Returns the sign-in state: signed in, or a one-time code is required. */
    JsonNode signIn(String provider) throws CliException {
        JsonNode started;
        try (RequestBody body = new RequestBody().put("provider", provider)) {
            started = client.send(AdminOperation.SIGN_IN_START_DEVICE, body);
        }
        command.note("Open " + started.path("address").asText() + " in a browser on any device and enter the code "
                + started.path("userCode").asText() + ".");
        Thread cancelHook = new Thread(() -> command.note("Sign-in cancelled."));
        Runtime.getRuntime().addShutdownHook(cancelHook);
        try {
            return awaitConfirmation(provider, started);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.FAILED, "sign-in interrupted");
        } finally {
            removeHook(cancelHook);
        }
    }

    private static void removeHook(Thread cancelHook) {
        try {
            Runtime.getRuntime().removeShutdownHook(cancelHook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, and the hook is already running.
        }
    }

    private JsonNode awaitConfirmation(String provider, JsonNode started) throws CliException, InterruptedException {
        long lifetime = Math.clamp(started.path("lifetimeSeconds").asLong(), 1, MAX_LIFETIME_SECONDS);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(lifetime);
        long interval = Math.clamp(started.path("intervalSeconds").asLong(), 1, MAX_INTERVAL_SECONDS);
        long minutesReported = -1;
        while (System.nanoTime() - end < 0) {
            TimeUnit.SECONDS.sleep(interval);
            JsonNode answer = poll(provider, started.path("device").asText());
            switch (answer.path("state").asText()) {
                case "waiting" -> {
                    // Poll again at the same interval.
                }
                case "slow-down" -> interval = Math.min(interval + SLOW_DOWN_SECONDS, MAX_INTERVAL_SECONDS);
                default -> {
                    return answer;
                }
            }
            long minutes = TimeUnit.NANOSECONDS.toMinutes(end - System.nanoTime()) + 1;
            if (minutes != minutesReported) {
                command.progress("Waiting for confirmation (" + minutes + " min left).");
                minutesReported = minutes;
            }
        }
        throw new CliException(ExitCode.DENIED, "the sign-in was not confirmed in time");
    }

    /** Treats an unreachable node as "still waiting"; the next poll goes to another node. */
    private JsonNode poll(String provider, String device) throws CliException {
        try (RequestBody body = new RequestBody().put("provider", provider).put("device", device)) {
            return client.send(AdminOperation.SIGN_IN_POLL_DEVICE, body);
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                command.progress(String.valueOf(e.getMessage()));
                return WAITING;
            }
            throw e;
        }
    }
}
