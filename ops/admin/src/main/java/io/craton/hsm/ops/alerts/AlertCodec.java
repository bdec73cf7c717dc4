package io.craton.hsm.ops.alerts;

import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import io.craton.hsm.ops.alerts.SharedAlerts.Entry;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The persisted form of {@link SharedAlerts} and its events. Both start with a version byte. A state continues with its
 * two times, the number of reports (two bytes) and the reports; an event with its type and its fields. A report is the
 * reporter, the number of alerts (one byte), and the ID, subject, detail and start time of each. Times have eight
 * bytes; texts are modified UTF-8 with a two-byte length. Equal values encode to equal bytes. Invalid input throws
 * {@link CorruptRecordException}. Stateless.
 */
final class AlertCodec {
    private static final int VERSION = 1;
    private static final String WHAT = "alerts";
    private static final int TRACKING_BEGAN = 1;
    private static final int BACKUP_MADE = 2;
    private static final int REPORTED = 3;

    private AlertCodec() {}

    static byte[] encode(SharedAlerts state) {
        return SmallRecord.write(VERSION, out -> {
            out.writeLong(state.trackedSinceMillis());
            out.writeLong(state.lastBackupMillis());
            out.writeShort(state.reports().size());
            for (var report : state.reports().entrySet()) {
                writeReport(out, report.getKey(), report.getValue());
            }
        });
    }

    static SharedAlerts decode(byte[] bytes) {
        return SmallRecord.read(WHAT, VERSION, bytes, in -> {
            long trackedSince = in.readLong();
            long lastBackup = in.readLong();
            SortedMap<String, List<Entry>> reports = new TreeMap<>();
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                AlertEvent.Reported report = readReport(in);
                Check.that(
                        reports.isEmpty() || reports.lastKey().compareTo(report.reporter()) < 0,
                        WHAT + ": reporters out of order");
                Check.that(!report.alerts().isEmpty(), WHAT + ": empty report");
                reports.put(report.reporter(), report.alerts());
            }
            return new SharedAlerts(trackedSince, lastBackup, reports);
        });
    }

    static byte[] encodeEvent(AlertEvent event) {
        return SmallRecord.write(VERSION, out -> {
            switch (event) {
                case AlertEvent.TrackingBegan(long at) -> {
                    out.writeByte(TRACKING_BEGAN);
                    out.writeLong(at);
                }
                case AlertEvent.BackupMade(long at) -> {
                    out.writeByte(BACKUP_MADE);
                    out.writeLong(at);
                }
                case AlertEvent.Reported(String reporter, List<Entry> alerts) -> {
                    out.writeByte(REPORTED);
                    writeReport(out, reporter, alerts);
                }
            }
        });
    }

    static AlertEvent decodeEvent(byte[] bytes) {
        return SmallRecord.read(WHAT, VERSION, bytes, in -> switch (in.readUnsignedByte()) {
            case TRACKING_BEGAN -> new AlertEvent.TrackingBegan(in.readLong());
            case BACKUP_MADE -> new AlertEvent.BackupMade(in.readLong());
            case REPORTED -> readReport(in);
            default -> throw new CorruptRecordException(WHAT + ": unknown event type");
        });
    }

    private static void writeReport(DataOutputStream out, String reporter, List<Entry> alerts) throws IOException {
        out.writeUTF(reporter);
        out.writeByte(alerts.size());
        for (Entry alert : alerts) {
            out.writeUTF(alert.id());
            out.writeUTF(alert.subject());
            out.writeUTF(alert.detail());
            out.writeLong(alert.sinceMillis());
        }
    }

    private static AlertEvent.Reported readReport(DataInputStream in) throws IOException {
        String reporter = in.readUTF();
        int count = in.readUnsignedByte();
        Check.that(count <= SharedAlerts.MAX_REPORTED, WHAT + ": too many alerts");
        List<Entry> alerts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            alerts.add(new Entry(in.readUTF(), in.readUTF(), in.readUTF(), in.readLong()));
        }
        return new AlertEvent.Reported(reporter, alerts);
    }
}
