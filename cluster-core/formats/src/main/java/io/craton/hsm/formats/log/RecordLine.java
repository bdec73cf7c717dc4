package io.craton.hsm.formats.log;

import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.formats.record.AuditRecord;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A record of which only the number and the time have been parsed. Searches read millions of records, and parsing all
 * of them as JSON would take most of the time. It relies on the order in which a node writes the fields ({@link ChainLink}).
 */
public final class RecordLine {
    private static final String SEQUENCE = ",\"sequence\":";
    private static final String TIME = ",\"time\":\"";
    private static final String RESULT = ",\"result\":\"";
    private static final int SECONDS_END = "2026-12-18T19:20:11".length();
    private static final int NANO_DIGITS = 9;

    private final byte[] bytes;
    private final long sequence;
    private final Instant time;

    /** The actor, operation and result, with one character for each byte. */
    private final String content;

    private RecordLine(byte[] bytes, long sequence, Instant time, String content) {
        this.bytes = bytes;
        this.sequence = sequence;
        this.time = time;
        this.content = content;
    }

    /** Empty if the line is not a record. A name cannot imitate a field, because its quotation marks are escaped. */
    static Optional<RecordLine> of(byte[] line) {
        String text = new String(line, StandardCharsets.ISO_8859_1);
        int sequence = text.indexOf(SEQUENCE);
        int time = text.indexOf(TIME);
        int result = text.lastIndexOf(RESULT);
        if (sequence < 0 || time < sequence || result < time) {
            return Optional.empty();
        }
        try {
            int timeEnd = text.indexOf('"', time + TIME.length());
            return Optional.of(new RecordLine(
                    line,
                    Long.parseLong(text, sequence + SEQUENCE.length(), text.indexOf(',', sequence + 1), 10),
                    time(text, time + TIME.length(), timeEnd),
                    text.substring(timeEnd, text.indexOf('"', result + RESULT.length()))));
        } catch (NumberFormatException | IndexOutOfBoundsException | DateTimeException e) {
            // Detecting tampering is left to verification.
            return Optional.empty();
        }
    }

    /** Several times faster than {@link Instant#parse}. */
    private static Instant time(String text, int from, int to) {
        int fraction = from + SECONDS_END + 1;
        int nanos = 0;
        for (int i = fraction; i < fraction + NANO_DIGITS; i++) {
            nanos = 10 * nanos + (i < to - 1 ? text.charAt(i) - '0' : 0);
        }
        return LocalDateTime.of(
                        Integer.parseInt(text, from, from + 4, 10),
                        Integer.parseInt(text, from + 5, from + 7, 10),
                        Integer.parseInt(text, from + 8, from + 10, 10),
                        Integer.parseInt(text, from + 11, from + 13, 10),
                        Integer.parseInt(text, from + 14, from + 16, 10),
                        Integer.parseInt(text, from + 17, from + SECONDS_END, 10),
                        nanos)
                .toInstant(ZoneOffset.UTC);
    }

    public long sequence() {
        return sequence;
    }

    public Instant time() {
        return time;
    }

    Optional<AuditRecord> parse() {
        return AuditRecord.parse(bytes);
    }

    /**
     * Caches a function of a record's actor, operation and result. Most records of a large log repeat these, and are
     * then never parsed. Not thread-safe.
     */
    public static final class Cache<T> {
        /** The cache is cleared when its keys exceed this size. */
        private static final int MAX_CHARS = 1024 * 1024;

        private final Map<String, Optional<T>> results = new HashMap<>();
        private final Function<AuditRecord, T> function;
        private int chars;

        /** @param function must not depend on the number, time or request of the record */
        public Cache(Function<AuditRecord, T> function) {
            this.function = function;
        }

        /** Empty if the line is not a record. */
        public Optional<T> apply(RecordLine line) {
            if (chars > MAX_CHARS) {
                results.clear();
                chars = 0;
            }
            return results.computeIfAbsent(line.content, content -> {
                chars += content.length();
                return line.parse().map(function);
            });
        }
    }
}
