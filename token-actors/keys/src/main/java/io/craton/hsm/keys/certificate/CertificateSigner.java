package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.OperationSpec.Intent;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.crypto.encoding.SignatureScheme;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;

/**
 * Signs a certificate request or a self-signed certificate with a key of a token. Methods block, and throw a {@link
 * Refusal}. Not thread-safe.
 */
public final class CertificateSigner {
    /** A certificate that the token has stored. */
    public record Stored(String pem, ObjectHandle handle) {}

    private final KeyService keys;
    private final Key.Version version;
    private final TokenObject key;
    private final SignatureScheme scheme;
    private final CertificateText.Requested requested;
    private final Intent intent;

    /**
     * Checks the key and the names.
     *
     * @param what the thing to sign, for messages
     * @param subject a distinguished name (RFC 4514)
     */
    public CertificateSigner(KeyService keys, Key key, String what, String subject, List<String> alternativeNames) {
        this(
                keys,
                key,
                what,
                Intent.PLAIN,
                () -> new CertificateText.Requested(
                        CertificateText.subject(subject), CertificateText.alternatives(alternativeNames)));
    }

    /**
     * Takes the subject and the extensions from another request.
     *
     * @param template in PEM; empty for a request without them
     */
    public CertificateSigner(KeyService keys, Key key, String template) {
        this(keys, key, "certificate request", Intent.PLAIN, () -> CertificateText.requested(template));
    }

    public CertificateSigner(KeyService keys, Key key, CertificateProfile profile, Intent intent) {
        this(keys, key, "certificate", intent, profile::requested);
    }

    private CertificateSigner(
            KeyService keys, Key key, String what, Intent intent, Supplier<CertificateText.Requested> requested) {
        this.intent = intent;
        this.keys = keys;
        this.version = key.selectedVersion();
        this.key = keys.object(key.selected());
        this.scheme = scheme(this.key, what);
        this.requested = requested.get();
    }

    /** Refuses a key that could not sign its certificate in any state. */
    public static void requireSuitable(TokenObject key) {
        var _ = scheme(key, "certificate");
    }

    private static SignatureScheme scheme(TokenObject key, String what) {
        if (!key.is(ObjectClass.PRIVATE_KEY) || !key.attributes().flag(AttributeType.SIGN)) {
            throw new Refusal(ProblemKind.REFUSED, "A " + what + " needs a private key that may sign.");
        }
        if (key.attributes().flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            throw new Refusal(
                    ProblemKind.REFUSED,
                    "This key needs the PIN for each use. Create the " + what + " through PKCS#11.");
        }
        return SignatureScheme.of(key.attributes())
                .orElseThrow(() -> Refusal.malformed("Keys of this type cannot sign a " + what + "."));
    }

    public TokenObject key() {
        return key;
    }

    /** A request in PEM (RFC 2986). */
    public String request() {
        return PemText.of("CERTIFICATE REQUEST", encodedRequest());
    }

    /** The same in DER. */
    public byte[] encodedRequest() {
        byte[] toBeSigned =
                CertificateWriter.request(requested.subject(), key.publicKey().toByteArray(), requested.extensions());
        return sign(toBeSigned);
    }

    /** Refuses what {@link #selfSign} would refuse without {@code force}, before anything is signed or approved. */
    public void requireRenewal(Duration lifetime, boolean isAuthority) {
        Instant now = keys.time().instant();
        CertificateTerms terms = new CertificateTerms(requested.subject(), now, now.plus(lifetime), true, isAuthority);
        new KeyCertificates(keys).requireRenewalBy(version, List.of(terms));
    }

    /**
     * Issues a certificate, which replaces those of the key.
     *
     * @param isAuthority whether it is that of a root CA
     * @param force even if that is no {@linkplain KeyCertificates#requireRenewal renewal}
     */
    public Stored selfSign(Duration lifetime, boolean isAuthority, boolean force) {
        ParsedCertificate certificate = selfSigned(lifetime, isAuthority, force);
        // The start lies in the past, so a second check could take this for the older certificate.
        List<ObjectHandle> stored = new KeyCertificates(keys)
                .replace(version, KeyCertificates.labelFor(version), List.of(certificate), true);
        return new Stored(certificate.pem(), stored.getFirst());
    }

    /** As {@link #selfSign}, for a caller that stores the certificate itself. */
    public ParsedCertificate selfSigned(Duration lifetime, boolean isAuthority, boolean force) {
        if (!force) {
            requireRenewal(lifetime, isAuthority);
        }
        byte[] publicKey = key.publicKey().toByteArray();
        List<Octets> extensions = new ArrayList<>(
                isAuthority
                        ? List.of(Extensions.ROOT_AUTHORITY, Extensions.SIGNS_CERTIFICATES_AND_LISTS)
                        : List.of(Extensions.END_ENTITY));
        extensions.add(Extensions.subjectKey(publicKey));
        extensions.addAll(requested.extensions());
        X500Principal subject = requested.subject();
        Instant now = keys.time().instant();
        CertificateWriter writer = new CertificateWriter(
                CertificateWriter.serial(ModuleRandom::fill),
                scheme.algorithm(),
                subject,
                now.minus(StatementFormat.CLOCK_SKEW),
                now.plus(lifetime));
        return ParsedCertificate.parse(Octets.wrap(sign(writer.toBeSigned(subject, publicKey, extensions))))
                .orElseThrow(() -> new IllegalStateException("the certificate that was just written is malformed"));
    }

    private byte[] sign(byte[] toBeSigned) {
        if (version.state() != KeyState.ACTIVE && intent == Intent.PLAIN) {
            throw new Refusal(
                    ProblemKind.REFUSED,
                    KeyWording.capitalized(KeyWording.of(version)) + " is "
                            + version.state().word() + ". Only an active key can sign.");
        }
        OperationSpec use =
                new OperationSpec(scheme.mechanism(), scheme.parameters(), key.handle(), Optional.empty(), intent);
        return scheme.signed(
                toBeSigned, keys.token().inSession(session -> new HsmRequest.Sign(session, use, Slice.of(toBeSigned))));
    }
}
