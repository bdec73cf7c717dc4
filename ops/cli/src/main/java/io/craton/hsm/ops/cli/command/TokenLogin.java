package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a token and its PIN. Opens a token session for the duration of one command. */
public class TokenLogin extends TokenOption {

    @Option(names = "--pin-file", paramLabel = "FILE", description = "Read the user PIN" + SecretSource.HELP)
    private @Nullable String pinFile;

    /** For commands that can also work on public objects, without the PIN. */
    public static final class OrPublic extends TokenLogin {
        @Option(names = "--public", description = "Do not log in; access public objects only.")
        private boolean withoutPin;

        @Override
        boolean needsPin() {
            return !withoutPin;
        }
    }

    /** An action that runs in a token session. */
    @FunctionalInterface
    public interface Work {
        /** @param session the ID of the token session */
        int within(AdminClient client, String session) throws CliException;
    }

    boolean needsPin() {
        return true;
    }

    public final boolean hasPinFile() {
        return pinFile != null;
    }

    /** Opens a session, runs the action and closes the session. */
    public int within(AdminClient client, Work work) throws CliException {
        int slot = slot(client);
        return within(
                client,
                open(client, slot, needsPin() ? SecretSource.read(pinFile, "User PIN", "--pin-file") : new char[0]),
                work);
    }

    /** Runs the action and closes the session. */
    public static int within(AdminClient client, String session, Work work) throws CliException {
        int exitCode;
        try {
            exitCode = work.within(client, session);
        } catch (CliException e) {
            try {
                client.call(AdminOperation.TOKEN_SESSION_CLOSE, session);
            } catch (CliException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
        client.call(AdminOperation.TOKEN_SESSION_CLOSE, session);
        return exitCode;
    }

    /** @param pin empty for no login; wiped */
    public static String open(AdminClient client, int slot, char[] pin) throws CliException {
        try (RequestBody body = new RequestBody()) {
            if (pin.length > 0) {
                body.secret("pin", pin);
                Arrays.fill(pin, '\0');
            }
            JsonNode opened = client.send(AdminOperation.TOKEN_SESSION_OPEN, body, slot);
            return opened.path("tokenSession").asText();
        }
    }
}
