package io.craton.hsm.ops.setup.pki;

import io.craton.hsm.core.x509.Der;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The holder of a certificate.
 *
 * @param name the common name
 * @param units the organisational units: an operator's groups
 */
public record Subject(String name, List<String> units) {
    private static final String COMMON_NAME = "2.5.4.3";
    private static final String UNIT = "2.5.4.11";

    public Subject {
        units = List.copyOf(units);
    }

    public static Subject of(X509Certificate certificate) {
        List<Rdn> parts;
        try {
            parts = new LdapName(certificate.getSubjectX500Principal().getName()).getRdns();
        } catch (InvalidNameException e) {
            throw new IllegalStateException("the JDK writes names as RFC 2253 says", e);
        }
        return new Subject(String.join(" ", values(parts, "CN")), values(parts, "OU"));
    }

    private static List<String> values(List<Rdn> parts, String type) {
        return parts.stream()
                .filter(part -> part.getType().equals(type))
                .map(part -> part.getValue().toString())
                .toList();
    }

    /** Parses the notation of {@link #slashed}. Other attributes are ignored. */
    static Subject parse(String slashed) {
        return new Subject(String.join(" ", values(slashed, "CN=")), values(slashed, "OU="));
    }

    private static List<String> values(String slashed, String prefix) {
        return Arrays.stream(slashed.split("/", -1))
                .filter(part -> part.startsWith(prefix))
                .map(part -> part.substring(prefix.length()))
                .toList();
    }

    /** OpenSSL's notation, such as {@code /OU=auditors/CN=alice}. */
    String slashed() {
        return units.stream().map(unit -> "/OU=" + unit).collect(Collectors.joining()) + "/CN=" + name;
    }

    X500Principal encoded() {
        return new X500Principal(Der.element(
                Der.SEQUENCE,
                Stream.concat(units.stream().map(unit -> part(UNIT, unit)), Stream.of(part(COMMON_NAME, name)))
                        .toArray(byte[][]::new)));
    }

    private static byte[] part(String type, String value) {
        return Der.element(
                Der.SET,
                Der.element(
                        Der.SEQUENCE,
                        Der.identifier(type),
                        Der.element(Der.UTF8_STRING, value.getBytes(StandardCharsets.UTF_8))));
    }
}
