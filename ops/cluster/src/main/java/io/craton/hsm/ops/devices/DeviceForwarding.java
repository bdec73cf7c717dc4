package io.craton.hsm.ops.devices;

import io.craton.hsm.actors.admin.QuestionActor;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import io.craton.hsm.cryptoki.DeviceTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests to the devices of other nodes. A request names its device, and goes straight to that node's helper,
 * so it is never forwarded twice. Both directions are sealed under the cluster key, because they can contain keys and
 * plaintext, and the buffers of the actor system are not wiped. Thread-safe.
 */
final class DeviceForwarding implements AutoCloseable {

    /** For each session of a device. Leaves room for all the permits of six other nodes. */
    static final int MAX_WAITING = 16;

    private static final byte[] REQUEST = "device request".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ANSWER = "device answer".getBytes(StandardCharsets.US_ASCII);

    private record Target(DeviceTransport transport, ExecutorService threads) {}

    private final Sealer sealer;
    private final Map<Octets, Target> targets = new ConcurrentHashMap<>();
    private volatile @Nullable QuestionActor peers;

    DeviceForwarding(ClusterKey key) {
        this.sealer = key.sealer(Purpose.LEASE);
    }

    /** Lets other nodes use a device. It gets its own threads, so that it cannot hold up anything else. */
    void offer(DeviceBinding device, DeviceTransport transport, int sessions) {
        // The extra thread lets a health check pass while every session generates an RSA key.
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                sessions + 1,
                sessions + 1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(MAX_WAITING * sessions),
                Thread.ofPlatform().daemon().name("craton-device-forwarded").factory(),
                (_, _) -> {
                    throw new RejectedExecutionException("too many requests are waiting for the device");
                });
        threads.allowCoreThreadTimeOut(true);
        targets.put(Octets.wrap(name(device)), new Target(transport, threads));
    }

    void connect(NodeSystem system) {
        peers = QuestionActor.start(system, QuestionActor.Topic.DEVICES, List::of, this::answer);
    }

    /** The members of the cluster; empty until {@link #connect}. */
    List<String> members() {
        return Optional.ofNullable(peers).map(QuestionActor::nodes).orElse(List.of());
    }

    /** A question is the timeout in nanoseconds (8), the length of the name (1), the name, and the sealed request. */
    DeviceTransport to(String node, DeviceBinding device) {
        byte[] name = name(device);
        return (request, timeout) -> {
            QuestionActor connected = peers;
            if (connected == null || !timeout.isPositive()) {
                throw new IOException("node " + node + " cannot be asked in time");
            }
            Octets sealed = sealer.seal(request, REQUEST);
            ByteBuffer question = ByteBuffer.allocate(Long.BYTES + 1 + name.length + sealed.length())
                    .putLong(timeout.toNanos())
                    .put((byte) name.length)
                    .put(name);
            sealed.copyTo(question.array(), question.position());
            return open(connected.askUrgently(node, Octets.wrap(question.array()), timeout), ANSWER);
        };
    }

    private CompletableFuture<Octets> answer(Octets question) {
        ByteBuffer in = ByteBuffer.wrap(question.toByteArray());
        long deadlineNanos = System.nanoTime() + in.getLong();
        Target target = targets.get(next(in, Byte.toUnsignedInt(in.get())));
        if (target == null) {
            return CompletableFuture.failedFuture(
                    new IOException("the node has no device with this name and arrangement"));
        }
        return CompletableFuture.supplyAsync(
                () -> exchange(target.transport(), next(in, in.remaining()), deadlineNanos), target.threads());
    }

    private Octets exchange(DeviceTransport device, Octets sealed, long deadlineNanos) {
        byte[] request = {};
        byte[] answer = {};
        try {
            Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
            if (!left.isPositive()) {
                throw new IOException("the device is busy");
            }
            request = open(sealed, REQUEST);
            answer = device.exchange(request, left);
            return sealer.seal(answer, ANSWER);
        } catch (IOException e) {
            throw new CompletionException(e);
        } finally {
            Arrays.fill(request, (byte) 0);
            Arrays.fill(answer, (byte) 0);
        }
    }

    private byte[] open(Octets sealed, byte[] context) throws IOException {
        return sealer.open(sealed, context).orElseThrow(() -> new IOException("the nodes have different cluster keys"));
    }

    private static Octets next(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return Octets.wrap(bytes);
    }

    private static byte[] name(DeviceBinding device) {
        return (device.name() + " " + device.arrangement()).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        targets.values().forEach(target -> target.threads().shutdownNow());
    }
}
