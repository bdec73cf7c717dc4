package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Endpoint.Reply;
import io.craton.hsm.ops.cluster.AccessKey;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Sends a request as the AWS SDKs and the documented HAProxy do: after a timeout, a broken connection or an unavailable
 * node, it goes to the next node with the same ID. Thread-safe.
 *
 * @param nodes the KMS listener whose turn it is
 */
record Repeater(IntFunction<Endpoint> nodes) {
    /** One for each attempt. The first ones are short, so that a slow node still works on a request that is repeated. */
    private static final List<Duration> TIMEOUTS =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(6), Endpoint.DEADLINE);

    /** A request with its ID, for any node. */
    @FunctionalInterface
    interface Request {
        HttpRequest.Builder to(Endpoint kms);
    }

    static Repeater of(ChaosCluster cluster, HttpClient http) {
        return new Repeater(turn -> {
            List<Integer> members = cluster.all();
            return new Endpoint(
                    http, cluster.network().address(members.get(turn % members.size())), Operators.KMS_PORT);
        });
    }

    /** For the native and Vault APIs. */
    static Request bearing(String apiToken, String id, String path, String json) {
        return kms -> kms.request("POST", path, json)
                .header("Authorization", "Bearer " + apiToken)
                .header("Idempotency-Key", id);
    }

    /** Each attempt is signed anew. */
    static Request signed(AccessKey key, String id, String action, String json) {
        Map<String, String> headers = Map.of(
                "content-type",
                "application/x-amz-json-1.1",
                "x-amz-target",
                "TrentService." + action,
                "amz-sdk-invocation-id",
                id);
        return kms -> key.post(kms.uri("/"), "kms", headers, json.replace('\'', '"'));
    }

    /**
     * Few faults strike between a commit and its answer, so a success also counts as lost once.
     *
     * @return the answer, followed by that of the repetition if it was a success; empty if no node has answered
     */
    List<Reply> sendTwice(int turn, Request request) throws InterruptedException {
        List<Reply> answers = new ArrayList<>();
        send(turn, request).ifPresent(answers::add);
        if (answers.stream().anyMatch(Reply::isSuccess)) {
            send(turn + 1, request).ifPresent(answers::add);
        }
        return answers;
    }

    /** Returns the first success or refusal, or empty if there is none in four attempts. */
    Optional<Reply> send(int turn, Request request) throws InterruptedException {
        for (int attempt = 0; attempt < TIMEOUTS.size(); attempt++) {
            Endpoint kms = nodes.apply(turn + attempt);
            try {
                Reply reply = kms.send(request.to(kms), TIMEOUTS.get(attempt));
                if (reply.status() < 500 && reply.status() != 429) {
                    return Optional.of(reply);
                }
            } catch (IOException e) {
                // The node may have carried out the request, or may still do so.
            }
            Thread.sleep(Probe.RETRY_PAUSE);
        }
        return Optional.empty();
    }
}
