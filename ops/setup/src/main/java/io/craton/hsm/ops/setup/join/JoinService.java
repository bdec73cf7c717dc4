package io.craton.hsm.ops.setup.join;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.typesafe.config.ConfigException;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.JoinReply.Refused;
import io.craton.hsm.ops.setup.join.JoinReply.Wait;
import io.craton.hsm.ops.setup.join.RunningCluster.Approval;
import io.craton.hsm.ops.setup.join.RunningCluster.Members;
import io.craton.hsm.ops.setup.join.TokenRecord.Claim;
import io.craton.hsm.ops.setup.join.TokenRecord.State;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides on the requests of joining machines, one at a time under the lock of the {@link Cluster}. A token's new state
 * is on disk before anything is done that depends on it, so a crash never lets a second machine use it. Thread-safe.
 */
final class JoinService {
    /** How long a claimed token stays valid for its machine: as long as a request can wait for approval. */
    static final Duration TIME_TO_FINISH = Duration.ofHours(24);

    /** The limit of {@code cluster.nodes}. */
    static final int MAX_NODES = 7;

    /** Far more than a full key ring. */
    private static final int MAX_KEY_BYTES = 64 * 1024;

    private static final Refused INVALID = new Refused("the join token is not valid for this cluster");
    private static final Refused START_AGAIN = new Refused("this machine began to join with a token that was revoked or"
            + " is no longer known; to start again, see \"If a join fails\" in docs/install/cluster-setup.md");
    private static final String NEW_TOKEN = "; create a new one with \"craton-hsm join-token create\"";

    private final Installation installation;
    private final RunningCluster api;
    private final InstantSource clock;
    private final Consumer<String> log;
    private final TokenStore store;

    /** The last line about each token, because machines repeat their requests. */
    private final Map<String, String> logged = new ConcurrentHashMap<>();

    JoinService(Installation installation, RunningCluster api, InstantSource clock, Consumer<String> log) {
        this.installation = installation;
        this.api = api;
        this.clock = clock;
        this.log = log;
        this.store = new TokenStore(installation);
    }

    JoinReply handle(JoinRequest request, InetAddress source) {
        JoinToken token = request.token();
        // Checked without the lock, so that strangers cannot delay anyone.
        if (store.find(token.id())
                .filter(known -> Sha256.matches(token.secretBytes(), known.secretDigest()))
                .isEmpty()) {
            return INVALID;
        }
        JoinReply reply;
        try (Cluster cluster = Cluster.open(installation)) {
            reply = store.find(token.id())
                    .map(known -> decide(cluster, known, request))
                    .orElse(INVALID);
        } catch (SetupException e) {
            reply = new Wait(String.valueOf(e.getMessage()));
        }
        String line = token + " from " + source.getHostAddress() + ": " + describe(reply);
        if (!line.equals(logged.put(token.id(), line))) {
            log.accept(line);
        }
        return reply;
    }

    private static String describe(JoinReply reply) {
        return switch (reply) {
            case JoinReply.Files _ -> "sent a certificate and the cluster key";
            case JoinReply.Added _ -> "added the node";
            case Wait(String reason) -> "waiting: " + reason;
            case Refused(String reason) -> "refused: " + reason;
        };
    }

    private JoinReply decide(Cluster cluster, TokenRecord token, JoinRequest request) {
        Claim claim = token.claim();
        boolean adding = request.step() == JoinRequest.Step.ADD;
        if (token.state() == State.REVOKED) {
            return new Refused("the join token was revoked" + NEW_TOKEN);
        }
        if (claim != null
                && (!Sha256.matches(request.key().getEncoded(), claim.keyDigest())
                        || (!adding && token.state() != State.CLAIMED))) {
            return new Refused("the join token has already been used" + NEW_TOKEN);
        }
        if (token.state() == State.USED) {
            return new JoinReply.Added();
        }
        if (!token.openAt(clock.instant())) {
            return new Refused("the join token expired at " + token.expires() + NEW_TOKEN);
        }
        if (claim != null) {
            return proceed(cluster, token, claim, request);
        }
        Optional<TokenRecord> earlier = earlierAttempt(cluster, request);
        if (earlier.isPresent()) {
            return takeOver(cluster, token, earlier.get(), request);
        }
        return adding ? START_AGAIN : claim(cluster, token, request);
    }

