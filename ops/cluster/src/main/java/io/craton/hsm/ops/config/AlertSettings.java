package io.craton.hsm.ops.config;

import java.time.Duration;

/**
 * The {@code alerts} section: the thresholds of the alerts.
 *
 * @param delay how long a condition that can pass by itself must last until its alert starts
 * @param lagEntries the replication lag that is still normal; the default is a few seconds at full load
 * @param backupAge zero disables the alert
 * @param expiryNotice how long before its end a certificate or revocation list raises an alert
 * @param diskFreePercent space is low if it is below both this and {@code diskFreeBytes}
 * @param rejectedCalls of one application on one node within {@code rejectedCallsWindow}; 0 disables the alert
 * @param plainKeyFile false if the operator accepts a cluster key file that is not protected
 */
public record AlertSettings(
        Duration delay,
        int lagEntries,
        Duration backupAge,
        Duration expiryNotice,
        int diskFreePercent,
        long diskFreeBytes,
        int rejectedCalls,
        Duration rejectedCallsWindow,
        boolean plainKeyFile) {
    private static final int MAX = 999_999_999;
    private static final int MAX_SECONDS = 3_600;
    private static final int WEEK_SECONDS = 7 * 24 * 3_600;
    private static final long MEGABYTE = 1 << 20;

    static AlertSettings read(Section section) {
        AlertSettings settings = new AlertSettings(
                Duration.ofSeconds(section.integer("delay-seconds", 1, MAX_SECONDS, 10)),
                section.integer("lag-entries", 1, MAX, 10_000),
                Duration.ofSeconds(section.integer("backup-age-seconds", 0, MAX, WEEK_SECONDS)),
                Duration.ofDays(section.integer("expiry-days", 1, 3_650, 30)),
                section.integer("disk-free-percent", 0, 100, 10),
                section.integer("disk-free-megabytes", 0, MAX, 5_120) * MEGABYTE,
                section.integer("rejected-calls", 0, MAX, 100),
                Duration.ofSeconds(section.integer("rejected-calls-seconds", 10, MAX_SECONDS, 300)),
                section.flag("plain-key-file", true));
        section.refuseUnknownKeys();
        return settings;
    }
}
