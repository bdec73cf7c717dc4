package io.craton.hsm.ops.node;

import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.formats.file.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file that exists while a node does not record uses of keys. The next start records this, so that a report need not
 * search the whole log for the setting at the start of its period.
 */
final class KeyUsesMarker {
    private final Path file;
    private final boolean existed;

    KeyUsesMarker(Path dataDirectory) {
        this.file = dataDirectory.resolve("audit.without-key-uses");
        this.existed = Files.exists(file);
    }

    /** Details for the record of this start. */
    List<AuditAction.Detail> details() {
        return existed ? List.of(AuditAction.detail("key_uses_before", KeyUseAuditMode.LEFT_OUT)) : List.of();
    }

    /** Call after that record is on disk, and before the node serves applications. */
    void update(KeyUseAuditMode keyUses) throws IOException {
        if (keyUses.areRecorded()) {
            Files.deleteIfExists(file);
        } else if (!existed) {
            PrivateFile.replace(file, _ -> {});
        }
    }
}
