package io.craton.hsm.ops.backup;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import io.craton.hsm.ops.members.AgreedJournal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replicated state of the backup schedule: the latest attempt. A node records it before it starts, so that no
 * other node makes the backup of the same period. Immutable.
 *
 * @param periodMillis the start of the period that the attempt is for; 0 before the first
 * @param keys the IDs of the cluster keys during the attempt
 * @param atMillis when the attempt reached its phase
 * @param failures failed attempts since the last successful one
 * @param problem what went wrong last; empty after an attempt without problems
 */
public record BackupRuns(
        long periodMillis, String keys, String node, Phase phase, long atMillis, int failures, String problem) {
    public static final BackupRuns NONE = new BackupRuns(0, "", "", Phase.DONE, 0, 0, "");

    public static final AgreedKind<BackupRuns, Changed> KIND = new AgreedKind<>(
            19,
            "backups",
            NONE,
            (_, event) -> event.next(),
            new PersistedType<>("backups.state", BackupRuns.class, BackupRuns::encode, BackupRuns::decode),
            new PersistedType<>(
                    "backups.event", Changed.class, it -> it.next().encode(), bytes -> new Changed(decode(bytes))));

    /** After this time, another node assumes that the node of a running attempt has failed. */
    static final Duration TAKE_OVER = Duration.ofMinutes(10);

    static final Duration FIRST_RETRY = Duration.ofSeconds(10);
    static final Duration LONGEST_RETRY = Duration.ofMinutes(15);

    private static final int VERSION = 1;
    private static final int MAX_PROBLEM_CHARS = 300;

    /** The names are persisted. */
    public enum Phase {
        RUNNING,
        DONE,
        FAILED
    }

    /** The only event. */
    public record Changed(BackupRuns next) {}

    public static AgreedJournal<BackupRuns, Changed> journal(AgreedStates agreed) {
        return new AgreedJournal<>(agreed.state(KIND), KIND, _ -> List.of(), Changed::new);
    }

    /** When the latest attempt stored its backup; empty if there was none, or it is running or has failed. */
    public Optional<Instant> completed() {
        return phase == Phase.DONE && atMillis > 0 ? Optional.of(Instant.ofEpochMilli(atMillis)) : Optional.empty();
    }

    /** Whether a node may make the next attempt. After a failure any node with intact data may, not only the leader. */
    boolean isOpenTo(boolean isLeader, boolean isDamaged) {
        return phase == Phase.FAILED ? !isDamaged : isLeader;
    }

    /**
     * Whether {@code self}, which is not making a backup, should start one.
     *
     * @param currentKeys a backup is also due when the cluster key has been replaced
     */
    boolean isDue(String self, String currentKeys, long currentPeriodMillis, Duration interval, long nowMillis) {
        // A clock that is slightly behind must not repeat a period, and one that was far ahead must not stop backups.
        long ahead = periodMillis - currentPeriodMillis;
        if (ahead < 0 || ahead > interval.toMillis()) {
            return true;
        }
        Duration since = Duration.ofMillis(nowMillis - atMillis).abs();
        return switch (phase) {
            case DONE -> !keys.equals(currentKeys);
            case RUNNING -> node.equals(self) || since.compareTo(TAKE_OVER) >= 0;
            case FAILED -> since.compareTo(retryDelay()) >= 0;
        };
    }

    private Duration retryDelay() {
        Duration doubled = FIRST_RETRY.multipliedBy(1L << Math.clamp(failures - 1, 0, 16));
        return doubled.compareTo(LONGEST_RETRY) < 0 ? doubled : LONGEST_RETRY;
    }

    BackupRuns started(String self, String currentKeys, long currentPeriodMillis, long nowMillis) {
        return new BackupRuns(currentPeriodMillis, currentKeys, self, Phase.RUNNING, nowMillis, failures, problem);
    }

    /** @param newProblem empty, unless the backup was stored but older ones could not be expired */
    BackupRuns done(long nowMillis, String newProblem) {
        return new BackupRuns(periodMillis, keys, node, Phase.DONE, nowMillis, 0, shortened(newProblem));
    }

    BackupRuns failed(long nowMillis, String newProblem) {
        return new BackupRuns(periodMillis, keys, node, Phase.FAILED, nowMillis, failures + 1, shortened(newProblem));
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_PROBLEM_CHARS)).replaceAll("\\p{C}", " ");
    }

    byte[] encode() {
        return SmallRecord.write(VERSION, out -> {
            out.writeLong(periodMillis);
            out.writeUTF(keys);
            out.writeUTF(node);
            out.writeUTF(phase.name());
            out.writeLong(atMillis);
            out.writeInt(failures);
            out.writeUTF(problem);
        });
    }

    static BackupRuns decode(byte[] bytes) {
        return SmallRecord.read(
                "backup schedule",
                VERSION,
                bytes,
                in -> new BackupRuns(
                        in.readLong(),
                        in.readUTF(),
                        in.readUTF(),
                        phase(in.readUTF()),
                        in.readLong(),
                        in.readInt(),
                        in.readUTF()));
    }

    private static Phase phase(String name) {
        return Stream.of(Phase.values())
                .filter(phase -> phase.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CorruptRecordException("backup schedule: unknown phase"));
    }
}
