package io.craton.hsm.core.x509;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/** Reads the validity of an X.509 certificate (RFC 5280, section 4.1.2.5) without a provider. Pure. */
public final class CertificateDates {
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;

    private CertificateDates() {}

    /** The day in UTC on which it expires; empty if the bytes are not a certificate. */
    public static Optional<LocalDate> lastDay(Octets certificate) {
        try {
            Der.Reader fields = new Der.Reader(certificate.toByteArray())
                    .enter(Der.SEQUENCE)
                    .enter(Der.SEQUENCE);
            if (fields.nextIs(Der.CONTEXT_0)) {
                fields.enter(Der.CONTEXT_0);
            }
            fields.enter(Der.INTEGER);
            fields.enter(Der.SEQUENCE);
            fields.enter(Der.SEQUENCE);
            Der.Reader validity = fields.enter(Der.SEQUENCE);
            var _ = time(validity);
            return Optional.of(time(validity))
                    .filter(it -> it.matches("\\d{14}Z"))
                    .map(it -> LocalDate.parse(it.substring(0, 8), DateTimeFormatter.BASIC_ISO_DATE));
        } catch (Der.MalformedException | DateTimeException _) {
            return Optional.empty();
        }
    }

    /** The next time, with four digits for the year. */
    private static String time(Der.Reader validity) throws Der.MalformedException {
        boolean isShort = validity.nextIs(UTC_TIME);
        String text =
                new String(validity.enter(isShort ? UTC_TIME : GENERALIZED_TIME).rest(), StandardCharsets.US_ASCII);
        return isShort ? (text.compareTo("50") < 0 ? "20" : "19") + text : text;
    }
}
