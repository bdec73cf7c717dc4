package io.craton.hsm.ops.route.application;

import static io.craton.hsm.core.Wording.quote;

import io.craton.hsm.auth.application.OpenedApplications;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes a change of an application for its approvers. An approval that gives access is tied to who gets it and to
 * what: it does not apply to a later application of the same name, or to a later token in the same slot.
 */
final class RegistryWording {
    /** Longer lists are only counted, because the text of a request is limited. */
    private static final int MAX_NAMED = 3;

    private RegistryWording() {}

    /** @param command one that {@code registry} accepts */
    static ChangeSummary of(
            NodeAccess node, ApplicationRegistry registry, ApplicationCommand command, long deadlineNanos) {
        ChangeSummary own = ofItsSubject(node, registry, command, deadlineNanos);
        List<RegisteredApplication> opened =
                OpenedApplications.by(command, registry).applications();
        if (opened.isEmpty()) {
            return own;
        }
        String names = opened.size() <= MAX_NAMED
                ? opened.stream().map(it -> "application " + quote(it.name())).collect(Collectors.joining(", "))
                : Wording.count(opened.size(), "application");
        return new ChangeSummary(own.words() + "; this can let new clients use the keys of " + names, own.basis())
                .basedOn(opened.stream()
                        .map(it -> it.generation() + " "
                                + it.policy().grants().stream().map(Grant::text).toList())
                        .toList());
    }

    private static ChangeSummary ofItsSubject(
            NodeAccess node, ApplicationRegistry registry, ApplicationCommand command, long deadlineNanos) {
        return switch (command) {
            case ApplicationCommand.Create(String name, Settings settings) ->
                ChangeSummary.of("Create application " + quote(name) + " without access: " + changes(settings));
            case ApplicationCommand.Change(String name, Settings settings) ->
                aboutHolders(registry, name, "Change application " + quote(name) + ": " + changes(settings));
            case ApplicationCommand.AddGrant(String name, Grant grant) -> {
                for (int slot : GrantedTokens.listedSlots(grant)) {
                    if (slot >= node.serving().hsm().slots()) {
                        throw Refusal.conflict("There is no slot " + slot + ".");
                    }
                }
                yield grant(registry, name, grant, GrantedTokens.read(node, List.of(grant), deadlineNanos));
            }
            // Taking access away must not depend on the token's answer.
            case ApplicationCommand.RemoveGrant(String name, Grant grant) ->
                about(
                                registry,
                                name,
                                "Remove a grant from application " + quote(name) + ": "
                                        + GrantedTokens.read(node, List.of(grant))
                                                .describe(grant)
                                        + registry.find(name)
                                                .filter(it -> it.policy().isWidenedByRemoving(grant))
                                                .map(_ -> "; its other rights then apply without approval")
                                                .orElse(""))
                        .basedOn(List.of(name, grant.text()))
                        .decidedByBasis();
            case ApplicationCommand.Revoke(String name) ->
                about(
                        registry,
                        name,
                        "Revoke application " + quote(name) + ": removes its grants and ends its sessions");
            case ApplicationCommand.Delete(String name) ->
                about(
                        registry,
                        name,
                        "Delete revoked application " + quote(name) + ": its credentials are no longer blocked");
            case ApplicationCommand.SetIssuer(JwtIssuer issuer) ->
                aboutIssuer(
                        registry,
                        issuer.name(),
                        "Accept JWTs of " + quote(issuer.issuer()) + " for the audience " + quote(issuer.audience())
                                + " (" + issuer.describeKeys() + ") as issuer ");
            case ApplicationCommand.RemoveIssuer(String name) -> aboutIssuer(registry, name, "Remove JWT issuer ");
            case ApplicationCommand.WithdrawSlot(SlotId slot) ->
                ChangeSummary.of("Remove slot " + slot.value() + " from all grants");
            case ApplicationCommand.Own _ -> throw new IllegalArgumentException("only an application asks for this");
        };
    }

