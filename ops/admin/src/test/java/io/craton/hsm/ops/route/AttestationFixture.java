package io.craton.hsm.ops.route;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.audit.AuditTreeUpdater;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.core.audit.NoteSigner;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.ops.attest.AgreedAttestation;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The real attestation service on an in-memory journal, with an audit log that has one signed checkpoint. */
public final class AttestationFixture implements AutoCloseable {
    public final AtomicReference<Duration> clockOffset = new AtomicReference<>(Duration.ZERO);
    final ClusterKey clusterKey = ClusterKey.of(new byte[ClusterKey.BYTES]);
    final AgreedCluster cluster;
    public final AttestationService service;

    private final CryptoModule crypto = CryptoModule.open(new CryptoSettings(Optional.empty()));

    public AttestationFixture(Path directory) throws UnavailableException {
        cluster = new AgreedCluster(directory, List.of(AgreedAttestation.KIND, AuditTreeUpdater.KIND));
        AgreedStates states = cluster.node("n1").states();
        service = new AttestationService(
                new AgreedAttestation(states),
                crypto,
                clusterKey,
                new AttestationService.Issuer(
                        "test", "n1", "1.2.3", () -> Instant.now().plus(clockOffset.get())));

        NoteSigner signer = NoteSigner.generate("test/n1", new SecureRandom());
        Octets hash = MerkleHash.ofNothing();
        Anchor.Signed anchor = new Anchor("n1", 1, 1, hash, hash, hash, Instant.EPOCH).sign(signer);
        List<AuditTreeEvent> events = List.of(
                new AuditTreeEvent.Joined("n1", signer.key()),
                new AuditTreeEvent.Anchored(anchor),
                new AuditTreeEvent.Proposed("test"),
                new AuditTreeEvent.Cosigned(1, new Checkpoint("test", 1, anchor.leaf()).cosign(signer, 1)));
        states.state(AuditTreeUpdater.KIND).change(Duration.ofMinutes(1), _ -> new AgreedState.Change<>(events, true));
    }

    /** Forgets both keys, and undoes what a test has changed. */
    public void reset() throws UnavailableException {
        clockOffset.set(Duration.ZERO);
        cluster.node("n1")
                .states()
                .state(AgreedAttestation.KIND)
                .renew(Duration.ofMinutes(1), _ -> List.of(new AttestationKeys.Replaced(AttestationKeys.BLANK)));
    }

    @Override
    public void close() {
        cluster.close();
        crypto.close();
    }
}
