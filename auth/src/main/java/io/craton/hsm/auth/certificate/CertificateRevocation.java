package io.craton.hsm.auth.certificate;

import io.craton.hsm.auth.OperatorId;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The revocation of one certificate of an operator, or of all that they had at that time. It names no fingerprint,
 * because the holder of a certificate with an ECDSA signature can change its fingerprint.
 *
 * @param serial in lower-case hexadecimal, without leading zeros; empty for all certificates
 */
public record CertificateRevocation(String name, String serial, OperatorId by, long atMillis) {
    private static final Pattern SERIAL = Pattern.compile("0|[1-9a-f][0-9a-f]{0,39}");

    /** A serial number as an operator may write it, in the form of this record. */
    public static String serialOf(String given) {
        return given.toLowerCase(Locale.ROOT).replace(":", "").replaceFirst("^0+(?=.)", "");
    }

    public static boolean isSerial(String text) {
        return SERIAL.matcher(text).matches();
    }

    /** Whether it concerns the operator with this name, in any spelling. */
    public boolean isOf(String operator) {
        return new OperatorId(OperatorId.CERTIFICATE, name)
                .isSamePerson(new OperatorId(OperatorId.CERTIFICATE, operator));
    }

    /** Also true for a certificate that was renewed from the revoked certificate of a CA. */
    public boolean covers(EnrolledCertificate enrolled) {
        return isOf(enrolled.name())
                && (serial.isEmpty()
                        || serial.equals(enrolled.serial())
                        || enrolled.origin()
                                .filter(it -> it.serial().equals(serial))
                                .isPresent());
    }

    /** Whether it covers a certificate of a CA. */
    boolean covers(String operator, String issuedSerial, long notBeforeMillis) {
        return (serial.isEmpty() ? notBeforeMillis <= atMillis : serial.equals(issuedSerial)) && isOf(operator);
    }

    boolean replaces(CertificateRevocation earlier) {
        return serial.equals(earlier.serial()) && isOf(earlier.name());
    }
}
