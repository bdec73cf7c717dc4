package io.craton.hsm.core.device;

import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.table.Table;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Every key that a slot has, or may have, put into a device. No label is in both maps. Immutable.
 *
 * @param device empty for a software token and an empty slot
 * @param live follows from the token's objects
 * @param pending outlives the token, and may therefore name other devices
 */
public record DeviceLedger(
        Optional<DeviceBinding> device, Table<String, Live> live, PSortedMap<String, PendingKey> pending) {
    public static final DeviceLedger EMPTY = new DeviceLedger(
            Optional.empty(),
            TokenTable.DEVICE_KEYS.keyedBy(
                    label -> label.getBytes(StandardCharsets.UTF_8),
                    bytes -> new String(bytes, StandardCharsets.UTF_8)),
            TreePMap.empty());

    /** With this many live and pending keys, no key is created. Deleting their token moves all into its head. */
    public static final int MAX_KEYS = 100_000;

    /** With this many pending keys, no key is created. Destroying one is never refused. */
    public static final int MAX_PENDING = 65_536;

    /** The same for session keys. They need no grant, so they must leave room for token keys. */
    public static final int MAX_PENDING_FOR_SESSIONS = MAX_PENDING / 2;

    /** The most keys in one event or reply. */
    public static final int MAX_BATCH = 64;

    /** The longest time that a device gets to create a key, or for one round of refills. */
    public static final Duration MAX_WORK = Duration.ofMinutes(5);

    /** How long a swept key is remembered. */
    public static final Duration GRACE = MAX_WORK.multipliedBy(2);

    /** @param references the number of objects, which are copies of each other */
    public record Live(DeviceEntry entry, int references) {}

    /** @param last the label after which the next page begins; empty if there is none */
    public record Page(List<DeviceEntry> live, List<PendingKey> pending, Optional<String> last) {}

    /** Whether a new token object may have this material: a device key if it is present, and otherwise a software key. */
    public boolean admits(Optional<DeviceEntry> entry) {
        if (entry.isEmpty() || device.isEmpty()) {
            return entry.isEmpty() && device.isEmpty();
        }
        PendingKey intent = pending.get(entry.get().label());
        return intent == null
                ? live.containsKey(entry.get().label())
                : intent.stage() == PendingKey.Stage.INTENDED
                        && intent.session().isEmpty()
                        && intent.device().equals(device.get());
    }

    /** Closes the intent, or counts a copy. */
    public DeviceLedger withReference(DeviceEntry entry) {
        Live known = live.get(entry.label());
        return new DeviceLedger(
                device,
                live.plus(entry.label(), new Live(entry, known == null ? 1 : known.references() + 1)),
                pending.minus(entry.label()));
    }

    /** The last reference leaves a tombstone. */
    public DeviceLedger withoutReference(DeviceEntry entry) {
        Live known = live.get(entry.label());
        return known != null && known.references() > 1
                ? new DeviceLedger(device, live.plus(entry.label(), new Live(entry, known.references() - 1)), pending)
                : without(List.of(entry.label()), live.minus(entry.label()));
    }

    public DeviceLedger withoutReferences() {
        return without(live.keySet(), EMPTY.live);
    }

    private DeviceLedger without(Collection<String> labels, Table<String, Live> rest) {
        List<PendingKey> tombstones = device.stream()
                .flatMap(it -> labels.stream().map(label -> PendingKey.tombstone(label, it)))
                .toList();
        return new DeviceLedger(device, rest, pending).with(device, tombstones, List.of());
    }

    public DeviceLedger with(Optional<DeviceBinding> newDevice, List<PendingKey> noted, List<String> forgotten) {
        PSortedMap<String, PendingKey> next = pending.minusAll(forgotten);
        for (PendingKey key : noted) {
            next = next.plus(key.label(), key);
        }
        return new DeviceLedger(newDevice, live, next);
    }

    /** The keys of one device among the next labels. A key that moves between the maps is still on exactly one page. */
    public Page page(DeviceBinding wanted, String after) {
        Map<String, Live> own = live.after(after)
                .limit(device.equals(Optional.of(wanted)) ? MAX_BATCH : 0)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<String> labels = Stream.of(own, pending.tailMap(after, false))
                .flatMap(keys -> keys.keySet().stream().limit(MAX_BATCH))
                .sorted()
                .limit(MAX_BATCH)
                .toList();
        return new Page(
                labels.stream()
                        .flatMap(it -> Stream.ofNullable(own.get(it)))
                        .map(Live::entry)
                        .toList(),
                labels.stream()
                        .flatMap(it -> Stream.ofNullable(pending.get(it)))
                        .filter(it -> it.device().equals(wanted))
                        .toList(),
                labels.size() < MAX_BATCH ? Optional.empty() : Optional.of(labels.getLast()));
    }
}
