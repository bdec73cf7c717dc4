package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.SecretSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The PINs of tokens and the secrets of providers, from a directory or from prompts. The file cannot name the source of
 * a secret, or its author could choose the secret. Closing wipes them. Not thread-safe.
 */
final class Secrets implements AutoCloseable {
    private final @Nullable Path directory;
    private final Map<String, Pin> known = new HashMap<>();
    private final List<AdminClient.Attempt<Pin>> needed = new ArrayList<>();

    Secrets(@Nullable Path directory) {
        this.directory = directory;
    }

    /** Notes that a change will need this secret. */
    void need(AdminClient.Attempt<Pin> secret) {
        needed.add(secret);
    }

    /** Before the first change, so that a missing secret changes nothing. */
    void readNeeded() throws CliException {
        for (AdminClient.Attempt<Pin> secret : needed) {
            secret.make();
        }
    }

    /**
     * @param owner the name of its token or provider
     * @param suffix of its file
     * @param meaning for prompts and messages
     * @param isNew whether the operator chooses it now
     */
    Pin read(String owner, String suffix, String meaning, boolean isNew) throws CliException {
        String file = AdminCommand.encoded(owner) + suffix;
        Pin secret = known.get(file);
        if (secret == null) {
            String from = directory == null
                    ? null
                    : directory.toAbsolutePath().resolve(file).toString();
            String name = PlainText.of(meaning);
            String option = "--pin-directory with a file " + file;
            secret = new Pin(
                    isNew
                            ? SecretSource.readNew(from, "The new " + name, option)
                            : SecretSource.read(from, "The " + name, option));
            known.put(file, secret);
        }
        return secret;
    }

    @Override
    public void close() {
        known.values().forEach(Pin::close);
    }
}
