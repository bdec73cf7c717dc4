package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.api.operator.CertificateApi.RevocationEntry;
import io.craton.hsm.ops.cli.client.OperatorClient;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Operators;
import io.craton.hsm.ops.setup.pki.Issued;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What operators have revoked with {@code craton-admin}. The records of the CAs do not show it.
 */
record ClusterRevocations(Operators files, List<RevocationEntry> revocations) {
    /** Asks with the certificate of any operator whose key is here. Empty if no node answers. */
    static Optional<ClusterRevocations> ask(Cluster cluster) {
        Operators files = new Operators(cluster);
        List<String> names = cluster.authority(Purpose.OPERATORS).records().stream()
                .filter(it -> it.revoked() == null && it.expires().isAfter(cluster.now()))
                .map(it -> it.subject().name())
                .distinct()
                .filter(name -> Files.exists(files.keyFile(name)))
                .toList();
        Path authorities = cluster.authority(Purpose.NODES).certificateFile();
        for (String url :
                cluster.nodes().stream().flatMap(it -> it.adminUrl().stream()).toList()) {
            for (String name : names) {
                OperatorClient client =
                        new OperatorClient(url, authorities, files.certificateFile(name), files.keyFile(name));
                try {
                    return Optional.of(new ClusterRevocations(
                            files, client.call(CertificateApi.LIST, new Empty()).revocations()));
                } catch (CliException e) {
                    if (e.exitCode() == ExitCode.UNAVAILABLE) {
                        break; // this node is down; otherwise the operator was refused
                    }
                }
            }
        }
        return Optional.empty();
    }

    boolean covers(Purpose purpose, Issued issued) {
        String name = issued.subject().name();
        return switch (purpose) {
            case NODES -> false;
            case OPERATORS ->
                revocations.stream().anyMatch(it -> it.name().equalsIgnoreCase(name) && covers(it, issued));
        };
    }

    /** The records do not say when a certificate was issued. Only the operator's latest can show that it came later. */
    private boolean covers(RevocationEntry revocation, Issued issued) {
        String serial = revocation.serial();
        if (!serial.isEmpty()) {
            return serial.equals(issued.serial().toString(16));
        }
        Path latest = files.certificateFile(issued.subject().name());
        Instant revoked = revocation.revokedAt();
        return !Files.exists(latest)
                || PemFiles.certificates(latest).stream()
                        .noneMatch(it -> it.getSerialNumber().equals(issued.serial())
                                && it.getNotBefore().toInstant().isAfter(revoked));
    }
}
