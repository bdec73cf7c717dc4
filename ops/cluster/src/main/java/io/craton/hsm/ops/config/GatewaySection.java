package io.craton.hsm.ops.config;

import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.auth.application.ApplicationLimits;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.config.NodeConfiguration.Gateway;
import io.craton.hsm.ops.config.NodeConfiguration.Network;
import io.craton.hsm.ops.config.NodeConfiguration.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the {@code gateway} section. */
final class GatewaySection {
    static final int MAX_CONNECTIONS = 65_536;

    /** The session limit of all slots together. */
    private static final int MAX_SESSIONS = SlotId.MAX_SLOTS * TokenLimits.MAX_SESSIONS;

    private static final int MEGABYTE = 1024 * 1024;

    /** Larger than the heap of any node. */
    private static final int MAX_REQUEST_MEGABYTES = 1_024;

    private static final int DEFAULT_CONNECTIONS = 256;
    private static final String VERIFY_ONLY = "verify-only";
    private static final String HOST = "a host name or an address";

    /** The maximum length of a DNS name. */
    private static final int MAX_HOST = 253;

    private GatewaySection() {}

    /** @param node the host that other nodes use to reach this node */
    static Gateway read(Section section, Tls tls, String node) {
        Gateway gateway = new Gateway(
                NodeConfigurationReader.checked(section, "socket", section.path("socket"), FileChecks::socket),
                section.integer("max-connections", 1, MAX_CONNECTIONS, DEFAULT_CONNECTIONS),
                section.word("minority", List.of("refuse", VERIFY_ONLY), "refuse")
                                .equals(VERIFY_ONLY)
                        ? MinorityPolicy.VERIFY_ONLY
                        : MinorityPolicy.REFUSE,
                section.has("tls") ? Optional.of(network(section.section("tls"), tls, node)) : Optional.empty(),
                section.has("per-application")
                        ? limits(section.section("per-application"))
                        : ApplicationLimits.DEFAULT);
        section.refuseUnknownKeys();
        return gateway;
    }

    private static Network network(Section section, Tls tls, String node) {
        Optional<Path> authorities = section.has("authorities")
                ? Optional.of(NodeConfigurationReader.checked(
                        section, "authorities", section.path("authorities"), FileChecks::certificate))
                : Optional.empty();
        if (authorities.isEmpty() && section.has("revocation-lists")) {
            section.refuse("revocation-lists", "only CAs have revocation lists; set authorities too");
        }
        if (!tls.ca().toString().isEmpty() && authorities.equals(Optional.of(tls.ca()))) {
            section.refuse(
                    "authorities", "the cluster CA issues node certificates; use a different CA for applications");
        }
        Tls listenerTls = AdminSection.listenerTls(section, tls);
        String host = section.string("host", HOST);
        int port = section.integer("port", 1, 65_535);
        Network network = new Network(
                host,
                port,
                advertised(section, Hosts.isWildcard(host) ? node : host, port),
                authorities,
                section.has("revocation-lists") ? AdminSection.revocationLists(section) : List.of(),
                listenerTls.certificate(),
                listenerTls.privateKey());
        section.refuseUnknownKeys();
        return network;
    }

    private static ApplicationLimits limits(Section section) {
        ApplicationLimits defaults = ApplicationLimits.DEFAULT;
        ApplicationLimits limits = new ApplicationLimits(
                section.integer("connections", 1, 2 * MAX_CONNECTIONS, defaults.connections()),
                section.integer("sessions", 1, MAX_SESSIONS, defaults.sessions()),
                section.integer("request-megabytes", 2, MAX_REQUEST_MEGABYTES, defaults.requestBytes() / MEGABYTE)
                        * MEGABYTE);
        section.refuseUnknownKeys();
        return limits;
    }

    /** The URL that clients connect to. IPv6 addresses are enclosed in brackets. */
    private static String advertised(Section section, String host, int port) {
        String advertisedHost = section.has("advertised-host") ? section.string("advertised-host", HOST) : host;
        if (advertisedHost.length() > MAX_HOST) {
            section.refuse("advertised-host", "expected at most " + MAX_HOST + " characters");
        }
        return "tls://" + (advertisedHost.contains(":") ? "[" + advertisedHost + "]" : advertisedHost) + ":"
                + section.integer("advertised-port", 1, 65_535, port);
    }
}
