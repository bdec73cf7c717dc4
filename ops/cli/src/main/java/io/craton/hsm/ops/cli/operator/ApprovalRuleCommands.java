package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code approval} commands that show and set which changes need approval. */
final class ApprovalRuleCommands {
    private ApprovalRuleCommands() {}

    @Command(name = "rules")
    static final class Rules extends OperationCommand {
        Rules() {
            super(AdminOperation.APPROVAL_RULE_LIST);
        }

        @Override
        public Integer call() throws CliException {
            return show(client().call(ApprovalRuleApi.LIST, new Empty()), Rules::table);
        }

        private static String table(ApprovalRuleApi.Rules found) {
            TextTable table = new TextTable("TOKEN", "EFFECT", "RULE", "NEEDED", "MEANING");
            found.rules()
                    .forEach(rule -> table.row(
                            Objects.requireNonNullElse(rule.token(), "(all)"),
                            rule.effect(),
                            rule.approvers() == 0 ? "-" : String.valueOf(rule.approvers()),
                            String.valueOf(rule.needed()),
                            rule.meaning()));
            return table + System.lineSeparator()
                    + "A change needs the approvals of the strictest rule for anything that it could lead to."
                    + System.lineSeparator();
        }
    }

    @Command(
            name = "require",
            footerHeading = "%nExamples:%n",
            footer = {
                "  craton-admin approval require two-person",
                "  craton-admin approval require destruction 2 --token root-ca"
            })
    static final class Require extends OperationCommand {
        @Parameters(
                index = "0",
                paramLabel = "PRESET|EFFECT",
                description = "A preset for all rules (two-person, standard or none), or one kind of change from"
                        + " 'approval rules'.")
        private String name = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "N",
                description = "Approvals needed for that kind of change, 0 to 8.")
        private @Nullable Integer approvers;

        @Option(
                names = "--token",
                paramLabel = "LABEL",
                description = "Only for this token, in addition to the cluster's rules.")
        private @Nullable String token;

        Require() {
            super(AdminOperation.APPROVAL_RULE_SET);
        }

        @Override
        public Integer call() throws CliException {
            Optional<ApprovalPreset> preset = ApprovalPreset.withLabel(name);
            if (preset.isPresent() == (approvers != null)) {
                throw new CliException(
                        ExitCode.USAGE, "specify a preset (two-person, standard or none), or an effect and a number");
            }
            RuleChange change = approvers == null
                    ? RuleChange.of(preset.orElseThrow(), token)
                    : new RuleChange(List.of(new ApprovalRuleApi.Rule(name, token, approvers)));
            return report(client().call(ApprovalRuleApi.SET, change), ActionResult::words);
        }
    }
}
