package io.craton.hsm.ops.cli.command;

import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the nodes' public keys in the format that {@code audit keys} prints. */
public final class NodeKeys {
    /** Enough for thousands of keys. */
    private static final int MAX_CHARS = 1024 * 1024;

    private NodeKeys() {}

    /** The keys that the cluster reports now; at least one. */
    public static List<NoteKey> ofCluster(AdminClient client) throws CliException {
        List<NoteKey> keys = client.call(AuditApi.STATUS).value().logs().stream()
                .flatMap(log -> NoteKey.parse(log.key()).stream())
                .toList();
        if (keys.isEmpty()) {
            throw new CliException(ExitCode.UNAVAILABLE, "the cluster has no audit tree yet");
        }
        return keys;
    }

    /** Returns at least one key. */
    public static List<NoteKey> read(Path file) throws IOException, CliException {
        List<NoteKey> keys = new ArrayList<>();
        for (String line : TextInput.read(file, MAX_CHARS).lines().toList()) {
            if (!line.isBlank()) {
                keys.add(NoteKey.parse(line.strip())
                        .orElseThrow(() ->
                                new CliException(ExitCode.USAGE, file + " contains a line that is not a public key")));
            }
        }
        if (keys.isEmpty()) {
            throw new CliException(ExitCode.USAGE, file + " contains no keys");
        }
        return keys;
    }
}
