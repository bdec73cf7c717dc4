package io.craton.hsm.ops.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.chaos.ChaosClients.Token;
import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import io.craton.hsm.ops.chaos.Step.Client;
import io.craton.hsm.ops.chaos.Step.Task;
import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.AdminProgram;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A light client of each interface at each node. Their steps show whether the nodes are available, and their calls on
 * keys are part of the history that must be linearizable. Not thread-safe.
 */
final class Probes implements AutoCloseable {
    private static final String APPLICATION = "probe";

    /** Covers a request that times out, and connections that TCP has backed off from. */
    private static final Duration RETURNING = Duration.ofSeconds(90);

    @FunctionalInterface
    private interface Cycle {
        void run() throws InterruptedException;
    }

    private final ChaosCluster cluster;
    private final Operators operators;
    private final NodeLogs logs;
    private final Duration pause;
    private final HttpClient anonymous;
    private final HttpClient officer;
    private final List<HttpClient> connections = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Probe> probes = new ArrayList<>();
    private final List<Pkcs11Probe> running = new ArrayList<>();
    private final Queue<Observation> observations = new ConcurrentLinkedQueue<>();
    private final Set<String> rejections = ConcurrentHashMap.newKeySet();
    private final AtomicLong keys = new AtomicLong();

    /** The key that each client has created last. */
    private final Map<KeyClient, String> latest = new ConcurrentHashMap<>();

    /** The revocation that each client has begun last. It may take effect although the run ends before its reply. */
    private final Map<KeyClient, Observation> revoking = new ConcurrentHashMap<>();

    Probes(ChaosCluster cluster) {
        this.cluster = cluster;
        this.operators = cluster.operators();
        this.logs = cluster.logs();
        this.pause = Probe.pause(cluster);
        this.anonymous = connect(null);
        this.officer = connect(operators.files("security-officer"));
    }

    /** Creates the token and the applications, and returns when every probe is served. */
    void start() {
        AdminProgram admin = operators.securityOfficer();
        Path pin = cluster.clients().pinFile();
        admin.doneWhenAvailable("token create --slot " + Token.PROBED.ordinal() + " --label " + Token.PROBED
                + " --so-pin-file " + pin + " --pin-file " + pin);
        HttpClient certified = onboard(admin, APPLICATION, "use,export,create,destroy,lifecycle");
        String apiToken =
                admin.done("application credential create " + APPLICATION).strip();
        AccessKey accessKey = AccessKey.of(admin.json("application credential create --access-key " + APPLICATION));
        List<CredentialProbe> credentials =
                cluster.all().stream().map(node -> credentialProbe(admin, node)).toList();
        credentials.forEach(probe -> repeat(probe::cycle));
        for (int node : cluster.all()) {
            Endpoint kms = kms(node);
            KeyClient.Aws aws = new KeyClient.Aws(kms, accessKey);
            probeKeys(node, Client.VAULT, new KeyClient.Vault(kms, apiToken));
            probeKeys(node, Client.AWS, aws);
            probeKeys(node, Client.KMIP, new KeyClient.Kmip(certified.sslContext(), kms.host()));
            repeat(() -> useAnotherKey(aws));
            running.add(cluster.clients().probe(Client.PKCS11, node));
        }
        awaitService();
    }

    private HttpClient onboard(AdminProgram admin, String name, String rights) {
        Path files = operators.home().resolve(name);
        admin.doneWhenAvailable("application onboard " + name + " --for kmip,native,vault,aws --token " + Token.PROBED
                + " --all-keys --allow " + rights + " --out " + files);
        return connect(files.resolve("client"));
    }

    private HttpClient connect(@Nullable Path files) {
        connections.add(operators.client(files));
        return connections.getLast();
    }

    Endpoint kms(int node) {
        return new Endpoint(anonymous, cluster.network().address(node), Operators.KMS_PORT);
    }

    Endpoint admin(int node) {
        return new Endpoint(officer, cluster.network().address(node), Operators.ADMIN_PORT);
    }

    private CredentialProbe credentialProbe(AdminProgram admin, int node) {
        String name = "guest" + node;
        Endpoint guest = new Endpoint(onboard(admin, name, "use"), kms(node).host(), Operators.KMS_PORT);
        JsonNode credentials = admin.json("application show " + name).findPath("credentials");
        String credential = credentials.required(0).required("text").asText();
        return new CredentialProbe(probe(node, Client.OPERATOR), admin(node), guest, name, credential, pause);
    }

    private Probe probe(int node, Client client) {
        probes.add(new Probe(node, client, this::failed));
        return probes.getLast();
    }

