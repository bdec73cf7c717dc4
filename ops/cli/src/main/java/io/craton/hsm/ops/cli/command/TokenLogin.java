package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.SecretSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a token, and its PIN if it is attended. */
public class TokenLogin extends TokenOption {

    @Option(
            names = "--pin-file",
            paramLabel = "FILE",
            description = "Read the user PIN from FILE (- for standard input) instead of prompting. Only attended"
                    + " tokens need it.")
    private @Nullable String pinFile;

    /** For commands that can also work on public objects, without the PIN. */
    public static final class OrPublic extends TokenLogin {
        @Option(names = "--public", description = "Use only public objects, which need no PIN.")
        private boolean withoutPin;

        @Override
        boolean isPublicOnly() {
            return withoutPin;
        }
    }

    /** An action in a token. */
    @FunctionalInterface
    public interface Work {

        int within(AdminClient client, TokenTarget token) throws CliException;
    }

    boolean isPublicOnly() {
        return false;
    }

    public final boolean hasPinFile() {
        return pinFile != null;
    }

    /** Runs the action in the selected token. */
    public int within(AdminClient client, Work work) throws CliException {
        int slot = slot(client);
        if (isPublicOnly()) {
            return work.within(client, new TokenTarget(slot, null, true));
        }
        return within(
                client,
                slot,
                hasPinFile() || !view(client).isUnattended(),
                () -> SecretSource.read(pinFile, "User PIN", "--pin-file"),
                work);
    }

    /** Runs the action in a token, and wipes the PIN if it has read one. */
    public static int within(
            AdminClient client, int slot, boolean needsPin, AdminClient.Attempt<char[]> source, Work work)
            throws CliException {
        if (!needsPin) {
            return work.within(client, new TokenTarget(slot, null, false));
        }
        try (Pin pin = new Pin(source.make())) {
            return work.within(client, new TokenTarget(slot, pin, false));
        }
    }
}
