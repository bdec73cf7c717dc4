package io.craton.hsm.ops.setup.pki;

import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The record of an issued certificate: one line of {@code index.txt}. The format is that of {@code openssl ca}:
 * status, expiry, revocation, serial number, file name and subject,
 * separated by tabs.
 */
public record Issued(
        BigInteger serial,
        Subject subject,
        Instant expires,
        @Nullable Instant revoked) {
    private static final int FIELDS = 6;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    static Issued of(X509Certificate certificate) {
        return new Issued(
                certificate.getSerialNumber(),
                Subject.of(certificate),
                certificate.getNotAfter().toInstant(),
                null);
    }

    /** @throws RuntimeException if the line is malformed */
    static Issued parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("expected " + FIELDS + " fields");
        }
        // A reason may follow the time of the revocation.
        Instant revoked = fields[0].equals("R") ? time(fields[2].split(",", -1)[0]) : null;
        return new Issued(new BigInteger(fields[3], 16), Subject.parse(fields[5]), time(fields[1]), revoked);
    }

    Issued revokedAt(Instant time) {
        return new Issued(serial, subject, expires, time);
    }

    String line() {
        return String.join(
                "\t",
                revoked == null ? "V" : "R",
                text(expires),
                revoked == null ? "" : text(revoked),
                hex(serial),
                "unknown",
                subject.slashed());
    }

    /** Upper case with an even number of digits, as OpenSSL prints numbers. */
    public static String hex(BigInteger number) {
        String digits = number.toString(16).toUpperCase(Locale.ROOT);
        return digits.length() % 2 == 0 ? digits : "0" + digits;
    }

    /** Years before 2050 have two digits (RFC 5280, section 4.1.2.5). */
    private static Instant time(String text) {
        return LocalDateTime.parse(text.length() == "yymmddhhmmssZ".length() ? "20" + text : text, TIME)
                .toInstant(ZoneOffset.UTC);
    }

    private static String text(Instant time) {
        return TIME.format(time).substring(time.atZone(ZoneOffset.UTC).getYear() < 2050 ? 2 : 0);
    }
}
