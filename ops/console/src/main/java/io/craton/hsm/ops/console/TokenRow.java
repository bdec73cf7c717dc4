package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Format;
import java.util.List;
import java.util.stream.Stream;

/** A slot of the API, with the texts that the pages for tokens show. */
public record TokenRow(JsonNode view) {
    /** @param tone of a badge */
    public record State(String text, String tone) {}

    public String slot() {
        return view.path("slot").asText();
    }

    public JsonNode token() {
        return view.path("token");
    }

    public boolean exists() {
        return token().path("initialized").asBoolean();
    }

    public boolean isEmpty() {
        return view.path("answers").asBoolean() && !exists();
    }

    public String label() {
        return token().path("label").asText();
    }

    public String name() {
        return label().isEmpty() ? "Slot " + slot() : label();
    }

    public State state() {
        if (!view.path("answers").asBoolean()) {
            return new State("unavailable", "bad");
        }
        if (token().at("/userPin/locked").asBoolean()
                || token().at("/soPin/locked").asBoolean()) {
            return new State("PIN locked", "bad");
        }
        if (Stream.concat(owners("userPin"), owners("soPin"))
                        .anyMatch(owner -> owner.path("attemptsLeft").asInt() == 0)
                || applicationPins().stream().anyMatch(pin -> pin.path("locked").asBoolean())) {
            return new State("PIN locked for some", "warn");
        }
        return token().at("/userPin/set").asBoolean() ? new State("ready", "good") : new State("no user PIN", "warn");
    }

    private Stream<JsonNode> owners(String pin) {
        return token().path(pin).path("owners").valueStream();
    }

    /** @param pin {@code userPin} or {@code soPin} */
    public boolean hasFailures(String pin) {
        return token().path(pin).path("failures").asInt() > 0
                || owners(pin).findAny().isPresent()
                || (pin.equals("userPin")
                        && applicationPins().stream()
                                .anyMatch(own -> own.path("failures").asInt() > 0));
    }

    public boolean isUnattended() {
        return token().path("unattended").asBoolean();
    }

    public List<JsonNode> applicationPins() {
        return token().path("applicationPins").valueStream().toList();
    }

    /** A command for the PIN of an application. */
    public String cli(String command, String application) {
        return cli(command) + " --application " + CommandLines.quoted(application);
    }

    public String contents() {
        return token().path("objects").asInt() == 0
                ? "no objects"
                : token().path("contents").asText();
    }

    /** The applications with a grant for this slot or for all slots. */
    public List<String> applications() {
        return Stream.concat(
                        token().at("/grants/named").valueStream(),
                        token().at("/grants/allSlots").valueStream())
                .map(JsonNode::asText)
                .distinct()
                .toList();
    }

    /** What initialising or deleting the token destroys. */
    public String loss() {
        int sessions = token().path("sessions").asInt();
        return (token().path("objects").asInt() == 0
                        ? "The token has no objects."
                        : "This permanently destroys " + contents() + ".")
                + (sessions == 0 ? "" : " Close its open sessions first (" + sessions + ").");
    }

    public String lossOfGrants() {
        JsonNode named = token().at("/grants/named");
        return named.isEmpty() ? "" : " These applications lose their grants for it: " + Format.joined(named) + ".";
    }

    /** A command for this token. */
    public String cli(String command) {
        return "craton-admin " + command + CommandLines.token(label(), slot());
    }

    public static String nextAttempt(JsonNode owner) {
        long delayMillis = owner.path("delayMillis").asLong();
        if (owner.path("attemptsLeft").asInt() == 0) {
            return "after an operator unlocks the PIN";
        }
        return delayMillis == 0 ? "now" : "in " + Math.ceilDiv(delayMillis, 1_000) + " s";
    }
}
