package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.chaos.ChaosClients.Token;
import io.craton.hsm.ops.chaos.Endpoint.Reply;
import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.AdminProgram;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sixteen clients of the Vault, AWS and native APIs on all nodes, which compete for a right to sign three times. In each
 * round, the right is for another message, so that every signature belongs to one right. They repeat their
 * requests, which must not use up the right.
 */
final class ApprovedSigners implements AutoCloseable {
    private static final int CLIENTS = 16;
    private static final int USES = 3;
    private static final Token TOKEN = Token.APPROVED;
    private static final String KEY = "/kms/v1/tokens/" + TOKEN + "/keys/release";
    private static final String APPROVALS = "/api/v1/approvals";

    /** Under faults, the clients begin in groups, so that a right is still in use when a fault strikes. */
    private static final int GROUPS = 6;

    private static final Duration GROUP_INTERVAL = Duration.ofMillis(700);
    private static final Duration PERIOD = Duration.ofSeconds(20);

    /** Longer than any fault keeps all nodes from serving. */
    private static final Duration LONGEST_GAP = Duration.ofMinutes(4);

    private final ChaosCluster cluster;
    private final HttpClient anonymous;
    private final HttpClient approver;
    private final Repeater repeater;
    private final String apiToken;
    private final AccessKey accessKey;
    private final List<Long> signatures = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final Thread rounds = Thread.ofVirtual().unstarted(this::repeat);
    private int round;
    private volatile long finishedNanos = System.nanoTime();

    private ApprovedSigners(ChaosCluster cluster) {
        this.cluster = cluster;
        Operators operators = cluster.operators();
        AdminProgram officer = operators.securityOfficer();
        AdminProgram keys = operators.approver();
        Path pin = cluster.clients().pinFile();
        officer.doneWhenAvailable("token create --slot " + TOKEN.ordinal() + " --label " + TOKEN + " --so-pin-file "
                + pin + " --pin-file " + pin);
        keys.doneWhenAvailable("key generate --token " + TOKEN + " --type ec --label release");
        officer.doneWhenAvailable("application onboard release --for native,vault,aws --token " + TOKEN
                + " --key release --allow on-approval --out " + operators.home().resolve("release"));
        apiToken = officer.done("application credential create release").strip();
        accessKey = AccessKey.of(officer.json("application credential create --access-key release"));
        anonymous = operators.client(null);
        repeater = Repeater.of(cluster, anonymous);
        approver = operators.client(operators.files(Operators.APPROVER));
    }

    /** Checks that exactly three sign while there is no fault, and goes on in the background. */
    static ApprovedSigners start(ChaosCluster cluster) throws IOException, InterruptedException {
        ApprovedSigners signers = new ApprovedSigners(cluster);
        assertThat(signers.round(1)).as("signatures without a fault").isEqualTo(USES);
        signers.rounds.start();
        return signers;
    }

    private void repeat() {
        try {
            boolean hasFailed = false;
            while (true) {
                Thread.sleep(ChaosClients.Work.LIGHT);
                try {
                    if (hasFailed) {
                        denyOpenRequests();
                    }
                    signatures.add(round(GROUPS));
                    noteGap();
                    hasFailed = false;
                } catch (IOException e) {
                    hasFailed = true;
                    cluster.logs().append("probes.log", Instant.now() + " round " + round + " on approval: " + e);
                }
            }
        } catch (InterruptedException e) {
            // finished
        }
    }

    /** A round that fails can leave its request open for a day, and an application may have only a few. */
    private void denyOpenRequests() throws IOException, InterruptedException {
        Endpoint admin = admin(ThreadLocalRandom.current().nextInt(CLIENTS));
        for (JsonNode request : admin.get(APPROVALS).requireSuccess().json().required("approvals")) {
            if (request.required("open").asBoolean()) {
                decide(admin, request.required("approval").asText(), "deny");
            }
        }
    }

    private static void decide(Endpoint admin, String id, String decision) throws IOException, InterruptedException {
        admin.send(admin.request("POST", APPROVALS + "/" + id + "/" + decision, "{}"))
                .requireSuccess();
    }

    private void noteGap() {
        long now = System.nanoTime();
        Duration gap = Duration.ofNanos(now - finishedNanos);
        if (gap.compareTo(LONGEST_GAP) > 0) {
            violations.add("no round has finished for " + gap.toSeconds() + " s; see probes.log");
        }
        finishedNanos = now;
    }

    /** Returns how many clients have received a signature. */
    private long round(int groups) throws IOException, InterruptedException {
        long start = System.nanoTime();
        byte[] message = ("release " + ++round).getBytes(StandardCharsets.UTF_8);
        String terms = "{'uses': " + USES + ", 'periodSeconds': " + PERIOD.toSeconds()
                + ", 'reason': 'chaos', 'digests': ['" + Sha256.hex(message) + "']}";
        String id = bearing(kms(round), KEY + "/access-requests", terms)
                .requireSuccess()
                .json()
                .required("id")
                .asText();
        decide(admin(round + 1), id, "approve");
        List<Callable<List<Reply>>> clients = IntStream.range(0, CLIENTS)
                .<Callable<List<Reply>>>mapToObj(client -> () -> {
                    Thread.sleep(GROUP_INTERVAL.multipliedBy(
                            ThreadLocalRandom.current().nextInt(groups)));
                    return repeater.sendTwice(
                            client / 3, sign(client, Base64.getEncoder().encodeToString(message)));
                })
                .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<List<Reply>> answers =
                    threads.invokeAll(clients).stream().map(Future::resultNow).toList();
            ApprovedRound result = new ApprovedRound(round, answers, System.nanoTime() - start < PERIOD.toNanos());
            result.violation(USES).ifPresent(violations::add);
            return result.signers();
        }
    }

    private Endpoint kms(int turn) {
        return new Endpoint(
                anonymous, cluster.network().address(1 + turn % cluster.all().size()), Operators.KMS_PORT);
    }

    private Endpoint admin(int turn) {
        return new Endpoint(approver, kms(turn).host(), Operators.ADMIN_PORT);
    }

    private Endpoint.Reply bearing(Endpoint kms, String path, String json) throws IOException, InterruptedException {
        return kms.send(kms.request("POST", path, json).header("Authorization", "Bearer " + apiToken));
    }

    private Repeater.Request sign(int client, String message) {
        String id = UUID.randomUUID().toString();
        return switch (client % 3) {
            case 0 -> Repeater.bearing(apiToken, id, KEY + "/sign", "{'message': '" + message + "'}");
            case 1 -> Repeater.bearing(apiToken, id, "/v1/transit/sign/release", "{'input': '" + message + "'}");
            default ->
                Repeater.signed(
                        accessKey,
                        id,
                        "Sign",
                        "{'KeyId': 'release', 'SigningAlgorithm': 'ECDSA_SHA_256', 'Message': '" + message + "'}");
        };
    }

    /** Fails if a right has allowed too many signatures or has counted a repetition, or if the rounds have stopped. */
    void finish() {
        rounds.interrupt();
        noteGap();
        System.out.println("rights for three signatures, by signatures made: "
                + signatures.stream().collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting())));
        assertThat(violations).as("approved uses").isEmpty();
        assertThat(signatures).as("signatures for each right").contains((long) USES);
    }

    @Override
    public void close() {
        rounds.interrupt();
        anonymous.shutdownNow();
        approver.shutdownNow();
    }
}
