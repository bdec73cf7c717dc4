package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.cli.certificate.CertificateText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code cluster} commands: Raft groups, leadership, certificates and upgrades. */
@Command(
        name = "cluster",
        description = "Manage replication, upgrades and the cluster key.",
        subcommands = {
            ClusterCommands.Status.class,
            ClusterCommands.Certificates.class,
            TrafficCommand.class,
            ClusterCommands.Transfer.class,
            ClusterCommands.Upgrade.class,
            ClusterKeyCommands.class
        })
public final class ClusterCommands {
    private ClusterCommands() {}

    @Command(
            name = "status",
            description = {
                "Show the leader and replication lag of each Raft group.",
                "A Raft group replicates one part of the cluster's data. Exits with code 4 if there is no quorum."
            })
    static final class Status extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            Response<ClusterView> cluster = OverviewCommand.read(client());
            show(cluster, ClusterText::details);
            return OverviewCommand.exitCode(cluster.value());
        }
    }

    @Command(
            name = "certificates",
            description = {
                "Show the TLS certificates of the nodes.",
                "Exits with code 1 if a node rejected new certificate files."
            })
    static final class Certificates extends AdminCommand {
        @Option(names = "--clients", description = "List the known certificates of operators and applications instead.")
        private boolean ofClients;

        @Override
        public Integer call() throws CliException {
            if (ofClients) {
                return show(client().call(CertificateApi.CLIENT_CERTIFICATE_LIST), CertificateText::clients);
            }
            ClusterView cluster = client().call(ClusterApi.SHOW).value();
            print(CertificateText.document(cluster), () -> CertificateText.table(cluster));
            return CertificateText.anyRejected(cluster) ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    @Command(
            name = "transfer",
            footer = {"Example:", "  craton-admin cluster transfer g1 n2"})
    static final class Transfer extends OperationCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "Raft group, as shown by 'cluster status'.")
        private String group = "";

        @Parameters(index = "1", paramLabel = "NODE", description = "The new leader.")
        private String node = "";

        Transfer() {
            super(AdminOperation.GROUP_TRANSFER_LEADERSHIP);
        }

        @Override
        public Integer call() throws CliException {
            progress("Transferring leadership of " + group + " to " + node + "...");
            return done(
                    client().call(NodeApi.TRANSFER_LEADERSHIP, new NodeApi.LeaderRequest(node), group),
                    node + " is now the leader of " + group + ".");
        }
    }

    @Command(name = "upgrade", footer = "This cannot be undone: you can no longer roll back to the previous release.")
    static final class Upgrade extends OperationCommand {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        Upgrade() {
            super(AdminOperation.CLUSTER_UPGRADE);
        }

        @Override
        public Integer call() throws CliException {
            confirmation.require(
                    () -> "This cannot be undone: afterwards, nodes cannot go back to the previous version.");
            progress("Checking the feature level of each node...");
            return report(
                    client().call(ClusterApi.UPGRADE), it -> "The cluster is at feature level " + it.level() + ".");
        }
    }
}
