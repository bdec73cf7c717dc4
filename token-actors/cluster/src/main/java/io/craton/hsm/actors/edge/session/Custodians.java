package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.device.Devices;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceStatus;
import io.craton.hsm.crypto.custody.KeyCustodian;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Finds the {@link KeyCustodian} of a token, and limits the concurrent work on it. Each device has its own permits, so
 * that a slow one delays only its tokens. The methods that take a slot are for callers that have found their session.
 * Thread-safe.
 */
public final class Custodians {
    private final SessionRegistry registry;
    private final Outcome<KeyCustodian> software;
    private final CryptoDispatcher dispatcher;
    private final Devices devices;
    private final Map<DeviceBinding, CryptoDispatcher> permits = new ConcurrentHashMap<>();

    public Custodians(SessionRegistry registry, KeyCustodian software, CryptoDispatcher dispatcher, Devices devices) {
        this.registry = registry;
        this.software = Outcome.done(software);
        this.dispatcher = dispatcher;
        this.devices = devices;
    }

    public Outcome<KeyCustodian> of(SlotId slot) {
        return of(registry.token(slot).device());
    }

    public Outcome<KeyCustodian> of(KeyScope scope) {
        return of(deviceOf(scope));
    }

    /** What this node knows of the slot may be about an earlier token, until a session has been opened. */
    public Optional<DeviceBinding> deviceOf(KeyScope scope) {
        return scope.unattended().isPresent()
                ? Optional.empty()
                : registry.token(scope.slot()).device();
    }

    public Outcome<KeyCustodian> of(Optional<DeviceBinding> device) {
        return device.isEmpty() ? software : of(device.get()).map(it -> it);
    }

    /** Refused if no node is known to have the device. */
    public Outcome<DeviceCustodian> of(DeviceBinding device) {
        return devices.of(device).map(Outcome::done).orElse(Outcome.refused(Fault.DEVICE_ERROR));
    }

    /** Refuses after the device has stopped answering, so that repeated attempts do not fill the ledger with tombstones. */
    public Outcome<?> requireUp(DeviceBinding device) {
        return of(device)
                .flatMap(it -> isUp(it) || it.mechanisms().isEmpty()
                        ? Outcome.OK
                        : Outcome.refused(KeyRefusal.DEVICE_UNAVAILABLE));
    }

    public DeviceHealth health(DeviceBinding device) {
        return new DeviceHealth(devices.of(device).filter(Custodians::isUp).isPresent(), devices.lostKeys(device));
    }

    private static boolean isUp(DeviceCustodian device) {
        return device.status().instances().stream().anyMatch(DeviceStatus.Instance::isUp);
    }

    public List<ServedMechanism> mechanisms(Optional<DeviceBinding> device) {
        return of(device) instanceof Outcome.Done<KeyCustodian>(KeyCustodian it) ? it.mechanisms() : List.of();
    }

    /** See {@link CryptoDispatcher#onCallerThread}. */
    public <T> Outcome<T> run(Call call, SlotId slot, Pace pace, Supplier<Outcome<T>> work) {
        return run(call, registry.token(slot).device(), pace, work);
    }

    public <T> Outcome<T> run(Call call, Optional<DeviceBinding> device, Pace pace, Supplier<Outcome<T>> work) {
        if (device.isEmpty()) {
            return dispatcher.onCallerThread(call, pace, work);
        }
        long deadline = System.nanoTime() + Math.min(call.remainingNanos(), DeviceLedger.MAX_WORK.toNanos());
        Outcome<T> outcome = permits.computeIfAbsent(device.get(), it -> CryptoDispatcher.of(devices.permits(it)))
                .onCallerThread(call, pace, () -> DeviceCustodian.until(deadline, work));
        return outcome.isRefused(Fault.DEVICE_ERROR) ? Outcome.refused(KeyRefusal.DEVICE_UNAVAILABLE) : outcome;
    }
}
