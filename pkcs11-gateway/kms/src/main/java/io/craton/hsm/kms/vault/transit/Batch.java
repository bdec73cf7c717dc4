package io.craton.hsm.kms.vault.transit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import io.craton.hsm.kms.vault.VaultErrors;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a request for its one input, or for each item of its {@code batch_input}. Each item is an operation of its
 * own for grants, limits and the audit log.
 *
 * @param failedStatus of a batch with a bad item, which differs between Vault's endpoints
 * @param failed adds the members that Vault has in the result of a bad item
 */
record Batch(int failedStatus, UnaryOperator<ObjectNode> failed) {
    /** Post-quantum signatures are up to a thousand times as long as their items. */
    static final int MAX_RESULT_CHARS = 4 << 20;

    /** Of a request and its signatures together. The rest of the limit is for names and escapes in the verification. */
    static final int MAX_SIGNED_CHARS = KmsRequest.MAX_REVERSING_BODY_BYTES / 10 * 9;

    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;

    Reply run(VaultCall call, Function<Parameters, ObjectNode> operation) {
        Parameters request = call.parameters();
        int partialStatus = partialStatus(request);
        Optional<List<Parameters>> items = request.objects("batch_input");
        if (items.isEmpty()) {
            request.ignore("reference");
            return Reply.of(operation.apply(request));
        }
        if (items.get().isEmpty()) {
            throw Refusal.malformed("The parameter \"batch_input\" is empty.");
        }
        for (String name : List.of("context", "associated_data")) {
            call.ignore(request, name, "In a batch, give it in each item.");
        }
        request.ignore("plaintext", "ciphertext", "input");
        List<String> references = items.get().stream()
                .map(item -> item.text("reference").orElse(""))
                .toList();
        Results results = new Results(call.request().body().length);
        for (int i = 0; i < references.size(); i++) {
            Parameters item = items.get().get(i);
            if (!results.add(item, operation)
                    .put("reference", references.get(i))
                    .has("error")) {
                call.warnOfUnknown(item);
            }
        }
        return results.reply(partialStatus);
    }

    /** Zero if the client has not chosen one. */
    private static int partialStatus(Parameters request) {
        int status = request.number("partial_failure_response_code", 0);
        if (status != 0
                && (status < OK || status > 599 || List.of(204, 205, 304).contains(status))) {
            throw Refusal.malformed(
                    "The parameter \"partial_failure_response_code\" must be an HTTP status that can have a body.");
        }
        return status;
    }

    /** The results so far. */
    private final class Results {
        private final ArrayNode all = Reply.object().arrayNode();
        private final int bodyBytes;
        private int succeeded;
        private long chars;

        /** A refusal that is not the fault of one item, such as a missing key. The remaining items get it without an attempt. */
        private @Nullable Refusal stop;

        Results(int bodyBytes) {
            this.bodyBytes = bodyBytes;
        }

        ObjectNode add(Parameters item, Function<Parameters, ObjectNode> operation) {
            ObjectNode result = stop == null ? attempt(item, operation) : failure(stop);
            all.add(result);
            return result;
        }

        private ObjectNode attempt(Parameters item, Function<Parameters, ObjectNode> operation) {
            try {
                KmsRequest.reserveResult(chars);
                ObjectNode result = operation.apply(item);
                succeeded++;
                chars += result.path("signature").asText().length()
                        + result.path("ciphertext").asText().length();
                if (chars > MAX_RESULT_CHARS || (result.has("signature") && bodyBytes + chars > MAX_SIGNED_CHARS)) {
                    stop = new Refusal(ProblemKind.TOO_LARGE, "The results are too long. Send smaller batches.");
                }
                return result;
            } catch (Refusal refusal) {
                boolean isBadItem =
                        VaultErrors.status(refusal) == BAD_REQUEST || refusal.kind() == ProblemKind.TOO_LARGE;
                if (!isBadItem || refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
                    stop = refusal;
                }
                return failure(refusal);
            }
        }

        private ObjectNode failure(Refusal refusal) {
            IndicatorMark.noteUnapprovedPart();
            RequestTrace.noteFailure(refusal);
            return failed.apply(Reply.object()).put("error", VaultErrors.message(refusal));
        }

        Reply reply(int partialStatus) {
            if (stop != null && succeeded == 0) {
                throw stop;
            }
            int status = stop == null ? failedStatus : VaultErrors.status(stop);
            if (succeeded == all.size()) {
                status = OK;
            } else if (succeeded > 0 && partialStatus != 0) {
                status = partialStatus;
            }
            return Reply.of(status, Reply.object().set("batch_results", all));
        }
    }
}
