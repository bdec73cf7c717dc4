package io.craton.hsm.ops.cli.key;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a statement that this program shows or checks. {@code docs/advanced/attestation.md} describes them.
 * A flag that is absent is false, so a requirement that needs it fails.
 */
record StatementClaims(
        int format,
        String type,
        String time,
        @Nullable String nonce,
        Cluster cluster,
        @Nullable String auditCheckpoint,
        @Nullable Document document,
        @Nullable Token token,
        @Nullable Key key) {

    record Cluster(String name, String node, String softwareVersion, boolean approvedMode) {}

    record Document(String sha256) {}

    record Token(
            String label,
            String serial,
            String keyPolicy,
            @Nullable Device device) {}

    record Device(String name, String arrangement) {}

    /** {@code sensitive}, {@code extractable} and {@code usages} are absent if copies of the key could have other values. */
    record Key(
            String handle,
            String label,
            String algorithm,
            @Nullable String fingerprint,
            String origin,
            String state,
            boolean isCopy,
            boolean hasCopies,
            boolean inTokenBackup,
            boolean alwaysSensitive,
            boolean neverExtractable,
            boolean createdInApprovedMode,
            boolean transportKey,
            @Nullable Boolean sensitive,
            @Nullable Boolean extractable,
            boolean modifiable,
            @Nullable List<String> usages,
            @Nullable List<Limit> limits,
            @Nullable Limit oneTimeKeys,
            @Nullable Creation created) {}

    /** The counts are text, because those of one-time keys can be too large for a number in JSON. */
    record Limit(
            @Nullable String operation,
            @Nullable String period,
            String max,
            @Nullable String used,
            long reserved,
            boolean blocked) {}

    record Creation(String time, String by, @Nullable AuditRecord auditRecord) {}

    record AuditRecord(String node, long sequence) {}

    /** False if the statement is not about a key. */
    boolean hasKey(Predicate<Key> condition) {
        return key != null && condition.test(key);
    }
}
