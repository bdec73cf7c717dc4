package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects a token by its label or by its slot. */
public class TokenOption {
    @Option(names = "--token", paramLabel = "LABEL", description = "Token label.")
    private @Nullable String label;

    @Option(names = "--slot", paramLabel = "N", description = "Slot number, instead of --token.")
    private @Nullable Integer slot;

    private @Nullable String knownLabel;

    /** Whether the command line names a token. */
    public final boolean isGiven() {
        return label != null || slot != null;
    }

    /** The selected slot. A label is looked up once. */
    public final int slot(AdminClient client) throws CliException {
        if (label != null && slot == null) {
            slot = slotOf(client.call(AdminOperation.TOKEN_LIST), label);
            knownLabel = label;
            label = null;
        }
        if (slot == null || label != null) {
            throw new CliException(ExitCode.USAGE, "specify either --token LABEL or --slot N");
        }
        return slot;
    }

    /** The token for messages, such as {@code token "payments"}. Call it before a change that removes the label. */
    public final String describe(AdminClient client) throws CliException {
        int selected = slot(client);
        if (knownLabel == null) {
            knownLabel = client.call(AdminOperation.TOKEN_SHOW, selected)
                    .at("/token/label")
                    .asText();
        }
        return knownLabel.isEmpty() ? Wording.token("", selected) : "token " + Wording.quote(knownLabel);
    }

    /** @param slots the response of {@code token.list} */
    public static int slotOf(JsonNode slots, String label) throws CliException {
        List<Integer> found = new ArrayList<>();
        boolean complete = true;
        for (JsonNode slot : slots.path("slots")) {
            complete &= slot.path("answers").asBoolean();
            if (label.equals(slot.path("token").path("label").textValue())) {
                found.add(slot.path("slot").asInt());
            }
        }
        String name = "the label \"" + PlainText.of(label) + "\"";
        if (found.size() > 1) {
            throw new CliException(ExitCode.USAGE, "the tokens in slots " + found + " have " + name + "; use --slot");
        }
        if (found.isEmpty()) {
            throw complete
                    ? new CliException(ExitCode.FAILED, "no token has " + name + "; see 'craton-admin token list'")
                    : new CliException(
                            ExitCode.UNAVAILABLE, "no reachable token has " + name + ", but some slots do not answer");
        }
        return found.getFirst();
    }
}
