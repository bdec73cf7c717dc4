package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.cli.client.PlainText;
import org.jspecify.annotations.Nullable;

/** A verified statement for people. */
final class StatementText {
    private static final String UNKNOWN = "unknown, because it can differ between copies";

    private final StringBuilder text = new StringBuilder();

    private StatementText() {}

    static String of(VerifiedStatement statement) {
        StatementClaims claims = statement.claims();
        StatementClaims.Cluster cluster = claims.cluster();
        StatementClaims.Token token = claims.token();
        StatementText lines = new StatementText();
        lines.add("Statement", claims.type() + " of " + claims.time());
        lines.add("Signed by", statement.signer().getSubjectX500Principal().getName());
        lines.add("Cluster", cluster.name() + ", node " + cluster.node() + ", version " + cluster.softwareVersion());
        lines.add(
                "Policy",
                (token == null ? "" : "key policy " + token.keyPolicy() + ", ") + "approved mode "
                        + (cluster.approvedMode() ? "on" : "off"));
        lines.add("Nonce", claims.nonce());
        lines.add(
                "Document", claims.document() == null ? null : claims.document().sha256());
        if (token != null && claims.key() != null) {
            lines.token(token);
            lines.key(claims.key());
        }
        statement
                .checkpoint()
                .ifPresent(it -> lines.add(
                        "Audit log",
                        "checkpoint " + it.checkpoint().size() + " of "
                                + it.checkpoint().origin()));
        return lines.text.toString();
    }

    private void token(StatementClaims.Token token) {
        add("Token", token.label() + ", serial " + token.serial());
        StatementClaims.Device device = token.device();
        if (device != null) {
            add("Device", device.name() + " (" + device.arrangement() + "), according to the cluster's configuration");
        }
    }

    private void key(StatementClaims.Key key) {
        add("Key", key.label() + " (" + key.algorithm() + ", handle " + key.handle() + ")");
        add("Fingerprint", key.fingerprint());
        add("Origin", key.origin());
        protection(key);
        add("State", key.state());
        limits(key);
        if (key.created() != null) {
            creation(key.created());
        }
    }

    private void protection(StatementClaims.Key key) {
        add("Copies", key.isCopy() ? "this is a copy" : key.hasCopies() ? "it was copied" : "");
        add("Backup", key.inTokenBackup() ? "exported in a token backup" : "");
        add(
                "Extractable",
                key.neverExtractable()
                        ? "never"
                        : now(key.extractable(), "yes", "not now, but it may exist elsewhere"));
        add("Sensitive", key.alwaysSensitive() ? "always" : now(key.sensitive(), "now", "no"));
        add(
                "Usages",
                key.usages() == null
                        ? "unknown, because it may have copies with other usages"
                        : String.join(", ", key.usages()) + (key.modifiable() ? " (can be changed)" : ""));
    }

    private static String now(@Nullable Boolean flag, String ifTrue, String ifFalse) {
        if (flag == null) {
            return UNKNOWN;
        }
        return flag ? ifTrue : ifFalse;
    }

    private void limits(StatementClaims.Key key) {
        if (key.limits() != null) {
            key.limits()
                    .forEach(limit -> add(
                            "Limit",
                            limit.operation() + " " + limit.max()
                                    + ("day".equals(limit.period()) ? " a day" : " in total") + counts(limit)));
        }
        if (key.oneTimeKeys() != null) {
            add("Limit", key.oneTimeKeys().max() + " one-time keys" + counts(key.oneTimeKeys()));
        }
    }

    private void creation(StatementClaims.Creation created) {
        StatementClaims.AuditRecord record = created.auditRecord();
        add(
                "Created",
                created.time() + " by " + created.by()
                        + (record == null ? "" : ", audit record " + record.sequence() + " of " + record.node()));
    }

    private static String counts(StatementClaims.Limit limit) {
        return (limit.used() == null ? "" : "; " + limit.used() + " used")
                + (limit.reserved() > 0 ? ", and up to " + limit.reserved() + " more" : "")
                + (limit.blocked() ? "; blocked after a restore, so the count may be too low" : "");
    }

    private void add(String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            text.append("%-13s%s%n".formatted(name + ":", PlainText.of(value)));
        }
    }
}
