package io.craton.hsm.ops.setup.join;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeCertificateRenewal;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.TokenRecord.Claim;
import io.craton.hsm.ops.setup.join.TokenRecord.State;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Creates, lists and revokes the join tokens on the machine that has the cluster's CAs. Thread-safe. */
public final class JoinTokens {
    public static final Duration MAX_LIFETIME = Duration.ofHours(24);

    /** More than the nodes that a cluster can have. */
    static final int MAX_OPEN = 16;

    /** Longer than the cluster lists an approval request, so that two requests never name the same new node. */
    private static final Duration RETENTION = Duration.ofDays(7);

    private final Installation installation;
    private final RunningCluster api;
    private final InstantSource clock;
    private final TokenStore store;

    public JoinTokens(Installation installation, RunningCluster api, InstantSource clock) {
        this.installation = installation;
        this.api = api;
        this.clock = clock;
        this.store = new TokenStore(installation);
    }

    /** Also checks what the join will need, so that the failure is reported where it can be corrected. */
    public JoinToken create(Duration lifetime) {
        try (Cluster cluster = Cluster.open(installation)) {
            Authority authority = cluster.authority(Purpose.NODES);
            authority.requireKey();
            if (Node.isLocal(cluster.model().self().host())) {
                throw new SetupException(
                        "this cluster was set up on the loopback address, so no other machine can join");
            }
            requireRunningCluster();
            Instant now = clock.instant();
            store.all().stream()
                    .filter(token -> token.expires().plus(RETENTION).isBefore(now))
                    .forEach(store::delete);
            if (store.all().stream().filter(token -> token.openAt(now)).count() >= MAX_OPEN) {
                throw new SetupException(MAX_OPEN + " join tokens are open; revoke one, or wait until it expires");
            }
            JoinToken token;
            do {
                token = JoinToken.generate(authority.trusted().getLast());
            } while (store.find(token.id()).isPresent());
            long expires = now.plus(lifetime).getEpochSecond();
            store.save(new TokenRecord(token.id(), Sha256.hex(token.secretBytes()), expires, State.UNUSED, null));
            return token;
        }
    }

    public List<TokenRecord> list() {
        try (Cluster _ = Cluster.open(installation)) {
            return store.all();
        }
    }

    /**
     * Revokes a token. If a machine has begun to join with it, this also revokes that machine's certificate.
     *
     * @return the machine, if it may have received the cluster key
     */
    public Optional<Claim> revoke(String id) {
        try (Cluster cluster = Cluster.open(installation)) {
            TokenRecord token = store.find(id)
                    .orElseThrow(() -> new SetupException(
                            "no join token has this ID; \"craton-hsm join-token list\" shows the IDs"));
            Claim claim = token.claim();
            if (token.state() != State.USED) {
                store.save(token.in(State.REVOKED));
            }
            if (claim == null) {
                return Optional.empty();
            }
            if (token.state() == State.USED || api.members().names().contains(claim.name())) {
                store.save(token.in(State.USED));
                throw new SetupException("the token has already been used to add " + claim.name()
                        + "; to remove the node, run \"craton-admin node remove " + claim.name() + "\"");
            }
            return withdrawCertificate(cluster, claim);
        }
    }

    private static Optional<Claim> withdrawCertificate(Cluster cluster, Claim claim) {
        Authority authority = cluster.authority(Purpose.NODES);
        if (authority.records().stream().noneMatch(each -> each.subject().name().equals(claim.name()))) {
            return Optional.empty();
        }
        new NodeCertificateRenewal(cluster).revokeAll(claim.name());
        return Optional.of(claim);
    }

    private void requireRunningCluster() {
        api.members();
    }
}
