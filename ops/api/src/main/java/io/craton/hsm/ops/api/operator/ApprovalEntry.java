package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.ApiEnum;
import io.craton.hsm.ops.api.HasMessage;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An approval request as the API shows it.
 *
 * @param operator the requester; {@code application:NAME} if an application has asked
 * @param operation the ID of the operation
 * @param description what the change does, in words
 * @param access present if the request is for the use of a key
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
        @Nullable KeyAccess access,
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
        /** The application has the right that it has asked for. Denying the request ends it. */
        ACTIVE,
        /** The right has no use left. */
        USED,
        DENIED,
        EXPIRED
    }

    /**
     * The temporary right that a request asks for, and where the request came from.
     *
     * @param key its name and token, for people
     * @param handle of the one version that may be used
     * @param mechanism absent for any signature, and any authenticated mode of encryption
     * @param digests of the data that may be signed; empty for any data
     * @param period how long the right lasts after the last approval, such as {@code 1h}
     * @param through the interface on which the request arrived
     * @param credential with which the application has asked; empty if an operator has asked
     * @param source the requester's address or local user
     * @param requesterText the reason that the requester gives, which nobody has checked
     */
    public record KeyAccess(
            String application,
            String key,
            String handle,
            List<String> operations,
            @Nullable String mechanism,
            List<String> digests,
            int uses,
            int used,
            String period,
            String through,
            String credential,
            String source,
            String requesterText) {
        /** What approvers are shown, by name and in order. */
        public Map<String, String> describe() {
            Map<String, String> facts = new LinkedHashMap<>();
            facts.put("application", application);
            facts.put("key", key + ", handle " + handle);
            facts.put("operations", String.join(", ", operations));
            facts.put("mechanism", Objects.requireNonNullElse(mechanism, "any signature or authenticated mode"));
            facts.put("digests", digests.isEmpty() ? "any data" : String.join(", ", digests));
            facts.put("uses", Integer.toString(uses));
            facts.put("period", period + " after the last approval");
            facts.put("interface", through);
            facts.put("credential", credential);
            facts.put("address", source);
            facts.put("requester's words (unchecked)", requesterText.isEmpty() ? "" : Wording.quote(requesterText));
            facts.values().removeIf(String::isEmpty);
            return facts;
        }
    }

    public record Vote(String operator, Instant at) {}
}
