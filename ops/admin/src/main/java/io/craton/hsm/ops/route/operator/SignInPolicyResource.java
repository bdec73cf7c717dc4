package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.SignInPolicy;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.api.operator.OperatorApi.PolicyChange;
import io.craton.hsm.ops.api.operator.OperatorApi.PolicyView;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.operator.SettingsRoutes.Edit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Shows and changes the session limits and the rules for one-time codes. */
public final class SignInPolicyResource {

    private final SettingsRoutes settings;

    public SignInPolicyResource(NodeAccess node) {
        this.settings = new SettingsRoutes(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                settings.read(OperatorApi.SIGN_IN_POLICY, SignInPolicyResource::view),
                settings.change(OperatorApi.SET_SIGN_IN_POLICY, this::set));
    }

    private static PolicyView view(OperatorSettings now) {
        SignInPolicy policy = now.policy();
        return new PolicyView(
                Duration.ofMillis(policy.sessions().idleMillis()).toMinutes(),
                Duration.ofMillis(policy.sessions().absoluteMillis()).toMinutes(),
                SettingsRoutes.labels(policy.secondFactor().requiredFor()),
                policy.certificatesNeedCode() ? "required" : "exempt",
                now.revision() > 0);
    }

    private Edit set(OperatorSettings now, ApiCall<PolicyChange> call) {
        PolicyChange change = call.request();
        Map<String, String> values = new TreeMap<>(ApiSettings.settings(now.policy()));
        BiConsumer<String, @Nullable Object> put =
                (path, value) -> values.compute(path, (_, old) -> value == null ? old : value.toString());
        put.accept("idle-minutes", change.idleMinutes());
        put.accept("absolute-minutes", change.absoluteMinutes());
        put.accept("certificate.second-factor", change.certificateSecondFactor());
        if (change.secondFactorRoles() != null) {
            put.accept(
                    "second-factor",
                    String.join(",", SettingsRoutes.labels(ApiSettings.roles(change.secondFactorRoles()))));
        }
        OperatorSettings next = now.with(ApiSettings.policy(values));
        PolicyView view = view(next);
        String words = "sessions end after " + view.idleMinutes() + " minutes without use or " + view.absoluteMinutes()
                + " minutes in total; a one-time code is required for " + String.join(", ", view.secondFactorRoles())
                + (next.policy().certificatesNeedCode() ? ", also" : ", except") + " with a client certificate";
        return new Edit(
                next,
                ChangeSummary.of("Change the sign-in policy: " + words),
                "Sign-in policy changed: " + words + ".",
                waivesCode(now.policy(), next.policy())
                        ? null
                        : Impact.of(AdminOperation.SIGN_IN_POLICY_SET).onlyItsOwnAnd(Effect.NONE));
    }

    private static boolean waivesCode(SignInPolicy now, SignInPolicy next) {
        return !next.secondFactor().requiredFor().containsAll(now.secondFactor().requiredFor())
                || (now.certificatesNeedCode() && !next.certificatesNeedCode());
    }
}
