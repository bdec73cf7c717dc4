package io.craton.hsm.ops.alerts;

import static io.craton.hsm.ops.alerts.AlertKind.Delay.LONG;
import static io.craton.hsm.ops.alerts.AlertKind.Delay.NONE;
import static io.craton.hsm.ops.alerts.AlertKind.Delay.SHORT;
import static io.craton.hsm.ops.alerts.AlertKind.Severity.CRITICAL;
import static io.craton.hsm.ops.alerts.AlertKind.Severity.WARNING;
import static io.craton.hsm.ops.alerts.AlertKind.SubjectType.APPLICATION;
import static io.craton.hsm.ops.alerts.AlertKind.SubjectType.CERTIFICATE;
import static io.craton.hsm.ops.alerts.AlertKind.SubjectType.CLUSTER;
import static io.craton.hsm.ops.alerts.AlertKind.SubjectType.DEVICE;
import static io.craton.hsm.ops.alerts.AlertKind.SubjectType.NODE;
import static io.craton.hsm.ops.alerts.AlertKind.SubjectType.TOKEN;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Every alert, the most severe first. The API, the command line, the console, JMX notifications, metrics, the
 * Prometheus rules and the index of the runbooks are derived from this table.
 *
 * <p>IDs are persisted, and appear in the monitoring systems of users, so they must not change.
 */
public enum AlertKind {
    NO_QUORUM(
            "no-quorum",
            CRITICAL,
            CLUSTER,
            SHORT,
            "The cluster has no quorum",
            "Start the stopped nodes or repair the network between them."),
    NO_FAULT_TOLERANCE(
            "no-fault-tolerance",
            CRITICAL,
            CLUSTER,
            SHORT,
            "The cluster cannot tolerate another node failure",
            "Bring the missing nodes back, and do not stop any other node until then."),
    SELF_TEST_FAILED(
            "self-test-failed",
            CRITICAL,
            NODE,
            NONE,
            "A self-test has failed",
            "Run 'craton-admin fips status' to see the test, fix the cause, and restart the node."),
    AUDIT_LOG_PROBLEM(
            "audit-log-problem",
            CRITICAL,
            NODE,
            SHORT,
            "An audit log has a problem",
            "Run 'craton-admin audit status'. Check the node's disk, and keep a copy of a modified log."),
    DISK_ALMOST_FULL(
            "disk-almost-full",
            CRITICAL,
            NODE,
            SHORT,
            "A disk is almost full",
            "Free space or enlarge the volume now. The node stops serving when its disk is full."),
    STORAGE_FAULT(
            "storage-fault",
            CRITICAL,
            NODE,
            NONE,
            "A node cannot read or write its data",
            "Check the node's disk, and keep the other nodes running. The node repairs itself; delete nothing."),
    CERTIFICATE_EXPIRED(
            "certificate-expired",
            CRITICAL,
            CERTIFICATE,
            NONE,
            "A certificate or revocation list has expired",
            "Replace it now. The runbook has the command for each kind."),
    DEVICE_UNAVAILABLE(
            "device-unavailable",
            CRITICAL,
            DEVICE,
            SHORT,
            "No node can reach a device",
            "Run 'craton-admin device list' to see the reason, and repair the device or its connection."),
    DEVICE_KEY_LOST(
            "device-key-lost",
            CRITICAL,
            TOKEN,
            NONE,
            "A device has lost a key",
            "Run 'craton-admin key list --state lost-in-device', and restore the keys with the vendor's tools."),
    PIN_LOCKED(
            "pin-locked",
            CRITICAL,
            TOKEN,
            NONE,
            "A PIN is locked",
            "Find the source of the wrong PINs in the audit log, then run 'craton-admin token unlock'."),
    NODE_UNREACHABLE(
            "node-unreachable",
            WARNING,
            NODE,
            SHORT,
            "A node is unreachable",
            "Run 'craton-hsm status' on the node's machine to find the cause."),
    NODE_UNHEALTHY(
            "node-unhealthy",
            WARNING,
            NODE,
            SHORT,
            "A node is running but unhealthy",
            "Repair the disk or the network that the alert names, or restart the node."),
    NODE_SEALED(
            "node-sealed",
            WARNING,
            NODE,
            SHORT,
            "A node is sealed",
            "Submit the passphrase or the shares with 'craton-admin unseal', or repair the node's device."),
    NODE_NOT_SERVING(
            "node-not-serving",
            WARNING,
            NODE,
            LONG,
            "A node does not serve applications",
            "Run 'craton-hsm status' on the node's machine, and read its log."),
    NODE_LAGGING(
            "node-lagging",
            WARNING,
            NODE,
            LONG,
            "A node is behind in replication",
            "Check the node's disk, processor load and network if the lag does not shrink."),
    NODE_DRAINED(
            "node-drained",
            WARNING,
            NODE,
            NONE,
            "A node is drained",
            "When the maintenance is done, run 'craton-admin node drain NODE --off'."),
    DEVICE_DOWN(
            "device-down",
            WARNING,
            DEVICE,
            SHORT,
            "A device is down on a node",
            "Run 'craton-admin device list' to see the reason. The node uses the device of another node meanwhile."),
    DEVICE_CONFLICT(
            "device-conflict",
            WARNING,
            DEVICE,
            SHORT,
            "The nodes disagree on a device",
            "Correct the section devices in node.conf of the node that is wrong, and restart it."),
    DEVICE_KEYS_DIFFER(
            "device-keys-differ",
            WARNING,
            DEVICE,
            LONG,
            "A device has missing or unknown keys",
            "Restore missing keys with the vendor's tools. Find the owner of unknown keys before you delete them."),
    CLOCK_SKEW(
            "clock-skew",
            WARNING,
            NODE,
            SHORT,
            "The clock of a node is wrong",
            "Check the time synchronisation of the node's machine."),
    DISK_SPACE_LOW(
            "disk-space-low",
            WARNING,
            NODE,
            SHORT,
            "Disk space is low",
            "Move old backups off the node, or enlarge the volume."),
    AUDIT_LOG_FILLING(
            "audit-log-filling",
            WARNING,
            NODE,
            NONE,
            "An audit log is filling up",
            "Save its records with 'craton-admin audit export --confirm', or give the log more space."),
    MEMORY_LOW(
            "memory-low",
            WARNING,
            NODE,
            SHORT,
            "Memory is low",
            "Find the application that fills the budget, or give every node more memory."),
    STORAGE_REPAIRED(
            "storage-repaired",
            WARNING,
            NODE,
            NONE,
            "A node has repaired damaged data",
            "Check the disk and the memory of the node's machine. Replace the node if this happens again."),
    CERTIFICATE_EXPIRING(
            "certificate-expiring",
            WARNING,
            CERTIFICATE,
            NONE,
            "A certificate or revocation list expires soon",
            "It does not renew itself. The runbook has the command for each kind."),
    CREDENTIAL_EXPIRING(
            "credential-expiring",
            WARNING,
            APPLICATION,
            NONE,
            "An API token or access key expires soon or has expired",
            "Run 'craton-admin application credential create', and deploy the new one."),
    KEY_CERTIFICATE_EXPIRING(
            "key-certificate-expiring",
            WARNING,
            TOKEN,
            NONE,
            "The certificate of a key expires soon",
            "Request a new certificate with 'craton-admin key csr', and import it."),
    KEY_SCHEDULE_OVERDUE(
            "key-schedule-overdue",
            WARNING,
            TOKEN,
            LONG,
            "A scheduled key rotation or deletion is overdue",
            "Run 'craton-admin key versions' for the key, and remove the obstacle that the alert names."),
    TLS_FILES_REJECTED(
            "tls-files-rejected",
            WARNING,
            NODE,
            SHORT,
            "A node has rejected new TLS files",
            "Correct the files before the node restarts. It cannot start with them."),
    BACKUP_OVERDUE(
            "backup-overdue",
            WARNING,
            CLUSTER,
            NONE,
            "A backup is overdue",
            "Run 'craton-admin backup create', and copy the file off the node."),
    BACKUP_FAILED(
            "backup-failed",
            WARNING,
            CLUSTER,
            NONE,
            "A scheduled backup has failed",
            "Check the backup directory or bucket, and the credentials. The cluster retries by itself."),
    KEY_USAGE_LIMIT(
            "key-usage-limit",
            WARNING,
            TOKEN,
            NONE,
            "A key is near its usage limit or blocked",
            "Run 'craton-admin key limit show'. Replace the key, or raise its limit."),
    PREVIOUS_VERSION_IN_USE(
            "previous-version-in-use",
            WARNING,
            TOKEN,
            NONE,
            "A program still signs or encrypts with a previous version",
            "Reload or reconfigure the program, so that it uses the current version of the key."),
    PLAIN_KEY_FILE(
            "plain-key-file",
            WARNING,
            NODE,
            SHORT,
            "The cluster key is in a plain file",
            "Run 'craton-admin cluster key protect', or accept the risk with alerts.plain-key-file = false."),
    CALLS_REJECTED(
            "calls-rejected",
            WARNING,
            APPLICATION,
            NONE,
            "An application has many rejected calls",
            "Look up its calls in the audit log. Correct its grants, limits or PIN, or revoke it.");

