package io.craton.hsm.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.session.ResidentSessions;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.KeyOperations.Result;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A new unattended token "demo" of a cluster in this process, and the resident sessions of each node. */
public final class UnattendedToken implements AutoCloseable {
    static final String EVERYTHING = "keys=all allow=use,export,create,destroy,lifecycle";

    final FakeCluster cluster;
    public final SlotId slot;

    /** What the resident sessions have sent, on any node. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    /** How many requests a node has sent while it had no lease, and so could not use its cache. */
    public final AtomicInteger requestsWithoutLease = new AtomicInteger();

    private final Map<String, ResidentSessions> sessions = new ConcurrentHashMap<>();

    public UnattendedToken(FakeCluster cluster) {
        this.cluster = cluster;
        cluster.consensus().lead("n1");
        slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        relabel("demo");
        try (Secret pin = cluster.service("n1").secrets().take(utf8(TestApplication.USER_PIN))) {
            Refusal.valueOf(manager()
                    .setUnattended(slot, new TokenManager.UserPinProof(request(), serial(), pin), true, deadline()));
        }
    }

    public ResidentSessions sessions(String node) {
        return sessions.computeIfAbsent(node, _ -> new ResidentSessions(recording(node), 16));
    }

    public boolean isLeased(String node) {
        return cluster.service(node).hasSameToken(slot, Long.MAX_VALUE);
    }

    private HsmService recording(String node) {
        return new ForwardingHsm(cluster.service(node)) {
            @Override
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                requests.add(request.getClass().getSimpleName());
                if (!isLeased(node)) {
                    requestsWithoutLease.incrementAndGet();
                }
                return next.ask(call, request);
            }
        };
    }

    /** For one request of the application "owner", which has all rights. */
    public KeyService at(String node) {
        return at(node, "owner", EVERYTHING);
    }

    public KeyService at(String node, String application, String grant) {
        return new KeyService(
                recording(node),
                cluster.admin(node).time(),
                sessions(node).caller(peer(application), policy(grant), "demo", deadline()));
    }

    public static Peer.Named peer(String application) {
        return new Peer.Named(application, "test");
    }

    public AccessPolicy policy(String grant) {
        return new AccessPolicy(List.of(Grant.parse("slot=" + slot.value() + " " + grant)), Rates.UNLIMITED);
    }

    public Key generate(String name, String type, KeyPurpose... purposes) {
        return at("n1").generate(name, KeySpec.named(type), KeyProperties.DEFAULT.withPurposes(Set.of(purposes)));
    }

    Key importSecret(String name, KeyType type, byte[] value, KeyProperties properties) {
        try (SuppliedKey material =
                SuppliedKey.ofSecretKey(type, cluster.service("n1").secrets().take(value.clone()))) {
            return at("n1").importKey(name, material, properties);
        }
    }

    PublicKey publicKey(Key key, String algorithm) throws GeneralSecurityException {
        byte[] info = at("n1").publicKey(key, KeyOperations.CURRENT).info().toByteArray();
        return KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(info));
    }

    public void relabel(String label) {
        Refusal.valueOf(manager()
                .configure(
                        slot,
                        new TokenCommand.ConfigureToken(serial(), label, 0, TokenPolicy.Change.NONE, request()),
                        deadline()));
    }

    public TokenManager manager() {
        return cluster.admin("n1").tokenManager();
    }

    public String serial() {
        return Refusal.valueOf(cluster.admin("n1").token(slot, deadline()))
                .view()
                .serial();
    }

    public RequestId request() {
        return new RequestId(
                cluster.service("n1").admit(new Peer.Operator("anne")).application(), 1);
    }

    @Override
    public void close() {
        sessions.values().forEach(it -> it.closeIdle(Duration.ZERO));
    }

    public static void assertRefused(Runnable request, ProblemKind kind, String words) {
        assertThatThrownBy(request::run)
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.kind()).isEqualTo(kind));
    }

    static byte[] bytes(Result result) {
        return result.value().toByteArray();
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static long deadline() {
        return System.nanoTime() + Duration.ofMinutes(1).toNanos();
    }
}
