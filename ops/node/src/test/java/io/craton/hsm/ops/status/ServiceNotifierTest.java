package io.craton.hsm.ops.status;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.api.status.NodeReport;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceNotifierTest {
    @TempDir
    Path directory;

    private static NodeReport report(String state, @Nullable String reason) {
        return new NodeReport("n1", 1, false, state, reason, null, List.of(), null, null, null, List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsEachChangeOnceAndIsReadyWithoutAMajority(boolean isAbstract) {
        String name = isAbstract
                ? "@" + UUID.randomUUID()
                : directory.resolve("notify").toString();
        AtomicReference<NodeReport> state = new AtomicReference<>(report("starting", null));
        try (Receiver systemd = new Receiver(name);
                ServiceNotifier notifier = ServiceNotifier.start(Optional.of(name), state::get)) {
            notifier.update();
            notifier.update();
            state.set(report("no-majority", "no leader"));
            notifier.update();
            state.set(report("stopping", null));
            notifier.update();

            assertThat(systemd.next()).contains("STATUS=starting\n");
            assertThat(systemd.next()).contains("READY=1\nSTATUS=no-majority: no leader\n");
            assertThat(systemd.next()).contains("STOPPING=1\nSTATUS=stopping\n");
            assertThat(systemd.next()).isEmpty();
        }
    }

    @Test
    void repeatsAMessageThatWasNotDelivered() {
        String name = directory.resolve("notify").toString();
        try (ServiceNotifier notifier = ServiceNotifier.start(Optional.of(name), () -> report("serving", null))) {
            notifier.update();
            try (Receiver systemd = new Receiver(name)) {
                notifier.update();

                assertThat(systemd.next()).contains("READY=1\nSTATUS=serving\n");
            }
        }
    }

    @Test
    void keepsAReasonOnOneShortLine() {
        String message = ServiceNotifier.message(report("starting", "x\nREADY=1" + "y".repeat(5000)));

        assertThat(message.lines())
                .singleElement()
                .asString()
                .hasSize("STATUS=".length() + ServiceNotifier.MAX_STATUS_CHARACTERS);
    }

    @Test
    void refusesNamesThatAreNotUnixSockets() {
        for (String name : List.of("vsock:2:1234", "/" + "x".repeat(108))) {
            assertThatThrownBy(() -> new NotifySocket(name).send("READY=1")).hasMessageContaining("not the name of");
        }
    }

    /** A bound Unix datagram socket. */
    private static final class Receiver implements AutoCloseable {
        private static final int AF_UNIX = 1;
        private static final int NON_BLOCKING_DATAGRAMS = 2 | 0x800;

        private final Arena arena = Arena.ofAuto();
        private final int socket;

        Receiver(String name) {
            socket = call(
                    "socket",
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
                    AF_UNIX,
                    NON_BLOCKING_DATAGRAMS,
                    0);
            MemorySegment address = arena.allocateFrom(
                    JAVA_BYTE, ("--" + name.replaceFirst("^@", "\0")).getBytes(StandardCharsets.UTF_8));
            address.set(JAVA_SHORT.withByteAlignment(1), 0, (short) AF_UNIX);
            assertThat(call("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT), socket, address, (int)
                            address.byteSize()))
                    .isZero();
        }

        Optional<String> next() {
            MemorySegment buffer = arena.allocate(4097);
            int length =
                    call("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), socket, buffer, 4096L);
            return length < 0 ? Optional.empty() : Optional.of(buffer.getString(0));
        }

        @SuppressWarnings("restricted")
        private static int call(String name, FunctionDescriptor descriptor, Object... arguments) {
            Linker linker = Linker.nativeLinker();
            try {
                return ((Number) linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor)
                                .invokeWithArguments(arguments))
                        .intValue();
            } catch (Throwable e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void close() {
            call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), socket);
        }
    }
}
