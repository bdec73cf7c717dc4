package io.craton.hsm.cryptoki;

import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.file.TextInput;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Starts a helper process when a request finds none, and logs it in. Thread-safe. */
final class DeviceSupervisor implements DeviceTransport {
    private static final int MAX_PIN_CHARS = 1024;

    /** After this many starts in a row, the time between two starts doubles from one second to the maximum. */
    private static final int IMMEDIATE_STARTS = 4;

    private static final long MAX_BACKOFF_SECONDS = 16;

    /** Starts that are further apart do not count as a row. */
    private static final long STABLE_SECONDS = 30;

    /** @param pinVersion the modification time of the PIN file */
    private record Run(CompletableFuture<DeviceProcess> helper, FileTime pinVersion, long startedNanos) {
        boolean isOver() {
            return helper.isDone()
                    && (helper.isCompletedExceptionally() || !helper.resultNow().isAlive());
        }
    }

    private final DeviceSettings.Local settings;

    /** Guarded by this, like the fields below. */
    private @Nullable Run run;

    /** Also set during the login, so that it can be stopped then. */
    private @Nullable DeviceProcess process;

    /** Further attempts with this version of the PIN file would lock the token. */
    private @Nullable FileTime rejectedPin;

    private long starts;
    private int startsInARow;
    private boolean closed;

    DeviceSupervisor(DeviceSettings.Local settings) {
        this.settings = settings;
    }

    @Override
    public byte[] exchange(byte[] request, Duration timeout) throws IOException {
        if (DeviceRequest.LOGIN.matches(request) || DeviceRequest.TOKENS.matches(request)) {
            throw new IOException("the token of this device is set in its configuration");
        }
        long began = System.nanoTime();
        Run current = current();
        DeviceProcess helper = await(current, timeout);
        Duration remaining = timeout.minusNanos(System.nanoTime() - began);
        try {
            return DeviceRequest.requireAvailable(helper.exchange(request, remaining));
        } catch (IOException e) {
            throw e.getCause() instanceof Pkcs11Exception cause && cause.isRejectedPin() ? reject(current, helper) : e;
        }
    }

    private static DeviceProcess await(Run run, Duration timeout) throws IOException {
        try {
            return run.helper.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IOException(run.helper.exceptionNow().getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("the helper process is still starting", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the device");
        }
    }

    private synchronized Run current() throws IOException {
        requireOpen();
        if (run != null && !run.isOver()) {
            return run;
        }
        if (!Files.isReadable(settings.pinFile())) {
            throw new IOException("cannot read " + settings.pinFile());
        }
        FileTime pinVersion = Files.getLastModifiedTime(settings.pinFile());
        if (pinVersion.equals(rejectedPin)) {
            throw pinRejected();
        }
        if (run != null) {
            backOff(run);
        }
        starts++;
        startsInARow++;
        Run next = new Run(new CompletableFuture<>(), pinVersion, System.nanoTime());
        Thread.ofPlatform().daemon().name("device-start").start(() -> start(next));
        run = next;
        return next;
    }

    private void backOff(Run last) throws IOException {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - last.startedNanos);
        if (seconds >= STABLE_SECONDS) {
            startsInARow = 0;
        }
        long pause = Math.min(MAX_BACKOFF_SECONDS, (long) Math.pow(2, startsInARow - IMMEDIATE_STARTS));
        if (seconds < pause) {
            String reason = last.helper.isCompletedExceptionally()
                    ? last.helper.exceptionNow().getMessage()
                    : "the helper process keeps failing";
            throw new IOException(reason + "; it is started again within " + pause + " s");
        }
    }

    private void start(Run next) {
        try {
            // Some devices admit only one process.
            stopProcess();
            DeviceProcess helper = DeviceProcess.start(settings, true);
            synchronized (this) {
                process = helper;
                requireOpen();
            }
            logIn(next, helper);
            next.helper.complete(helper);
        } catch (IOException | RuntimeException e) {
            stopProcess();
            next.helper.completeExceptionally(e);
        }
    }

    private void logIn(Run next, DeviceProcess helper) throws IOException {
        byte[] pin = Utf8.encodeAndWipe(TextInput.firstLine(settings.pinFile(), MAX_PIN_CHARS));
        try {
            new DeviceClient(helper, DeviceProcess.START_TIMEOUT.multipliedBy(2)).login(settings.token(), pin);
        } catch (Pkcs11Exception e) {
            if (e.isRejectedPin()) {
                throw reject(next, helper);
            }
            // A helper that is alive keeps trying to reach its device, and tells each caller why it cannot.
            if (!helper.isAlive()) {
                throw new IOException(e.getMessage(), e);
            }
        } finally {
            MessageWriter.wipe(pin);
        }
    }

    private IOException reject(Run rejected, DeviceProcess helper) {
        synchronized (this) {
            rejectedPin = rejected.pinVersion;
        }
        helper.close();
        return pinRejected();
    }

    private IOException pinRejected() {
        return new IOException("token " + settings.token() + " rejected the PIN in " + settings.pinFile()
                + "; it is not tried again until the file changes");
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the helper process was stopped");
        }
    }

    private void stopProcess() {
        DeviceProcess last;
        synchronized (this) {
            last = process;
        }
        if (last != null) {
            last.close();
        }
    }

    @Override
    public void suspend() {
        stopProcess();
        synchronized (this) {
            startsInARow = 0;
        }
    }

    @Override
    public synchronized long restarts() {
        return Math.max(0, starts - 1);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        stopProcess();
    }
}
