package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.ops.route.RouteResult;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Parses the names that operators give to certificates. */
public final class CertificateNames {
    private static final int MAX_NAMES = 100;
    private static final int MAX_NAME_CHARS = 1_024;

    // The tags of a GeneralName (RFC 5280, section 4.2.1.6).
    private static final int EMAIL = 0x81;
    private static final int DNS = 0x82;
    private static final int URI_NAME = 0x86;
    private static final int ADDRESS = 0x87;

    private static final String LABEL = "[A-Za-z0-9_-]{1,63}";
    private static final String HOST = "(" + LABEL + "\\.){0,32}" + LABEL;

    private CertificateNames() {}

    /** @param text a distinguished name (RFC 4514) */
    public static RouteResult<X500Principal> subject(String text) {
        if (text.length() > MAX_NAME_CHARS) {
            return tooLarge();
        }
        try {
            if (!text.isBlank()) {
                return RouteResult.of(new X500Principal(text));
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        return RouteResult.refused(
                ProblemKind.MALFORMED_REQUEST,
                "The subject must be a distinguished name, such as CN=www.example.com,O=Example.");
    }

    /** Splits at commas and white space. */
    static List<String> split(@Nullable String names) {
        return names == null
                ? List.of()
                : Stream.of(names.split("[,\\s]+", -1))
                        .filter(name -> !name.isEmpty())
                        .toList();
    }

    /** The extension with these DNS names, IP addresses, email addresses and URIs; none if there are no names. */
    static RouteResult<List<Octets>> alternatives(List<String> names) {
        if (names.size() > MAX_NAMES || names.stream().anyMatch(name -> name.length() > MAX_NAME_CHARS)) {
            return tooLarge();
        }
        List<Octets> encoded = new ArrayList<>();
        for (String name : names) {
            Optional<byte[]> general = generalName(name);
            if (general.isEmpty()) {
                return RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "\"" + name + "\" is not a DNS name, IP address, email address or URI.");
            }
            encoded.add(Octets.wrap(general.get()));
        }
        return RouteResult.of(
                names.isEmpty()
                        ? List.of()
                        : List.of(Extensions.of(Extensions.SUBJECT_ALT_NAME, false, Der.sequence(encoded))));
    }

    private static Optional<byte[]> generalName(String name) {
        byte[] text = name.getBytes(StandardCharsets.US_ASCII);
        if (name.matches("[a-z][a-z0-9+.-]*://[!-~]+")) {
            return Optional.of(Der.element(URI_NAME, text));
        }
        if (name.matches("[!-?A-~]{1,64}@" + HOST)) {
            return Optional.of(Der.element(EMAIL, text));
        }
        if (name.matches("(\\*\\.)?" + HOST) && !name.matches("[0-9.]+")) {
            return Optional.of(Der.element(DNS, text));
        }
        try {
            return name.matches("\\d{1,3}(\\.\\d{1,3}){3}|[0-9A-Fa-f.]*:[0-9A-Fa-f:.]+")
                    ? Optional.of(
                            Der.element(ADDRESS, InetAddress.ofLiteral(name).getAddress()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static <R> RouteResult<R> tooLarge() {
        return RouteResult.refused(
                ProblemKind.TOO_LARGE,
                "A request can have " + MAX_NAMES + " names of up to " + MAX_NAME_CHARS + " characters.");
    }
}
