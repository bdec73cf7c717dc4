package io.craton.hsm.auth.application;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of an {@link AllowList} for API tokens, access keys and JWTs. Immutable. */
final class BearerCredentials {
    /**
     * A credential and its application.
     *
     * @param binding a digest that is never valid again once the credential, its issuer or its application is gone
     */
    record Held(Credential credential, RegisteredApplication application, Octets binding) {}

    /** Checks that the client knows the secret. */
    interface SecretCheck {
        void verify(Credential.Generated stored) throws InvalidProof;
    }

    private final List<JwtIssuer> issuers;
    private final Map<String, List<Held>> generatedById = new HashMap<>();
    private final Map<Octets, Held> byBinding = new HashMap<>();

    /** By the name of the issuer, with the blocked ones. */
    private final Map<String, List<CredentialEntry>> jwts = new HashMap<>();

    private final Map<Credential, Held> heldJwts = new HashMap<>();

    /** Only a node in development mode has such tokens. Other nodes need not hash what they are shown. */
    private final boolean hasChosenTokens;

    BearerCredentials(List<CredentialEntry> entries, List<JwtIssuer> issuers) {
        this.issuers = issuers;
        Map<String, Long> generations = new HashMap<>();
        issuers.forEach(issuer -> generations.put(issuer.name(), issuer.generation()));
        for (CredentialEntry entry : entries) {
            RegisteredApplication application = entry.application();
            if (entry.credential() instanceof Credential.Generated it) {
                generatedById.put(
                        it.id(),
                        it.secrets().stream()
                                .map(each ->
                                        hold(each, application, each.verifier().toHex()))
                                .toList());
            } else if (entry.credential() instanceof Credential.Jwt jwt && generations.containsKey(jwt.issuer())) {
                jwts.computeIfAbsent(jwt.issuer(), _ -> new ArrayList<>()).add(entry);
                if (!entry.isBlocked()) {
                    String basis = generations.get(jwt.issuer()) + "\n" + application.unblockings();
                    heldJwts.put(jwt, hold(jwt, application, basis));
                }
            }
        }
        hasChosenTokens = byBinding.values().stream().map(Held::credential).anyMatch(ApiTokens::isChosen);
    }

    private Held hold(Credential credential, RegisteredApplication application, String basis) {
        Held held = new Held(
                credential,
                application,
                digest(application.generation() + "\n" + application.name() + "\n" + credential.text() + "\n" + basis));
        byBinding.put(held.binding(), held);
        return held;
    }

    static Octets digest(String text) {
        return Octets.wrap(Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    List<JwtIssuer> issuers() {
        return issuers;
    }

    /** The ID of a registered API token that a person has chosen. */
    Optional<String> idOfChosenToken(String token) {
        return hasChosenTokens
                ? Optional.of(ApiTokens.idOfChosen(token)).filter(generatedById::containsKey)
                : Optional.empty();
    }

    /** The ID under which an access key is registered. It differs if a person has chosen the key. */
    String idOfAccessKey(String shown) {
        return generatedById.containsKey(shown)
                ? shown
                : Optional.of(AccessKeys.idOfChosen(shown))
                        .filter(generatedById::containsKey)
                        .orElse(shown);
    }

    /** The result has the secret that was shown: the present one of the credential, or the one that it has replaced. */
    Held ofGenerated(SecretKind kind, String id, SecretCheck check, Instant now) throws InvalidProof {
        InvalidProof failure = null;
        for (Held held : generatedById.getOrDefault(id, List.of())) {
            if (held.credential() instanceof Credential.Generated stored && stored.kind() == kind) {
                try {
                    check.verify(stored);
                } catch (InvalidProof wrong) {
                    failure = wrong;
                    continue;
                }
                if (stored.isExpired(now.toEpochMilli())) {
                    throw new InvalidProof(held.application().name(), "the " + stored.describe() + " has expired");
                }
                return held;
            }
        }
        throw failure == null ? new InvalidProof("the " + kind.noun() + " is unknown or revoked") : failure;
    }

    /** The credential that the claims match, and that no other match {@linkplain CredentialEntry#bars bars}. */
    Held ofJwt(VerifiedJwt jwt) throws InvalidProof {
        List<CredentialEntry> matches = jwt.issuers().stream()
                .flatMap(issuer -> jwts.getOrDefault(issuer, List.of()).stream())
                .filter(entry -> entry.credential() instanceof Credential.Jwt rule && jwt.matches(rule))
                .toList();
        return matches.stream()
                .filter(entry -> !entry.isBlocked() && matches.stream().noneMatch(other -> other.bars(entry)))
                .findFirst()
                .map(entry -> heldJwts.get(entry.credential()))
                .orElseThrow(() -> refusal(jwt, matches));
    }

    private static InvalidProof refusal(VerifiedJwt jwt, List<CredentialEntry> matches) {
        List<String> names = matches.stream()
                .filter(entry -> !entry.isBlocked() || entry.application().revoked())
                .map(entry -> entry.application().name())
                .distinct()
                .toList();
        if (names.size() > 1) {
            return new InvalidProof("the JWT matches several applications: " + String.join(", ", names));
        }
        return matches.stream()
                .filter(CredentialEntry::isBlocked)
                .max(Comparator.comparing(entry -> entry.application().revoked()))
                .map(entry -> new InvalidProof(entry.application().name(), entry.whyBlocked()))
                .orElseGet(() ->
                        new InvalidProof("no application matches the JWT of " + Printable.shortened(jwt.subject())));
    }

    /** Empty if the credential is no longer valid. */
    Optional<Held> bound(Octets binding) {
        return Optional.ofNullable(byBinding.get(binding));
    }
}