    private JoinReply proceed(Cluster cluster, TokenRecord token, Claim claim, JoinRequest request) {
        return request.step() == JoinRequest.Step.ADD ? add(token, claim) : sendFiles(cluster, token, claim, request);
    }

    /** The token with which the same machine got a certificate that is still in force, unless its node was removed. */
    private Optional<TokenRecord> earlierAttempt(Cluster cluster, JoinRequest request) {
        return store.all().stream()
                .filter(token -> token.state() != State.REVOKED
                        && token.claim() instanceof Claim claim
                        && Sha256.matches(request.key().getEncoded(), claim.keyDigest())
                        && isCertified(cluster, claim.name())
                        && (token.state() != State.USED || api.members().names().contains(claim.name())))
                .findFirst();
    }

    private static boolean isCertified(Cluster cluster, String name) {
        return cluster.authority(Purpose.NODES).records().stream()
                .anyMatch(each -> each.subject().name().equals(name) && each.revoked() == null);
    }

    /** A new token continues where an expired or lost one has stopped, and replaces it. */
    private JoinReply takeOver(Cluster cluster, TokenRecord token, TokenRecord earlier, JoinRequest request) {
        Claim claim = Objects.requireNonNull(earlier.claim());
        TokenRecord claimed = store.save(token.claimed(claim, clock.instant().plus(TIME_TO_FINISH)));
        store.delete(earlier);
        log.accept(request.token() + " replaces the token " + earlier.id() + " for " + claim.name());
        return proceed(cluster, claimed, claim, request);
    }

    /** A refusal leaves the token unused. */
    private JoinReply claim(Cluster cluster, TokenRecord token, JoinRequest request) {
        Members members = api.members();
        KnownNodes known = new KnownNodes(cluster, members.names(), store.all(), clock.instant());
        String name = request.name().isEmpty() ? known.freeName() : request.name();
        Optional<String> refusal = objection(name, request, members).or(() -> known.conflict(name, request.host()));
        if (refusal.isPresent()) {
            return new Refused(refusal.get());
        }
        Claim claim = new Claim(name, request.host(), Sha256.hex(request.key().getEncoded()));
        TokenRecord claimed = store.save(token.claimed(claim, clock.instant().plus(TIME_TO_FINISH)));
        log.accept(request.token() + " is claimed for " + name + " at " + claim.host());
        return sendFiles(cluster, claimed, claim, request);
    }

    private static Optional<String> objection(String name, JoinRequest request, Members members) {
        String host = request.host();
        if (!Node.isName(name) || !Node.isHost(host) || isAmbiguous(name) || isAmbiguous(host)) {
            return Optional.of("the node's name or host is malformed");
        }
        if (Node.isLocal(name) || Node.isLocal(host)) {
            return Optional.of("a node that joins needs an address that other machines can reach");
        }
        if (request.level() < members.level()) {
            return Optional.of("this version of Craton HSM supports level " + request.level()
                    + ", but the cluster has level " + members.level() + "; install the cluster's version");
        }
        return members.names().size() >= MAX_NODES
                ? Optional.of("the cluster already has " + MAX_NODES + " nodes, which is the maximum")
                : Optional.empty();
    }

    /** Whether it could be another spelling of an address, like 192.0.2.011 or 3221225995. */
    private static boolean isAmbiguous(String text) {
        String octet = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
        return text.matches("[\\d.]+") && !text.matches(octet + "(\\." + octet + "){3}");
    }

