package io.craton.hsm.kms.rpc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.rpc.v1.BatchItem;
import io.craton.hsm.kms.rpc.v1.BatchRequest;
import io.craton.hsm.kms.rpc.v1.BatchResponse;
import io.craton.hsm.kms.rpc.v1.BatchResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Carries out the items of a batch in order, each like a request of its own. A refused item does not stop the others. */
final class Batches {
    static final int MAX_ITEMS = 1_000;

    /** No item starts above it. With the longest result, a response stays below gRPC's usual limit of 4 MiB. */
    static final int MAX_RESULT_BYTES = 2 << 20;

    private final Map<Descriptor, RpcMethod.OnToken> methods;

    Batches(List<RpcMethod.OnToken> methods) {
        this.methods = methods.stream()
                .collect(Collectors.toUnmodifiableMap(it -> it.descriptor().getInputType(), it -> it));
    }

    /** No other method can return more than a request of the usual length could decrypt or verify. */
    static boolean isBatch(RpcMethod method) {
        return method.descriptor().getInputType().equals(BatchRequest.getDescriptor());
    }

    RpcMethod method() {
        return RpcMethod.of(BatchRequest.getDefaultInstance(), this::run);
    }

    private BatchResponse run(RpcCall call, BatchRequest batch) {
        if (batch.getItemsCount() > MAX_ITEMS) {
            throw new Refusal(ProblemKind.TOO_LARGE, "A batch must not have more than " + MAX_ITEMS + " items.");
        }
        if (!batch.getItemsList().stream().allMatch(it -> it.hasDecrypt() || it.hasVerify() || it.hasVerifyMac())) {
            KmsRequest.requireAtMost(KmsRequest.MAX_BODY_BYTES, call.bodyBytes());
        }
        BatchResponse.Builder response = BatchResponse.newBuilder();
        int bytes = 0;
        for (BatchItem item : batch.getItemsList()) {
            BatchResult result;
            try {
                checkRoom(call, bytes);
                result = run(call, batch.getToken(), item);
            } catch (Refusal refusal) {
                RequestTrace.noteFailure(refusal);
                result = BatchResult.newBuilder()
                        .setProblem(Problems.of(refusal))
                        .build();
            }
            bytes += result.getSerializedSize();
            response.addResults(result);
        }
        return response.build();
    }

    private static void checkRoom(RpcCall call, int bytes) {
        String skipped = ", so this item was not carried out. Send it in another batch.";
        if (bytes > MAX_RESULT_BYTES) {
            throw new Refusal(ProblemKind.TOO_LARGE, "The response is full" + skipped);
        }
        if (call.deadlineNanos() - System.nanoTime() <= 0) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "The deadline has passed" + skipped);
        }
        KmsRequest.reserveResult(bytes);
    }

    private BatchResult run(RpcCall call, String token, BatchItem item) {
        FieldDescriptor field = BatchItem.getDescriptor()
                .findFieldByNumber(item.getRequestCase().getNumber());
        if (field == null) {
            throw Refusal.malformed("The item has no request.");
        }
        Message request = (Message) item.getField(field);
        String named = Fields.text(request, "token");
        if (!named.isEmpty() && !named.equals(token)) {
            throw Refusal.malformed("All items must use the token of the batch.");
        }
        Message response =
                Objects.requireNonNull(methods.get(field.getMessageType())).call(call, request);
        return BatchResult.newBuilder()
                .setField(BatchResult.getDescriptor().findFieldByNumber(field.getNumber()), response)
                .build();
    }
}
