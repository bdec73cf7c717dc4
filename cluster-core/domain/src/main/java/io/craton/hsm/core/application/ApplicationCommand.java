package io.craton.hsm.core.application;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.id.SlotId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A change of the {@link ApplicationRegistry}. All but {@link Own} come from operators. */
public sealed interface ApplicationCommand {
    /** The settings to change. Null leaves a value as it is, and 0 removes a limit. */
    record Settings(
            @Nullable String description,
            @Nullable Set<ApplicationInterface> interfaces,
            List<Credential> addedCredentials,
            List<Credential> removedCredentials,
            @Nullable Integer connections,
            @Nullable Integer sessions,
            @Nullable Integer requestMegabytes,
            @Nullable Integer signaturesPerSecond,
            @Nullable Integer operationsPerSecond,
            @Nullable ClientProfile profile,
            @Nullable Boolean selfRenewal) {

        /** Only allows or forbids that the application renews its credentials. */
        public static Settings ofSelfRenewal(boolean allowed) {
            return new Settings(null, null, List.of(), List.of(), null, null, null, null, null, null, allowed);
        }

        /** Whether it only removes credentials, or forbids their renewal. */
        public boolean onlyRestricts() {
            return !Boolean.TRUE.equals(selfRenewal)
                    && equals(new Settings(
                            null,
                            null,
                            List.of(),
                            removedCredentials,
                            null,
                            null,
                            null,
                            null,
                            null,
                            null,
                            selfRenewal));
        }
        /** Changes only credentials. */
        public static Settings of(List<Credential> added, List<Credential> removed) {
            return new Settings(null, null, added, removed, null, null, null, null, null, null, null);
        }

        /** The least that a new application needs. */
        public static Settings of(Set<ApplicationInterface> interfaces, List<Credential> credentials) {
            return new Settings(null, interfaces, credentials, List.of(), null, null, null, null, null, null, null);
        }
    }

    /** Creates an application without grants. It replaces a revoked one of the same name. */
    record Create(String name, Settings settings) implements ApplicationCommand {}

    record Change(String name, Settings settings) implements ApplicationCommand {}

    /** Adds the operations to the grant for the same slots and keys, or adds the grant. */
    record AddGrant(String name, Grant grant) implements ApplicationCommand {}

    /** Removes the operations from the grant for the same slots and keys. */
    record RemoveGrant(String name, Grant grant) implements ApplicationCommand {}

    /** Removes all grants and blocks all credentials. */
    record Revoke(String name) implements ApplicationCommand {}

    /** Forgets a revoked application, so that its credentials are no longer blocked. */
    record Delete(String name) implements ApplicationCommand {}

    /** Adds a JWT issuer, or replaces the one with this name. */
    record SetIssuer(JwtIssuer issuer) implements ApplicationCommand {}

    /** The credentials that name the issuer stay, and match nothing. */
    record RemoveIssuer(String name) implements ApplicationCommand {}

    /** Removes a slot from every grant that names it. Grants for all slots stay. */
    record WithdrawSlot(SlotId slot) implements ApplicationCommand {}

    /** What an application asks for itself, after it has proved the credential or token. */
    sealed interface Own extends ApplicationCommand {
        String name();
    }

    /**
     * Gives an API token or access key a new secret under the same ID.
     *
     * @param proven the credential as it was when its holder showed the secret
     */
    record RenewSecret(String name, Credential.Generated proven, Octets verifier, Octets salt) implements Own {}

    /** Accepts a self-signed certificate that is in use for another {@code lifetimeMillis} from now. */
    record RenewCertificate(String name, String fingerprint, long notAfterMillis, long lifetimeMillis) implements Own {}

    /** Removes an API token or access key. */
    record RevokeSecret(String name, Credential.Generated proven) implements Own {}

    /** Accepts a sign-in token until {@code untilMillis}, although it says {@code expiresMillis}. */
    record RenewSignIn(String name, long token, long expiresMillis, long untilMillis) implements Own {}

    /** Ends a sign-in token that says {@code expiresMillis}. */
    record RevokeSignIn(String name, long token, long expiresMillis) implements Own {}
}
