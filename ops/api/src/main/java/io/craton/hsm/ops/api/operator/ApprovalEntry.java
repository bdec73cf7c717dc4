package io.craton.hsm.ops.api.operator;

import io.craton.hsm.ops.api.ApiEnum;
import io.craton.hsm.ops.api.HasMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An approval request as the API shows it.
 *
 * @param operator the requester
 * @param operation the ID of the operation
 * @param description what the change does, in words
 * @param request the request without its secrets
 * @param fields those of the request, in which a placeholder stands for each secret
 * @param needed the number of approvals required
 * @param until when the request expires
 * @param open whether it can be approved or denied
 * @param response of the executed operation, as JSON; only the node that executed it has this
 * @param failure why an approved change was not executed, as far as this node knows
 * @param words the state and the failure, for people
 */
public record ApprovalEntry(
        String approval,
        String operator,
        String operation,
        String description,
        String request,
        Map<String, Object> fields,
        int needed,
        List<Vote> approvedBy,
        Instant askedAt,
        Instant until,
        boolean open,
        State state,
        @Nullable String response,
        @Nullable String failure,
        String words)
        implements HasMessage {

    public enum State implements ApiEnum {
        PENDING,
        /** It has its approvals, but was not executed yet. */
        APPROVED,
        /** This node found that the approvals no longer apply. */
        OUTDATED,
        /** It is running, or its result is unknown. */
        STARTED,
        EXECUTED,
        DENIED,
        EXPIRED
    }

    public record Vote(String operator, Instant at) {}
}
