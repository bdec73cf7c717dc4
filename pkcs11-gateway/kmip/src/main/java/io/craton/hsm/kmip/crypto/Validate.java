package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.certificate.CertificateChain;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kmip.ttlv.value.ValidityIndicator;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Validates a chain of certificates (KMIP 1.4, section 4.24). The standard leaves the trust anchors to the server. Here the
 * chain must end in a certificate that is stored in the token, because anybody can make a chain that fits together.
 */
public final class Validate {
    /** Bounds the signatures to verify. */
    static final int MAX_CERTIFICATES = 16;

    private Validate() {}

    public static List<Ttlv> validate(KmipCall call, Ttlv payload) {
        payload.allowOnly(Tag.CERTIFICATE, Tag.UNIQUE_IDENTIFIER, Tag.VALIDITY_DATE);
        int count = payload.all(Tag.CERTIFICATE).size()
                + payload.all(Tag.UNIQUE_IDENTIFIER).size();
        if (count == 0 || count > MAX_CERTIFICATES) {
            throw ResultReason.INVALID_FIELD.because("Validate takes 1 to " + MAX_CERTIFICATES + " certificates.");
        }
        Instant at = payload.find(Tag.VALIDITY_DATE)
                .map(Ttlv::time)
                .orElseGet(() -> call.keys().time().instant());
        List<KmipObject> objects = payload.all(Tag.UNIQUE_IDENTIFIER).stream()
                .map(it -> KmipObject.withId(call, it.text()))
                .toList();
        List<X509Certificate> stored = objects.stream().map(Validate::read).toList();
        Stream<X509Certificate> sent = payload.all(Tag.CERTIFICATE).stream()
                .map(it -> parsed(it.get(Tag.CERTIFICATE_VALUE).bytes()));
        CertificateChain path = CertificateChain.of(
                Stream.concat(sent, stored.stream()).distinct().toList());
        boolean isRevoked =
                objects.stream().anyMatch(it -> it.state() == State.DEACTIVATED || it.state() == State.COMPROMISED);
        if (isRevoked || !path.isValidAt(call.keys(), at) || path.isRevoked(call.keys())) {
            return List.of(ValidityIndicator.INVALID.item());
        }
        return List.of(
                (stored.contains(path.chain().getLast()) ? ValidityIndicator.VALID : ValidityIndicator.UNKNOWN).item());
    }

    private static X509Certificate read(KmipObject object) {
        if (object.stored().objectClass() != ObjectClass.CERTIFICATE) {
            throw ResultReason.INVALID_OBJECT_TYPE.because("Validate needs X.509 certificates.");
        }
        try (ObjectValue material = object.material()) {
            return parsed(material.value());
        }
    }

    private static X509Certificate parsed(byte[] encoded) {
        return ParsedCertificate.parse(Octets.copyOf(encoded))
                .orElseThrow(() -> ResultReason.INVALID_FIELD.because("A certificate is not X.509 in DER."))
                .x509();
    }
}
