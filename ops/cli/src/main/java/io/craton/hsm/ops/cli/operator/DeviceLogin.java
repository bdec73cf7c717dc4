package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.api.operator.SignInApi.DevicePoll;
import io.craton.hsm.ops.api.operator.SignInApi.DeviceStart;
import io.craton.hsm.ops.api.operator.SignInApi.DeviceStarted;
import io.craton.hsm.ops.api.operator.SignInView;
import io.craton.hsm.ops.cli.client.AdminClient;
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
    private static final SignInView WAITING = new SignInView(SignInView.State.WAITING, null, null, null);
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
    SignInView signIn(String provider) throws CliException {
        DeviceStarted started =
                client.call(SignInApi.START_DEVICE, new DeviceStart(provider)).value();
        command.note("Open " + started.address() + " in a browser on any device and enter the code "
                + started.userCode() + ".");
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

    private SignInView awaitConfirmation(String provider, DeviceStarted started)
            throws CliException, InterruptedException {
        long lifetime = Math.clamp(started.lifetimeSeconds(), 1, MAX_LIFETIME_SECONDS);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(lifetime);
        long interval = Math.clamp(started.intervalSeconds(), 1, MAX_INTERVAL_SECONDS);
        long minutesReported = -1;
        while (System.nanoTime() - end < 0) {
            TimeUnit.SECONDS.sleep(interval);
            SignInView answer = poll(provider, started.device());
            switch (answer.state()) {
                case WAITING -> {
                    // Poll again at the same interval.
                }
                case SLOW_DOWN -> interval = Math.min(interval + SLOW_DOWN_SECONDS, MAX_INTERVAL_SECONDS);
                case SIGNED_IN, CODE_NEEDED, ENROLMENT_NEEDED -> {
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
    private SignInView poll(String provider, String device) throws CliException {
        try (Pin code = new Pin(device.toCharArray())) {
            return client.call(SignInApi.POLL_DEVICE, new DevicePoll(provider, code))
                    .value();
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                command.progress(String.valueOf(e.getMessage()));
                return WAITING;
            }
            throw e;
        }
    }
}