    private void failed(Probe probe, IOException failure) {
        logs.append(
                "probes.log",
                Instant.now() + " " + probe + ": " + failure.toString().strip());
        if (failure instanceof Probe.RejectedException) {
            rejections.add(probe + ": a valid credential was rejected: " + failure.getMessage());
        }
    }

    private void probeKeys(int node, Client kind, KeyClient client) {
        Probe probe = probe(node, kind);
        repeat(() -> {
            // Each attempt has a name of its own, because an earlier one may still create its key.
            List<String> names = new ArrayList<>();
            Step created = probe.step(Task.CREATE_KEY, () -> {
                names.add("key-" + keys.incrementAndGet());
                client.create(names.getLast());
            });
            String name = names.getLast();
            latest.put(client, name);
            note(created, Act.CREATE, name);
            note(probe.step(Task.FIRST_USE, () -> client.encrypt(name)), Act.SIGN, name);
            note(probe.step(Task.USE, () -> client.encrypt(name)), Act.SIGN, name);
            for (KeyClient.Write write : client.writes(name)) {
                probe.step(write.task(), write.attempt());
                Thread.sleep(pause);
            }
            long now = System.nanoTime();
            revoking.put(client, new Observation(now, now, Act.DESTROY, name, 0, Result.UNKNOWN));
            note(probe.step(Task.REVOKE_KEY, () -> client.revoke(name)), Act.DESTROY, name);
        });
    }

    /** Records the call, and pauses. */
    private void note(Step step, Act act, String name) throws InterruptedException {
        observations.add(new Observation(step.start(), step.end(), act, name, 0, Result.OK));
        Thread.sleep(pause);
    }

    /** Uses a key of any interface and node until it is revoked, which must take effect on this node too. */
    private void useAnotherKey(KeyClient.Aws aws) throws InterruptedException {
        Thread.sleep(pause);
        List<String> names = List.copyOf(latest.values());
        if (names.isEmpty()) {
            return;
        }
        String name = names.get(ThreadLocalRandom.current().nextInt(names.size()));
        try {
            for (Result result = Result.OK; result == Result.OK; Thread.sleep(pause)) {
                long start = System.nanoTime();
                result = aws.isUsable(name) ? Result.OK : Result.ABSENT;
                observations.add(new Observation(start, System.nanoTime(), Act.SIGN, name, 0, result));
            }
        } catch (IOException e) {
            // A use without a result says nothing about the key.
        }
    }

    private void repeat(Cycle cycle) {
        threads.add(Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    cycle.run();
                }
            } catch (InterruptedException e) {
                // closed
            }
        }));
    }

    /** Starts an application at each node that knows the others too. They run until {@link #endMovingClients}. */
    void startMovingClients() {
        cluster.all().forEach(node -> running.add(cluster.clients().probe(Client.MOVING_PKCS11, node)));
        awaitService();
    }

    void endMovingClients() {
        end(running.stream().filter(it -> it.client() == Client.MOVING_PKCS11).toList());
    }

    private void end(List<Pkcs11Probe> ending) {
        ending.forEach(probe -> probe.process().destroy());
        for (Pkcs11Probe probe : ending) {
            ChaosClients.awaitSuccess(probe.process(), RETURNING);
            observations.addAll(probe.observations());
        }
        running.removeAll(ending);
    }

    /** Waits until every probe has finished another step. */
    void awaitService() {
        long since = System.nanoTime();
        Map<Object, Supplier<List<Step>>> waiting = new LinkedHashMap<>();
        probes.forEach(probe -> waiting.put(probe, probe::steps));
        running.forEach(probe -> waiting.put(probe, probe::steps));
        while (!waiting.isEmpty()) {
            if (System.nanoTime() - since > RETURNING.toNanos()) {
                throw new AssertionError("see probes.log; these probes are not served: " + waiting.keySet());
            }
            ChaosCluster.sleep(Probe.RETRY_PAUSE.multipliedBy(3));
            waiting.values().removeIf(steps -> steps.get().getLast().start() > since);
        }
    }

    List<Step> steps() {
        return Stream.concat(probes.stream().map(Probe::steps), running.stream().map(Pkcs11Probe::steps))
                .flatMap(List::stream)
                .map(step -> step.withoutPause(pause))
                .toList();
    }

    /** The rejections of valid credentials since the last call. */
    Set<String> takeRejections() {
        Set<String> taken = new TreeSet<>(rejections);
        rejections.removeAll(taken);
        return taken;
    }

    /** Stops the probes and returns their calls on keys. */
    List<Observation> finish() {
        threads.forEach(Thread::interrupt);
        end(List.copyOf(running));
        List<Observation> all = new ArrayList<>(observations);
        all.addAll(revoking.values());
        return all;
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        running.forEach(probe -> probe.process().destroyForcibly());
        connections.forEach(HttpClient::shutdownNow);
    }
}
