package io.craton.hsm.ops.config;

import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.audit.RetentionPolicy;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.application.ApplicationLimits;
import io.craton.hsm.auth.ldap.LdapSettings;
import io.craton.hsm.auth.oidc.OidcSettings;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.secret.PasswordVerifier;
import io.craton.hsm.core.tls.TlsRange;
import io.craton.hsm.crypto.ApprovedProcess;
import io.craton.hsm.crypto.BackendChoice;
import io.craton.hsm.crypto.libcrypto.LibcryptoSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The validated configuration of one node. Everything that can be checked without opening a port has been checked. All
 * paths are absolute; relative paths in the file are resolved against the file's directory.
 *
 * @param file the file it was read from
 * @param kms empty if the KMS listener is disabled
 * @param kmip empty if its port for KMIP is disabled
 * @param admin empty if the administration API is disabled
 * @param jmx empty if JMX is disabled
 * @param approvals the rules with which a new cluster starts
 * @param approvalWebhook is told of each new request for approval
 * @param settings all of the above as text without secrets, for diagnostics
 */
public record NodeConfiguration(
        Path file,
        Cluster cluster,
        Self node,
        Tls tls,
        Gateway gateway,
        Optional<Kms> kms,
        Optional<Kmip> kmip,
        Pkcs11 pkcs11,
        Status status,
        Optional<Admin> admin,
        SignIn signIn,
        Optional<Jmx> jmx,

        Audit audit,
        ApprovalRules approvals,
        Optional<HttpReceiver> approvalWebhook,
        Crypto crypto,
        List<ConfiguredDevice> devices,
        Limits limits,
        AlertSettings alerts,
        BackupSettings backup,
        LogFormat logFormat,
        EffectiveSettings settings) {
    /** The system property that holds the directory of the provider jars. The launchers set it. */
    public static final String BACKENDS_PROPERTY = ApprovedProcess.BACKENDS_PROPERTY;

    public NodeConfiguration {}

    /**
     * Restrictions on applications beyond those of the PKCS#11 standard.
     *
     * @param minPinBytes the minimum length of a new PIN
     * @param maxFailedLogins failed attempts after which a PIN is locked for one owner
     */
    public record Pkcs11(int minPinBytes, int maxFailedLogins) {}

    /** Reads and validates {@code file}. Reports all problems, not only the first. */
    public static NodeConfiguration load(Path file) throws ConfigurationException {
        return NodeConfigurationReader.read(file);
    }

    /** This node's entry in {@code cluster.nodes}. */
    public Member self() {
        return cluster.nodes().stream()
                .filter(member -> member.name().equals(node.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("node.name was checked against cluster.nodes"));
    }

    /** The configured host of the Raft and actor ports. {@link Hosts#listenAddress} gives the address to bind. */
    public String peerHost() {
        return node.listenAddress().orElseGet(() -> self().host());
    }

    /** The host that clients use for a listener that is configured with {@code host}. */
    public String advertisedHost(String host) {
        return Hosts.isWildcard(host) ? self().host() : host;
    }

    /** The URL at which clients reach an HTTPS listener of this node. */
    public String httpsUrl(String configuredHost, int port) {
        return "https://" + address(configuredHost, port);
    }

    private String address(String configuredHost, int port) {
        String host = advertisedHost(configuredHost);
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** The host and the port at which clients reach KMIP. */
    public Optional<String> kmipAddress() {
        return kmip().map(it -> address(it.host(), it.port()));
    }

    public Optional<String> kmsUrl() {
        return kms().map(it -> httpsUrl(it.host(), it.port()));
    }

    /**
     * Settings that must be the same on all nodes.
     *
     * @param keyFile 32 random bytes, readable only by the owner
     * @param tokenGroups the number of Raft groups that tokens are spread over; fixed when the cluster is created
     * @param slots the number of PKCS#11 slots
     * @param nodes the initial nodes of a new cluster or, on a node that is being added, the current members and that
     *     node; names and addresses are unique
     */
    public record Cluster(
            String name,
            Path keyFile,
            int tokenGroups,
            int slots,
            List<Member> nodes,
            KeyProtectionSettings keyProtection) {
        public Cluster {
            nodes = List.copyOf(nodes);
        }
    }

    /** A node's name and the address that other nodes use to reach it. */
    public record Member(String name, String host, int raftPort, int actorPort) {}

    /**
     * This node's name and data directory.
     *
     * @param listenAddress where the Raft and actor ports listen, if not on the node's host in {@code cluster.nodes}
     */
    public record Self(String name, Path dataDirectory, Optional<String> listenAddress) {}

    /**
     * The node's PEM files. The private key is PKCS#8 and readable only by the owner.
     *
     * @param revocationLists DER files; if empty, revocation is not checked
     */
    public record Tls(Path ca, Path certificate, Path privateKey, List<Path> revocationLists) {
        public Tls {
            revocationLists = List.copyOf(revocationLists);
        }
    }

    /**
     * The endpoints and limits for PKCS#11 client libraries.
     *
     * @param maxConnections for the socket and for the TLS listener, each
     * @param minority which requests are served while the node cannot reach a majority
     * @param network the TLS listener for remote clients; empty if disabled
     * @param limits the limits per application
     */
    public record Gateway(
            Path socket,
            int maxConnections,
            MinorityPolicy minority,
            Optional<Network> network,
            ApplicationLimits limits) {}

    /**
     * The TLS listener for remote applications.
     *
     * @param authorities PEM file of the CAs that issue application certificates; must differ from the cluster CA. If
     *     empty, only enrolled certificates are accepted
     * @param revocationLists DER files, one for each root and intermediate CA; if empty, revocation is not checked
     * @param advertised the address announced to applications, as {@code tls://host:port}
     * @param certificate the listener's server certificate
     */
    public record Network(
            String host,
            int port,
            String advertised,
            Optional<Path> authorities,
            List<Path> revocationLists,
            Path certificate,
            Path privateKey) {
        public Network {
            revocationLists = List.copyOf(revocationLists);
        }
    }

    /**
     * The KMS listener. It shares the certificate and the CAs of the gateway's {@link Network}.
     *
     * @param interfaces those that it serves, apart from {@link Kmip}
     */
    public record Kms(String host, int port, Set<ApplicationInterface> interfaces) {
        public Kms {
            interfaces = Set.copyOf(interfaces);
        }
    }

    /**
     * The second port of the KMS listener.
     *
     * @param own has the certificate of this port; empty if it shows that of the gateway
     */
    public record Kmip(String host, int port, TlsRange range, Optional<Tls> own) {}

    /** The node's status socket. */
    public record Status(Path socket) {}

    /**
     * The administration API of this node.
     *
     * @param certificate the listener's server certificate
     * @param operators how operators authenticate with client certificates
     * @param openMetrics whether metrics are served without sign-in; allowed only on a loopback address
     * @param console empty if the console is disabled
     * @param health a separate listener for health checks; if empty, only the API listener serves them
     */
    public record Admin(
            String host,
            int port,
            Path certificate,
            Path privateKey,
            Operators operators,
            boolean openMetrics,
            Optional<Console> console,
            Optional<Health> health) {}

    /** The web console's listener. It shares the certificate and operators of the administration API. */
    public record Console(String host, int port) {}

    /** A listener that serves only health checks. */
    public record Health(String host, int port) {}

    /**
     * Operators who sign in with a client certificate.
     *
     * @param authorities PEM file of the CAs that issue operator certificates; must differ from the cluster CA
     * @param revocationLists DER files; empty if revocation checks are turned off
     * @param roles the roles of each group
     * @param breakGlass the first password of the break-glass account
     */
    public record Operators(
            Path authorities,
            List<Path> revocationLists,
            Map<String, Set<Role>> roles,
            Optional<PasswordVerifier> breakGlass) {
        public Operators {
            revocationLists = List.copyOf(revocationLists);
            roles = Map.copyOf(roles);
        }
    }

    /**
     * The JMX listener. It shares the operators of the administration API.
     *
     * @param passwords whether password sign-in is accepted in addition to client certificates
     */
    public record Jmx(String host, int port, boolean passwords) {}

    /**
     * The audit log of this node.
     *
     * @param syslog a syslog collector to forward records to
     * @param openTelemetry an OpenTelemetry collector to forward records to
     * @param checkpointFile a file to append checkpoints to
     * @param witness an HTTP endpoint to publish checkpoints to
     */
    public record Audit(
            KeyUseAuditMode keyUses,
            boolean keyLabels,
            RetentionPolicy retention,
            Optional<Syslog> syslog,
            Optional<HttpReceiver> openTelemetry,
            Optional<Path> checkpointFile,
            Optional<HttpReceiver> witness) {}

    /**
     * An HTTP endpoint that receives audit data.
     *
     * @param url https, or http with a loopback address
     * @param authorities PEM file of the trusted CAs; replaces the Java platform's trust store
     */
    public record HttpReceiver(URI url, Optional<Path> authorities) {}

    /**
     * A syslog collector, reached over TLS.
     *
     * @param authorities PEM file of the trusted CAs
     */
    public record Syslog(String host, int port, Path authorities) {}

    /**
     * How operators sign in.
     *
     * @param secondFactor the roles that require a one-time code
     * @param certificatesNeedCode whether the code is also required with a client certificate
     */
    public record SignIn(
            SessionTimeouts terms,
            SecondFactorPolicy secondFactor,
            boolean certificatesNeedCode,
            List<Directory> directories,
            List<OpenId> openId) {
        public SignIn {
            directories = List.copyOf(directories);
            openId = List.copyOf(openId);
        }
    }

    /**
     * An LDAP directory.
     *
     * @param authorities PEM file of the CAs trusted for its servers
     * @param passwordFile the password of the search account, readable only by the owner
     * @param roles the roles of each group, by DN
     */
    public record Directory(
            String name,
            List<LdapSettings.Server> servers,
            LdapSettings.Security security,
            Path authorities,
            String accountDn,
            Path passwordFile,
            LdapSettings.People people,
            LdapSettings.Groups groups,
            Map<String, Set<Role>> roles) {
        public Directory {
            servers = List.copyOf(servers);
            roles = Map.copyOf(roles);
        }
    }

    /**
     * An OpenID provider.
     *
     * @param secretFile the client secret, readable only by the owner
     * @param redirect the redirect URI, on the console of any node
     * @param authorities PEM file of the trusted CAs; empty to use the system trust store
     * @param roles the roles of each group
     */
    public record OpenId(
            String name,
            URI issuer,
            String clientId,
            Path secretFile,
            URI redirect,
            Optional<Path> authorities,
            OidcSettings.Claims claims,
            OidcSettings.Timing timing,
            Map<String, Set<Role>> roles) {
        public OpenId {
            roles = Map.copyOf(roles);
        }
    }

    /**
     * Settings of the cryptographic module.
     *
     * @param pinIterations the PBKDF2 iteration count for PINs that are set on this node
     * @param backendsDirectory has one directory of jars per provider; each provider gets its own class loader
     * @param requireIntegrity whether every program file must have a {@code .hmac} file
     * @param signingKey if present, every jar of the program must be signed with the key in this file
     * @param selfTestEvery the interval at which all known-answer tests are repeated
     * @param backend which providers are used
     * @param mechanisms which mechanisms are enabled
     * @param allowUnlockedMemory whether the node starts even if its secrets could be written to swap
     */
    public record Crypto(
            int threads,
            int pinIterations,
            Path backendsDirectory,
            boolean requireIntegrity,
            Optional<Path> signingKey,
            Duration selfTestEvery,
            BackendChoice backend,
            LibcryptoSettings libcrypto,
            MechanismPolicy mechanisms,
            boolean allowUnlockedMemory) {}

    /** Timeouts for starting and stopping the process. */
    public record Limits(Duration start, Duration stop) {}
}
