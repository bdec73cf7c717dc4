package io.craton.hsm.ops.setup.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterSecretsTest {
    private static final Volume EMPTY = new Volume.Empty("id");

    /** How often a first run calls the store. */
    private static final int CALLS = 10;

    @TempDir
    Path scratch;

    private final MemoryStore store = new MemoryStore();
    private List<String> hosts = List.of("hsm.hsm.svc");
    private Set<Generated> generated = EnumSet.allOf(Generated.class);

    @Test
    void aSecondInstallationChangesNothingEvenIfAllVolumesAreEmpty() throws Exception {
        install(3, EMPTY);
        assertThat(store.calls).isEqualTo(CALLS);
        Map<String, SecretStore.Secret> first = Map.copyOf(store.secrets);

        install(3, new Volume.Empty("new"));

        assertThat(store.secrets).isEqualTo(first);
        assertConsistent(3);
    }

    static IntStream calls() {
        return IntStream.range(0, CALLS);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void theNextRunFinishesOneThatCrashed(int call) throws Exception {
        store.before(call, () -> {
            throw new SetupException("crash");
        });
        assertThatThrownBy(() -> install(3, EMPTY)).hasMessage("crash");

        install(3, EMPTY);

        assertConsistent(3);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aRunThatIsOvertakenKeepsWhatTheOtherHasCreated(int call) throws Exception {
        Map<String, SecretStore.Secret> finished = new HashMap<>();
        store.before(call, () -> {
            install(3, EMPTY);
            finished.putAll(store.secrets);
        });

        install(3, EMPTY);

        assertThat(store.secrets).isEqualTo(finished);
        assertConsistent(3);
    }

    @Test
    void createsNothingUnlessEveryVolumeIsKnownToBeEmpty() {
        assertThat(secrets(3).found(() -> new TreeMap<>(Map.of("hsm-0", EMPTY, "hsm-1", new Volume.Unknown()))))
                .containsExactly("hsm-1");
        assertThatThrownBy(() ->
                        secrets(3).found(() -> new TreeMap<>(Map.of("hsm-0", EMPTY, "hsm-1", new Volume.Used()))))
                .hasMessageContaining("hsm-cluster is missing, but there is data of a cluster in hsm-1");
        assertThatThrownBy(secrets(3)::prepareRecovery).hasMessageContaining("needs the old cluster key");

        assertThat(store.secrets).isEmpty();
    }

    @Test
    void aRecoveryWithTheUsersOwnSecretsHasNoFoundersAndNoUnusedKeys() {
        generated = Set.of();

        secrets(3).prepareRecovery();
        secrets(3).certify();

        assertThat(entries("hsm-cluster"))
                .containsOnlyKeys("founders", "break-glass.verifier")
                .containsEntry("founders", new byte[0]);
        assertThat(entries("hsm-authority")).containsOnlyKeys("break-glass.password", "break-glass.verifier");
    }

    @Test
    void podsThatAreAddedAgainOrGetAnotherNameGetNewKeys() throws Exception {
        install(5, EMPTY);
        Map<String, byte[]> first = entries("hsm-cluster");
        install(3, EMPTY);
        assertConsistent(3);
        install(5, EMPTY);

        assertConsistent(5);
        assertThat(entries("hsm-cluster")).containsEntry("hsm-0.key", first.get("hsm-0.key"));
        assertThat(entries("hsm-cluster").get("hsm-4.key")).isNotEqualTo(first.get("hsm-4.key"));

        hosts = List.of("hsm.example.org");
        install(5, EMPTY);
        assertConsistent(5);
        assertThat(entries("hsm-cluster")).containsEntry("cluster.key", first.get("cluster.key"));
    }

    @Test
    void needsTheKeysOfTheCasOnlyForNewCertificates() {
        install(3, EMPTY);
        store.secrets.remove("hsm-authority");

        install(3, EMPTY);
        assertThatThrownBy(() -> install(5, EMPTY)).hasMessageContaining("hsm-authority is needed");
        assertThat(store.secrets).containsOnlyKeys("hsm-cluster");
    }

    @Test
    void anUpgradeReplacesOnlyTheOperatorCertificatesThatExpireSoon() throws Exception {
        install(3, EMPTY);
        Map<String, byte[]> first = Map.copyOf(entries("hsm-authority"));
        SecretStore.Secret aged = store.read("hsm-authority").orElseThrow();
        aged.entries()
                .put(
                        "security-officer.pem",
                        Files.readAllBytes(
                                TestAuthority.create(scratch, "short").certificate()));
        assertThat(store.replace(aged)).isTrue();

        install(3, EMPTY);

        assertConsistent(3);
        assertThat(entries("hsm-authority")).containsEntry("auditor.pem", first.get("auditor.pem"));
        assertThat(entries("hsm-authority").get("security-officer.key"))
                .isNotEqualTo(first.get("security-officer.key"));
    }

    @Test
    void refusesTheCasOfAnotherCluster() {
        install(3, EMPTY);
        SecretStore.Secret other = store.read("hsm-authority").orElseThrow();
        store.secrets.clear();
        install(3, EMPTY);
        store.secrets.put(other.name(), other);

        assertThatThrownBy(() -> install(5, EMPTY)).hasMessageContaining("different clusters");
    }

    private void assertConsistent(int replicas) throws GeneralSecurityException {
        Map<String, byte[]> cluster = entries("hsm-cluster");
        assertThat(cluster.keySet())
                .filteredOn(name -> name.endsWith(".key"))
                .hasSize(replicas + 1)
                .contains("cluster.key");
        assertThat(cluster)
                .containsEntry("break-glass.verifier", entries("hsm-authority").get("break-glass.verifier"));
        assertThat(new String(cluster.get("founders"), UTF_8)).isEqualTo("hsm-0 id\n");
        for (int pod = 0; pod < replicas; pod++) {
            X509Certificate issued = certificate("hsm-cluster", "hsm-" + pod);
            issued.verify(certificate("hsm-cluster", "ca").getPublicKey());
            assertThat(issued.getSubjectAlternativeNames().toString()).contains(hosts);
        }
        certificate("hsm-authority", "security-officer")
                .verify(certificate("hsm-cluster", "operators").getPublicKey());
    }

    private X509Certificate certificate(String secret, String name) {
        return Pem.certificate(store.read(secret).orElseThrow().require(name + ".pem"));
    }

    private Map<String, byte[]> entries(String secret) {
        return store.read(secret).orElseThrow().entries();
    }

    private void install(int replicas, Volume volume) {
        ClusterSecrets secrets = secrets(replicas);
        assertThat(secrets.found(() -> new TreeMap<>(Map.of("hsm-0", volume)))).isEmpty();
        secrets.certify();
    }

    private ClusterSecrets secrets(int replicas) {
        List<Node> nodes = IntStream.range(0, replicas)
                .mapToObj(pod -> new Node("hsm-" + pod, "hsm-" + pod + ".hsm-nodes", Ports.STANDARD, hosts))
                .toList();
        return new ClusterSecrets(
                store,
                "hsm",
                nodes,
                generated,
                scratch.resolve(UUID.randomUUID().toString()));
    }

    private static final class MemoryStore implements SecretStore {
        final Map<String, Secret> secrets = new HashMap<>();
        final Map<Integer, Runnable> interruptions = new HashMap<>();
        int calls;

        void before(int call, Runnable interruption) {
            interruptions.put(call, interruption);
        }

        private void count() {
            interruptions.getOrDefault(calls++, () -> {}).run();
        }

        @Override
        public Optional<Secret> read(String name) {
            count();
            return Optional.ofNullable(secrets.get(name))
                    .map(it -> new Secret(name, it.version(), new TreeMap<>(it.entries())));
        }

        @Override
        public void create(String name, Map<String, byte[]> entries) {
            count();
            secrets.putIfAbsent(name, new Secret(name, "v", new TreeMap<>(entries)));
        }

        @Override
        public boolean replace(Secret secret) {
            count();
            if (!Objects.requireNonNull(secrets.get(secret.name())).version().equals(secret.version())) {
                return false;
            }
            secrets.put(secret.name(), new Secret(secret.name(), secret.version() + "+", secret.entries()));
            return true;
        }
    }
}
