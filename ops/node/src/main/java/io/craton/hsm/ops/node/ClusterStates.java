package io.craton.hsm.ops.node;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.downing.DowningLeases;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.actors.journal.SealingSetup;
import io.craton.hsm.actors.memory.HeapExchange;
import io.craton.hsm.audit.AuditTreeUpdater;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.core.keyring.ClusterKeyEvent;
import io.craton.hsm.core.keyring.ClusterKeys;
import io.craton.hsm.core.memory.NodeHeaps;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.AgreedApprovals;
import io.craton.hsm.ops.attest.AgreedAttestation;
import io.craton.hsm.ops.backup.BackupRuns;
import io.craton.hsm.ops.backup.BackupSchedule;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.members.AgreedJournal;
import io.craton.hsm.ops.members.MemberKeyService;
import io.craton.hsm.ops.members.MembershipEvent;
import io.craton.hsm.ops.members.PendingMembers;
import io.craton.hsm.ops.operators.AgreedOperators;
import io.craton.hsm.ops.operators.AgreedSettings;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.OperatorCertificateService;
import io.craton.hsm.ops.operators.TotpResealer;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import java.util.List;
import java.util.stream.Stream;

/** The replicated states other than tokens. */
final class ClusterStates {
    static final List<AgreedKind<?, ?>> AGREED = List.of(
            AgreedOperators.KIND,
            AgreedSettings.KIND,
            OperatorCertificateService.KIND,
            ClientCertificateService.KIND,
            AgreedAttestation.KIND,
            ClusterUpgrade.KIND,
            KeyReplacement.KIND,
            KeyProtectionService.KIND,
            PendingMembers.KIND,
            MemberKeyService.KIND,
            DowningLeases.KIND,
            HeapExchange.KIND,
            SharedAlerts.KIND,
            BackupRuns.KIND,
            BackupSchedule.KIND,
            AuditTreeUpdater.KIND,
            ApplicationService.KIND,
            AgreedApprovals.KIND);

    private ClusterStates() {}

    /** Binds the states and events of all agreed kinds to the serializer that seals them. */
    static SealingSetup sealing(ClusterKey clusterKey) {
        return new SealingSetup(
                clusterKey,
                AGREED.stream()
                        .flatMap(kind -> Stream.of(kind.stateType(), kind.eventType()))
                        .toArray(PersistedType<?>[]::new));
    }

    /** The agreed states, each with a no-op event. */
    static List<AgreedJournal<?, ?>> journals(AgreedStates agreed, ClusterKey clusterKey) {
        return List.of(
                new AgreedJournal<>(
                        agreed.state(AgreedOperators.KIND),
                        AgreedOperators.KIND,
                        new TotpResealer(clusterKey)::again,
                        _ -> new SignInEvent.PendingDropped(List.of())),
                AgreedSettings.journal(agreed, clusterKey),
                OperatorCertificateService.journal(agreed),
                ClientCertificateService.journal(agreed),
                BackupRuns.journal(agreed),
                BackupSchedule.journal(agreed),
                new AgreedJournal<>(
                        agreed.state(HeapExchange.KIND), HeapExchange.KIND, _ -> List.of(), NodeHeaps.Changed::new),
                KeyProtectionService.journal(agreed),
                MemberKeyService.journal(agreed),
                AgreedAttestation.journal(agreed, clusterKey),
                new AgreedJournal<>(
                        agreed.state(ClusterUpgrade.KIND),
                        ClusterUpgrade.KIND,
                        _ -> List.of(),
                        level -> new ClusterLevel.Raised(level.level())),
                new AgreedJournal<>(
                        agreed.state(KeyReplacement.KIND),
                        KeyReplacement.KIND,
                        _ -> List.of(),
                        ClusterStates::noOpKeyEvent),
                new AgreedJournal<>(
                        agreed.state(SharedAlerts.KIND), SharedAlerts.KIND, _ -> List.of(), SharedAlerts::noChange),
                new AgreedJournal<>(
                        agreed.state(PendingMembers.KIND),
                        PendingMembers.KIND,
                        _ -> List.of(),
                        _ -> new MembershipEvent.Removed("")),
                new AgreedJournal<>(
                        agreed.state(AuditTreeUpdater.KIND),
                        AuditTreeUpdater.KIND,
                        _ -> List.of(),
                        _ -> new AuditTreeEvent.Renewed("")),
                ApplicationService.journal(agreed, clusterKey),
                new AgreedJournal<>(
                        agreed.state(AgreedApprovals.KIND),
                        AgreedApprovals.KIND,
                        _ -> List.of(),
                        _ -> new ApprovalEvent.Forgotten(List.of())));
    }

    /** A no-op event: it repeats that a node has stored the active key. */
    private static ClusterKeyEvent noOpKeyEvent(ClusterKeys keys) {
        ClusterKeys.Added active = keys.active().orElseThrow();
        return new ClusterKeyEvent.Stored(active.id(), active.storedBy().first());
    }
}
