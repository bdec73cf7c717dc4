package io.craton.hsm.ops.api.backup;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.NotCached;
import java.util.Base64;

/**
 * A part of a backup file.
 *
 * @param data base64
 * @param last whether the file ends here; otherwise, request the offset after this part
 */
public record FilePart(String data, boolean last) implements NotCached {
    /** @param offset in bytes */
    public record From(Long offset) implements AuditedRequest {
        private static final long MAX_OFFSET = 1L << 50;

        public long checked() {
            if (offset < 0 || offset > MAX_OFFSET) {
                throw Refusal.malformed("The offset is out of range.");
            }
            return offset;
        }
    }

    /** @param maxBytes the length of every part but the last */
    public static FilePart of(byte[] bytes, int maxBytes) {
        return new FilePart(Base64.getEncoder().encodeToString(bytes), bytes.length < maxBytes);
    }
}
