package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Issued;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.RevocationListFile;
import io.craton.hsm.ops.setup.pki.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code certificate list}: what the CAs have issued, and when it expires. */
@Command(name = "list", description = "List the CAs, revocation lists and certificates, with expiry dates.")
final class CertificateList extends FilesCommand {
    @Option(names = "--all", description = "Include revoked and expired certificates.")
    private boolean all;

    @Override
    void run() {
        TextTable table = new TextTable("TYPE", "NAME", "GROUPS OR SLOTS", "SERIAL", "EXPIRES", "STATE");
        try (Cluster cluster = open()) {
            Optional<ClusterRevocations> revocations = ClusterRevocations.ask(cluster);
            for (Purpose purpose : Purpose.values()) {
                addAuthority(table, cluster.authority(purpose), cluster.now());
            }
            for (Purpose purpose : Purpose.values()) {
                for (Issued each : cluster.authority(purpose).records()) {
                    boolean isRevoked = each.revoked() != null
                            || revocations
                                    .filter(it -> it.covers(purpose, each))
                                    .isPresent();
                    if (all || (!isRevoked && each.expires().isAfter(cluster.now()))) {
                        table.row(
                                purpose.holder(),
                                each.subject().name(),
                                String.join(",", each.subject().units()),
                                Issued.hex(each.serial()),
                                date(each.expires()).toString(),
                                isRevoked ? "revoked" : state(each.expires(), cluster.now()));
                    }
                }
            }
            print(table.toString());
            if (revocations.isEmpty()) {
                print("No node could be asked, so this list does not show what was revoked with craton-admin.");
            }
        }
    }

    private static void addAuthority(TextTable table, Authority authority, Instant now) {
        for (X509Certificate certificate : authority.trusted()) {
            Instant end = certificate.getNotAfter().toInstant();
            String serial = Issued.hex(certificate.getSerialNumber());
            table.row(
                    "CA", Subject.of(certificate).name(), "", serial, date(end).toString(), state(end, now));
        }
        Path list = authority.revocationListFile();
        if (Files.exists(list)) {
            Instant end = RevocationListFile.read(list).expires();
            table.row(
                    "revocation list",
                    list.getFileName().toString(),
                    "",
                    "",
                    date(end).toString(),
                    state(end, now));
        }
    }

    private static String state(Instant end, Instant now) {
        return end.isAfter(now) ? Duration.between(now, end).toDays() + " days left" : "expired";
    }
}
