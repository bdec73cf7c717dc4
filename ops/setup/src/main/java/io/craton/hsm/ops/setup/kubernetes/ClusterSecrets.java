package io.craton.hsm.ops.setup.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Home;
import io.craton.hsm.ops.setup.cluster.Lifetimes;
import io.craton.hsm.ops.setup.cluster.NewCluster;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.cluster.Operators;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.kubernetes.SecretStore.Secret;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the two Secrets of a release, and keeps their certificates complete ({@code docs/adr/0068}). Any number of
 * processes may do this at once, and each may end at any point.
 *
 * <p>{@code RELEASE-authority} has the keys of the CAs and of the first operators, and no node sees it. {@code
 * RELEASE-cluster} has what the nodes need. Creating it is the decision to create a cluster: its entry {@code founders}
 * names the empty volumes that may do so, and never changes.
 *
 * @param scratch a private directory in memory
 */
record ClusterSecrets(SecretStore store, String release, List<Node> nodes, Set<Generated> generated, Path scratch) {
    static final String CLUSTER_KEY = "cluster.key";
    static final String FOUNDERS = "founders";

    private static final String VERIFIER = "break-glass.verifier";
    private static final int MAX_CONFLICTS = 5;

    /**
     * Creates the Secrets if the cluster's Secret does not exist and all volumes are empty.
     *
     * @param volumes asks the pods; by name
     * @return the pods that have to answer first; empty if the Secret exists now
     * @throws SetupException if a volume has data, but the Secret is missing
     */
    List<String> found(Supplier<SortedMap<String, Volume>> volumes) {
        if (exist()) {
            return List.of();
        }
        List<String> silent = new ArrayList<>();
        List<String> used = new ArrayList<>();
        Map<String, String> founders = new TreeMap<>();
        volumes.get().forEach((pod, volume) -> {
            switch (volume) {
                case Volume.Empty(String id) -> founders.put(pod, id);
                case Volume.Used _ -> used.add(pod);
                case Volume.Unknown _ -> silent.add(pod);
            }
        });
        if (used.isEmpty()) {
            if (silent.isEmpty()) {
                create(founders);
            }
            return silent;
        }
        // Another process may have been faster.
        if (!exist()) {
            throw missing("there is data of a cluster in " + String.join(", ", used));
        }
        return List.of();
    }

    /** For maintenance, during which the pods do not answer. No volume becomes a founder. */
    void prepareRecovery() {
        if (!exist()) {
            if (generated.contains(Generated.KEY)) {
                throw missing("a recovery needs the old cluster key");
            }
            create(Map.of());
        }
    }

    private boolean exist() {
        return store.read(clusterName()).isPresent();
    }

    private SetupException missing(String reason) {
        return new SetupException("the Secret " + clusterName() + " is missing, but " + reason
                + "; restore the Secret, or see \"Recover\" in docs/install/kubernetes.md");
    }

    private void create(Map<String, String> founders) {
        Home home = newHome();
        NewCluster.onSeveralMachines(home, release, List.of(nodes.getFirst()));
        Path password = Operators.breakGlassFile(home);
        List<Path> files = new ArrayList<>(List.of(password, password.resolveSibling(VERIFIER)));
        for (Purpose purpose : purposes()) {
            Authority authority = home.authority(purpose, InstantSource.system());
            files.addAll(List.of(authority.certificateFile(), authority.revocationListFile(), authority.keyFile()));
        }
        store.create(
                authorityName(),
                files.stream()
                        .collect(Collectors.toMap(file -> file.getFileName().toString(), SafeFiles::read)));

        // These may be the CAs of another attempt.
        Secret authority = require(authorityName());
        Map<String, byte[]> entries = new TreeMap<>();
        entries.put(FOUNDERS, Bootstrap.founders(founders).getBytes(UTF_8));
        entries.put(VERIFIER, authority.require(VERIFIER));
        for (Purpose purpose : purposes()) {
            for (String name : List.of(purpose.stem() + ".pem", purpose.stem() + ".crl")) {
                entries.put(name, authority.require(name));
            }
        }
        if (generated.contains(Generated.KEY)) {
            entries.put(
                    CLUSTER_KEY,
                    SafeFiles.read(NodeFile.CLUSTER_KEY.in(
                            home.nodeDirectory(nodes.getFirst().name()))));
        }
        store.create(clusterName(), entries);
    }

    /** Issues the certificates that are missing or about to expire, and deletes those of former pods. The Secrets must have been created. */
    void certify() {
        for (int attempt = 0; attempt < MAX_CONFLICTS; attempt++) {
            if ((!generated.contains(Generated.NODES) || certifyNodes())
                    && (!generated.contains(Generated.OPERATORS) || certifyOperators())) {
                return;
            }
        }
        throw new SetupException("another program keeps changing the Secrets of " + release);
    }

