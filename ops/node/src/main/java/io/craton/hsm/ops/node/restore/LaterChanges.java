package io.craton.hsm.ops.node.restore;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.formats.log.LogTailReader;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What audit logs say has changed after a backup. Not thread-safe. */
public final class LaterChanges {
    /** Earlier revocations are repeated too, because clocks differ and the node that made the backup may have lagged. */
    private static final Duration MARGIN = Duration.ofMinutes(10);

    private static final int MAX_LISTED = 1_000;

    /** Of the records that revoke something or lift a revocation. */
    private static final long MAX_KEPT_BYTES = 32L << 20;

    private static final String BY_HAND = "Keys that were compromised or destroyed, and applications and operators"
            + " that were revoked, may be usable again. Revoke them again before applications connect.";

    private static final Comparator<AuditRecord> ORDER = Comparator.comparing(AuditRecord::time)
            .thenComparing(AuditRecord::node)
            .thenComparingLong(AuditRecord::sequence);

    private final Instant backup;
    private final NavigableSet<AuditRecord> listed = new TreeSet<>(ORDER);
    private final List<String> kept = new ArrayList<>();
    private List<LogTailReader.Coverage> logs = List.of();
    private long keptBytes;
    private boolean isListCut;
    private boolean hasSkipped;
    private boolean hasNameless;

    private LaterChanges(Instant backup) {
        this.backup = backup;
    }

    /** @param paths see {@link LogTailReader#read}; may be empty */
    public static LaterChanges read(List<Path> paths, Instant backup) throws IOException {
        LaterChanges changes = new LaterChanges(backup);
        changes.logs = LogTailReader.read(
                paths,
                backup.minus(MARGIN),
                record -> changesIn(record).findAny().isPresent(),
                changes::add);
        return changes;
    }

    /** A request can fail after some of its steps have changed a token. */
    private static Stream<AuditRecord> changesIn(AuditRecord record) {
        return record.parts().stream().filter(LaterChanges::isChange);
    }

    static boolean isChange(AuditRecord record) {
        // A revocation that may have been made is repeated.
        return (record.succeeded() || (record.hasUnknownOutcome() && (isRepeated(record) || isNameless(record))))
                && AdminOperation.named(record.operation())
                        .map(operation -> isRelevant(record) || operation.supportsApproval())
                        .orElseGet(() -> record.changesToken() ? !isOfSession(record) : isRelevant(record));
    }

    private static boolean isOfSession(AuditRecord record) {
        return !record.objects().isEmpty()
                && Revocation.tokenObjects(record.objects().getLast()).findAny().isEmpty();
    }

    private static boolean isRelevant(AuditRecord record) {
        return isRepeated(record) || !Revocation.liftedBy(record, true).isEmpty() || RestoredKeys.isRename(record);
    }

    private static boolean isRepeated(AuditRecord record) {
        return !Revocation.madeBy(record).isEmpty()
                || UnansweredChange.of(record)
                        .flatMap(UnansweredChange::selector)
                        .isPresent();
    }

    /** Whether it may have revoked a key that the record does not identify. */
    private static boolean isNameless(AuditRecord record) {
        return UnansweredChange.of(record).filter(it -> it.selector().isEmpty()).isPresent();
    }

    private void add(AuditRecord record) {
        if (!record.time().isBefore(backup) && listed.add(record) && listed.size() > MAX_LISTED) {
            listed.removeLast();
            isListCut = true;
        }
        hasNameless |= changesIn(record).anyMatch(LaterChanges::isNameless);
        // Applications can destroy any number of objects, which must not displace what operators have revoked.
        long room = record.actor().has("operator") ? MAX_KEPT_BYTES : MAX_KEPT_BYTES / 2;
        if (changesIn(record).noneMatch(LaterChanges::isRelevant)) {
            return;
        }
        if (keptBytes + record.line().length() <= room) {
            keptBytes += record.line().length();
            kept.add(record.line());
        } else {
            hasSkipped = true;
        }
    }

    /** Leaves the revocations in a Raft directory, for the first start of its node. */
    public void saveTo(Path raftDirectory) throws IOException {
        PendingRevocations.save(raftDirectory, backup, kept);
    }

    /** The lines that tell the operator what the restore undoes, and what it cannot know. */
    public List<String> report() {
        if (logs.isEmpty()) {
            return List.of("warning: without an audit log (--audit-log), the changes after the backup are unknown. "
                    + BY_HAND);
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                listed.isEmpty()
                        ? "The audit logs have no change after the backup."
                        : "Changes after the backup. The first start repeats those with *, and suspends destroyed"
                                + " keys; the others are lost:");
        listed.forEach(record -> lines.add(describe(record)));
        if (isListCut) {
            lines.add("  Only the first " + MAX_LISTED + " changes are listed.");
        }
        if (hasSkipped) {
            lines.add("warning: there are too many revocations to repeat all of them. " + BY_HAND);
        }
        if (hasNameless) {
            lines.add("warning: a request to stop or destroy a key got no answer, and the log has no names of keys."
                    + " It cannot be repeated. Ask its caller which key it was for.");
        }
        for (LogTailReader.Coverage log : logs) {
            lines.add("Read the log of " + log.node() + " until " + log.until() + ".");
            log.problems().forEach(problem -> lines.add("warning: the log of " + log.node() + ": " + problem));
        }
        lines.add("warning: each node records only its own requests. Revocations that are not in these logs are lost.");
        return lines.stream().map(line -> line.replaceAll("\\p{C}", "?")).toList();
    }

    private static String describe(AuditRecord record) {
        return (changesIn(record).noneMatch(LaterChanges::isRepeated) ? "  " : "* ") + record.time() + " "
                + record.operation() + " by "
                + record.actorName() + ": "
                + record.details().properties().stream()
                        .filter(detail -> !detail.getValue().isBoolean())
                        .map(detail -> detail.getKey() + "=" + detail.getValue().asText())
                        .collect(Collectors.joining(" "));
    }
}
