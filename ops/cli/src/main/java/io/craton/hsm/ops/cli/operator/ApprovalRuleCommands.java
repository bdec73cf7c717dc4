package io.craton.hsm.ops.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code approval} commands that show and set which changes need approval. */
final class ApprovalRuleCommands {
    private ApprovalRuleCommands() {}

    @Command(name = "rules")
    static final class Rules extends OperationCommand {
        @Option(names = "--all", description = "Also list the changes that need no approval.")
        private boolean all;

        Rules() {
            super(AdminOperation.APPROVAL_RULE_LIST);
        }

        @Override
        public Integer call() throws CliException {
            JsonNode found = request();
            List<JsonNode> rules = found.path("rules")
                    .valueStream()
                    .filter(rule -> all
                            || rule.path("approvers").asInt() > 0
                            || rule.path("builtIn").asInt() > 0)
                    .toList();
            TextTable table = new TextTable("OPERATION", "APPROVALS", "CHANGE");
            rules.forEach(rule -> table.row(
                    rule.path("operation").asText(),
                    approvals(rule),
                    rule.path("title").asText()));
            print(
                    found,
                    () -> table + System.lineSeparator()
                            + "Implied: the change always needs approval, or has the same effect as a change with a rule."
                            + System.lineSeparator()
                            + "Changes that could avoid these rules or separation of duties, such as some new operator certificates, also need approval."
                            + System.lineSeparator());
            return ExitCode.OK;
        }

        private static String approvals(JsonNode rule) {
            int builtIn = rule.path("builtIn").asInt();
            return builtIn > rule.path("approvers").asInt()
                    ? builtIn + " (implied)"
                    : rule.path("approvers").asText();
        }
    }

    @Command(
            name = "require",
            footerHeading = "%nExamples:%n",
            footer = {"  craton-admin approval require token.init 2", "  craton-admin approval require token.init 0"})
    static final class Require extends OperationCommand {
        @Parameters(
                index = "0",
                paramLabel = "OPERATION",
                description = "The change, as shown by 'approval rules --all'.")
        private String operation = "";

        @Parameters(index = "1", paramLabel = "N", description = "The number of approvals, 1 to 8, or 0 for none.")
        private int approvers;

        Require() {
            super(AdminOperation.APPROVAL_RULE_SET);
        }

        @Override
        public Integer call() throws CliException {
            try (RequestBody body =
                    new RequestBody().put("operation", operation).put("approvers", approvers)) {
                JsonNode done = send(body);
                return done(done, done.path("words").asText());
            }
        }
    }
}
