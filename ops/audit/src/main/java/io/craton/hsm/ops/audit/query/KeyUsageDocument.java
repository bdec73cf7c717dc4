package io.craton.hsm.ops.audit.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A key usage report, as the API and the command line show it. Times are in ISO 8601.
 *
 * @param percent how much of the logs has been read; the counts are final at 100
 * @param complete whether the report is final and nothing is missing from it
 * @param truncated whether keys or users were left out because there are too many
 * @param next the cursor that continues the report; absent when it is final
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyUsageDocument(
        String since,
        String until,
        int percent,
        boolean complete,
        boolean truncated,
        List<UsedKey> keys,
        List<KeyUser> uses,
        List<LogCoverage> nodes,
        @Nullable String next) {
    /** See {@link KeyHistory}. */
    public record UsedKey(int slot, String token, String handle, String id, List<String> labels, boolean destroyed) {}

    /**
     * See {@link UseCount}.
     *
     * @param kind {@code application} or {@code operator}
     */
    public record KeyUser(
            String kind,
            String name,
            String operation,
            long succeeded,
            long refused,
            String first,
            String last,
            List<String> sources,
            boolean moreSources) {}

    public static KeyUsageDocument of(KeyUsageSearch.Report report, Optional<String> next) {
        return new KeyUsageDocument(
                report.query().since().toString(),
                report.query().until().toString(),
                report.percent(),
                report.isFinished()
                        && !report.truncated()
                        && report.nodes().stream().allMatch(node -> node.gaps().isEmpty()),
                report.truncated(),
                report.keys().stream().map(KeyUsageDocument::key).toList(),
                report.uses().stream().map(KeyUsageDocument::user).toList(),
                report.nodes(),
                next.orElse(null));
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
                it.first().toString(),
                it.last().toString(),
                it.sources(),
                it.moreSources());
    }
}
