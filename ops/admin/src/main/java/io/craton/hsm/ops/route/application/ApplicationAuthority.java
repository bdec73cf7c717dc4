package io.craton.hsm.ops.route.application;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.application.CredentialOverlap;
import io.craton.hsm.auth.application.OpenedApplications;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.route.Impact;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides who may see and change an application. It belongs to the tokens of its grants, and an operator needs a role in
 * all of them. While it has no grants, it belongs to the operator who changed it last.
 */
record ApplicationAuthority(Operator operator, AdminOperation operation) {
    boolean covers(RegisteredApplication application) {
        SlotSet tokens = application.policy().slots();
        boolean isAnothers = tokens.isEmpty()
                && !application.changed().name().equals(operator.id().toString());
        return operator.may(operation, isAnothers ? SlotSet.ALL : tokens);
    }

    /** What a command can cause. For an application that is not the operator's, this exceeds their roles. */
    Impact impact(ApplicationRegistry registry, ApplicationCommand command) {
        Impact own = onItsSubject(registry, command);
        SlotSet opened = OpenedApplications.by(command, registry).tokens();
        return opened.isEmpty()
                ? own
                : Impact.of(operation, own.tokens().or(opened)).only(Effect.ACCESS);
    }

    /** What a command does to the application or issuer that it names. */
    private Impact onItsSubject(ApplicationRegistry registry, ApplicationCommand command) {
        return switch (command) {
            case ApplicationCommand.Create(String name, Settings settings) -> {
                if (registry.find(name).filter(it -> !covers(it)).isPresent()) {
                    throw new Refusal(
                            ProblemKind.NOT_ALLOWED,
                            "Another team has an application with this name. Choose another name.");
                }
                requireOwnClients(registry, settings);
                // A new application replaces a revoked one of its name.
                yield registry.find(name).isPresent()
                        ? in(registry, name, Optional.of(SlotSet.NONE))
                        : Impact.of(operation, SlotSet.NONE);
            }
            case ApplicationCommand.Change(String name, Settings settings) -> {
                requireOwnClients(registry, settings);
                Impact impact = in(registry, name, Optional.empty());
                yield settings.onlyRestricts() ? impact.only(Effect.STOP) : impact;
            }
            case ApplicationCommand.AddGrant(String name, var grant) -> in(registry, name, Optional.of(grant.slots()));
            case ApplicationCommand.RemoveGrant(String name, var grant) -> {
                Impact impact = in(registry, name, Optional.of(grant.slots()));
                boolean endsApproval = registry.find(name)
                        .filter(it -> it.policy().isWidenedByRemoving(grant))
                        .isPresent();
                yield endsApproval ? impact.only(Effect.ACCESS) : impact;
            }
            case ApplicationCommand.Revoke(String name) -> in(registry, name, Optional.empty());
            case ApplicationCommand.Delete(String name) ->
                in(registry, name, Optional.of(SlotSet.NONE)).only(Effect.STOP);
            case ApplicationCommand.SetIssuer _,
                    ApplicationCommand.RemoveIssuer _,
                    ApplicationCommand.WithdrawSlot _,
                    ApplicationCommand.Own _ -> Impact.of(operation);
        };
    }

    /** Refuses a credential that could take clients away from an application that is not the operator's. */
    private void requireOwnClients(ApplicationRegistry registry, Settings settings) {
        List<Credential> foreign = registry.applications().stream()
                .filter(application -> !covers(application))
                .flatMap(application ->
                        Stream.concat(application.credentials().stream(), application.blocked().stream()))
                .toList();
        for (Credential added : settings.addedCredentials()) {
            if (foreign.stream().anyMatch(other -> CredentialOverlap.isPossible(added, other, registry.issuers()))) {
                throw new Refusal(
                        ProblemKind.NOT_ALLOWED,
                        "The credential " + added.text()
                                + " could match a client of another team. Choose a narrower one (for a JWT, with"
                                + " the claim sub), or ask a security"
                                + " officer of the whole cluster.");
            }
        }
    }

    /** @param tokens those that the change concerns, if not all of the application's */
    Impact in(ApplicationRegistry registry, String name, Optional<SlotSet> tokens) {
        Optional<RegisteredApplication> application = registry.find(name);
        if (!application.map(this::covers).orElse(operator.may(operation, SlotSet.ALL))) {
            return Impact.of(operation);
        }
        return Impact.of(
                operation,
                tokens.or(() -> application.map(it -> it.policy().slots())).orElse(SlotSet.NONE));
    }
}
