package io.craton.hsm.ops.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.chaos.Endpoint.Reply;
import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.AdminProgram;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One client of the AWS, Vault and native APIs that makes changes through a {@link Repeater}. No two of its requests
 * make the same kind of change to one key, so whatever exists at the end belongs to exactly one request.
 */
final class RepeatingClient implements AutoCloseable {
    private static final String TOKEN = "repeated";
    private static final String KEYS = "/kms/v1/tokens/" + TOKEN + "/keys";

    /** The next free one in the group at whose leader the faults are aimed. */
    private static final int SLOT = 6;

    /** What a request has left, among all keys and secrets at the end of the run. */
    @FunctionalInterface
    private interface Remains {
        List<String> in(List<JsonNode> keys);
    }

    private record Sent(String name, List<String> results, List<String> refusals, Remains remains) {}

    private final HttpClient http;
    private final Repeater repeater;
    private final String apiToken;
    private final AccessKey accessKey;
    private final Duration pause;
    private final List<Sent> sent = new ArrayList<>();
    private final FutureTask<Boolean> cycles = new FutureTask<>(this::repeat);
    private volatile boolean isEnding;

    private RepeatingClient(ChaosCluster cluster) {
        Operators operators = cluster.operators();
        AdminProgram officer = operators.securityOfficer();
        Path pin = cluster.clients().pinFile();
        officer.doneWhenAvailable(
                "token create --slot " + SLOT + " --label " + TOKEN + " --so-pin-file " + pin + " --pin-file " + pin);
        officer.doneWhenAvailable("application onboard repeater --for native,vault,aws --token " + TOKEN
                + " --all-keys --allow use,export,create,destroy,lifecycle --out "
                + operators.home().resolve("repeater"));
        apiToken = officer.done("application credential create repeater").strip();
        accessKey = AccessKey.of(officer.json("application credential create --access-key repeater"));
        http = operators.client(null);
        repeater = Repeater.of(cluster, http);
        pause = Probe.pause(cluster);
    }

    /** Makes a change every few seconds, in the background. */
    static RepeatingClient start(ChaosCluster cluster) {
        RepeatingClient client = new RepeatingClient(cluster);
        Thread.ofVirtual().start(client.cycles);
        return client;
    }

    private boolean repeat() throws IOException, InterruptedException {
        for (int cycle = 1; cycle == 1 || !isEnding; cycle++) {
            changeAwsKey("aws-" + cycle);
            changeTransitKey("transit-" + cycle);
            writeSecret("secret-" + cycle);
        }
        return true;
    }

    /** The node chooses the key's ID, so the key is recognised by a tag. */
    private void changeAwsKey(String mark) throws IOException, InterruptedException {
        String tags = "{'Tags': [{'TagKey': 'request', 'TagValue': '" + mark + "'}]}";
        List<String> ids = change(
                "AWS CreateKey of " + mark,
                Repeater.signed(accessKey, newId(), "CreateKey", tags),
                answer -> answer.requiredAt("/KeyMetadata/KeyId").asText(),
                keys -> keys.stream()
                        .filter(key ->
                                key.path("tags").findValuesAsText("value").contains(mark))
                        .map(key -> key.required("name").asText())
                        .toList());
        if (!ids.isEmpty()) {
            // The answer names no version.
            change(
                    "AWS RotateKeyOnDemand of " + mark,
                    Repeater.signed(accessKey, newId(), "RotateKeyOnDemand", "{'KeyId': '" + ids.getFirst() + "'}"),
                    _ -> "2",
                    versionsAfter(1, ids.getFirst()));
        }
    }

    private void changeTransitKey(String name) throws IOException, InterruptedException {
        List<String> uids = change(
                "native CreateKey of " + name,
                Repeater.bearing(apiToken, newId(), KEYS, "{'name': '" + name + "', 'type': 'aes-256'}"),
                answer -> answer.required("uid").asText(),
                keys -> named(name, keys).map(key -> key.required("uid").asText()).stream()
                        .toList());
        if (!uids.isEmpty()) {
            change(
                    "Vault rotation of " + name,
                    Repeater.bearing(apiToken, newId(), "/v1/transit/keys/" + name + "/rotate", "{}"),
                    answer -> answer.requiredAt("/data/latest_version").asText(),
                    versionsAfter(1, name));
        }
    }

    private void writeSecret(String name) throws IOException, InterruptedException {
        change(
                "Vault write of " + name,
                Repeater.bearing(apiToken, newId(), "/v1/secret/data/" + name, "{'data': {'a': 'b'}}"),
                answer -> answer.requiredAt("/data/version").asText(),
                versionsAfter(0, name));
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }

    /** Returns the results of the successful answers, after a pause. */
    private List<String> change(
            String name, Repeater.Request request, Function<JsonNode, String> result, Remains remains)
            throws IOException, InterruptedException {
        List<String> results = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        for (Reply reply : repeater.sendTwice(sent.size(), request)) {
            if (reply.isSuccess()) {
                results.add(result.apply(reply.json()));
            } else {
                refusals.add(reply.toString());
            }
        }
        sent.add(new Sent(name, results, refusals, remains));
        Thread.sleep(isEnding ? Duration.ZERO : pause);
        return results;
    }

    private static Optional<JsonNode> named(String name, List<JsonNode> keys) {
        return keys.stream()
                .filter(key -> key.required("name").asText().equals(name))
                .findFirst();
    }

    private static Remains versionsAfter(int before, String name) {
        return keys -> IntStream.rangeClosed(
                        before + 1,
                        named(name, keys)
                                .map(key -> key.required("currentVersion").asInt())
                                .orElse(0))
                .mapToObj(String::valueOf)
                .toList();
    }

    /** Ends the current cycle, and returns the violations. The cluster must be serving. */
    List<String> finish() {
        isEnding = true;
        try {
            cycles.get();
            return violations(listKeys());
        } catch (ExecutionException | IOException e) {
            throw new AssertionError("the repeating client has failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private List<String> violations(List<JsonNode> keys) {
        long repeated = sent.stream().filter(it -> it.results().size() > 1).count();
        List<String> violations = new ArrayList<>();
        sent.forEach(it -> new RepeatedChange(
                        it.name(), it.results(), it.refusals(), it.remains().in(keys))
                .violation()
                .ifPresent(violations::add));
        System.out.printf(
                "%d changes with an ID, %d of them answered twice, %d never; violations: %s%n",
                sent.size(),
                repeated,
                sent.stream()
                        .filter(it -> it.results().isEmpty() && it.refusals().isEmpty())
                        .count(),
                violations);
        if (repeated == 0 && violations.isEmpty()) {
            throw new AssertionError("no repetition was answered");
        }
        return violations;
    }

    private List<JsonNode> listKeys() throws IOException, InterruptedException {
        List<JsonNode> keys = new ArrayList<>();
        String page = "";
        do {
            String path =
                    page.isEmpty() ? KEYS : KEYS + "?pageToken=" + URLEncoder.encode(page, StandardCharsets.UTF_8);
            JsonNode answer = repeater.send(
                            0, kms -> kms.request("GET", path, "").header("Authorization", "Bearer " + apiToken))
                    .orElseThrow(() -> new IOException("no node lists the keys"))
                    .requireSuccess()
                    .json();
            answer.path("keys").forEach(keys::add);
            page = answer.path("nextPageToken").asText();
        } while (!page.isEmpty());
        return keys;
    }

    @Override
    public void close() {
        cycles.cancel(true);
        http.shutdownNow();
    }
}
