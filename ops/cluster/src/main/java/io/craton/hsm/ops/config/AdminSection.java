package io.craton.hsm.ops.config;

import io.craton.hsm.auth.Role;
import io.craton.hsm.core.secret.BreakGlassPassword;
import io.craton.hsm.core.secret.PasswordVerifier;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import io.craton.hsm.ops.config.NodeConfiguration.Console;
import io.craton.hsm.ops.config.NodeConfiguration.Health;
import io.craton.hsm.ops.config.NodeConfiguration.Operators;
import io.craton.hsm.ops.config.NodeConfiguration.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Reads the {@code admin} section. */
final class AdminSection {
    private static final String BREAK_GLASS = "break-glass-verifier";

    private AdminSection() {}

    static Admin read(Section section, Tls tls) {
        String host = section.string("host", "a host name or an address", "127.0.0.1");
        int port = section.integer("port", 1, 65_535);
        Tls listenerTls = listenerTls(section, tls);
        Operators operators = operators(section.section("operators"), tls);
        boolean openMetrics = section.word("metrics", List.of("operators", "loopback"), "operators")
                .equals("loopback");
        if (openMetrics && !Hosts.meansLoopback(host)) {
            section.refuse("metrics", "loopback requires admin.host to be a loopback address, not " + host);
        }
        Optional<Console> console = section.has("console")
                ? Optional.of(listener(section.section("console"), host, port, Console::new))
                : Optional.empty();
        Optional<Health> health = section.has("health")
                ? Optional.of(listener(section.section("health"), host, port, Health::new))
                : Optional.empty();
        section.refuseUnknownKeys();
        return new Admin(
                host,
                port,
                listenerTls.certificate(),
                listenerTls.privateKey(),
                operators,
                openMetrics,
                console,
                health);
    }

    /** Empty only for the word {@code none}, so that an omission cannot turn off a required check. */
    static List<Path> revocationLists(Section section) {
        if (section.is("revocation-lists", "none")) {
            return List.of();
        }
        List<Path> lists = section.paths("revocation-lists");
        lists.forEach(list -> NodeConfigurationReader.checked(section, "revocation-lists", list, FileChecks::file));
        return lists;
    }

    /** The listener's TLS identity: its own certificate if one is configured, otherwise the node's. */
    static Tls listenerTls(Section section, Tls tls) {
        if (!section.has("certificate") && !section.has("private-key")) {
            return tls;
        }
        return new Tls(
                tls.ca(),
                NodeConfigurationReader.checked(
                        section, "certificate", section.path("certificate"), FileChecks::certificate),
                NodeConfigurationReader.checked(
                        section, "private-key", section.path("private-key"), FileChecks::privateKey),
                tls.revocationLists());
    }

    private static <T> T listener(
            Section section, String adminHost, int adminPort, BiFunction<String, Integer, T> factory) {
        String host = section.has("host") ? section.string("host", "a host name or an address") : adminHost;
        int port = section.integer("port", 1, 65_535);
        if (port != 0 && port == adminPort && host.equals(adminHost)) {
            section.refuse("port", port + " is already used by the admin API; choose a different port");
        }
        section.refuseUnknownKeys();
        return factory.apply(host, port);
    }

    private static Operators operators(Section section, Tls tls) {
        Path authorities = NodeConfigurationReader.checked(
                section, "authorities", section.path("authorities"), FileChecks::certificate);
        if (!tls.ca().toString().isEmpty() && authorities.equals(tls.ca())) {
            section.refuse("authorities", "the cluster CA issues node certificates; use a different CA for operators");
        }
        List<Path> lists = revocationLists(section);
        Map<String, Set<Role>> roles = RoleLists.byGroup(section, "a certificate group, for example \"ou=officers\"");
        Optional<PasswordVerifier> breakGlass = section.has(BREAK_GLASS) ? breakGlass(section) : Optional.empty();
        section.refuseUnknownKeys();
        return new Operators(authorities, lists, roles, breakGlass);
    }

    private static Optional<PasswordVerifier> breakGlass(Section section) {
        String expected = "the content of the file break-glass.verifier";
        String text = section.string(BREAK_GLASS, expected);
        Optional<PasswordVerifier> verifier = BreakGlassPassword.parseVerifier(text);
        if (verifier.isEmpty() && !text.isEmpty()) {
            section.refuse(BREAK_GLASS, "expected " + expected + ", not a password");
        }
        return verifier;
    }
}
