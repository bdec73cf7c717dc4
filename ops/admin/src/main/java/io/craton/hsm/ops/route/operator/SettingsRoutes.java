package io.craton.hsm.ops.route.operator;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettingsCodec;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds the routes that read and change the operator settings, with the checks that all changes share. */
final class SettingsRoutes {
    /**
     * @param summary for approvers
     * @param done a sentence for the operator who made the change
     * @param impact null if the change can have all effects of its operation
     */
    record Edit(
            OperatorSettings settings,
            ChangeSummary summary,
            String done,
            @Nullable Impact impact) {
        Edit(OperatorSettings settings, ChangeSummary summary, String done) {
            this(settings, summary, done, null);
        }

        Impact impactOf(AdminOperation operation) {
            return impact == null ? Impact.of(operation) : impact;
        }
    }

    @FunctionalInterface
    interface Editor<Q> {
        /**
         * Has no side effects, because it also runs to describe the change, and again after a concurrent change. An
         * {@link IllegalArgumentException} refuses the request as malformed.
         */
        Edit edit(OperatorSettings now, ApiCall<Q> call);
    }

    /** The permissions for changes that operators need on a node without a majority, such as a backup. */
    private static final Set<Permission> WITHOUT_MAJORITY =
            Set.of(Permission.OPERATE_NODES, Permission.MAKE_BACKUP, Permission.VERIFY_AUDIT);

    private final NodeAccess node;

    SettingsRoutes(NodeAccess node) {
        this.node = node;
    }

    <R extends Record> Route<Empty, R> read(Endpoint<Empty, R> endpoint, Function<OperatorSettings, R> view) {
        return Route.of(
                endpoint, _ -> with(service -> view.apply(service.current().settings())));
    }

    <Q extends Record> Route<Q, ActionResult> change(Endpoint<Q, ActionResult> endpoint, Editor<Q> editor) {
        return changeWithCertificates(
                endpoint, (now, call) -> editor.edit(now.rules().settings(), call));
    }

    /** As {@link #change}, for an editor that also reads the enrolled certificates. */
    <Q extends Record> Route<Q, ActionResult> changeWithCertificates(
            Endpoint<Q, ActionResult> endpoint, BiFunction<CertificateDuties, ApiCall<Q>, Edit> editor) {
        AdminOperation operation = endpoint.operation();
        return Route.of(endpoint, call -> with(service -> commit(service, operation, editor, call)))
                .describedBy(call -> with(service ->
                        checked(editor, CertificateDuties.of(service), call).summary()))
                .assessedBy(call -> with(service ->
                        editor.apply(CertificateDuties.of(service), call).impactOf(operation)));
    }

    private <Q> ActionResult commit(
            OperatorSettingsService service,
            AdminOperation operation,
            BiFunction<CertificateDuties, ApiCall<Q>, Edit> editor,
            ApiCall<Q> call) {
        AtomicReference<String> done = new AtomicReference<>("");
        AtomicReference<Predicate<ChangeRequest>> undermined = new AtomicReference<>(_ -> false);
        boolean changed = service.change(now -> {
            CertificateDuties duties = new CertificateDuties(
                    new AccessRules(now), service.certificates().fence());
            ApiCall<Q> current = call.by(revised(duties.rules(), call, operation));
            Edit edit = checked(editor, duties, current);
            SeparationOfDuties.requireCleared(current, edit.impactOf(operation), now, edit.summary());
            done.set(edit.done());
            undermined.set(request -> SeparationOfDuties.losesAnApprover(request, now, edit.settings()));
            return edit.settings();
        });
        var _ = Refusals.ofApprovals(
                node,
                it -> it.denyAll(
                        Objects.requireNonNull(undermined.get()), call.caller().id()));
        return new ActionResult(changed, null, changed ? Objects.requireNonNull(done.get()) : "Nothing to change.");
    }

