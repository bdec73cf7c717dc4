package io.craton.hsm.core.x509;

import io.craton.hsm.core.Octets;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Encodes and reads the subject alternative names of a certificate: DNS names, IP addresses, email addresses and URIs. */
public final class AlternativeNames {
    // The tags of a GeneralName (RFC 5280, section 4.2.1.6).
    private static final int OTHER = 0xa0;
    private static final int EMAIL = 0x81;
    private static final int DNS = 0x82;
    private static final int URI_NAME = 0x86;
    private static final int ADDRESS = 0x87;
    private static final int TAG_NUMBER = 0x1f;

    private static final String PRINCIPAL_NAME = "1.3.6.1.4.1.311.20.2.3";
    private static final String LABEL = "[A-Za-z0-9_-]{1,63}";
    private static final String HOST = "(" + LABEL + "\\.){0,32}" + LABEL;
    private static final String URI_START = "(?:[a-z][a-z0-9+.-]{0,63}://|urn:)";
    private static final String URI = URI_START + "[!-~]+";
    private static final Pattern NAME = Pattern.compile(URI_START + "\\S*[^\\s,]|[^\\s,]+");

    private AlternativeNames() {}

    /** The DNS names among the alternative names of a certificate. */
    public static List<String> dnsNames(X509Certificate certificate) throws CertificateParsingException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(it -> it.getFirst().equals(DNS & TAG_NUMBER))
                .map(it -> (String) it.get(1))
                .toList();
    }

    /** Splits at commas and white space. A URI may contain commas, so only white space ends it. */
    public static List<String> split(@Nullable String names) {
        return names == null
                ? List.of()
                : NAME.matcher(names).results().map(MatchResult::group).toList();
    }

    /** The extension with these names; none if there are no names. */
    public static List<Octets> extensions(List<String> names) throws InvalidNameException {
        return extensions(names, List.of());
    }

    /** @param principals user principal names of Windows */
    public static List<Octets> extensions(List<String> names, List<String> principals) throws InvalidNameException {
        if (names.size() + principals.size() > InvalidNameException.MAX_NAMES
                || Stream.concat(names.stream(), principals.stream())
                        .anyMatch(name -> name.length() > InvalidNameException.MAX_NAME_CHARS)) {
            throw InvalidNameException.tooLarge();
        }
        List<Octets> encoded = new ArrayList<>();
        for (String name : names) {
            encoded.add(Octets.wrap(generalName(name)
                    .orElseThrow(() -> new InvalidNameException(
                            "\"" + name + "\" is not a DNS name, IP address, email address or URI in ASCII."))));
        }
        for (String name : principals) {
            byte[] text = Der.element(Der.UTF8_STRING, name.getBytes(StandardCharsets.UTF_8));
            encoded.add(
                    Octets.wrap(Der.element(OTHER, Der.identifier(PRINCIPAL_NAME), Der.element(Der.CONTEXT_0, text))));
        }
        return encoded.isEmpty()
                ? List.of()
                : List.of(Extensions.of(Extensions.SUBJECT_ALT_NAME, false, Der.sequence(encoded)));
    }

    private static Optional<byte[]> generalName(String name) {
        byte[] text = name.getBytes(StandardCharsets.US_ASCII);
        if (name.matches(URI)) {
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
}
