package io.craton.hsm.ops;

import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.node.DisasterRecovery;
import io.craton.hsm.ops.node.NodeStartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Recovers a cluster from one node after a majority is permanently lost. */
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = {
            "Rebuild the cluster from this node, after most nodes are lost for good.",
            "The result is a new single-node cluster. First stop the node and change cluster.name in its"
                    + " configuration, so that old nodes cannot join."
        },
        footer = {"", "Without --accept-loss this is a dry run. See docs/operate/disasters.md for the full procedure."})
final class RecoverCommand extends ConfiguredCommand {
    @Option(
            names = "--accept-loss",
            description = "Perform the recovery. Changes that only the lost nodes had are lost permanently.")
    private boolean acceptLoss;

    @Mixin
    private UnsealOptions unseal = new UnsealOptions();

    @Override
    void run(NodeConfiguration configuration) throws NodeStartException {
        DisasterRecovery.Result result;
        try (KeyFileAccess keyFile = unseal.open(configuration)) {
            result = new DisasterRecovery(configuration, keyFile, this::print).recover(acceptLoss);
        }
        result.positions().forEach(it -> print(it.group() + ": up to entry " + it.index() + " of term " + it.term()));
        if (acceptLoss) {
            print(configuration.node().name() + " is the only member of "
                    + configuration.cluster().name()
                    + ". Start it, then add the other nodes with empty data directories. Its previous data is in "
                    + result.previousData() + ".");
        } else {
            print("Nothing was changed. Choose the surviving node with the highest term and entry, and run this"
                    + " command there with --accept-loss.");
        }
    }
}
