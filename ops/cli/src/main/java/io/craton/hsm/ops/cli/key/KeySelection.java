package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select one key of a token. */
final class KeySelection {
    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Name of the key, or NAME.vN for version N.")
    private @Nullable String label;

    @Option(names = "--secret", description = "NAME refers to a secret instead of a key.")
    private boolean isSecret;

    @Option(names = "--id", paramLabel = "HEX", description = "Select the key by its ID (CKA_ID) instead of NAME.")
    private @Nullable String id;

    @Option(
            names = "--handle",
            paramLabel = "HANDLE",
            description = "Select the key by its PKCS#11 handle instead of NAME.")
    private @Nullable String handle;

    /** Call before asking for a PIN. */
    void check() throws CliException {
        if (Stream.of(label, id, handle).filter(Objects::nonNull).count() != 1) {
            throw new CliException(ExitCode.USAGE, "specify exactly one of NAME, --id and --handle");
        }
        if (isSecret && label == null) {
            throw new CliException(ExitCode.USAGE, "--secret needs a NAME");
        }
        if (handle != null && !handle.matches("\\d{1,20}")) {
            throw new CliException(ExitCode.USAGE, "--handle must be a number");
        }
        if (id != null && !id.matches("(\\p{XDigit}{2})+")) {
            throw new CliException(ExitCode.USAGE, "--id must be an even number of hexadecimal digits");
        }
    }

    /** For a command that cannot be undone, where a forgotten {@code --secret} would cost the key. */
    void requireUnambiguous(SelectedKey found) throws CliException {
        if (label != null
                && !isSecret
                && SelectedKey.secret(found.client(), found.token(), label).isPresent()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "a key and a secret have this name. For the secret, add --secret." + " For the key, write --handle "
                            + found.handle() + " in place of the name.");
        }
    }

    /** The handle, if the command line gives it. */
    Optional<String> givenHandle() {
        return Optional.ofNullable(handle);
    }

    /** Whether NAME was the label of a version that is not current. */
    boolean namesVersion(KeyEntry found) {
        return label != null && !found.label().equals(found.name());
    }

    SelectedKey find(AdminClient client, TokenTarget token) throws CliException {
        return find(client, token, NameKind.KEY);
    }

    /**
     * Looks the key up. If several keys match, the failure lists them.
     *
     * @param usual what a name means without {@code --secret}
     */
    SelectedKey find(AdminClient client, TokenTarget token, NameKind usual) throws CliException {
        String selector = handle != null
                ? handle
                : (id != null
                                ? new KeySelector.WithId(Octets.ofHex(id))
                                : KeySelector.name(isSecret ? NameKind.SECRET : usual, Objects.requireNonNull(label)))
                        .text();
        SelectedKey key = SelectedKey.find(client, token, selector);
        return handle == null ? key : new SelectedKey(client, token, handle, key.found());
    }
}
