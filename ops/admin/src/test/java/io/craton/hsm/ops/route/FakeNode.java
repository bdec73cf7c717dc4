package io.craton.hsm.ops.route;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.edge.FakeConsensus;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import io.craton.hsm.raft.StorageStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A node whose parts are each optional. */
public record FakeNode(
        Optional<AdminService> admin,
        Optional<HsmService> hsm,
        Optional<OperatorSignInService> operators,
        NodeDescription self,
        AuditLogService audit,
        Optional<ApprovalService> approvals,
        Optional<OperatorSettingsService> operatorSettings,
        ApprovalRules rulesWithoutSettings)
        implements NodeAccess {
    /** A node without an approval service. */
    public FakeNode(
            Optional<AdminService> admin,
            Optional<HsmService> hsm,
            Optional<OperatorSignInService> operators,
            NodeDescription self,
            AuditLogService audit) {
        this(admin, hsm, operators, self, audit, Optional.empty(), Optional.empty(), ApprovalRules.STANDARD);
    }

    /** A node whose serving part is restarting. */
    public static final NodeAccess AWAY = new FakeNode(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new NodeDescription(
                    "n1",
                    "test",
                    new NodeDescription.Levels(2, 2),
                    1,
                    false,
                    false,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of()),
            MemoryTrail.service());

    /** An unavailable node with this audit log. */
    public static NodeAccess with(AuditLogService audit) {
        return new FakeNode(Optional.empty(), Optional.empty(), Optional.empty(), AWAY.self(), audit);
    }

    /** A node that has only the sign-in and approval services. */
    public static FakeNode with(OperatorSignInService operators, ApprovalService approvals) {
        return new FakeNode(
                Optional.empty(),
                Optional.empty(),
                Optional.of(operators),
                AWAY.self(),
                AWAY.audit(),
                Optional.of(approvals),
                Optional.empty(),
                ApprovalRules.STANDARD);
    }

    /** This node with operator settings. */
    public FakeNode with(OperatorSettingsService settings) {
        return new FakeNode(admin, hsm, operators, self, audit, approvals, Optional.of(settings), rulesWithoutSettings);
    }

    public FakeNode with(ApprovalRules rules) {
        return new FakeNode(admin, hsm, operators, self, audit, approvals, operatorSettings, rules);
    }

    @Override
    public ApprovalRules approvalRules() {
        return operatorSettings.isPresent() ? NodeAccess.super.approvalRules() : rulesWithoutSettings;
    }

    @Override
    public Optional<KeyReplacement> keys() {
        return Optional.empty();
    }

    @Override
    public Optional<ClusterUpgrade> upgrade() {
        return Optional.empty();
    }

    @Override
    public Optional<NodeMemory> memory() {
        return admin.map(
                _ -> new NodeMemory(FakeConsensus.idle(), Runtime.getRuntime().maxMemory(), 0));
    }

    @Override
    public Optional<StorageStatus> storage() {
        return admin.map(_ -> new StorageStatus(
                List.of(), List.of(), false, new StorageStatus.Scrub(1, 4096, Optional.of(Instant.EPOCH))));
    }

    @Override
    public AlertBoard alerts() {
        return new AlertBoard();
    }

    @Override
    public long tokenChanges() {
        return 0;
    }

    @Override
    public void repeatSelfTests() {}
}
