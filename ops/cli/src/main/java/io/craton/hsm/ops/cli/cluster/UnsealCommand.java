package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.util.Arrays;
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
            "Submit the passphrase or one share to unseal all sealed nodes.",
            "Any node accepts it, and shares that are submitted on different nodes add up. No sign-in is required.",
            "The command first shows which nodes can receive it."
        },
        footer = {
            "",
            "Examples:",
            "  craton-admin unseal",
            "  craton-admin unseal --recipients",
            "  craton-admin unseal --unseal-file share-2.txt",
            "  " + UnsealCommand.FROM_CEREMONY
        })
public final class UnsealCommand extends AdminCommand {
    static final String FROM_CEREMONY =
            "craton-admin ceremony open NAME.share --key-file NAME.key | craton-admin unseal --unseal-file -";

    @Option(
            names = "--unseal-file",
            paramLabel = "FILE",
            description = "Read the passphrase or share" + SecretSource.HELP)
    private @Nullable String file;

    @Option(names = "--recipients", description = "Only show which nodes can receive the secret.")
    private boolean onlyRecipients;

    @Override
    public Integer call() throws CliException {
        ConnectionSettings all = options().connection();
        Set<String> revoked = new HashSet<>();
        SequencedMap<String, JsonNode> answers = askForRecipients(all);
        answers.values().forEach(answer -> answer.path("revokedKeys").forEach(key -> revoked.add(key.asText())));
        ConnectionSettings chosen =
                answers.isEmpty() ? all : all.only(answers.firstEntry().getKey());
        AdminClient client = new AdminClient(chosen, Optional.empty()).distrusting(revoked);
        if (onlyRecipients) {
            JsonNode recipients = client.call(AdminOperation.UNSEAL_RECIPIENTS);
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
    private static SequencedMap<String, JsonNode> askForRecipients(ConnectionSettings all) throws CliException {
        SequencedMap<String, JsonNode> answers = new LinkedHashMap<>();
        for (String endpoint : all.endpoints()) {
            AdminClient client = new AdminClient(all.only(endpoint), Optional.empty());
            try {
                answers.put(endpoint, client.call(AdminOperation.UNSEAL_RECIPIENTS));
            } catch (CliException e) {
                continue; // if no endpoint answers, the submission reports why
            }
        }
        return answers;
    }

    private static String table(String endpoint, JsonNode recipients, Set<String> revoked) throws CliException {
        TextTable table = new TextTable("NODE", "ADDRESS", "KEY");
        table.row(
                recipients.path("node").asText(),
                endpoint,
                recipients.path("key").asText());
        for (JsonNode other : recipients.path("others")) {
            String node = other.path("node").asText();
            if (revoked.contains(other.path("key").asText())) {
                throw new CliException(
                        ExitCode.DENIED,
                        endpoint + " would pass the secret to a key of " + PlainText.of(node)
                                + " that another node reports as revoked; use --endpoint to choose another node");
            }
            table.row(node, other.path("host").asText(), other.path("key").asText());
        }
        return table.toString();
    }

    private int submit(AdminClient client) throws CliException {
        char[] secret = SecretSource.read(file, "Passphrase or share", "--unseal-file");
        try (RequestBody body = new RequestBody().secret("secret", secret)) {
            if (ShareEnvelope.beginsWith(secret)) {
                throw new CliException(
                        ExitCode.USAGE, "this share is encrypted to its custodian; use: " + FROM_CEREMONY);
            }
            JsonNode progress = client.send(AdminOperation.UNSEAL, body);
            return done(progress, progress.path("words").asText());
        } finally {
            Arrays.fill(secret, '\0');
        }
    }
}
