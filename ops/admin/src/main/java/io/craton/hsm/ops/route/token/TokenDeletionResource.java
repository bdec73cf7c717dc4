package io.craton.hsm.ops.route.token;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.DeletedToken;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.BlankRequest;
import io.craton.hsm.ops.api.token.TokenApi.TokenChanged;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Deletes tokens, brings them back and erases them. */
public final class TokenDeletionResource {

    private final NodeAccess access;
    private final SlotReader slots;
    private final TokenApplications applications;

    public TokenDeletionResource(NodeAccess access) {
        this.access = access;
        this.slots = new SlotReader(access);
        this.applications = new TokenApplications(access);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(TokenApi.DESTROY, this::delete)
                        .describedBy(call -> TokenWording.describe(
                                access,
                                call,
                                token -> "Delete " + token.name() + ": " + token.lossByDeletion()
                                        + TokenWording.clause(
                                                "removes the grants of",
                                                token.token().grants().named()))),
                Route.of(TokenApi.LIST_DELETED, this::list),
                Route.of(TokenApi.UNDELETE, this::undelete)
                        .assessedBy(call -> impact(
                                AdminOperation.TOKEN_UNDELETE,
                                call,
                                call.request().serial()))
                        .describedBy(this::describeUndeletion),
                Route.of(TokenApi.PURGE, this::purge)
                        .assessedBy(call -> impact(
                                AdminOperation.TOKEN_PURGE, call, call.request().serial()))
                        .describedBy(call -> {
                            DeletedToken token = deleted(call, call.request().serial());
                            return summary(
                                    "Erase " + name(token) + " permanently, with " + SlotViews.contents(token), token);
                        }));
    }

    private Empty delete(ApiCall<BlankRequest> call) {
        SlotId slot = Parameters.slot(call);
        String serial = call.request().serial();
        SlotView.Token token = slots.token(slot, call);
        if (!token.initialized()) {
            changeSettings(now -> now.with(now.approvals().withoutToken(slot)));
            return new Empty();
        }
        if (!serial.equals(token.serial())) {
            throw RecoveryResource.refused(Fault.ARGUMENTS_BAD);
        }
        AdminService admin = access.serving().admin();
        if (Refusal.valueOf(admin.token(slot, call.deadlineNanos())).blockingSessions() > 0) {
            throw RecoveryResource.refused(Fault.SESSION_EXISTS);
        }
        int days = token.policy().keepDeletedDays();
        TokenDeletion deletion = deletion(slot, days, call);
        slots.expect(slot, call, now -> !serial.equals(now.serial()));
        // Roles, grants and requests go first: after a crash in between, they must not remain for the next token.
        // Without their roles, the token's officers can add no further ones.
        changeSettings(now -> now.withoutRolesIn(slot));
        applications.withdraw(slot, call);
        Refusals.ofApprovals(access, approvals -> approvals.disown(slot));
        try {
            if (days == 0) {
                RecoveryResource.require(admin.blankToken(slot, serial, deletion.request(), call.deadlineNanos()));
            } else {
                send(call, new TokenCommand.DeleteToken(serial, deletion));
            }
        } catch (Refusal e) {
            throw token.grants().named().isEmpty()
                    ? e
                    : new Refusal(
                            e.kind(),
                            e.fault().orElse(null),
                            Refusals.problem(e).detail() + " The grants for this slot have already been removed.");
        }
        changeSettings(now -> now.with(now.approvals().withoutToken(slot)));
        return new Empty();
    }

    private TokenDeletion deletion(SlotId slot, int days, ApiCall<?> call) {
        ClusterTime time = access.serving().admin().time();
        if (days > 0 && !time.isAgreed()) {
            throw Refusal.of(
                    Fault.NO_MAJORITY, "This node does not know the cluster time. Check the clocks of the nodes.");
        }
        long now = time.millis();
        return new TokenDeletion(
                RecoveryResource.request(access, call),
                new UserAndTime(KeyUser.of(call.principal().caller()), now),
                now + TimeUnit.DAYS.toMillis(days),
                applications.grantsNaming(slot),
                access.local().operatorSettings().latest().settings().approvals().approvers().entrySet().stream()
                        .filter(rule -> slot.equals(rule.getKey().token()))
                        .map(rule -> new TokenDeletion.FormerRule(
                                rule.getKey().effect().label(), rule.getValue()))
                        .toList());
    }

    private TokenApi.DeletedTokens list(ApiCall<Empty> call) {
        List<SlotView> all = slots.withDeleted(call);
        return new TokenApi.DeletedTokens(
                all.stream().flatMap(it -> Stream.ofNullable(it.deleted())).toList(),
                all.stream().allMatch(SlotView::answers));
    }

    private DeletedToken deleted(ApiCall<?> call, String serial) {
        SlotId slot = Parameters.slot(call);
        AdminService admin = access.serving().admin();
        DeletedToken token = Refusal.valueOf(admin.tokenManager().inspect(slot, call.deadlineNanos()))
                .deleted()
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        "Slot " + slot.value() + " has no deleted token. It was erased, or has been undeleted."));
        if (!token.serial().equals(serial)) {
            throw RecoveryResource.refused(Fault.ARGUMENTS_BAD);
        }
        return token;
    }

    private Impact impact(AdminOperation operation, ApiCall<?> call, String serial) {
        Impact impact = Impact.of(operation);
        // Others must not learn what the slot has.
        impact.requireAllowed(call.caller());
        return impact.alsoUnder(withRules(
                ApprovalRules.NONE, Parameters.slot(call), deleted(call, serial).deletion()));
    }

    private static String name(DeletedToken token) {
        return "the deleted token " + Wording.quote(token.label());
    }

    /** An approval does not hold for a later deletion of the same token. */
    private static ChangeSummary summary(String words, DeletedToken token) {
        return ChangeSummary.of(words)
                .basedOn(List.of(token.serial(), token.deletion().by().atMillis()));
    }

    private String freeLabel(ApiCall<TokenApi.UndeleteRequest> call, DeletedToken token) {
        String label = Optional.ofNullable(call.request().label())
                .filter(it -> !it.isEmpty())
                .orElse(token.label());
        TokenLabels.checkAll(label, Parameters.slot(call).value(), slots.all(call));
        return label;
    }

    private ChangeSummary describeUndeletion(ApiCall<TokenApi.UndeleteRequest> call) {
        DeletedToken token = deleted(call, call.request().serial());
        String label = freeLabel(call, token);
        return summary(
                "Bring back " + name(token) + (label.equals(token.label()) ? "" : " as " + Wording.quote(label))
                        + TokenWording.clause("restores the grants of", applications.formerHolders(token.deletion()))
                        + TokenWording.clause(
                                "existing grants give access to",
                                applications.grants(Parameters.slot(call)).all()),
                token);
    }

    /** The rules come first and the grants last, so that a crash in between leaves less access, and never more. */
    private TokenChanged undelete(ApiCall<TokenApi.UndeleteRequest> call) {
        SlotId slot = Parameters.slot(call);
        DeletedToken token = deleted(call, call.request().serial());
        String label = freeLabel(call, token);
        changeSettings(now -> now.with(withRules(now.approvals(), slot, token.deletion())));
        send(call, new TokenCommand.UndeleteToken(token.serial(), label, RecoveryResource.request(access, call)));
        List<String> lacking = applications.giveBack(token.deletion(), call);
        if (!lacking.isEmpty()) {
            throw Refusal.conflict("Token " + Wording.quote(label) + " is back"
                    + TokenWording.clause("grant it again to", lacking) + ".");
        }
        return new TokenChanged(
                slot.value(),
                label,
                "Token " + Wording.quote(label) + " is back"
                        + TokenWording.clause("restored the grants of", applications.formerHolders(token.deletion()))
                        + ". If roles were limited to it, grant them again.");
    }

    private static ApprovalRules withRules(ApprovalRules present, SlotId slot, TokenDeletion deletion) {
        ApprovalRules all = present;
        for (TokenDeletion.FormerRule rule : deletion.rules()) {
            ApprovalRules.Subject subject =
                    new ApprovalRules.Subject(Effect.withLabel(rule.effect()).orElseThrow(), slot);
            all = all.with(subject, Math.max(all.get(subject), rule.approvers()));
        }
        return all;
    }

    private TokenChanged purge(ApiCall<BlankRequest> call) {
        DeletedToken token = deleted(call, call.request().serial());
        send(call, new TokenCommand.PurgeToken(token.serial(), RecoveryResource.request(access, call)));
        return new TokenChanged(
                Parameters.slot(call).value(),
                token.label(),
                "Erased " + name(token) + ". Earlier backups still contain it.");
    }

    private void send(ApiCall<?> call, TokenCommand.OfDeletion command) {
        RecoveryResource.require(access.serving()
                .admin()
                .tokenManager()
                .changeDeletion(Parameters.slot(call), command, call.deadlineNanos()));
    }

    private void changeSettings(UnaryOperator<OperatorSettings> edit) {
        try {
            access.local().operatorSettings().change(edit);
        } catch (OperatorStateUnavailableException e) {
            throw Refusals.failed(e);
        }
    }
}
