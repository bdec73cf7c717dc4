package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.NativeProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** The control file of {@code stuck_method.c}, which makes the threads of one node hang when they enter a method. */
final class StuckMethod {
    enum Method {
        TOKEN_ACTOR("io/craton/hsm/actors/token/TokenActor", "on"),
        /** The one thread that carries all messages between actors on different nodes. */
        ACTOR_NETWORK("org/apache/pekko/io/TcpConnection", "doRead"),
        /** Every event loop of Ratis that receives something. */
        RAFT_NETWORK("org/apache/ratis/thirdparty/io/netty/handler/ssl/SslHandler", "decode");

        private final String type;
        private final String method;

        Method(String type, String method) {
            this.type = type;
            this.method = method;
        }
    }

    private static final int IS_ON = 0;
    private static final int STUCK_THREADS = Long.BYTES;
    private static final int NAMES = 2 * Long.BYTES;
    private static final int NAME_BYTES = 240;

    private final Path file;
    private final MappedByteBuffer control;

    StuckMethod(Path file) {
        this.file = file;
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            control = channel.map(MapMode.READ_WRITE, 0, NAMES + 2 * NAME_BYTES);
            control.order(ByteOrder.nativeOrder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void compile(Path directory) {
        String headers = "-I" + Path.of(System.getProperty("java.home"), "include");
        NativeProgram.compile("stuck_method", directory, "-shared", "-fPIC", headers, headers + "/linux");
    }

    /** The flag of the node's JVM. The agent was compiled into the directory of the control file. */
    String flag() {
        return "-agentpath:" + file.resolveSibling("stuck_method") + "=" + file;
    }

    void hangIn(Method method) {
        control.put(NAMES, padded("L" + method.type + ";"));
        control.put(NAMES + NAME_BYTES, padded(method.method));
        control.putLong(STUCK_THREADS, 0);
        control.putLong(IS_ON, 1);
    }

    private static byte[] padded(String name) {
        return Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), NAME_BYTES);
    }

    /** Fails if nothing hung, because a fault must not disappear when its method is renamed. */
    void release() {
        boolean hasHung = control.getLong(STUCK_THREADS) > 0;
        control.putLong(IS_ON, 0);
        if (!hasHung) {
            throw new AssertionError("no thread has entered the method; see StuckMethod.Method");
        }
    }
}
