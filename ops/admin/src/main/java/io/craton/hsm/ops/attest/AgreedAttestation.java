package io.craton.hsm.ops.attest;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.audit.AuditTreeUpdater;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.formats.statement.AttestationKeys.Replaced;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.keys.attest.AttestationStore;
import io.craton.hsm.ops.members.AgreedJournal;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** The attestation keys and the audit tree, as the nodes agree on them. Thread-safe. */
public final class AgreedAttestation implements AttestationStore {
    public static final AgreedKind<AttestationKeys, Replaced> KIND = new AgreedKind<>(
            17,
            "attestation-keys",
            AttestationKeys.BLANK,
            (_, event) -> event.keys(),
            new PersistedType<>(
                    "attestation-keys.state", AttestationKeys.class, AttestationKeys::encode, AttestationKeys::decode),
            new PersistedType<>("attestation-keys.event", Replaced.class, Replaced::encode, Replaced::decode));

    private interface Request<T> {
        T send() throws UnavailableException;
    }

    private final AgreedState<AttestationKeys, Replaced> state;
    private final AgreedState<AuditTree, AuditTreeEvent> audit;

    public AgreedAttestation(AgreedStates agreed) {
        this.state = agreed.state(KIND);
        this.audit = agreed.state(AuditTreeUpdater.KIND);
    }

    public static AgreedJournal<AttestationKeys, Replaced> journal(AgreedStates agreed, ClusterKey clusterKey) {
        Sealer sealer = clusterKey.sealer(Purpose.ATTESTATION);
        return new AgreedJournal<>(
                agreed.state(KIND), KIND, keys -> AttestationService.reseal(keys, sealer), Replaced::new);
    }

    @Override
    public AttestationKeys read(Duration timeout) {
        return answer(() -> state.read(timeout));
    }

    @Override
    public AttestationKeys follow(Duration timeout) {
        return answer(() -> state.follow(timeout));
    }

    @Override
    public AttestationKeys update(Duration timeout, UnaryOperator<AttestationKeys> change) {
        return answer(() -> state.change(timeout, keys -> {
            AttestationKeys next = change.apply(keys);
            return new AgreedState.Change<>(next.equals(keys) ? List.of() : List.of(new Replaced(next)), next);
        }));
    }

    @Override
    public AuditTree auditTree(Duration timeout) {
        return answer(() -> audit.read(timeout));
    }

    private static <T> T answer(Request<T> request) {
        try {
            return request.send();
        } catch (UnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "The request failed: " + e.getMessage() + ".");
        }
    }
}
