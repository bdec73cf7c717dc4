package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.token.DeviceView;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.console.page.CommandLines;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A slot and its token, formatted for the templates. */
public record TokenRow(SlotView view) {
    /** @param tone of a badge */
    public record State(String text, String tone) {}

    public String slot() {
        return String.valueOf(view.slot());
    }

    /** Only for a slot that answers. */
    public SlotView.Token token() {
        return Objects.requireNonNull(view.token());
    }

    public boolean exists() {
        return view.hasToken();
    }

    public boolean isEmpty() {
        return view.answers() && !exists();
    }

    public String label() {
        return view.label();
    }

    public String serial() {
        return Objects.requireNonNullElse(token().serial(), "");
    }

    public String name() {
        return label().isEmpty() ? "Slot " + slot() : label();
    }

    public State state() {
        if (!view.answers()) {
            return new State("unavailable", "bad");
        }
        SlotView.Token token = token();
        if (token.device() != null && !token.device().answers()) {
            return new State("device unavailable", "bad");
        }
        if (token.userPin().locked() || token.soPin().locked()) {
            return new State("PIN locked", "bad");
        }
        if (Stream.concat(token.userPin().owners().stream(), token.soPin().owners().stream())
                        .anyMatch(owner -> owner.attemptsLeft() == 0)
                || token.applicationPins().stream().anyMatch(SlotView.ApplicationPin::locked)) {
            return new State("PIN locked for some", "warn");
        }
        return token.userPin().set() ? new State("ready", "good") : new State("no user PIN", "warn");
    }

    /** Includes the PINs of applications, which are unlocked with it. */
    public boolean hasUserPinFailures() {
        return hasFailures(token().userPin())
                || token().applicationPins().stream().anyMatch(own -> own.failures() > 0);
    }

    public boolean hasSoPinFailures() {
        return hasFailures(token().soPin());
    }

    private static boolean hasFailures(SlotView.Pin pin) {
        return pin.failures() > 0 || !pin.owners().isEmpty();
    }

    /** A command for the PIN of an application. */
    public String cli(String command, String application) {
        return cli(command) + " --application " + CommandLines.quoted(application);
    }

    /** What initialising or deleting the token destroys. */
    public String loss() {
        return loss("This permanently destroys ");
    }

    public String lossByDeletion() {
        return loss("This deletes ");
    }

    private String loss(String verb) {
        int sessions = token().sessions();
        return (token().objects() == 0
                        ? "The token has no objects."
                        : verb + token().contentsInWords() + "." + DeviceView.loss(token().device()))
                + (sessions == 0 ? "" : " Close its open sessions first (" + sessions + ").");
    }

    public String lossOfGrants() {
        List<String> named = token().grants().named();
        return named.isEmpty() ? "" : " These applications lose their grants for it: " + String.join(", ", named) + ".";
    }

    /** A command for this token. */
    public String cli(String command) {
        return "craton-admin " + command + CommandLines.token(label(), slot());
    }

    public static String nextAttempt(SlotView.PinOwner owner) {
        long delayMillis = owner.delayMillis();
        if (owner.attemptsLeft() == 0) {
            return "after an operator unlocks the PIN";
        }
        return delayMillis == 0 ? "now" : "in " + Math.ceilDiv(delayMillis, 1_000) + " s";
    }
}
