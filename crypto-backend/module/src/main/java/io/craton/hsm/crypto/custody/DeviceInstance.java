package io.craton.hsm.crypto.custody;

import static io.craton.hsm.core.object.AttributeType.EXTRACTABLE;
import static io.craton.hsm.core.object.AttributeType.SENSITIVE;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceDescription;
import io.craton.hsm.cryptoki.DeviceToken;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A device as it is reached through one node, with what was last seen of it. Thread-safe. */
final class DeviceInstance {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceInstance.class);

    /** A key that someone replaces in a running device is noticed after this time. */
    private static final long REVERIFY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * @param identity equal for instances that belong together: names the device, or the wrapping key of replicated
     *     ones; empty if there is no usable wrapping key
     */
    record Seen(DeviceDescription description, Optional<String> identity) {}

    private record Verified(Set<String> labels, long sinceNanos) {
        Verified() {
            this(ConcurrentHashMap.newKeySet(), System.nanoTime());
        }
    }

    final String node;
    private final DeviceSetup setup;

    volatile DeviceTransport transport;

    /** Whether it has failed since it was last examined. Requests then try it last. */
    volatile boolean isSuspect;

    /** Kept during an outage. */
    volatile Optional<Seen> seen = Optional.empty();

    volatile Optional<String> outage = Optional.empty();
    private volatile Verified verified = new Verified();

    /** When it was last found to be down. Guarded by this. */
    private long downNanos;

    DeviceInstance(String node, DeviceSetup setup, DeviceTransport transport) {
        this.node = node;
        this.setup = setup;
        this.transport = transport;
    }

    /** The labels of the keys that have recently proved to be the right ones. */
    Set<String> verified() {
        if (System.nanoTime() - verified.sinceNanos > REVERIFY_NANOS) {
            verified = new Verified();
        }
        return verified.labels;
    }

    Seen examine(DeviceClient client) throws Pkcs11Exception {
        long askedNanos = System.nanoTime();
        DeviceDescription description = client.describe();
        DeviceToken token = description.token();
        Seen now = new Seen(
                description,
                setup.isReplicated()
                        ? wrappingKey(client, description)
                        : Optional.of(token.model() + " " + token.serialNumber()));
        if (!seen.equals(Optional.of(now))) {
            verified = new Verified();
        }
        seen = Optional.of(now);
        markUp(askedNanos);
        isSuspect = outage.isPresent();
        return now;
    }

    private Optional<String> wrappingKey(DeviceClient client, DeviceDescription description) throws Pkcs11Exception {
        try {
            Attributes key = DeviceAttributes.read(
                    client, setup.sharedKey(), SENSITIVE, EXTRACTABLE, AttributeType.WRAP, AttributeType.UNWRAP);
            return DeviceAttributes.isReadable(key) || !key.flag(AttributeType.WRAP) || !key.flag(AttributeType.UNWRAP)
                    ? Optional.empty()
                    : Optional.of(KeyIdentity.checkValue(
                                    client, new DeviceMechanisms(List.of(description)), setup.sharedKey())
                            .orElse(Octets.EMPTY)
                            .toHex());
        } catch (Pkcs11Exception e) {
            if (e.isUnavailable()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Any answer ends an outage, so that the requests after it get their full time. The answer to a request from before
     * the device was found to be down says nothing about the device now.
     */
    synchronized void markUp(long askedNanos) {
        if (outage.isPresent() && askedNanos - downNanos > 0) {
            outage = Optional.empty();
            LOG.info("{} is available again", this);
        }
    }

    void markFailed() {
        isSuspect = true;
        verified = new Verified();
    }

    synchronized void markDown(String reason) {
        downNanos = System.nanoTime();
        if (outage.isEmpty()) {
            LOG.warn("{} is unavailable: {}", this, reason);
        }
        outage = Optional.of(reason);
        markFailed();
    }

    @Override
    public String toString() {
        return "device " + setup.name() + (node.isEmpty() ? "" : " of node " + node);
    }
}