    private static <Q> Edit checked(
            BiFunction<CertificateDuties, ApiCall<Q>, Edit> editor, CertificateDuties duties, ApiCall<Q> call) {
        Edit edit = editor.apply(duties, call);
        OperatorSettings now = duties.rules().settings();
        OperatorSettings next = edit.settings();
        if (!hasRoom(now, next, call.caller())) {
            throw new Refusal(
                    ProblemKind.FULL,
                    "The cluster can store " + OperatorSettings.MAX_PROVIDERS + " providers and "
                            + OperatorSettings.MAX_ASSIGNMENTS + " role assignments, in "
                            + OperatorSettingsCodec.MAX_BYTES / 1024 + " KiB. Teams can fill only the first half.");
        }
        if (!call.caller().id().equals(BreakGlass.ID)) {
            refuseLockOut(now, next);
        }
        return edit;
    }

    /** Teams get only half, so that they cannot leave the officers of the whole cluster without room. */
    static boolean hasRoom(OperatorSettings now, OperatorSettings next, Operator caller) {
        int share = caller.may(Permission.MANAGE_OPERATORS) ? 1 : 2;
        return !grows(now.providers().size(), next.providers().size(), OperatorSettings.MAX_PROVIDERS)
                && !grows(now.roles().size(), next.roles().size(), OperatorSettings.MAX_ASSIGNMENTS / share)
                && !grows(
                        OperatorSettingsCodec.bytes(now),
                        OperatorSettingsCodec.bytes(next),
                        OperatorSettingsCodec.MAX_BYTES / share)
                && OperatorSettingsCodec.bytes(next.next()) <= OperatorSettingsCodec.MAX_BYTES;
    }

    private static boolean grows(int now, int next, int limit) {
        return next > Math.max(now, limit);
    }

    private static void refuseLockOut(OperatorSettings now, OperatorSettings next) {
        if (now.grants(Permission.MANAGE_OPERATORS) && !next.grants(Permission.MANAGE_OPERATORS)) {
            throw Refusal.conflict(
                    "No security officer would be left. Grant the role to another group or operator first.");
        }
        int needed = next.approvals().strictest();
        if (next.possibleApprovers() < Math.min(needed, now.possibleApprovers())) {
            throw Refusal.conflict(
                    "Too few security officers with the role approver would be left for the approval rules. Appoint"
                            + " another one or change the rules first.");
        }
    }

    /**
     * Returns the caller with their roles under the latest settings and revocations. A node that was down or cut off may have admitted them under older
     * ones, and must not make their change as soon as it has a majority again.
     */
    static Operator confirm(NodeAccess node, ApiCall<?> call, AdminOperation operation) {
        if (WITHOUT_MAJORITY.contains(operation.permission().orElseThrow())) {
            return call.caller();
        }
        try {
            OperatorSettingsService service = node.local().operatorSettings();
            AccessRules rules = service.latest();
            if (!TimeOfDay.CLOCK.isAgreed()) {
                throw new Refusal(ProblemKind.UNAVAILABLE, "Nothing was changed: " + TimeOfDay.UNKNOWN + ".");
            }
            if (rules.revision() > 0) {
                CertificateDuties.refuseRevoked(service.certificates().latest(), call);
            }
            return revised(rules, call, operation);
        } catch (OperatorStateUnavailableException | AgreedState.UnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Nothing was changed: " + e.getMessage() + ".");
        }
    }

    private static Operator revised(AccessRules rules, ApiCall<?> call, AdminOperation operation) {
        return rules.revised(call.caller())
                .filter(operator -> operator.may(operation))
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_ALLOWED,
                        PermissionTable.denial(operation.permission().orElseThrow())));
    }

    /** Calls the settings service, and turns its exceptions into refusals. */
    <R> R with(Function<OperatorSettingsService, R> next) {
        try {
            return next.apply(node.local().operatorSettings());
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("Invalid settings: " + e.getMessage() + ".");
        } catch (OperatorStateUnavailableException e) {
            throw Refusals.failed(e);
        }
    }

    /** For display. */
    static List<String> labels(Roles roles) {
        return roles.names().stream()
                .map(role -> role.label() + (roles.tokensOf(role).isAll() ? "" : " (limited)"))
                .toList();
    }

    static List<String> labels(Set<Role> roles) {
        return roles.stream().sorted().map(Role::label).toList();
    }
}
