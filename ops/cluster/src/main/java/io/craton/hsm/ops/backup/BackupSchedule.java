package io.craton.hsm.ops.backup;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.proto.BackupScheduleProto;
import io.craton.hsm.ops.members.AgreedJournal;
import java.time.Duration;
import java.util.List;

/**
 * When the cluster makes backups, and how long it keeps them. It is an agreed state. Immutable.
 *
 * @param intervalSeconds 0 if no backups are scheduled
 * @param offsetSeconds by which the periods are shifted from multiples of the interval since the epoch
 * @param keepCount see {@link Retention}, also for {@code keepDays}
 */
public record BackupSchedule(int intervalSeconds, int offsetSeconds, int keepCount, int keepDays) {
    public static final int MAX_KEEP = 10_000;
    private static final int MIN_INTERVAL_SECONDS = 10;
    private static final int MAX_INTERVAL_SECONDS = 31 * 24 * 3_600;

    public static final BackupSchedule NONE = new BackupSchedule(0, 0, 0, 0);

    public static final AgreedKind<BackupSchedule, Changed> KIND = new AgreedKind<>(
            35,
            "backup-schedule",
            NONE,
            (_, event) -> event.next(),
            new PersistedType<>(
                    "backup-schedule.state", BackupSchedule.class, BackupSchedule::encode, BackupSchedule::decode),
            new PersistedType<>(
                    "backup-schedule.event",
                    Changed.class,
                    it -> it.next().encode(),
                    bytes -> new Changed(decode(bytes))));

    private static final int MAX_BYTES = 64;

    /** The only event. */
    public record Changed(BackupSchedule next) {}

    /** @throws IllegalArgumentException with a sentence for operators */
    public BackupSchedule {
        if (intervalSeconds != 0
                && (intervalSeconds < MIN_INTERVAL_SECONDS || intervalSeconds > MAX_INTERVAL_SECONDS)) {
            throw new IllegalArgumentException("The interval must be " + MIN_INTERVAL_SECONDS + " to "
                    + MAX_INTERVAL_SECONDS + " seconds, or 0 for no scheduled backups.");
        }
        if (offsetSeconds < 0 || offsetSeconds > MAX_INTERVAL_SECONDS) {
            throw new IllegalArgumentException("The offset must be 0 to " + MAX_INTERVAL_SECONDS + " seconds.");
        }
        if (Math.min(keepCount, keepDays) < 0 || Math.max(keepCount, keepDays) > MAX_KEEP) {
            throw new IllegalArgumentException("The number of backups or days to keep must be 0 to " + MAX_KEEP + ".");
        }
    }

    public static AgreedJournal<BackupSchedule, Changed> journal(AgreedStates agreed) {
        return new AgreedJournal<>(agreed.state(KIND), KIND, _ -> List.of(), Changed::new);
    }

    boolean isOn() {
        return intervalSeconds > 0;
    }

    Duration interval() {
        return Duration.ofSeconds(intervalSeconds);
    }

    public Retention retention() {
        return new Retention(keepCount, Duration.ofDays(keepDays));
    }

    /** The start of the period that contains a time. Requires {@link #isOn}. */
    long periodMillis(long atMillis) {
        return atMillis
                - Math.floorMod(atMillis - offsetSeconds * 1000L, interval().toMillis());
    }

    /** For example "a backup every 3600 s; keep the newest 24". */
    public String words() {
        return (isOn() ? "a backup every " + intervalSeconds + " s" : "no backups")
                + (isOn() && offsetSeconds > 0 ? ", shifted by " + offsetSeconds + " s" : "")
                + (retention().keepsAll()
                        ? "; keep all"
                        : "; keep the newest " + retention().intactCount()
                                + (keepDays > 0 ? " and those of the last " + keepDays + " days" : ""));
    }

    byte[] encode() {
        return BackupScheduleProto.newBuilder()
                .setIntervalSeconds(intervalSeconds)
                .setOffsetSeconds(offsetSeconds)
                .setKeepCount(keepCount)
                .setKeepDays(keepDays)
                .build()
                .toByteArray();
    }

    static BackupSchedule decode(byte[] bytes) {
        BackupScheduleProto proto = Check.parse(BackupScheduleProto.parser(), bytes, MAX_BYTES, "backup schedule");
        Check.known(proto);
        try {
            return new BackupSchedule(
                    proto.getIntervalSeconds(), proto.getOffsetSeconds(), proto.getKeepCount(), proto.getKeepDays());
        } catch (IllegalArgumentException e) {
            throw new CorruptRecordException("backup schedule: a value is out of range", e);
        }
    }
}
