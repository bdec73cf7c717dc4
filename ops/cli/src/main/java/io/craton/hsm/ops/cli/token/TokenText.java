package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.token.DeviceView;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi.Slots;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Formats slots and tokens, as the API describes them. */
final class TokenText {
    private TokenText() {}

    static String table(Slots slots) {
        TextTable table = new TextTable(
                "LABEL", "SERIAL", "STATE", "OBJECTS", "APPLICATIONS", "SESSIONS", "LOGINS", "USER PIN", "SO PIN");
        for (SlotView slot : slots.slots()) {
            SlotView.Token token = slot.token();
            if (token == null) {
                table.row("(slot " + slot.slot() + ")", "", state(slot), "", "", "", "", "", "");
            } else if (token.initialized()) {
                table.row(
                        slot.label(),
                        Objects.requireNonNullElse(token.serial(), ""),
                        state(slot),
                        String.valueOf(token.objects()),
                        String.valueOf(token.applications()),
                        String.valueOf(token.sessions()),
                        String.valueOf(token.logins()),
                        pin(token.userPin()),
                        pin(token.soPin()));
            }
        }
        return table.toString();
    }

    private static String state(SlotView slot) {
        if (!slot.answers()) {
            return "unavailable";
        }
        if (slot.deleted() != null) {
            return "kept for the deleted token " + Wording.quote(slot.deleted().label());
        }
        return slot.hasToken() ? "initialised" : "empty";
    }

    private static String pin(SlotView.Pin pin) {
        if (pin.locked()) {
            return "LOCKED";
        }
        return pin.set() ? pin.words() : "";
    }

    /** @param slot one that answers */
    static String details(SlotView slot) {
        SlotView.Token token = Objects.requireNonNull(slot.token());
        TextTable facts = new TextTable("TOKEN", slot.label())
                .row("state", state(slot))
                .row("PKCS#11 slot", String.valueOf(slot.slot()));
        if (token.initialized()) {
            facts.row("serial", Objects.requireNonNull(token.serial()))
                    .row("contents", token.contentsInWords())
                    .row(
                            "mode",
                            token.unattended()
                                    ? "unattended: the cluster key opens its keys without a PIN"
                                    : "attended: only a PIN opens its private keys")
                    .row("policy", token.policy().words())
                    .row("deleted keys", token.policy().retentionInWords())
                    .row("sessions", String.valueOf(token.sessions()))
                    .row("user PIN", token.userPin().words())
                    .row("SO PIN", token.soPin().words());
            token.applicationPins().forEach(pin -> facts.row("PIN of " + pin.application(), pin.words()));
            DeviceView device = token.device();
            facts.row("keys kept in", device == null ? "the cluster (software)" : "device " + device.name());
            if (device != null) {
                facts.row("arrangement", device.arrangement()).row("survives", device.survives());
                device.nodes().forEach(it -> facts.row("device on " + it.node(), it.state() + ": " + it.detail()));
                device.problems().forEach(it -> facts.row("problem", it));
            }
        }
        facts.row("minimum PIN length", String.valueOf(token.minPinLength()))
                .row("grants for this token", String.join(" ", token.grants().named()))
                .row("grants for all tokens", String.join(" ", token.grants().allSlots()));
        if (token.userPin().owners().isEmpty() && token.soPin().owners().isEmpty()) {
            return facts.toString();
        }
        TextTable owners = new TextTable("PIN", "ENTERED BY", "FAILED", "ATTEMPTS LEFT", "NEXT ATTEMPT");
        token.userPin().owners().forEach(owner -> row(owners, "user", owner));
        token.soPin().owners().forEach(owner -> row(owners, "SO", owner));
        return facts + System.lineSeparator() + owners;
    }

    private static void row(TextTable table, String pin, SlotView.PinOwner owner) {
        long delayMillis = owner.delayMillis();
        String next = delayMillis == 0 ? "now" : String.format(Locale.ROOT, "in %.1f s", delayMillis / 1000.0);
        table.row(
                pin,
                owner.name(),
                String.valueOf(owner.failures()),
                String.valueOf(owner.attemptsLeft()),
                owner.attemptsLeft() == 0 ? "after 'token unlock'" : next);
    }

    /** For example: {@code Token "payments" has 41 keys.} */
    static String holds(SlotView slot) {
        return "Token \"" + slot.label() + "\" has "
                + Objects.requireNonNull(slot.token()).contentsInWords() + ".";
    }

    static String lossInDevice(SlotView slot) {
        return DeviceView.loss(Objects.requireNonNull(slot.token()).device());
    }

    /** What unlocking does not cure, in sentences after a space; empty if no PIN is revoked. */
    static String stillRevoked(List<SlotView.ApplicationPin> pins) {
        List<String> names = pins.stream()
                .filter(SlotView.ApplicationPin::revoked)
                .map(SlotView.ApplicationPin::application)
                .toList();
        return names.isEmpty()
                ? ""
                : " These applications still get CKR_PIN_LOCKED, because their PINs are revoked: "
                        + String.join(", ", names) + ". Give them new ones with 'craton-admin pin set'.";
    }
}
