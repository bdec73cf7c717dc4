package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.NotCached;
import io.craton.hsm.ops.api.PageRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on operators: their sign-ins, the rules for signing in, and the break-glass account. */
public final class OperatorApi {
    public static final Endpoint<PageRequest, Operators> LIST =
            new Endpoint<>(AdminOperation.OPERATOR_LIST, PageRequest.class, Operators.class);
    public static final Endpoint<Empty, NewPassword> BREAK_GLASS_ROTATE =
            new Endpoint<>(AdminOperation.BREAK_GLASS_ROTATE, Empty.class, NewPassword.class);
    public static final Endpoint<Empty, ActionResult> BREAK_GLASS_DISABLE =
            new Endpoint<>(AdminOperation.BREAK_GLASS_DISABLE, Empty.class, ActionResult.class);
    public static final Endpoint<OperatorName, ActionResult> UNLOCK =
            new Endpoint<>(AdminOperation.OPERATOR_UNLOCK, OperatorName.class, ActionResult.class);
    public static final Endpoint<OperatorName, ActionResult> RESET_SECOND_FACTOR =
            new Endpoint<>(AdminOperation.OPERATOR_RESET_SECOND_FACTOR, OperatorName.class, ActionResult.class);
    public static final Endpoint<OperatorName, ActionResult> END_SESSIONS =
            new Endpoint<>(AdminOperation.OPERATOR_END_SESSIONS, OperatorName.class, ActionResult.class);
    public static final Endpoint<Empty, PolicyView> SIGN_IN_POLICY =
            new Endpoint<>(AdminOperation.SIGN_IN_POLICY_SHOW, Empty.class, PolicyView.class);
    public static final Endpoint<PolicyChange, ActionResult> SET_SIGN_IN_POLICY =
            new Endpoint<>(AdminOperation.SIGN_IN_POLICY_SET, PolicyChange.class, ActionResult.class);

    public record Operators(
            List<OperatorEntry> operators, @Nullable String next) {}

    /** The affected operator, with provider and name as listed. */
    public record OperatorName(String provider, String name) implements AuditedRequest {
        public String quoted() {
            return Wording.quote(name) + " of provider " + Wording.quote(provider);
        }
    }

    /** @param password the cluster keeps only its verifier */
    public record NewPassword(String password) implements NotCached {
        @Override
        public String toString() {
            return "(secret)";
        }
    }

    /** @param replicated false while the configuration file of each node still applies */
    public record PolicyView(
            long idleMinutes,
            long absoluteMinutes,
            List<String> secondFactorRoles,
            String certificateSecondFactor,
            boolean replicated) {}

    /**
     * Settings that are omitted stay as they are.
     *
     * @param certificateSecondFactor {@code exempt} or {@code required}
     */
    public record PolicyChange(
            @Nullable Integer idleMinutes,
            @Nullable Integer absoluteMinutes,
            @Nullable List<String> secondFactorRoles,
            @Nullable String certificateSecondFactor)
            implements AuditedRequest {}

    private OperatorApi() {}
}
