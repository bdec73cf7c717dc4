package io.craton.hsm.ops.cli.command;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects a token by its label or by its slot. */
public class TokenOption {
    @Option(names = "--token", paramLabel = "LABEL", description = "The token's label, as shown by 'token list'.")
    private @Nullable String label;

    @Option(names = "--slot", paramLabel = "N", description = "Select the token by its slot number instead.")
    private @Nullable Integer slot;

    private @Nullable SlotView known;

    /** Whether the command line names a token. */
    public final boolean isGiven() {
        return label != null || slot != null;
    }

    /** The selected slot. A label is looked up once. */
    public final int slot(AdminClient client) throws CliException {
        if (label != null && slot == null) {
            known = find(client, label);
            slot = known.slot();
            label = null;
        }
        if (slot == null || label != null) {
            throw new CliException(ExitCode.USAGE, "specify either --token LABEL or --slot N");
        }
        return slot;
    }

    /** The token for messages, such as {@code token "payments"}. Call it before a change that removes the label. */
    public final String describe(AdminClient client) throws CliException {
        SlotView token = view(client);
        return token.label().isEmpty() ? Wording.token("", token.slot()) : "token " + Wording.quote(token.label());
    }

    /** The selected token, as it was when it was first looked up. */
    public final SlotView view(AdminClient client) throws CliException {
        int selected = slot(client);
        if (known == null) {
            known = client.call(TokenApi.SHOW, new Empty(), selected).value();
        }
        return known;
    }

    /** The only token with this label. */
    public static SlotView find(AdminClient client, String label) throws CliException {
        List<SlotView> found = new ArrayList<>();
        boolean complete = true;
        for (SlotView slot : client.call(TokenApi.LIST, new Empty()).value().slots()) {
            complete &= slot.answers();
            if (slot.hasToken() && slot.label().equals(label)) {
                found.add(slot);
            }
        }
        String name = "the label \"" + PlainText.of(label) + "\"";
        if (found.size() > 1) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the tokens in slots " + found.stream().map(SlotView::slot).toList() + " have " + name
                            + "; use --slot");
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
