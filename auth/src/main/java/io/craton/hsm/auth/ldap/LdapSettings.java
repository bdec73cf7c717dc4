package io.craton.hsm.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.secret.Secret;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The settings for an LDAP directory. Constructors throw an {@link IllegalArgumentException} that names the invalid
 * setting.
 *
 * @param provider the provider name in operator ids
 * @param servers in the order in which they are tried
 * @param authorities the CAs trusted for server certificates; the system trust store is not used
 */
public record LdapSettings(
        String provider,
        List<Server> servers,
        Security security,
        Set<X509Certificate> authorities,
        ServiceAccount account,
        People people,
        Groups groups,
        Timing timing) {
    public static final int MAX_SERVERS = 8;

    /** How TLS is started. Connections without TLS are not supported. */
    public enum Security {
        START_TLS,
        LDAPS
    }

    /** @param host the name or address in the server's certificate */
    public record Server(String host, int port) {
        public Server {
            require(!host.isBlank() && host.length() <= 253, "servers: a host must have 1 to 253 characters");
            require(port >= 1 && port <= 65_535, "servers: invalid port: " + port);
        }
    }

    /** The account used for searches. The caller owns the password and closes it after the authenticator. */
    public record ServiceAccount(String dn, Secret password) {
        public ServiceAccount {
            requireDn(dn, "account.dn");
            require(password.length() > 0, "account.password: empty, which would be an anonymous bind");
        }
    }

    /**
     * @param base the root of the subtree that contains people
     * @param nameAttribute the attribute with the sign-in name; each person must have exactly one value
     * @param objectClass the object class of people
     */
    public record People(String base, String nameAttribute, String objectClass) {
        public People {
            requireDn(base, "people.base");
            requireAttribute(nameAttribute, "people.name-attribute");
            requireAttribute(objectClass, "people.object-class");
        }
    }

    /**
     * @param base the root of the subtree that contains groups
     * @param memberAttribute the attribute with the DNs of a group's members, which can be people or groups;
     *     or {@value #POSIX_MEMBER}, which holds the {@code uid} of people instead (RFC 2307)
     * @param maxDepth maximum nesting depth of groups; 1 allows only direct membership
     */
    public record Groups(String base, String memberAttribute, int maxDepth) {
        public static final int MAX_DEPTH = 16;
        static final String POSIX_MEMBER = "memberUid";

        /** Maximum number of direct and indirect groups of one person. With more, the sign-in is refused. */
        public static final int MAX_GROUPS = 1_000;

        public Groups {
            requireDn(base, "groups.base");
            requireAttribute(memberAttribute, "groups.member-attribute");
            require(maxDepth >= 1 && maxDepth <= MAX_DEPTH, "groups.max-depth: expected 1 to " + MAX_DEPTH);
        }

        boolean isPosix() {
            return memberAttribute.equalsIgnoreCase(POSIX_MEMBER);
        }
    }

    /**
     * @param answer the time that one server gets for a whole sign-in, from resolving its name to its last response
     * @param maxConnections the number of sign-ins at the same time; further callers wait for at most {@code answer}
     */
    public record Timing(Duration answer, int maxConnections) {
        private static final Duration LONGEST = Duration.ofSeconds(60);
        /** Two silent servers leave time for a third within a request to the administration API. */
        public static final Timing DEFAULT = new Timing(Duration.ofSeconds(6), 8);

        public Timing {

            require(isBounded(answer), "answer-timeout: expected 100 ms to 60 s");
            require(maxConnections >= 1 && maxConnections <= 64, "max-connections: expected 1 to 64");
        }

        private static boolean isBounded(Duration wait) {
            return wait.toMillis() >= 100 && wait.compareTo(LONGEST) <= 0;
        }
    }

    public LdapSettings {
        OperatorId.requireProvider(provider);
        servers = List.copyOf(servers);
        authorities = Set.copyOf(authorities);
        require(!servers.isEmpty() && servers.size() <= MAX_SERVERS, "servers: expected 1 to " + MAX_SERVERS);
        require(!authorities.isEmpty(), "authorities: expected the certificate of the servers' authority");
    }

    /** The spelling of a DN in which groups are compared. */
    public static String canonicalGroup(String dn) {
        try {
            return DN.normalize(dn);
        } catch (LDAPException e) {
            throw new IllegalArgumentException("roles: the group '" + dn + "' is not a DN", e);
        }
    }

    private static void requireDn(String dn, String setting) {
        require(!dn.isBlank() && DN.isValidDN(dn), setting + ": not a DN: '" + dn + "'");
    }

    private static void requireAttribute(String name, String setting) {
        require(name.matches("[A-Za-z][A-Za-z0-9-]{0,63}"), setting + ": not an attribute: '" + name + "'");
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}
