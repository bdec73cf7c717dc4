package io.craton.hsm.auth.totp;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.PercentEncoding;
import io.nayuki.qrcodegen.QrCode;

/**
 * The QR code and secret with which an operator enrols an authenticator app. It holds the secret as a string, so show
 * it once and discard it. {@link #toString} does not show the secret.
 */
public final class TotpEnrolment {
    /** Width of the quiet zone around the QR code (ISO/IEC 18004, section 5.3.8). */
    private static final int QUIET_MODULES = 4;

    private final String uri;
    private final String secret;

    private TotpEnrolment(String uri, String secret) {
        this.uri = uri;
        this.secret = secret;
    }

    /** @param cluster the name that the app shows next to the operator's name */
    public static TotpEnrolment of(String cluster, OperatorId operator, byte[] secret) {
        String base32 = Base32.encode(secret);
        String uri = "otpauth://totp/" + PercentEncoding.encode(cluster) + ":" + PercentEncoding.encode(operator.name())
                + "?secret=" + base32 + "&issuer=" + PercentEncoding.encode(cluster) + "&algorithm=SHA1&digits="
                + Totp.DIGITS + "&period=" + Totp.STEP_SECONDS;
        return new TotpEnrolment(uri, base32);
    }

    /** The {@code otpauth} URI in the QR code. */
    public String uri() {
        return uri;
    }

    /** The secret for manual entry: base32 without padding. */
    public String secret() {
        return secret;
    }

    /** The QR code as an SVG document with one path, without scripts or styles. */
    public String svg() {
        QrCode code = QrCode.encodeText(uri, QrCode.Ecc.MEDIUM);
        int size = code.size + 2 * QUIET_MODULES;
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                if (code.getModule(x, y)) {
                    path.append('M')
                            .append(x + QUIET_MODULES)
                            .append(',')
                            .append(y + QUIET_MODULES)
                            .append("h1v1h-1z");
                }
            }
        }
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$d %1$d" shape-rendering="crispEdges">\
                <rect width="%1$d" height="%1$d" fill="#fff"/><path d="%2$s" fill="#000"/></svg>
                """.formatted(size, path);
    }

    /** The QR code for a terminal with a dark background, with two rows of modules per line. */
    public String text() {
        QrCode code = QrCode.encodeText(uri, QrCode.Ecc.MEDIUM);
        StringBuilder rows = new StringBuilder();
        for (int y = -2; y < code.size + 2; y += 2) {
            for (int x = -2; x < code.size + 2; x++) {
                boolean upper = !code.getModule(x, y);
                boolean lower = !code.getModule(x, y + 1);
                rows.append(upper ? lower ? '█' : '▀' : lower ? '▄' : ' ');
            }
            rows.append('\n');
        }
        return rows.toString();
    }

    @Override
    public String toString() {
        return "TotpEnrolment";
    }
}
