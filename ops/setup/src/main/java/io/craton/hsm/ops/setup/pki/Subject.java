package io.craton.hsm.ops.setup.pki;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/**
 * The holder of a certificate.
 *
 * @param name the common name
 * @param units the organisational units: an operator's groups
 */
public record Subject(String name, List<String> units) {
    public Subject {
        units = List.copyOf(units);
    }

    public static Subject of(X509Certificate certificate) {
        X500Name subject =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        return new Subject(String.join(" ", values(subject, BCStyle.CN)), values(subject, BCStyle.OU));
    }

    private static List<String> values(X500Name subject, ASN1ObjectIdentifier type) {
        return Arrays.stream(subject.getRDNs(type))
                .map(rdn -> rdn.getFirst().getValue().toString())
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

    X500Name encoded() {
        RDN[] parts = new RDN[units.size() + 1];
        for (int i = 0; i < units.size(); i++) {
            parts[i] = new RDN(BCStyle.OU, new DERUTF8String(units.get(i)));
        }
        parts[units.size()] = new RDN(BCStyle.CN, new DERUTF8String(name));
        return new X500Name(parts);
    }
}
