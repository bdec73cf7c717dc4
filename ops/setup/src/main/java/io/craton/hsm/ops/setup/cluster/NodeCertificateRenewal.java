package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Renews and revokes the certificates of nodes, and replaces their CA. Running nodes reload the changed files. */
public final class NodeCertificateRenewal {
    private final Cluster cluster;
    private final Layout layout;
    private final Authority authority;

    public NodeCertificateRenewal(Cluster cluster) {
        this.cluster = cluster;
        this.layout = cluster.layout();
        this.authority = cluster.authority(Purpose.NODES);
    }

    /** Issues a new key and certificate to each node. */
    public void renew(List<String> nodes, Duration lifetime) {
        renew(nodes, lifetime, List.of());
    }

    /** @param addedHosts subject alternative names in addition to those of the present certificates */
    public void renew(List<String> nodes, Duration lifetime, List<String> addedHosts) {
        List<Member> members =
                nodes.stream().map(cluster::node).map(NodeConf::self).toList();
        for (Member node : members) {
            X509Certificate present = recordPresent(node.name());
            List<String> hosts = Stream.concat(alternativeNames(present, node.name()).stream(), addedHosts.stream())
                    .distinct()
                    .toList();
            KeyPair keys = Pem.newKeyPair();
            X509Certificate renewed = cluster.issueNode(node.name(), hosts, keys.getPublic(), lifetime);
            cluster.store(
                    node.name(),
                    Map.of(NodeFile.PRIVATE_KEY, Pem.of(keys.getPrivate()), NodeFile.CERTIFICATE, Pem.of(renewed)));
        }
    }

    private List<String> alternativeNames(X509Certificate certificate, String node) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names == null) {
                throw new SetupException(
                        NodeFile.CERTIFICATE.in(layout.nodeDirectory(node)) + " has no subject alternative names");
            }
            return names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateParsingException e) {
            throw new SetupException("cannot read the certificate of " + node, e);
        }
    }

    private X509Certificate recordPresent(String node) {
        authority.requireKey();
        X509Certificate present = cluster.certificateOf(node);
        authority.record(present);
        return present;
    }

    /** Revokes all certificates of a known node except the latest one. */
    public void revokeEarlier(String node) {
        BigInteger kept = recordPresent(node).getSerialNumber();
        authority.revoke(node, each -> each.serial().equals(kept));
        cluster.renewList(Purpose.NODES);
    }

    /** Revokes all certificates of a node that is no longer a member, and forgets the node. */
    public void revokeAll(String node) {
        if (layout.nodes().contains(node)) {
            recordPresent(node);
        }
        authority.revoke(node, _ -> false);
        cluster.renewList(Purpose.NODES);
        forget(node);
    }

    /** Moves the node's directory to {@link Layout#removed}, unless the node is installed on this machine. */
    void forget(String node) {
        Path directory = layout.nodeDirectory(node);
        if (layout.nodes().contains(node) && directory.startsWith(layout.secrets())) {
            SafeFiles.directory(layout.removed(), FileAccess.PRIVATE);
            Path target = layout.removed().resolve(node);
            for (int i = 2; Files.exists(target); i++) {
                target = layout.removed().resolve(node + "." + i);
            }
            SafeFiles.move(directory, target);
        }
    }

    /** Creates the CA that is going to replace the present one, unless it exists. */
    public X509Certificate addAuthority() {
        X509Certificate added = authority.addSuccessor();
        cluster.distribute();
        return added;
    }

    /** Removes the old CA, provided that every node has a certificate from the new one. */
    public X509Certificate dropAuthority() {
        authority.requireKey();
        X509Certificate next = authority.successor().orElse(null);
        if (next != null) {
            for (String node : layout.nodes()) {
                if (!cluster.certificateOf(node).getIssuerX500Principal().equals(next.getSubjectX500Principal())) {
                    throw new SetupException("the certificate of " + node
                            + " is not from the new CA yet; run 'certificate renew " + node + "' first");
                }
            }
            authority.dropPredecessor();
        }
        // Also without a successor, because an earlier call may have been interrupted here.
        cluster.renewList(Purpose.NODES);
        if (next == null) {
            throw new SetupException("nothing to drop: run 'ca add' first");
        }
        return next;
    }
}