    /** A node that was removed has a revoked key, so a later pod of the same name must not find it. */
    private boolean certifyNodes() {
        Secret secret = require(clusterName());
        boolean hasShrunk = secret.entries()
                .keySet()
                .removeIf(entry -> entry.matches(Pattern.quote(release) + "-\\d\\.(pem|key)")
                        && nodes.stream().noneMatch(node -> entry.startsWith(node.name() + ".")));
        List<Node> lacking =
                nodes.stream().filter(node -> !isCertified(secret, node)).toList();
        if (lacking.isEmpty()) {
            return !hasShrunk || store.replace(secret);
        }
        try (Cluster cluster = open(require(authorityName()), Purpose.NODES, secret)) {
            for (Node node : lacking) {
                KeyPair keys = Pem.newKeyPair();
                X509Certificate issued = cluster.authority(Purpose.NODES)
                        .issueNode(node.name(), node.certified(), keys.getPublic(), Lifetimes.NODE);
                secret.entries().put(node.name() + ".pem", Pem.of(issued));
                secret.entries().put(node.name() + ".key", Pem.of(keys.getPrivate()));
            }
        }
        return store.replace(secret);
    }

    private static boolean isCertified(Secret secret, Node node) {
        byte[] certificate = secret.entries().get(node.name() + ".pem");
        try {
            return certificate != null
                    && Pem.certificate(certificate).getSubjectAlternativeNames().stream()
                            .map(name -> name.get(1))
                            .collect(Collectors.toSet())
                            .equals(Set.copyOf(node.certified()));
        } catch (CertificateParsingException e) {
            throw new SetupException("cannot read the certificate of " + node.name(), e);
        }
    }

    /** Does nothing if the Secret, or the key of its CA, was taken offline. */
    private boolean certifyOperators() {
        Secret secret = store.read(authorityName()).orElse(null);
        if (secret == null || !secret.entries().containsKey(Purpose.OPERATORS.stem() + ".key")) {
            return true;
        }
        List<Subject> lacking = Operators.FIRST.stream()
                .filter(operator -> isDue(secret.entries().get(operator.name() + ".pem")))
                .toList();
        if (lacking.isEmpty()) {
            return true;
        }
        try (Cluster cluster = open(secret, Purpose.OPERATORS, require(clusterName()))) {
            Operators operators = new Operators(cluster);
            for (Subject operator : lacking) {
                secret.entries().put(operator.name() + ".pem", Pem.of(operators.issue(operator, Lifetimes.OPERATOR)));
                secret.entries().put(operator.name() + ".key", SafeFiles.read(operators.keyFile(operator.name())));
            }
        }
        return store.replace(secret);
    }

    /** Whether an operator's certificate is missing, or in the last quarter of its life. */
    private static boolean isDue(byte @Nullable [] certificate) {
        Instant soon = Instant.now().plus(Lifetimes.OPERATOR.dividedBy(4));
        return certificate == null
                || Pem.certificate(certificate).getNotAfter().toInstant().isBefore(soon);
    }

    /** Unpacks one CA, if it is the one that the nodes trust. */
    private Cluster open(Secret secret, Purpose purpose, Secret ofNodes) {
        String certificate = purpose.stem() + ".pem";
        if (!Arrays.equals(secret.require(certificate), ofNodes.require(certificate))) {
            throw new SetupException(
                    "the Secrets " + secret.name() + " and " + ofNodes.name() + " belong to different clusters");
        }
        Home home = newHome();
        Authority authority = home.authority(purpose, InstantSource.system());
        SafeFiles.directory(home.directory(purpose), FileAccess.PRIVATE);
        SafeFiles.write(authority.certificateFile(), secret.require(certificate), FileAccess.PRIVATE);
        SafeFiles.write(authority.keyFile(), secret.require(purpose.stem() + ".key"), FileAccess.PRIVATE);
        SafeFiles.write(home.nameFile(), release, FileAccess.PRIVATE);
        return Cluster.open(home);
    }

    private Home newHome() {
        SafeFiles.delete(scratch);
        SafeFiles.directory(scratch, FileAccess.PRIVATE);
        return new Home(scratch);
    }

    private Secret require(String name) {
        return store.read(name)
                .orElseThrow(() ->
                        new SetupException("the Secret " + name + " is needed to issue certificates; restore it"));
    }

    private List<Purpose> purposes() {
        return generated.stream().flatMap(part -> part.authority().stream()).toList();
    }

    private String clusterName() {
        return release + "-cluster";
    }

    private String authorityName() {
        return release + "-authority";
    }
}
