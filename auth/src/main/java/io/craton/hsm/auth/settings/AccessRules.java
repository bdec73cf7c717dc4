package io.craton.hsm.auth.settings;

import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInLimits;
import io.craton.hsm.auth.state.SignInSession;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One revision of the operator settings, prepared for checking requests. Immutable. */
public final class AccessRules {
    private static final RoleMapping NO_ROLES = new RoleMapping(Map.of(), Map.of());

    private final OperatorSettings settings;
    private final Map<String, RoleMapping> mappings;

    public AccessRules(OperatorSettings settings) {
        this.settings = settings;
        this.mappings = settings.roles().keySet().stream()
                .map(Assignee::provider)
                .distinct()
                .collect(Collectors.toUnmodifiableMap(
                        provider -> provider, provider -> mapping(settings.rolesAt(provider))));
    }

    private static RoleMapping mapping(Map<Assignee, Roles> assignments) {
        Map<String, Roles> groups = new HashMap<>();
        Map<String, Roles> operators = new HashMap<>();
        assignments.forEach((assignee, roles) ->
                (assignee.kind() == Assignee.Kind.GROUP ? groups : operators).put(assignee.name(), roles));
        return new RoleMapping(groups, operators);
    }

    public OperatorSettings settings() {
        return settings;
    }

    public long revision() {
        return settings.revision();
    }

    public RoleMapping mapping(String provider) {
        return mappings.getOrDefault(provider, NO_ROLES);
    }

    /** The session with the roles and limits that it has now; empty if it has expired or is no longer allowed. */
    public Optional<SignInSession> apply(SignInSession session, long atMillis) {
        return (revision() == 0 ? Optional.of(session) : revised(session))
                .filter(revised -> !revised.isOver(atMillis) && !isUnconfirmed(revised, atMillis));
    }

    /** Only a directory can be asked about an operator who is not signing in. */
    private boolean isUnconfirmed(SignInSession session, long atMillis) {
        return atMillis - session.confirmedMillis() >= SignInLimits.MAX_UNCONFIRMED_MILLIS
                && settings.provider(session.operator().id().provider())
                        .filter(it -> it.kind() == ProviderDefinition.Kind.LDAP)
                        .isPresent();
    }

    private Optional<SignInSession> revised(SignInSession session) {
        SessionTimeouts limits = settings.policy().sessions();
        SessionTimeouts shorter = new SessionTimeouts(
                Math.min(limits.idleMillis(), session.timeouts().idleMillis()),
                Math.min(limits.absoluteMillis(), session.timeouts().absoluteMillis()));
        return revised(session.operator())
                .map(operator -> new SignInSession(
                        operator,
                        session.source(),
                        session.provider(),
                        shorter,
                        session.openedMillis(),
                        session.seenMillis(),
                        session.confirmedMillis()));
    }

    /** The operator with the roles that they have now; empty if they are no longer allowed to be signed in. */
    public Optional<Operator> revised(Operator operator) {
        if (revision() == 0) {
            return Optional.of(operator);
        }
        if (operator.id().equals(BreakGlass.ID)) {
            return Optional.of(new Operator(
                    operator.id(), Roles.of(operator.roles()), operator.secondFactor(), operator.groups()));
        }
        Membership groups = operator.groups();
        if (groups.revision() == 0) {
            // The session was opened before the import. Without its groups, no later change can be applied to it.
            return revision() == OperatorSettings.IMPORTED ? Optional.of(operator) : Optional.empty();
        }
        String provider = operator.id().provider();
        Roles roles = mapping(provider).rolesOf(operator.id(), groups);
        boolean providerChanged = settings.provider(provider)
                .filter(it -> it.revision() > groups.revision())
                .isPresent();
        boolean lacksCode = operator.secondFactor() != Operator.SecondFactorUse.SHOWN
                && settings.policy().secondFactorOf(provider).requires(roles.names());
        return roles.isEmpty() || providerChanged || lacksCode
                ? Optional.empty()
                : Optional.of(new Operator(operator.id(), roles, operator.secondFactor(), groups));
    }
}
