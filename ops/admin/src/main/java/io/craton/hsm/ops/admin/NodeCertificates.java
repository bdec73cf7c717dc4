package io.craton.hsm.ops.admin;

import io.craton.hsm.actors.admin.NodeDescription.Certificate;
import io.craton.hsm.actors.admin.NodeDescription.RefusedFiles;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.core.tls.TlsMaterial;
import io.craton.hsm.core.tls.TlsUse;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.members.MemberKeysFile;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS certificates of a node. Their files can be replaced while the node runs.
 *
 * @param node presented to other nodes
 * @param admin presented to operators; empty if administration is disabled
 * @param gateway presented to remote applications; empty if the network gateway is disabled
 * @param kmip presented at the KMIP port; empty unless that has a certificate of its own
 */
public record NodeCertificates(
        RenewableTls node, Optional<RenewableTls> admin, Optional<RenewableTls> gateway, Optional<RenewableTls> kmip) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCertificates.class);

    private static final RenewableTls.Listener REPORT = new RenewableTls.Listener() {
        @Override
        public void renewed(TlsUse use, TlsMaterial material) {
            LOG.info(
                    "loaded new TLS files for {}; the certificate expires at {}",
                    use.word(),
                    material.certificate().getNotAfter().toInstant());
        }

        @Override
        public void refused(TlsUse use, String reason) {
            LOG.warn("new TLS files for {} are not used: {}", use.word(), reason);
        }
    };

    /** @throws io.craton.hsm.core.tls.TlsFilesException with a one-line message if a file is unusable */
    public static NodeCertificates open(NodeConfiguration configuration) {
        NodeConfiguration.Tls tls = configuration.tls();
        RenewableTls node = RenewableTls.open(
                TlsUse.NODE,
                new TlsFiles(tls.ca(), tls.certificate(), tls.privateKey(), tls.revocationLists()),
                REPORT);
        node.profile().setApproved(configuration.crypto().mechanisms().approvedOnly());
        node.adopt(new MemberKeysFile(configuration.node().dataDirectory()).read());
        Optional<NodeConfiguration.Network> network = configuration.gateway().network();
        return new NodeCertificates(
                node,
                configuration.admin().map(NodeCertificates::open),
                network.map(it -> open(TlsUse.GATEWAY, it, it.certificate(), it.privateKey())),
                configuration
                        .kmip()
                        .flatMap(NodeConfiguration.Kmip::own)
                        .map(it -> open(TlsUse.KMIP, network.orElseThrow(), it.certificate(), it.privateKey())));
    }

    private static RenewableTls open(TlsUse use, NodeConfiguration.Network network, Path certificate, Path key) {
        return RenewableTls.open(
                use,
                new TlsFiles(network.authorities().orElse(null), certificate, key, network.revocationLists()),
                REPORT);
    }

    private static RenewableTls open(NodeConfiguration.Admin admin) {
        return RenewableTls.open(
                TlsUse.ADMIN,
                new TlsFiles(admin.operators().authorities(), admin.certificate(), admin.privateKey()),
                REPORT);
    }

    /** Those of the ports that applications use. */
    public Stream<RenewableTls> ofApplications() {
        return Stream.concat(gateway.stream(), kmip.stream());
    }

    /** Lets the listeners for operators and applications renew their certificates, and records each one. */
    public void renewAndRecordIn(OperatorTrail trail) {
        Stream.concat(admin.stream(), ofApplications()).forEach(tls -> {
            String use = tls.status().use().word();
            tls.issueOwnCertificates(it -> trail.byItself(AuditAction.of(
                    "IssueNodeCertificate",
                    AuditAction.detail("use", use),
                    AuditAction.detail("serial", it.getSerialNumber().toString(16)),
                    AuditAction.detail("expires", it.getNotAfter().toInstant().toString()))));
        });
    }

    List<Certificate> describe() {
        return Stream.of(Stream.of(node), admin.stream(), ofApplications())
                .flatMap(all -> all)
                .map(RenewableTls::status)
                .map(NodeCertificates::describe)
                .toList();
    }

    private static Certificate describe(RenewableTls.Status status) {
        X509Certificate certificate = status.material().certificate();
        return new Certificate(
                status.use().word(),
                certificate.getSubjectX500Principal().getName(),
                certificate.getIssuerX500Principal().getName(),
                certificate.getSerialNumber().toString(16),
                fingerprint(certificate),
                certificate.getNotAfter().getTime(),
                status.loaded().toEpochMilli(),
                status.refusal().map(refusal -> new RefusedFiles(refusal.at().toEpochMilli(), refusal.reason())));
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            return Sha256.hex(certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot compute the certificate's fingerprint", e);
        }
    }
}
