package io.craton.hsm.formats.query;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A key usage report, as the API and the command line show it.
 *
 * @param percent how much of the logs has been read; the counts are final at 100
 * @param complete whether the report is final and conclusive, and no records are missing from it
 * @param truncated whether keys or users were left out because there are too many
 * @param conclusive false if no record names such a key, or if all logs begin after the period; the absence of uses
 *     then means nothing
 * @param warnings why the final report may not answer the question, in addition to the gaps of the nodes
 * @param approvedUses each use that needed an approval, oldest first
 * @param next the cursor that continues the report; absent when it is final
 */
public record KeyUsageDocument(
        Instant since,
        Instant until,
        int percent,
        boolean complete,
        boolean truncated,
        boolean conclusive,
        List<UsageWarning> warnings,
        List<UsedKey> keys,
        List<KeyUser> uses,
        List<UseOnApproval> approvedUses,
        List<LogCoverage> nodes,
        @Nullable String next) {
    /** @param words for people; programs use the code */
    public record UsageWarning(WarningCode code, String words) {}

    public enum WarningCode {
        PERIOD_NOT_COVERED,
        PERIOD_PARTLY_COVERED,
        KEY_NOT_FOUND
    }

    /** A key that matches, with all labels that it had. */
    public record UsedKey(int slot, String token, String handle, String id, List<String> labels, boolean destroyed) {}

    /**
     * How often one application or operator performed one operation.
     *
     * @param kind {@code application} or {@code operator}
     */
    public record KeyUser(
            String kind,
            String name,
            String operation,
            long succeeded,
            long refused,
            Instant first,
            Instant last,
            List<String> sources,
            boolean moreSources) {}

    public static KeyUsageDocument of(KeyUsageSearch.Report report, Optional<String> next) {
        boolean conclusive = namesKey(report) && !endsBeforeLogs(report);
        return new KeyUsageDocument(
                report.query().since(),
                report.query().until(),
                report.percent(),
                report.isFinished()
                        && conclusive
                        && !report.truncated()
                        && report.nodes().stream().allMatch(node -> node.gaps().isEmpty()),
                report.truncated(),
                conclusive,
                report.isFinished() ? warnings(report) : List.of(),
                report.keys().stream().map(KeyUsageDocument::key).toList(),
                report.uses().stream().map(KeyUsageDocument::user).toList(),
                report.approved(),
                report.nodes(),
                next.orElse(null));
    }

    /** Session objects have uses, but are not listed as keys. */
    private static boolean namesKey(KeyUsageSearch.Report report) {
        return !report.keys().isEmpty() || !report.uses().isEmpty();
    }

    private static boolean endsBeforeLogs(KeyUsageSearch.Report report) {
        return report.nodes().stream()
                .flatMap(node -> begins(node).stream())
                .min(Comparator.naturalOrder())
                .filter(first -> !first.isBefore(report.query().until()))
                .isPresent();
    }

    private static Optional<Instant> begins(LogCoverage node) {
        return Optional.ofNullable(node.begins());
    }

    private static List<UsageWarning> warnings(KeyUsageSearch.Report report) {
        List<UsageWarning> warnings = new ArrayList<>();
        String late = report.nodes().stream()
                .flatMap(node -> begins(node).filter(report.query().since()::isBefore).stream()
                        .map(time -> node.node() + " at " + time.truncatedTo(ChronoUnit.SECONDS)))
                .collect(Collectors.joining(", "));
        if (endsBeforeLogs(report)) {
            warnings.add(new UsageWarning(
                    WarningCode.PERIOD_NOT_COVERED,
                    "The period is not covered. All audit logs begin after its end: " + late + "."));
        } else if (!late.isEmpty()) {
            warnings.add(new UsageWarning(
                    WarningCode.PERIOD_PARTLY_COVERED,
                    "The period is not fully covered. These audit logs begin after its start: " + late + "."));
        }
        if (!namesKey(report)) {
            warnings.add(new UsageWarning(
                    WarningCode.KEY_NOT_FOUND,
                    "No record since the start of the period names such a key. Either it does not exist (labels"
                            + " must match exactly), or it was not used on the present nodes. To be sure,"
                            + " include its creation in the period."));
        }
        return warnings;
    }

    private static UsedKey key(KeyHistory it) {
        return new UsedKey(it.key().slot(), it.token(), it.key().handle(), it.id(), it.labels(), it.destroyed());
    }

    private static KeyUser user(UseCount it) {
        return new KeyUser(
                it.use().kind().name().toLowerCase(Locale.ROOT),
                it.use().name(),
                it.use().operation(),
                it.succeeded(),
                it.refused(),
                it.first(),
                it.last(),
                it.sources(),
                it.moreSources());
    }
}
