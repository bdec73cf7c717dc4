package io.craton.hsm.core.application;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * An entry of the {@link ApplicationRegistry}. Immutable.
 *
 * @param generation the revision that created it. Tickets and sessions are bound to it, so that they do not pass to a
 *     later application of the same name
 * @param interfaces the only ones on which its credentials work
 * @param credentials empty if the application is revoked
 * @param blocked former credentials. Those of a revoked application do not fall back to a wider match, such as a group
 * @param unblockings how often credentials were unblocked. Sign-in tokens are bound to it, so that they do not return
 *     with a credential that is added again
 */
public record RegisteredApplication(
        String name,
        long generation,
        String description,
        Set<ApplicationInterface> interfaces,
        List<Credential> credentials,
        List<Credential> blocked,
        AccessPolicy policy,
        ResourceLimits limits,
        boolean revoked,
        Author changed,
        int unblockings,
        ClientProfile profile,
        Renewals renewals) {
    /** Who made a change, and when. */
    public record Author(String name, long atMillis) {}

    public RegisteredApplication {
        interfaces = Set.copyOf(interfaces);
        credentials = List.copyOf(credentials);
        renewals = renewals.keptTo(credentials);
        // Nothing else matches a generated credential.
        blocked = blocked.stream()
                .filter(it -> !(it instanceof Credential.Generated))
                .toList();
        if (name.isEmpty()
                || (revoked && !(credentials.isEmpty() && policy.slots().isEmpty()))) {
            throw new IllegalArgumentException("an application has a name, and no access once it is revoked");
        }
    }

    /** An application without a profile that has never unblocked a credential. */
    public RegisteredApplication(
            String name,
            long generation,
            String description,
            Set<ApplicationInterface> interfaces,
            List<Credential> credentials,
            List<Credential> blocked,
            AccessPolicy policy,
            ResourceLimits limits,
            boolean revoked,
            Author changed) {
        this(
                name,
                generation,
                description,
                interfaces,
                credentials,
                blocked,
                policy,
                limits,
                revoked,
                changed,
                0,
                ClientProfile.NONE,
                Renewals.ALLOWED);
    }

    /**
     * Why one of its credentials does not work on an interface; empty if it does. Only PKCS#11 asks for a PIN, so a
     * certificate that works there works nowhere else.
     */
    public Optional<String> whyNot(Credential credential, ApplicationInterface used) {
        if (!interfaces.contains(used)) {
            return Optional.of("the application " + name + " is not registered for the interface " + used.text()
                    + "; an operator can change that with craton-admin application set");
        }
        if (credential.isCertificate()
                && used != ApplicationInterface.PKCS11
                && interfaces.contains(ApplicationInterface.PKCS11)) {
            return Optional.of("the application " + name + " uses PKCS#11, so its certificates work only there");
        }
        return Optional.empty();
    }

    /** Including expired ones, which stay until the next one is created. */
    public List<Credential.Generated> generated(SecretKind kind) {
        return kind.in(credentials).toList();
    }

    /** Whether it has credentials of this kind, and even the last of them has expired or expires soon. */
    public boolean needsNew(SecretKind kind, long nowMillis) {
        List<Credential.Generated> all = generated(kind);
        return !all.isEmpty() && all.stream().allMatch(it -> it.expiresSoon(nowMillis));
    }

    /** Replaces the stored forms of its generated credentials, and changes nothing else. */
    public RegisteredApplication withVerifiers(Function<Credential.Generated, Octets> verifier) {
        return withCredentials(
                credentials.stream()
                        .map(credential ->
                                credential instanceof Credential.Generated it ? it.withVerifiers(verifier) : credential)
                        .toList(),
                blocked);
    }

    RegisteredApplication withCredentials(List<Credential> admitted, List<Credential> refused) {
        int count = refused.containsAll(blocked) ? unblockings : unblockings + 1;
        return new RegisteredApplication(
                name,
                generation,
                description,
                interfaces,
                admitted,
                refused,
                policy,
                limits,
                revoked,
                changed,
                count,
                profile,
                renewals);
    }

    RegisteredApplication withSettings(
            String text,
            Set<ApplicationInterface> named,
            AccessPolicy access,
            ResourceLimits resources,
            ClientProfile product,
            Author author) {
        return new RegisteredApplication(
                name,
                generation,
                text,
                named,
                credentials,
                blocked,
                access,
                resources,
                revoked,
                author,
                unblockings,
                product,
                renewals);
    }

    RegisteredApplication withRenewals(Renewals next) {
        return new RegisteredApplication(
                name,
                generation,
                description,
                interfaces,
                credentials,
                blocked,
                policy,
                limits,
                revoked,
                changed,
                unblockings,
                profile,
                next);
    }
}
