package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.formats.log.TreeLine;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

/** Formats records and checkpoints as RFC 5424 messages with RFC 5425 framing. Stateless. */
final class SyslogMessage {
    /** Facility 13, log audit; severity 6, informational. */
    private static final String HEADER = "<110>1 ";

    private static final String TIME = "\"time\":\"";

    private SyslogMessage() {}

    /** The message is the unmodified record, so that the collector can verify the hash chain. */
    static byte[] ofRecord(String node, byte[] line) {
        return frame(time(line) + " " + node + " craton-hsm - audit - ", line);
    }

    /** The message is a JSON line with the signed note, in the format of the tree copy. */
    static byte[] ofCheckpoint(Checkpoint.Signed checkpoint, Instant now) {
        byte[] line = new TreeLine.Head(checkpoint).text();
        return frame(
                now.truncatedTo(ChronoUnit.MILLIS) + " - craton-hsm - checkpoint - ",
                Arrays.copyOf(line, line.length - 1));
    }

    private static byte[] frame(String about, byte[] message) {
        byte[] header = (HEADER + about).getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream frame = new ByteArrayOutputStream(header.length + message.length + 8);
        frame.writeBytes((header.length + message.length + " ").getBytes(StandardCharsets.US_ASCII));
        frame.writeBytes(header);
        frame.writeBytes(message);
        return frame.toByteArray();
    }

    /** The record's timestamp, or the syslog nil value {@code -} if it has none. */
    private static String time(byte[] line) {
        String text = new String(line, 0, Math.min(line.length, 300), StandardCharsets.ISO_8859_1);
        int from = text.indexOf(TIME) + TIME.length();
        int to = text.indexOf('"', from);
        return from < TIME.length() || to < 0 ? "-" : text.substring(from, to);
    }
}
