package io.craton.hsm.formats.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.formats.log.RecordLine;
import io.craton.hsm.formats.record.AuditRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * One use of a key that needed an approval.
 *
 * @param node with {@code sequence}, identifies the audit record
 * @param user the application, or the operator as {@code provider:name}
 * @param result {@code Success}, or why the call has failed after it had used up its approval
 * @param digest of the signed data; empty for other operations
 * @param approval the ID of the request
 * @param approvers separated by commas, each as {@code provider:name}
 * @param count more than 1 for equal items of a batch
 */
public record UseOnApproval(
        Instant time,
        String node,
        long sequence,
        String user,
        String operation,
        String result,
        String digest,
        String approval,
        String approvers,
        int count) {
    /** Empty unless the record has approvers. Its time and number are left for {@link #at}. */
    static Optional<UseOnApproval> of(AuditRecord record) {
        JsonNode details = record.details();
        String approvers = details.path("approvedBy").asText();
        return approvers.isEmpty()
                ? Optional.empty()
                : Optional.of(new UseOnApproval(
                        Instant.EPOCH,
                        record.node(),
                        0,
                        record.actorName(),
                        record.operation().equals("Finish") ? "Sign" : record.operation(),
                        record.result(),
                        details.path("digest").asText(),
                        details.path("approval").asText(),
                        approvers.replaceAll("^\\[|]$", ""),
                        record.count()));
    }

    UseOnApproval at(RecordLine line) {
        return new UseOnApproval(
                line.time(), node, line.sequence(), user, operation, result, digest, approval, approvers, count);
    }
}
