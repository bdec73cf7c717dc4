package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationMachine.Decision;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.id.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The applications that may admit new clients after a change of the registry, through credentials that they had before.
 * That happens when another credential no longer {@linkplain CredentialEntry#bars bars} those clients. It is found by
 * comparing the registries, so it holds for every command.
 *
 * @param applications only those with grants, in the order of the registry
 */
public record OpenedApplications(List<RegisteredApplication> applications) {
    /** At this time no credential has expired. Expiry opens nothing, because generated credentials overlap with none. */
    private static final Author NOBODY = new Author("", 0);

    /** None if the registry refuses the command. */
    public static OpenedApplications by(ApplicationCommand command, ApplicationRegistry registry) {
        return ApplicationMachine.decide(registry, command, NOBODY) instanceof Decision.Accepted accepted
                ? between(new Matching(registry), new Matching(registry.afterAll(accepted.events())))
                : new OpenedApplications(List.of());
    }

    private static OpenedApplications between(Matching before, Matching after) {
        List<CredentialEntry> changed = before.entries.values().stream()
                .filter(entry -> !after.hasUnchanged(entry))
                .toList();
        Set<String> opened = before.entries.values().stream()
                .filter(entry -> !entry.isBlocked() && after.hasUnchanged(entry))
                .filter(entry -> changed.stream()
                        .map(CredentialEntry::credential)
                        .anyMatch(it -> before.bars(it, entry.credential()) && !after.bars(it, entry.credential())))
                .map(entry -> entry.application().name())
                .collect(Collectors.toSet());
        return new OpenedApplications(after.registry.applications().stream()
                .filter(it -> opened.contains(it.name()) && !it.policy().slots().isEmpty())
                .toList());
    }

    /** The tokens in which the new clients would have rights. */
    public SlotSet tokens() {
        return applications.stream().map(it -> it.policy().slots()).reduce(SlotSet.NONE, SlotSet::or);
    }

    /** The entries of one registry that clients can match. A credential has at most one. */
    private static final class Matching {
        private final ApplicationRegistry registry;
        private final Map<Credential, CredentialEntry> entries;
        private final Map<List<String>, Boolean> disjointIssuers = new HashMap<>();

        Matching(ApplicationRegistry registry) {
            this.registry = registry;
            this.entries = CredentialEntry.allOf(registry).stream()
                    .filter(it -> !(it.credential() instanceof Credential.Jwt jwt)
                            || registry.issuer(jwt.issuer()).isPresent())
                    .collect(Collectors.toMap(CredentialEntry::credential, Function.identity(), (first, _) -> first));
        }

        boolean hasUnchanged(CredentialEntry earlier) {
            CredentialEntry now = entries.get(earlier.credential());
            return now != null
                    && now.isOf(earlier.application())
                    && now.isBlocked() == earlier.isBlocked()
                    && now.application().revoked() == earlier.application().revoked();
        }

        boolean bars(Credential one, Credential other) {
            CredentialEntry first = entries.get(one);
            CredentialEntry second = entries.get(other);
            return first != null
                    && second != null
                    && first.bars(second)
                    && CredentialOverlap.isPossible(one, other, registry.issuers())
                    && !haveDifferentSigners(one, other);
        }

        /** Kubernetes clusters often have the same claim {@code iss}, and still no JWT is from two of them. */
        private boolean haveDifferentSigners(Credential one, Credential other) {
            return one instanceof Credential.Jwt first
                    && other instanceof Credential.Jwt second
                    && !first.issuer().equals(second.issuer())
                    && disjointIssuers.computeIfAbsent(
                            List.of(first.issuer(), second.issuer()),
                            _ -> IssuerKeys.areDisjoint(
                                    registry.issuer(first.issuer()).orElseThrow(),
                                    registry.issuer(second.issuer()).orElseThrow()));
        }
    }
}
