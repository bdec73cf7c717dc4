package io.craton.hsm.core.codec;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.proto.ApplicationPinProto;
import io.craton.hsm.core.codec.proto.UnattendedChangedProto;
import io.craton.hsm.core.codec.proto.UnattendedProto;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.core.token.UnattendedState;
import io.craton.hsm.core.token.UnattendedState.ApplicationPin;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The persisted form of {@link UnattendedState} and its changes. Stateless. */
final class UnattendedRecords {
    private UnattendedRecords() {}

    static UnattendedProto write(UnattendedState state) {
        UnattendedProto.Builder proto =
                UnattendedProto.newBuilder().setDataKey(state.dataKey().toByteString());
        state.pins().forEach((owner, own) -> proto.addPins(write(owner, own.application(), own.pin())));
        return proto.build();
    }

    private static ApplicationPinProto write(OwnerId owner, String application, Optional<PinRecord> pin) {
        ApplicationPinProto.Builder proto = ApplicationPinProto.newBuilder()
                .setOwner(owner.value().toByteString())
                .setApplication(application);
        pin.ifPresent(it -> proto.setPin(TokenStateCodec.write(it)));
        return proto.build();
    }

    static UnattendedChangedProto.Builder write(TokenEvent.UnattendedChanged event) {
        UnattendedChangedProto.Builder proto = UnattendedChangedProto.newBuilder()
                .setCause(SharedRecords.write(event.cause()))
                .setAfterPin(event.isAfterPin());
        return switch (event.change()) {
            case UnattendedChange.Enabled it -> proto.setEnabled(it.dataKey().toByteString());
            case UnattendedChange.Disabled _ -> proto.setDisabled(true);
            case UnattendedChange.PinSet it ->
                proto.setPin(write(it.owner(), it.application(), Optional.of(PinRecord.fresh(it.wrapped()))));
            case UnattendedChange.PinRevoked it -> proto.setPin(write(it.owner(), it.application(), Optional.empty()));
            case UnattendedChange.PinRemoved it ->
                proto.setPinRemoved(it.owner().value().toByteString());
        };
    }

    static UnattendedState read(UnattendedProto proto) {
        Check.known(proto);
        Check.that(
                proto.getPinsCount() <= TokenLimits.MAX_APPLICATION_PINS,
                "application PINs",
                "count",
                proto.getPinsCount());
        PSortedMap<OwnerId, ApplicationPin> pins = TreePMap.empty();
        @Nullable OwnerId previous = null;
        for (ApplicationPinProto pin : proto.getPinsList()) {
            previous = Check.after(previous, owner(pin.getOwner()), Comparator.naturalOrder(), "application PINs");
            pins = pins.plus(previous, read(pin));
        }
        return new UnattendedState(dataKey(proto.getDataKey()), pins);
    }

    private static ApplicationPin read(ApplicationPinProto proto) {
        Check.known(proto);
        return new ApplicationPin(
                Check.text(proto.getApplication(), 1, TokenLimits.MAX_APPLICATION_NAME_BYTES, "application name"),
                proto.hasPin() ? Optional.of(TokenStateCodec.pin(proto.getPin())) : Optional.empty());
    }

    static TokenEvent read(UnattendedChangedProto proto) {
        Check.known(proto);
        UnattendedChange change = switch (proto.getChangeCase()) {
            case ENABLED -> new UnattendedChange.Enabled(dataKey(proto.getEnabled()));
            case DISABLED -> {
                SharedRecords.flag(proto.getDisabled());
                yield new UnattendedChange.Disabled();
            }
            case PIN -> change(owner(proto.getPin().getOwner()), read(proto.getPin()));
            case PIN_REMOVED -> new UnattendedChange.PinRemoved(owner(proto.getPinRemoved()));
            case CHANGE_NOT_SET -> throw new CorruptRecordException("change of an unattended token without a type");
        };
        return new TokenEvent.UnattendedChanged(SharedRecords.read(proto.getCause()), change, proto.getAfterPin());
    }

    private static UnattendedChange change(OwnerId owner, ApplicationPin own) {
        if (own.pin().isEmpty()) {
            return new UnattendedChange.PinRevoked(owner, own.application());
        }
        PinRecord pin = own.pin().get();
        Check.that(pin.equals(PinRecord.fresh(pin.wrapped())), "a new PIN with failed attempts");
        return new UnattendedChange.PinSet(owner, own.application(), pin.wrapped());
    }

    static Octets dataKey(ByteString found) {
        return Check.octets(found, 1, RecordLimits.MAX_WRAPPED_BYTES, "unattended data key");
    }

    static OwnerId owner(ByteString found) {
        return new OwnerId(Check.octets(found, OwnerId.BYTES, OwnerId.BYTES, "owner id"));
    }
}
