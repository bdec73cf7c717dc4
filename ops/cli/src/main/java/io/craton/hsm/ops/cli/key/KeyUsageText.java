package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.formats.query.LogCoverage;
import io.craton.hsm.formats.query.UseOnApproval;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.key.VerifiedKeyUsage.Verification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A key usage report for the terminal. */
final class KeyUsageText {
    private KeyUsageText() {}

    static String of(KeyUsageDocument report, @Nullable Verification verification) {
        List<String> head = new ArrayList<>();
        head.add("Period: " + time(report.since()) + " to " + time(report.until()) + " UTC");
        head.addAll(keys(report));
        head.add("");
        report.warnings().forEach(warning -> head.addAll(List.of("WARNING: " + warning.words(), "")));
        String none = report.conclusive()
                ? "The audit logs show no use of this key in the period."
                : "The audit logs cannot tell whether this key was used in the period.";
        String uses = report.uses().isEmpty() ? lines(List.of(none)) : table(report.uses());
        return lines(head) + uses + approved(report.approvedUses()) + lines(sources(report, verification));
    }

    /** Everything that makes the report incomplete or untrustworthy. */
    static List<String> warnings(KeyUsageDocument report, @Nullable Verification verification) {
        List<String> warnings = new ArrayList<>();
        report.nodes().forEach(node -> warnings.addAll(node.gaps()));
        if (report.truncated()) {
            warnings.add("There are too many keys or users to list. Use --token and --handle, or a shorter period.");
        }
        if (verification != null) {
            warnings.addAll(verification.findings());
        }
        return warnings;
    }

    /** Objects that differ only in their handles share a line. */
    private static List<String> keys(KeyUsageDocument report) {
        Map<String, List<String>> handles = new LinkedHashMap<>();
        report.keys()
                .forEach(key -> handles.computeIfAbsent(key(key), _ -> new ArrayList<>())
                        .add(key.handle()));
        return handles.entrySet().stream()
                .map(key -> key.getKey() + ", " + handles(key.getValue()))
                .toList();
    }

    private static String handles(List<String> handles) {
        return handles.size() == 1
                ? "handle " + handles.getFirst()
                : "handles " + String.join(", ", handles) + " (one for each object, such as the halves of a key pair)";
    }

    private static String key(KeyUsageDocument.UsedKey key) {
        String labels = key.labels().stream().map(label -> '"' + label + '"').collect(Collectors.joining(", "));
        String id = key.id();
        return "Key:    " + (labels.isEmpty() ? "no label" : labels) + " in "
                + Wording.token(key.token(), key.slot()) + (id.isEmpty() ? "" : ", ID " + id)
                + (key.destroyed() ? ", destroyed" : "");
    }

    private static String table(List<KeyUsageDocument.KeyUser> uses) {
        TextTable table = new TextTable("USER", "OPERATION", "SUCCEEDED", "REFUSED", "FIRST", "LAST", "FROM");
        for (KeyUsageDocument.KeyUser use : uses) {
            table.row(
                    use.kind().equals("operator") ? "operator " + Wording.operator(use.name()) : use.name(),
                    use.operation(),
                    Long.toString(use.succeeded()),
                    Long.toString(use.refused()),
                    time(use.first()),
                    time(use.last()),
                    String.join(", ", use.sources()) + (use.moreSources() ? " and others" : ""));
        }
        return table.toString();
    }

    private static String approved(List<UseOnApproval> uses) {
        TextTable table = new TextTable("TIME", "USER", "OPERATION", "DIGEST", "APPROVAL", "APPROVED BY");
        for (UseOnApproval use : uses) {
            table.row(
                    time(use.time()),
                    use.user(),
                    use.operation()
                            + (use.count() > 1 ? " (" + use.count() + " times)" : "")
                            + (use.result().equals(AuditEntry.SUCCESS) ? "" : " (" + use.result() + ")"),
                    use.digest().isEmpty() ? "-" : use.digest(),
                    use.approval(),
                    use.approvers());
        }
        return uses.isEmpty() ? "" : lines(List.of("", "Uses on approval:")) + table;
    }

    private static List<String> sources(KeyUsageDocument report, @Nullable Verification verification) {
        List<String> lines = new ArrayList<>(List.of(""));
        for (LogCoverage node : report.nodes()) {
            String begins = node.begins() != null ? "read; begins " + time(node.begins()) : "read; empty";
            lines.add("Log of " + node.node() + ": " + (node.answered() ? begins : "NOT READ"));
        }
        if (verification != null && verification.verified()) {
            lines.add("Verified: " + verification.records() + " records match their hash chains and"
                    + " the audit tree, which " + verification.signers() + " of "
                    + verification.keys() + " nodes have signed.");
            if (!report.warnings().isEmpty()) {
                lines.add("This verifies only the records that exist. See the WARNING above.");
            }
        } else if (verification != null) {
            lines.add("VERIFICATION FAILED. Do not rely on this report.");
        }
        return lines;
    }

    private static String time(Instant instant) {
        return instant.toString().replace("T", " ").replaceAll("(\\.\\d+)?Z$", "");
    }

    private static String lines(List<String> lines) {
        return lines.stream()
                .map(line -> PlainText.of(line) + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
