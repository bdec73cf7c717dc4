package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.DeviceBindingProto;
import io.craton.hsm.core.codec.proto.DeviceEntryProto;
import io.craton.hsm.core.codec.proto.DeviceLedgerChangedProto;
import io.craton.hsm.core.codec.proto.LiveKeyProto;
import io.craton.hsm.core.codec.proto.PendingKeyProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The persisted form of a {@link DeviceLedger}. */
final class DeviceRecords {
    private DeviceRecords() {}

    static DeviceLedgerChangedProto write(TokenEvent.DeviceLedgerChanged event) {
        DeviceLedgerChangedProto.Builder proto =
                DeviceLedgerChangedProto.newBuilder().addAllForgotten(event.forgotten());
        event.device().ifPresent(device -> proto.setDevice(write(device)));
        event.noted().forEach(key -> proto.addNoted(write(key)));
        return proto.build();
    }

    static TokenEvent read(DeviceLedgerChangedProto proto) {
        Check.known(proto);
        return new TokenEvent.DeviceLedgerChanged(
                proto.hasDevice() ? Optional.of(read(proto.getDevice())) : Optional.empty(),
                proto.getNotedList().stream().map(DeviceRecords::read).toList(),
                proto.getForgottenList().stream().map(DeviceRecords::label).toList());
    }

    static void write(DeviceLedger ledger, TokenStateProto.Builder proto) {
        ledger.device().ifPresent(device -> proto.setDevice(write(device)));
        ledger.pending().values().forEach(key -> proto.addPendingKeys(write(key)));
    }

    static DeviceLedger read(TokenStateProto proto, Collection<StoredObject> objects) {
        int count = proto.getPendingKeysCount();
        Check.that(count <= DeviceLedger.MAX_PENDING + TokenLimits.MAX_OBJECTS, "pending keys", "count", count);
        DeviceLedger ledger = DeviceLedger.EMPTY.with(
                proto.hasDevice() ? Optional.of(read(proto.getDevice())) : Optional.empty(),
                proto.getPendingKeysList().stream().map(DeviceRecords::read).toList(),
                List.of());
        for (StoredObject object : objects) {
            Check.that(
                    object.material().isEmpty() || object.deviceEntry().isPresent() == proto.hasDevice(),
                    "a key is not where its token keeps keys");
            ledger = object.deviceEntry().map(ledger::withReference).orElse(ledger);
        }
        Check.that(ledger.pending().size() == count, "a pending key is repeated or in use");
        return ledger;
    }

    static LiveKeyProto write(DeviceLedger.Live key) {
        return LiveKeyProto.newBuilder()
                .setEntry(write(key.entry()))
                .setReferences(key.references())
                .build();
    }

    static DeviceLedger.Live read(LiveKeyProto proto) {
        Check.known(proto);
        return new DeviceLedger.Live(read(proto.getEntry()), (int)
                Check.within(1, TokenLimits.MAX_OBJECTS, proto.getReferences(), "references"));
    }

    static DeviceEntryProto write(DeviceEntry entry) {
        return DeviceEntryProto.newBuilder()
                .setLabel(entry.label())
                .setDescription(entry.description().toByteString())
                .build();
    }

    static DeviceEntry read(DeviceEntryProto proto) {
        Check.known(proto);
        return new DeviceEntry(
                label(proto.getLabel()),
                Check.octets(proto.getDescription(), 0, DeviceEntry.MAX_DESCRIPTION_BYTES, "device key"));
    }

    private static PendingKeyProto write(PendingKey key) {
        PendingKeyProto.Builder proto = PendingKeyProto.newBuilder()
                .setLabel(key.label())
                .setDevice(write(key.device()))
                .setStage(key.stage().name())
                .setDueMillis(key.dueMillis())
                .setEpoch(key.epoch());
        key.session().ifPresent(session -> proto.setSession(session.value()));
        return proto.build();
    }

    private static PendingKey read(PendingKeyProto proto) {
        Check.known(proto);
        return new PendingKey(
                label(proto.getLabel()),
                read(proto.getDevice()),
                named(PendingKey.Stage.values(), proto.getStage()),
                proto.getDueMillis(),
                proto.getEpoch(),
                proto.hasSession() ? Optional.of(SharedRecords.sessionHandle(proto.getSession())) : Optional.empty());
    }

    private static DeviceBindingProto write(DeviceBinding device) {
        return DeviceBindingProto.newBuilder()
                .setName(device.name())
                .setArrangement(device.arrangement().name())
                .build();
    }

    private static DeviceBinding read(DeviceBindingProto proto) {
        Check.known(proto);
        Check.that(DeviceBinding.NAME.matcher(proto.getName()).matches(), "malformed device name");
        return new DeviceBinding(proto.getName(), named(Arrangement.values(), proto.getArrangement()));
    }

    private static <E extends Enum<E>> E named(E[] all, String name) {
        return Stream.of(all)
                .filter(it -> it.name().equals(name))
                .findAny()
                .orElseThrow(() -> new CorruptRecordException("unknown arrangement or stage"));
    }

    private static String label(String found) {
        return Check.text(found, 1, DeviceEntry.MAX_LABEL_BYTES, "label in a device");
    }
}
