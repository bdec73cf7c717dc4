package io.craton.hsm.core.x509;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * Encodes the subject of a certificate as OpenSSL does: in UTF8String, unless an attribute requires another type (RFC
 * 5280, section 4.1.2.4). {@link X500Principal#X500Principal(String)} prefers PrintableString, which {@code openssl ca}
 * does not match with its own name, and it replaces the characters that it cannot encode.
 */
public final class SubjectName {
    private enum Syntax {
        // U+FFFD stands for bytes that could not be decoded on the way here.
        TEXT(Der.UTF8_STRING, "[^\\p{Cc}\\p{Cs}\\uFFFD]+", "valid Unicode text without control characters"),
        ASCII(0x16, "[ -~]+", "ASCII text"),
        PRINTABLE(0x13, "[A-Za-z0-9 '()+,./:=?-]+", "ASCII letters, digits, spaces or '()+,-./:=?"),
        COUNTRY(0x13, "[A-Za-z]{2}", "a country code of two letters");

        private final int tag;
        private final Pattern values;
        private final String description;

        Syntax(int tag, String values, String description) {
            this.tag = tag;
            this.values = Pattern.compile(values);
            this.description = description;
        }
    }

    /** @param names those of OpenSSL and of Java */
    private record Type(String identifier, Syntax syntax, List<String> names) {
        Type(String identifier, Syntax syntax, String... names) {
            this(identifier, syntax, List.of(names));
        }
    }

    private static final List<Type> TYPES = List.of(
            new Type("2.5.4.3", Syntax.TEXT, "CN", "commonName"),
            new Type("2.5.4.4", Syntax.TEXT, "SN", "surname"),
            new Type("2.5.4.5", Syntax.PRINTABLE, "serialNumber"),
            new Type("2.5.4.6", Syntax.COUNTRY, "C", "countryName"),
            new Type("2.5.4.7", Syntax.TEXT, "L", "localityName"),
            new Type("2.5.4.8", Syntax.TEXT, "ST", "S", "stateOrProvinceName"),
            new Type("2.5.4.9", Syntax.TEXT, "street", "streetAddress"),
            new Type("2.5.4.10", Syntax.TEXT, "O", "organizationName"),
            new Type("2.5.4.11", Syntax.TEXT, "OU", "organizationalUnitName"),
            new Type("2.5.4.12", Syntax.TEXT, "title", "T"),
            new Type("2.5.4.13", Syntax.TEXT, "description"),
            new Type("2.5.4.15", Syntax.TEXT, "businessCategory"),
            new Type("2.5.4.17", Syntax.TEXT, "postalCode"),
            new Type("2.5.4.18", Syntax.TEXT, "postOfficeBox"),
            new Type("2.5.4.20", Syntax.PRINTABLE, "telephoneNumber"),
            new Type("2.5.4.41", Syntax.TEXT, "name"),
            new Type("2.5.4.42", Syntax.TEXT, "GN", "givenName"),
            new Type("2.5.4.43", Syntax.TEXT, "initials"),
            new Type("2.5.4.44", Syntax.TEXT, "generationQualifier", "generation"),
            new Type("2.5.4.46", Syntax.PRINTABLE, "dnQualifier", "DNQ"),
            new Type("2.5.4.65", Syntax.TEXT, "pseudonym"),
            new Type("2.5.4.97", Syntax.TEXT, "organizationIdentifier"),
            new Type("0.9.2342.19200300.100.1.1", Syntax.TEXT, "UID", "userId"),
            new Type("0.9.2342.19200300.100.1.25", Syntax.ASCII, "DC", "domainComponent"),
            new Type("1.2.840.113549.1.9.1", Syntax.ASCII, "emailAddress", "email", "E"),
            new Type("1.2.840.113549.1.9.2", Syntax.TEXT, "unstructuredName"),
            new Type("1.3.6.1.4.1.311.60.2.1.1", Syntax.TEXT, "jurisdictionL"),
            new Type("1.3.6.1.4.1.311.60.2.1.2", Syntax.TEXT, "jurisdictionST"),
            new Type("1.3.6.1.4.1.311.60.2.1.3", Syntax.COUNTRY, "jurisdictionC"));

    private static final Pattern IDENTIFIER =
            Pattern.compile("([01]\\.[1-3]?\\d|2\\.(0|[1-9]\\d{0,7}))(\\.(0|[1-9]\\d{0,8})){0,30}");

    private SubjectName() {}

    /**
     * @param text a distinguished name (RFC 4514), which lists the most specific attribute first
     * @throws InvalidNameException names the attribute that is unknown, or whose value cannot be encoded
     */
    public static X500Principal parse(String text) throws InvalidNameException {
        if (text.length() > InvalidNameException.MAX_NAME_CHARS) {
            throw InvalidNameException.tooLarge();
        }
        try {
            List<Octets> parts = new ArrayList<>();
            for (Rdn part : new LdapName(text).getRdns()) {
                parts.add(encode(part));
            }
            if (parts.isEmpty()) {
                throw malformed();
            }
            return new X500Principal(Der.sequence(parts));
        } catch (NamingException | Der.MalformedException | IllegalArgumentException | IndexOutOfBoundsException e) {
            // LdapName reports some syntax errors with unchecked exceptions.
            throw malformed();
        }
    }

    private static InvalidNameException malformed() {
        return new InvalidNameException(
                "The subject must be a distinguished name, such as CN=www.example.com,O=Example.");
    }

    private static Octets encode(Rdn part) throws NamingException, InvalidNameException, Der.MalformedException {
        List<Octets> members = new ArrayList<>();
        for (Attribute attribute : Collections.list(part.toAttributes().getAll())) {
            Type type = type(attribute.getID());
            for (Object value : Collections.list(attribute.getAll())) {
                members.add(Octets.wrap(Der.element(
                        Der.SEQUENCE, Der.identifier(type.identifier), encode(attribute.getID(), type.syntax, value))));
            }
        }
        // DER sorts the members of a set.
        return Octets.wrap(Der.element(
                Der.SET, members.stream().sorted().map(Octets::toByteArray).toArray(byte[][]::new)));
    }

    private static Type type(String name) throws InvalidNameException {
        String bare = name.replaceFirst("(?i)^OID\\.", "");
        return TYPES.stream()
                .filter(type ->
                        type.identifier.equals(bare) || type.names.stream().anyMatch(bare::equalsIgnoreCase))
                .findFirst()
                .or(() ->
                        Optional.of(bare).filter(IDENTIFIER.asMatchPredicate()).map(it -> new Type(it, Syntax.TEXT)))
                .orElseThrow(() -> new InvalidNameException("The subject has the unknown attribute \"" + name
                        + "\". Use its object identifier, as in 2.5.4.3=www.example.com."));
    }

    /** @param value text, or the encoding itself if it was given in hexadecimal after a number sign */
    private static byte[] encode(String name, Syntax syntax, Object value)
            throws InvalidNameException, Der.MalformedException {
        if (value instanceof byte[] encoded) {
            Der.Reader reader = new Der.Reader(encoded);
            reader.enter(encoded.length == 0 ? 0 : Byte.toUnsignedInt(encoded[0]));
            reader.requireEnd();
            return encoded;
        }
        String text = value.toString();
        if (!syntax.values.matcher(text).matches()) {
            throw new InvalidNameException(
                    "The value of " + name + " in the subject must be " + syntax.description + ".");
        }
        return Der.element(syntax.tag, text.getBytes(StandardCharsets.UTF_8));
    }
}