    /** The new credential has no ID yet, and gets all grants of the application. */
    static ChangeSummary ofGenerated(SecretKind kind, ApplicationRegistry registry, String name, int days) {
        return aboutHolders(
                registry,
                name,
                "Give the requester an " + kind.noun() + " of application " + quote(name) + ", valid for "
                        + Wording.count(days, "day"));
    }

    private static ChangeSummary aboutHolders(ApplicationRegistry registry, String name, String words) {
        return about(registry, name, words)
                .basedOn(find(registry, name).policy().grants().stream()
                        .map(Grant::text)
                        .toList())
                .basedOn(names(find(registry, name).interfaces()));
    }

    private static ChangeSummary aboutIssuer(ApplicationRegistry registry, String name, String beginning) {
        List<String> users = CredentialResource.usersOf(registry, name);
        return ChangeSummary.of(beginning + quote(name) + ", which " + Wording.count(users.size(), "application")
                        + (users.size() == 1 ? " uses" : " use"))
                .basedOn(users)
                .basedOn(registry.issuer(name));
    }

    private static ChangeSummary grant(ApplicationRegistry registry, String name, Grant grant, GrantedTokens tokens) {
        List<String> serials = tokens.serials(grant)
                .orElseThrow(() -> new Refusal(
                        ProblemKind.UNAVAILABLE,
                        "A token of this grant does not answer, so approvers cannot see what it gives access"
                                + " to. Try again."));
        RegisteredApplication application = find(registry, name);
        return about(
                        registry,
                        name,
                        "Grant application " + quote(name) + " (" + holders(application) + "; for "
                                + names(application.interfaces()) + "): " + tokens.describe(grant))
                .basedOn(application.credentials())
                .basedOn(serials);
    }

    private static ChangeSummary about(ApplicationRegistry registry, String name, String words) {
        return ChangeSummary.of(words).basedOn(find(registry, name).generation());
    }

    private static RegisteredApplication find(ApplicationRegistry registry, String name) {
        return registry.find(name).orElseThrow();
    }

    private static String names(Set<ApplicationInterface> interfaces) {
        return String.join(", ", ApplicationInterface.texts(interfaces));
    }

    private static String holders(RegisteredApplication application) {
        List<Credential> all = application.credentials();
        return !all.isEmpty() && all.size() <= MAX_NAMED
                ? all.stream().map(Credential::describe).collect(Collectors.joining(", "))
                : Wording.count(all.size(), "credential");
    }

    private static String changes(Settings settings) {
        List<String> parts = new ArrayList<>();
        Optional.ofNullable(settings.interfaces()).ifPresent(it -> parts.add("interfaces " + names(it)));
        settings.addedCredentials().forEach(it -> parts.add("admit " + it.describe()));
        settings.removedCredentials().forEach(it -> parts.add("no longer admit " + it.describe()));
        limit("signatures per second", settings.signaturesPerSecond()).ifPresent(parts::add);
        limit("other operations per second", settings.operationsPerSecond()).ifPresent(parts::add);
        limit("connections", settings.connections()).ifPresent(parts::add);
        limit("sessions", settings.sessions()).ifPresent(parts::add);
        limit("MiB of requests", settings.requestMegabytes()).ifPresent(parts::add);
        Optional.ofNullable(settings.profile()).ifPresent(it -> parts.add("profile " + it.text()));
        Optional.ofNullable(settings.selfRenewal())
                .ifPresent(it -> parts.add((it ? "allow" : "forbid") + " renewing its credentials"));
        String description = settings.description();
        if (description != null) {
            parts.add("description " + quote(description));
        }
        return parts.isEmpty() ? "nothing" : String.join("; ", parts);
    }

    private static Optional<String> limit(String what, @Nullable Integer value) {
        return Optional.ofNullable(value).map(it -> it == 0 ? "no own limit of " + what : "at most " + it + " " + what);
    }
}
