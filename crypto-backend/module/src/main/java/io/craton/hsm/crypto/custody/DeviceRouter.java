package io.craton.hsm.crypto.custody;

import static io.craton.hsm.crypto.custody.DeviceFaults.require;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.crypto.engine.ExternalKey.Failure;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceDescription;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends work to the node's own device, or to that of another node if it has none or its own fails. Thread-safe. */
final class DeviceRouter {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceRouter.class);

    /** In terms of {@link System#nanoTime}. */
    static final ScopedValue<Long> DEADLINE = ScopedValue.newInstance();

    /** How long a request waits for an instance that is known to be down, in case it has just come back. */
    private static final long DOWN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** One crash can be chance. After the second, the request is the likely cause, and must spare the other helpers. */
    private static final int MAX_CRASHES = 2;

    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Can be repeated, on any instance. A {@link Failure} with DEVICE_ERROR passes it on to the next one. */
    interface Work<T> {
        T on(DeviceInstance instance, DeviceClient client) throws Pkcs11Exception;
    }

    final DeviceSetup setup;
    final LongAdder refills = new LongAdder();
    final LongAdder wrongKeys = new LongAdder();
    private final LongAdder requests = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder retries = new LongAdder();
    private final Optional<DeviceInstance> own;
    private final Map<String, DeviceInstance> others = new ConcurrentSkipListMap<>();
    private volatile DeviceMechanisms mechanisms = new DeviceMechanisms(List.of());
    private volatile long loggedNanos = System.nanoTime() - LOG_INTERVAL_NANOS;

    DeviceRouter(DeviceSetup setup) {
        this.setup = setup;
        this.own = setup.own().map(transport -> new DeviceInstance("", setup, transport));
    }

    /** The node's own comes first. */
    List<DeviceInstance> instances() {
        Map<String, DeviceTransport> now = setup.others().get();
        others.keySet().retainAll(now.keySet());
        List<DeviceInstance> all = new ArrayList<>();
        own.ifPresent(all::add);
        now.forEach((node, transport) -> {
            DeviceInstance instance = others.computeIfAbsent(node, _ -> new DeviceInstance(node, setup, transport));
            instance.transport = transport;
            all.add(instance);
        });
        return all;
    }

    /** Tries each instance. One that was up and fails gets a second attempt, which restarts its helper. */
    <T> T call(Work<T> work) {
        requests.increment();
        List<DeviceInstance> order = new ArrayList<>();
        int healthy = 0;
        for (DeviceInstance instance : instances()) {
            order.add(instance.isSuspect ? order.size() : healthy++, instance);
        }
        int firstAttempts = order.size();
        String reason = "no node has the device";
        int crashes = 0;
        for (int i = 0; i < order.size() && crashes < MAX_CRASHES && remainingNanos() > 0; i++) {
            DeviceInstance instance = order.get(i);
            retries.add(i == 0 ? 0 : 1);
            Failure failure;
            try {
                return work.on(instance, client(instance, i + 1 < healthy));
            } catch (Pkcs11Exception e) {
                if (e.isUnavailable() && i < firstAttempts && instance.outage.isEmpty()) {
                    order.add(instance);
                }
                crashes += e.isCrash() ? 1 : 0;
                failure = DeviceFaults.of(e);
            } catch (Failure e) {
                failure = e;
            }
            if (failure.fault() != Fault.DEVICE_ERROR) {
                throw failure;
            }
            reason = report(instance, failure);
        }
        failures.increment();
        throw new Failure(Fault.DEVICE_ERROR, reason);
    }

    /** One attempt on one instance. Empty if it fails. */
    <T> Optional<T> attempt(DeviceInstance instance, Work<T> work) {
        try {
            return Optional.of(work.on(instance, client(instance, true)));
        } catch (Pkcs11Exception | Failure e) {
            var _ = report(instance, e);
            return Optional.empty();
        }
    }

    private String report(DeviceInstance instance, Exception failure) {
        String reason = instance + ": " + failure.getMessage();
        if (instance.outage.isEmpty() && System.nanoTime() - loggedNanos >= LOG_INTERVAL_NANOS) {
            loggedNanos = System.nanoTime();
            LOG.warn("a request failed on {}", reason);
        }
        return reason;
    }

    /** @param leavesTime whether to keep half of the remaining time for other instances, unless the request is a slow one */
    private DeviceClient client(DeviceInstance instance, boolean leavesTime) {
        // A long generation can make the health check fail. The steps that follow it keep their time.
        boolean isDown = instance.outage.isPresent();
        return new DeviceClient(
                (request, timeout) -> {
                    long share = remainingNanos() / (leavesTime && timeout.equals(setup.timeout()) ? 2 : 1);
                    long nanos = Math.min(
                            share, isDown && instance.outage.isPresent() ? DOWN_WAIT_NANOS : timeout.toNanos());
                    if (nanos <= 0) {
                        throw new IOException("the deadline of the request has passed");
                    }
                    try {
                        long askedNanos = System.nanoTime();
                        byte[] reply = instance.transport.exchange(request, Duration.ofNanos(nanos));
                        instance.markUp(askedNanos);
                        return reply;
                    } catch (IOException e) {
                        instance.markFailed();
                        throw e;
                    }
                },
                setup.timeout());
    }

    static long remainingNanos() {
        return DEADLINE.isBound() ? DEADLINE.get() - System.nanoTime() : Long.MAX_VALUE;
    }

    void refresh() {
        for (DeviceInstance instance : instances()) {
            for (int attempts = instance.outage.isEmpty() ? 2 : 1; attempts > 0; attempts--) {
                try {
                    var _ = examine(instance, new DeviceClient(instance.transport, setup.timeout()));
                    break;
                } catch (Pkcs11Exception e) {
                    instance.markFailed();
                    if (attempts == 1) {
                        instance.markDown(String.valueOf(e.getMessage()));
                    }
                }
            }
        }
    }

    private DeviceMechanisms examine(DeviceInstance instance, DeviceClient client) throws Pkcs11Exception {
        DeviceDescription described = instance.examine(client).description();
        List<DeviceDescription> agreeing = instances().stream()
                .filter(it -> mismatch(it).isEmpty())
                .flatMap(it -> it.seen.stream())
                .map(DeviceInstance.Seen::description)
                .toList();
        if (!agreeing.isEmpty() || mechanisms.devices().isEmpty()) {
            mechanisms = new DeviceMechanisms(agreeing.isEmpty() ? List.of(described) : agreeing);
        }
        return mechanisms;
    }

    /** Does not ask the device. */
    DeviceMechanisms knownMechanisms() {
        return mechanisms;
    }

    DeviceMechanisms mechanisms() {
        return mechanisms.devices().isEmpty() ? call(this::examine) : mechanisms;
    }

    /** For work whose result must hold for the device as a whole, such as a new key or the absence of an old one. */
    <T> Work<T> onRightDevice(Work<T> work) {
        return (instance, client) -> {
            for (DeviceInstance other : instances()) {
                if (other.seen.isEmpty() && !other.isSuspect) {
                    var _ = attempt(other, this::examine);
                }
            }
            var _ = examine(instance, client);
            Optional<String> mismatch = mismatch(instance);
            require(mismatch.isEmpty(), Fault.DEVICE_ERROR, mismatch.orElse(""));
            return work.on(instance, client);
        };
    }

    /** An instance belongs to the device if it agrees with a majority of those that have ever answered. */
    private Optional<String> mismatch(DeviceInstance instance) {
        if (instance.seen.isEmpty()) {
            return Optional.of("it has not answered yet");
        }
        String identity = instance.seen.flatMap(DeviceInstance.Seen::identity).orElse(null);
        if (identity == null) {
            return Optional.of("it needs one unreadable AES key labelled "
                    + setup.wrappingKey().orElseThrow() + " that may wrap and unwrap");
        }
        // A wrapping key without a check value is judged by whether copies can be unwrapped.
        List<String> all = instances().stream()
                .flatMap(it -> it.seen.flatMap(DeviceInstance.Seen::identity).stream())
                .filter(it -> !it.isEmpty())
                .toList();
        return identity.isEmpty() || 2 * Collections.frequency(all, identity) > all.size()
                ? Optional.empty()
                : Optional.of((setup.isReplicated()
                                ? "other nodes have another wrapping key than the one with check value "
                                : "other nodes reach another device than ")
                        + identity);
    }

    DeviceStatus status() {
        List<DeviceStatus.Instance> all = new ArrayList<>();
        for (DeviceInstance instance : instances()) {
            Optional<String> description =
                    instance.seen.map(it -> it.description().inWords());
            Optional<String> outage = instance.outage;
            all.add(new DeviceStatus.Instance(
                    instance.node,
                    description.isPresent() && outage.isEmpty(),
                    outage.or(() -> mismatch(instance)),
                    description.orElse("")));
        }
        return new DeviceStatus(all, requests.sum(), failures.sum(), retries.sum(), refills.sum(), wrongKeys.sum());
    }
}
