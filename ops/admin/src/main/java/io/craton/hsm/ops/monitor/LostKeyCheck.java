package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.limit.KeyName;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.route.NodeAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Names the keys that their devices have lost. It reads no token while no device reports a loss. Thread-safe. */
final class LostKeyCheck {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(10);
    private static final int PAGE = 250;
    private static final int MAX_NAMED = 5;

    private record Inputs(long change, Set<String> lost) {}

    private final TokenScan scan;
    private volatile boolean hasLosses;

    LostKeyCheck(NodeAccess node, Executor executor, LongSupplier clock, long nanos) {
        this.scan = new TokenScan(node, LostKeyCheck::check, MIN_PAUSE, executor, clock, nanos);
    }

    List<Finding> findings() {
        return hasLosses ? scan.findings() : List.of();
    }

    /**
     * @param change increases with every change of a token
     * @param lost the labels of the lost keys in all devices
     */
    void poll(long change, Set<String> lost, long nanos) {
        hasLosses = !lost.isEmpty();
        if (hasLosses || !scan.findings().isEmpty()) {
            scan.poll(new Inputs(change, lost), nanos);
        }
    }

    private static Optional<Finding> check(KeyService keys) {
        return keys.device()
                .filter(device -> !keys.deviceHealth(device).lostKeys().isEmpty())
                .flatMap(device -> Optional.of(lost(keys))
                        .filter(lost -> !lost.isEmpty())
                        .map(lost -> finding(keys, device, lost)));
    }

    /** Stops after one more than are named. */
    private static List<KeyName> lost(KeyService keys) {
        List<KeyName> lost = new ArrayList<>();
        Optional<ObjectHandle> next = Optional.of(FoundObjects.START);
        while (next.isPresent() && lost.size() <= MAX_NAMED) {
            KeyPage page = keys.page("", next.get(), PAGE);
            for (Key key : page.keys()) {
                key.versions().stream()
                        .filter(it -> keys.availability(it).has(Obstacle.LOST_IN_DEVICE))
                        .forEach(it -> lost.add(new KeyName(it.handle(), it.label(), true)));
            }
            next = page.isLast() ? Optional.empty() : Optional.of(page.reached());
        }
        return lost;
    }

    private static Finding finding(KeyService keys, DeviceBinding device, List<KeyName> lost) {
        String start = "In " + Finding.token(keys.tokenLabel(), keys.slot()) + ", device "
                + Wording.quote(device.name()) + " has lost ";
        return Finding.ofKeys(
                AlertKind.DEVICE_KEY_LOST,
                TokenScan.subject(keys),
                names -> lost.stream().limit(MAX_NAMED).map(names).collect(Collectors.joining(", ", start, "."))
                        + (lost.size() > MAX_NAMED ? " More keys are affected." : ""));
    }
}
