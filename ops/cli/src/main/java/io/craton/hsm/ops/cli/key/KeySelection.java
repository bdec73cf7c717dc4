package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select one key of a token. */
final class KeySelection {
    @Parameters(paramLabel = "LABEL", arity = "0..1", description = "Label of the key.")
    private @Nullable String label;

    @Option(names = "--id", paramLabel = "HEX", description = "Select the key by its ID (CKA_ID).")
    private @Nullable String id;

    @Option(names = "--handle", paramLabel = "N", description = "Select the key by the handle that 'key list' shows.")
    private @Nullable String handle;

    /** Call before asking for a PIN. */
    void check() throws CliException {
        if (Stream.of(label, id, handle).filter(Objects::nonNull).count() != 1) {
            throw new CliException(ExitCode.USAGE, "specify exactly one of LABEL, --id and --handle");
        }
        if (handle != null && !handle.matches("\\d{1,20}")) {
            throw new CliException(ExitCode.USAGE, "--handle must be a number");
        }
    }

    /** The handle, if the command line gives it. */
    Optional<String> givenHandle() {
        return Optional.ofNullable(handle);
    }

    JsonNode details(AdminClient client, String session) throws CliException {
        return client.call(AdminOperation.KEY_SHOW, session, handle(client, session));
    }

    String handle(AdminClient client, String session) throws CliException {
        if (handle != null) {
            return handle;
        }
        String field = label == null ? "id" : "label";
        String wanted = label == null ? Objects.requireNonNull(id).toLowerCase(Locale.ROOT) : label;
        JsonNode found = client.get(
                AdminOperation.KEY_LIST.pathWith(session) + "?limit=1000&search=" + AdminCommand.encoded(wanted));
        if (found.has("next") || found.path("truncated").asBoolean()) {
            throw new CliException(ExitCode.FAILED, "too many keys have a similar " + field + "; use --handle");
        }
        List<String> handles = ClusterText.stream(found.path("keys"))
                .filter(key -> key.path(field).asText().equals(wanted))
                .map(key -> key.path("key").asText())
                .toList();
        if (handles.size() == 1) {
            return handles.getFirst();
        }
        throw new CliException(
                ExitCode.FAILED,
                handles.isEmpty()
                        ? "no key has the " + field + " \"" + wanted + "\""
                        : "several keys have this " + field + "; use --handle with one of "
                                + String.join(", ", handles));
    }
}