    private JoinReply sendFiles(Cluster cluster, TokenRecord token, Claim claim, JoinRequest request) {
        if (!request.host().equals(claim.host())
                || !(request.name().isEmpty() || request.name().equals(claim.name()))) {
            return new Refused("this machine began to join as " + claim.name() + " at " + claim.host()
                    + "; repeat the command with the same options");
        }
        Members members = api.members();
        if (members.names().contains(claim.name())) {
            store.save(token.in(State.USED));
            return new Refused("the join token has already been used" + NEW_TOKEN);
        }
        return whenApproved(token, claim, () -> {
            if (api.isReplacingKey()) {
                return new Wait("the cluster key is being replaced; see \"craton-admin cluster key status\"");
            }
            byte[] key = clusterKey(installation);
            Map<NodeFile, byte[]> files = certify(cluster, claim, members, request);
            files.put(NodeFile.CLUSTER_KEY, key);
            return new JoinReply.Files(files);
        });
    }

    /** A repeated request gets the same certificate. */
    private Map<NodeFile, byte[]> certify(Cluster cluster, Claim claim, Members members, JoinRequest request) {
        if (!installation.nodes().contains(claim.name())) {
            List<Member> present = new KnownNodes(cluster, members.names(), List.of(), clock.instant()).members();
            List<Member> all = Stream.concat(
                            present.stream(), Stream.of(claim.node().member()))
                    .toList();
            return cluster.admit(claim.node(), all, request.key());
        }
        if (!cluster.certificateOf(claim.name()).getPublicKey().equals(request.key())) {
            throw new SetupException("another node " + claim.name() + " was created; revoke this token");
        }
        Map<NodeFile, byte[]> files = new EnumMap<>(NodeFile.class);
        Path directory = installation.nodeDirectory(claim.name());
        Stream.of(NodeFile.values())
                .filter(file -> !file.isSecret())
                .forEach(file -> files.put(file, SafeFiles.read(file.in(directory))));
        return files;
    }

    private JoinReply add(TokenRecord token, Claim claim) {
        if (!installation.nodes().contains(claim.name())) {
            return new Refused("no certificate was issued to " + claim.name());
        }
        TokenRecord adding = token.state() == State.ADDING ? token : store.save(token.in(State.ADDING));
        Members members = api.members();
        if (members.names().contains(claim.name())) {
            return finish(adding);
        }
        if (!members.changing().isEmpty()) {
            return new Wait("the cluster is still adding or removing " + String.join(", ", members.changing()));
        }
        return whenApproved(adding, claim, () -> {
            api.add(claim.node());
            return finish(adding);
        });
    }

    private JoinReply finish(TokenRecord token) {
        store.save(token.in(State.USED));
        return new JoinReply.Added();
    }

    private JoinReply whenApproved(TokenRecord token, Claim claim, Supplier<JoinReply> step) {
        return switch (api.approval(claim.node())) {
            case Approval.Granted() -> step.get();
            case Approval.Pending(String request) ->
                new Wait("adding " + claim.name() + " needs approval: \"craton-admin approval approve " + request
                        + "\"");
            case Approval.Denied(String request) -> {
                store.save(token.in(State.REVOKED));
                yield new Refused("the request " + request + " to add " + claim.name() + " was denied or has expired");
            }
        };
    }

    /** The key ring as it is now. The node owns its directory, and must not redirect this to the key of a CA. */
    static byte[] clusterKey(Installation installation) {
        try {
            Path file = installation.conf().orElseThrow().path("cluster.key-file", installation.configuration());
            if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
                throw new SetupException("the cluster key " + file + " is missing, or is not a regular file");
            }
            try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
                return in.readNBytes(MAX_KEY_BYTES);
            }
        } catch (ConfigException.NotResolved e) {
            throw new SetupException(
                    "cluster.key-file uses a variable that is not set; give craton-hsm-join.service the same"
                            + " credential as craton-hsm.service",
                    e);
        } catch (IOException e) {
            throw new SetupException("cannot read the cluster key: " + e, e);
        }
    }

    static void requireClusterKey(Installation installation) {
        Arrays.fill(clusterKey(installation), (byte) 0);
    }
}