    public enum Severity {
        /** Applications are affected, or the next failure will affect them. */
        CRITICAL,
        /** Action is needed soon. */
        WARNING;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What the subject of an alert names. */
    public enum SubjectType {
        CLUSTER,
        NODE,
        TOKEN,
        DEVICE,
        APPLICATION,
        CERTIFICATE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How long a condition must last until the alert starts. */
    public enum Delay {
        /** The condition does not come and go by itself. */
        NONE(0),
        SHORT(1),
        /** The condition is normal while a node starts. */
        LONG(3);

        private final int factor;

        Delay(int factor) {
            this.factor = factor;
        }

        /** The multiple of the configured delay. */
        public int factor() {
            return factor;
        }
    }

    private final String id;
    private final Severity severity;
    private final SubjectType subjectType;
    private final Delay delay;
    private final String title;
    private final String action;

    AlertKind(String id, Severity severity, SubjectType subjectType, Delay delay, String title, String action) {
        this.id = id;
        this.severity = severity;
        this.subjectType = subjectType;
        this.delay = delay;
        this.title = title;
        this.action = action;
    }

    /** Empty for an alert that only a newer build knows. */
    public static Optional<AlertKind> named(String id) {
        return Arrays.stream(values()).filter(kind -> kind.id.equals(id)).findFirst();
    }

    public String id() {
        return id;
    }

    public Severity severity() {
        return severity;
    }

    public SubjectType subjectType() {
        return subjectType;
    }

    public Delay delay() {
        return delay;
    }

    public String title() {
        return title;
    }

    /** The recommended action, in one or two sentences. */
    public String action() {
        return action;
    }

    /** The path of the runbook in the documentation. */
    public String runbook() {
        return "docs/operate/alerts/README.md#" + id;
    }
}
