package io.craton.hsm.ops.route;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.backup.BackupStore;
import java.util.Base64;

/**
 * A part of a backup file.
 *
 * @param data base64
 * @param last whether the file ends here; otherwise, request the offset after this part
 */
public record FilePart(String data, boolean last) implements Route.NotCached {
    /** @param offset in bytes */
    public record From(Long offset) implements Route.OnRecord {
        private static final long MAX_OFFSET = 1L << 50;

        public RouteResult<Long> checked() {
            return offset >= 0 && offset <= MAX_OFFSET
                    ? RouteResult.of(offset)
                    : RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "The offset is out of range.");
        }
    }

    public static FilePart of(byte[] bytes) {
        return new FilePart(Base64.getEncoder().encodeToString(bytes), bytes.length < BackupStore.MAX_READ_BYTES);
    }
}
