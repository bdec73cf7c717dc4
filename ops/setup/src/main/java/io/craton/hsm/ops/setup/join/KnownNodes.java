package io.craton.hsm.ops.setup.join;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.TokenRecord.Claim;
import io.craton.hsm.ops.setup.pki.Issued;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The names and hosts that a new node must not have. A certificate does not tell its name from its hosts, so they
 * share one namespace.
 */
final class KnownNodes {
    private final List<String> members;
    private final Map<String, Member> addresses = new HashMap<>();

    /** Raft ties a name to one address for ever, so names are never given out again. */
    private final Set<String> usedNames = new HashSet<>();

    /** Maps each name and host, in lower case, to the node that can use it now. */
    private final Map<String, String> holders = new HashMap<>();

    KnownNodes(Cluster cluster, List<String> members, List<TokenRecord> tokens, Instant now) {
        this.members = members;
        List<NodeConf> nodes = cluster.nodes();
        nodes.forEach(conf -> conf.members().forEach(member -> addresses.put(member.name(), member)));
        Set<String> active = new HashSet<>(members);
        for (Issued each : cluster.authority(Purpose.NODES).records()) {
            usedNames.add(each.subject().name());
            if (each.revoked() == null && each.expires().isAfter(now)) {
                active.add(each.subject().name());
            }
        }
        usedNames.addAll(addresses.keySet());
        active.forEach(name -> hold(name, name));
        addresses.values().stream()
                .filter(member -> active.contains(member.name()))
                .forEach(member -> hold(member.host(), member.name()));
        nodes.stream()
                .map(conf -> conf.self().name())
                .filter(active::contains)
                .forEach(name -> alternativeNames(cluster.certificateOf(name)).forEach(each -> hold(each, name)));
        tokens.forEach(token -> reserve(token, now));
    }

    private void reserve(TokenRecord token, Instant now) {
        Claim claim = token.claim();
        if (claim != null) {
            usedNames.add(claim.name());
            if (token.openAt(now)) {
                hold(claim.name(), claim.name());
                hold(claim.host(), claim.name());
            }
        }
    }

    private void hold(String nameOrHost, String node) {
        holders.put(nameOrHost.toLowerCase(Locale.ROOT), node);
    }

    private static List<String> alternativeNames(X509Certificate certificate) {
        try {
            return Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of()).stream()
                    .map(entry -> String.valueOf(entry.get(1)))
                    .toList();
        } catch (CertificateParsingException e) {
            throw new SetupException("cannot read the certificate of " + certificate.getSubjectX500Principal(), e);
        }
    }

    /** The first of n2, n3 and so on that is free. */
    String freeName() {
        return IntStream.iterate(2, number -> number + 1)
                .mapToObj(number -> "n" + number)
                .filter(name -> !usedNames.contains(name) && !holders.containsKey(name))
                .findFirst()
                .orElseThrow();
    }

    /** Why a new node cannot have this name and host; empty if it can. */
    Optional<String> conflict(String name, String host) {
        Optional<String> unknown =
                members.stream().filter(each -> !addresses.containsKey(each)).findFirst();
        if (unknown.isPresent()) {
            return Optional.of("the address of the member " + unknown.get()
                    + " is not known on the machine with the CAs, so nodes must be added by hand");
        }
        if (usedNames.contains(name) || holders.containsKey(name)) {
            return Optional.of("the name " + name + " is or was in use in this cluster; choose another one");
        }
        return Optional.ofNullable(holders.get(host.toLowerCase(Locale.ROOT)))
                .map(holder -> members.contains(holder)
                        ? host + " belongs to the member " + holder
                        : host + " belongs to " + holder + ", which is not a member; on the first node, revoke its"
                                + " join token, or run \"craton-hsm certificate revoke --removed " + holder + "\"");
    }

    /** The members whose addresses are known. */
    List<Member> members() {
        return members.stream()
                .sorted()
                .flatMap(name -> Optional.ofNullable(addresses.get(name)).stream())
                .toList();
    }
}
