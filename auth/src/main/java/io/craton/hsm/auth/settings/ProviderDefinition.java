package io.craton.hsm.auth.settings;

import io.craton.hsm.core.Octets;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.pcollections.PSortedMap;

/**
 * An LDAP directory or an OpenID provider.
 *
 * @param settings by their paths in the configuration file, for example {@code people.base}; none of them names a file
 * @param authorities the trusted CA certificates as PEM; empty if the system's are used
 * @param sealedSecret the password of the service account or the client secret; empty while it is read from a file
 * @param revision the revision at which anything but the secret last changed; older sessions are no longer valid
 */
public record ProviderDefinition(
        String name,
        Kind kind,
        PSortedMap<String, String> settings,
        String authorities,
        Octets sealedSecret,
        long revision) {

    public enum Kind {
        LDAP(Set.of("servers", "security", "account.dn")),
        OIDC(Set.of("issuer", "client.id"));

        /** The settings that determine who receives the secret. */
        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
        private final Set<String> destination;

        Kind(Set<String> destination) {
            this.destination = destination;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether both send their secret to the same place. Only then may one use the stored secret of the other. */
    public boolean hasSameDestination(ProviderDefinition other) {
        return kind == other.kind
                && authorities.equals(other.authorities)
                && kind.destination.stream()
                        .allMatch(key -> Objects.equals(settings.get(key), other.settings.get(key)));
    }

    /** Whether both are equal, apart from their secrets and revisions. */
    public boolean hasSameSettings(ProviderDefinition other) {
        return hasSameDestination(other) && settings.equals(other.settings);
    }

    public ProviderDefinition withSecret(Octets sealed) {
        return new ProviderDefinition(name, kind, settings, authorities, sealed, revision);
    }

    public ProviderDefinition at(long changed) {
        return new ProviderDefinition(name, kind, settings, authorities, sealedSecret, changed);
    }
}
