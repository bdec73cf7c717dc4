package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.Recipients;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.UnsealProgress;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.UnsealRequest;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Submits a passphrase or a share. */
@Command(
        name = "unseal",
        description = {
            "Unlock the cluster key, so that sealed nodes can start serving.",
            "Enter the passphrase or one share. Each share holder can use any node, and nobody has to sign in."
        },
        footer = {"Examples:", "  craton-admin unseal", "  craton-admin unseal --unseal-file share-2.txt"})
public final class UnsealCommand extends AdminCommand {
    static final String FROM_CEREMONY =
            "craton-admin ceremony open NAME.share --key-file NAME.key | craton-admin unseal --unseal-file -";

    @Option(
            names = "--unseal-file",
            paramLabel = "FILE",
            description = "Read the passphrase or share" + SecretSource.HELP)
    private @Nullable String file;

    @Option(names = "--recipients", description = "Only show which nodes would receive the secret.")
    private boolean onlyRecipients;

    @Override
    public Integer call() throws CliException {
        ConnectionSettings all = options().connection();
        Set<String> revoked = new HashSet<>();
        SequencedMap<String, Recipients> answers = askForRecipients(all);
        answers.values().forEach(answer -> revoked.addAll(answer.revokedKeys()));
        ConnectionSettings chosen =
                answers.isEmpty() ? all : all.only(answers.firstEntry().getKey());
        AdminClient client = new AdminClient(chosen, Optional.empty()).distrusting(revoked);
        if (onlyRecipients) {
            Recipients recipients = client.call(ClusterKeyApi.UNSEAL_RECIPIENTS).value();
            String table = table(chosen.endpoints().getFirst(), recipients, revoked);
            print(recipients, () -> table);
            return ExitCode.OK;
        }
        if (!answers.isEmpty()) {
            note("These nodes can receive the secret:");
            table(chosen.endpoints().getFirst(), answers.firstEntry().getValue(), revoked)
                    .lines()
                    .forEach(this::note);
        }
        return submit(client);
    }

    /** Asks every endpoint, because one that has missed a removal, or a thief, does not report the revoked key. */
    private static SequencedMap<String, Recipients> askForRecipients(ConnectionSettings all) throws CliException {
        SequencedMap<String, Recipients> answers = new LinkedHashMap<>();
        for (String endpoint : all.endpoints()) {
            AdminClient client = new AdminClient(all.only(endpoint), Optional.empty());
            try {
                answers.put(
                        endpoint, client.call(ClusterKeyApi.UNSEAL_RECIPIENTS).value());
            } catch (CliException e) {
                // If no endpoint answers, the submission reports why.
            }
        }
        return answers;
    }

    private static String table(String endpoint, Recipients recipients, Set<String> revoked) throws CliException {
        TextTable table = new TextTable("NODE", "ADDRESS", "KEY");
        table.row(recipients.node(), endpoint, recipients.key());
        for (ClusterKeyApi.Recipient other : recipients.others()) {
            String node = other.node();
            if (revoked.contains(other.key())) {
                throw new CliException(
                        ExitCode.DENIED,
                        endpoint + " would pass the secret to a key of " + PlainText.of(node)
                                + " that another node reports as revoked; use --endpoint to choose another node");
            }
            table.row(node, other.host(), other.key());
        }
        return table.toString();
    }

    private int submit(AdminClient client) throws CliException {
        char[] secret = SecretSource.read(file, "Passphrase or share", "--unseal-file");
        try (Pin entered = new Pin(secret)) {
            if (ShareEnvelope.beginsWith(secret)) {
                throw new CliException(
                        ExitCode.USAGE, "this share is encrypted to its custodian; use: " + FROM_CEREMONY);
            }
            return report(client.call(ClusterKeyApi.UNSEAL, new UnsealRequest(entered)), UnsealProgress::words);
        }
    }
}
