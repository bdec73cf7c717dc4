package io.craton.hsm.ops.cli.token;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.Locale;

/** Formats slots and tokens, as the API describes them. */
final class TokenText {
    private TokenText() {}

    static String table(JsonNode slots) {
        TextTable table = new TextTable(
                "SLOT",
                "LABEL",
                "SERIAL",
                "STATE",
                "OBJECTS",
                "APPLICATIONS",
                "SESSIONS",
                "LOGINS",
                "USER PIN",
                "SO PIN");
        for (JsonNode slot : slots.path("slots")) {
            JsonNode token = slot.path("token");
            table.row(
                    slot.path("slot").asText(),
                    token.path("label").asText(),
                    token.path("serial").asText(),
                    state(slot),
                    token.path("objects").asText(),
                    token.path("applications").asText(),
                    token.path("sessions").asText(),
                    token.path("logins").asText(),
                    pin(token.path("userPin")),
                    pin(token.path("soPin")));
        }
        return table.toString();
    }

    private static String state(JsonNode slot) {
        if (!slot.path("answers").asBoolean()) {
            return "unavailable";
        }
        return slot.path("token").path("initialized").asBoolean() ? "initialised" : "empty";
    }

    private static String pin(JsonNode pin) {
        if (pin.path("locked").asBoolean()) {
            return "LOCKED";
        }
        return pin.path("set").asBoolean() ? pin.path("words").asText("set") : "";
    }

    static String details(JsonNode slot) {
        JsonNode token = slot.path("token");
        TextTable facts = new TextTable("SLOT", slot.path("slot").asText()).row("state", state(slot));
        if (token.path("initialized").asBoolean()) {
            facts.row("label", token.path("label").asText())
                    .row("serial", token.path("serial").asText())
                    .row("contents", contents(token))
                    .row(
                            "mode",
                            token.path("unattended").asBoolean()
                                    ? "unattended: the cluster key opens its keys without a PIN"
                                    : "attended: only a PIN opens its private keys")
                    .row("sessions", token.path("sessions").asText())
                    .row("user PIN", token.at("/userPin/words").asText())
                    .row("SO PIN", token.at("/soPin/words").asText());
            token.path("applicationPins")
                    .forEach(pin -> facts.row(
                            "PIN of " + pin.path("application").asText(),
                            pin.path("words").asText()));
        }
        facts.row("minimum PIN length", token.path("minPinLength").asText())
                .row("grants for this slot", ClusterText.joined(token.at("/grants/named")))
                .row("grants for all slots", ClusterText.joined(token.at("/grants/allSlots")));
        if (token.at("/userPin/owners").isEmpty() && token.at("/soPin/owners").isEmpty()) {
            return facts.toString();
        }
        TextTable owners = new TextTable("PIN", "ENTERED BY", "FAILED", "ATTEMPTS LEFT", "NEXT ATTEMPT");
        token.at("/userPin/owners").forEach(owner -> row(owners, "user", owner));
        token.at("/soPin/owners").forEach(owner -> row(owners, "SO", owner));
        return facts + System.lineSeparator() + owners;
    }

    private static void row(TextTable table, String pin, JsonNode owner) {
        long delayMillis = owner.path("delayMillis").asLong();
        String next = delayMillis == 0 ? "now" : String.format(Locale.ROOT, "in %.1f s", delayMillis / 1000.0);
        table.row(
                pin,
                owner.path("name").asText(),
                owner.path("failures").asText(),
                owner.path("attemptsLeft").asText(),
                owner.path("attemptsLeft").asInt() == 0 ? "after 'token unlock'" : next);
    }

    private static String contents(JsonNode token) {
        return token.path("objects").asInt() == 0
                ? "no objects"
                : token.path("contents").asText(token.path("objects").asInt() + " objects");
    }

    /** For example: {@code Token "payments" (slot 1) has 41 keys.} */
    static String holds(JsonNode slot) {
        return "Token \"" + slot.at("/token/label").asText() + "\" (slot "
                + slot.path("slot").asInt() + ") has " + contents(slot.path("token")) + ".";
    }
}
