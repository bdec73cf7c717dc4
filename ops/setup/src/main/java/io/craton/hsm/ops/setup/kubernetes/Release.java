package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.files.SetupException;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An installation of the Helm chart, with the names that the chart derives from it ({@code templates/_helpers.tpl}).
 *
 * @param domain the DNS domain of the Kubernetes cluster
 * @param hosts further names for the nodes' certificates
 */
public record Release(String name, String namespace, String domain, List<String> hosts) {
    private static final Pattern POD_HOST = Pattern.compile("([^.]+)-\\d\\.\\1-nodes\\.([^.]+)\\.svc\\.(.+)");

    public Release {
        if (!name.matches("[a-z]([a-z0-9-]{0,28}[a-z0-9])?")) {
            throw new SetupException("the name of the release must start with a letter and have at most 30 lower-case"
                    + " letters, digits and hyphens");
        }
        if (!namespace.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw new SetupException("'" + namespace + "' is not the name of a namespace");
        }
        hosts = List.copyOf(hosts);
    }

    /** The release for which the first node's certificate was issued. */
    public static Release of(Cluster cluster) {
        Member first = cluster.model().self();
        Matcher host = POD_HOST.matcher(first.host());
        if (!host.matches()) {
            throw new SetupException("the cluster in " + cluster.layout().secrets()
                    + " was not created for Kubernetes; use another directory");
        }
        try {
            List<String> hosts = cluster.certificateOf(first.name()).getSubjectAlternativeNames().stream()
                    .map(entry -> entry.get(1).toString())
                    .filter(each -> !each.equals(first.name()) && !each.equals(first.host()))
                    .toList();
            return new Release(host.group(1), host.group(2), host.group(3), hosts);
        } catch (CertificateParsingException e) {
            throw new SetupException("cannot read the certificate of " + first.name(), e);
        }
    }

    /** The nodes of the first {@code replicas} pods. */
    public List<Node> nodes(int replicas) {
        String suffix = "." + namespace + ".svc";
        List<String> aliases = Stream.concat(Stream.of(name + suffix, name + "-admin" + suffix), hosts.stream())
                .toList();
        return IntStream.range(0, replicas)
                .mapToObj(ordinal -> name + "-" + ordinal)
                .map(pod -> new Node(pod, pod + "." + name + "-nodes" + suffix + "." + domain, Ports.STANDARD, aliases))
                .toList();
    }
}
