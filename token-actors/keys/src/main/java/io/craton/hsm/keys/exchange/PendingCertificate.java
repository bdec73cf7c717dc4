package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.CertificateProfile;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.token.TokenRefusals;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next certificate of a key, from its request until it is stored. It is for the latest version, and a new version stays
 * staged until it has it. Methods block, and throw a {@link Refusal}.
 */
public record PendingCertificate(KeyService keys, Key key) {
    public PendingCertificate {
        key = key.selecting(key.versions().getLast());
    }

    /** Whether a key was made for a certificate. Such a key has the content type of its file, which no rotation passes on. */
    public static boolean isRequested(Attributes key) {
        return !key.text(AttributeType.VENDOR_CONTENT_TYPE).isEmpty();
    }

    /** The token checks the rights again. This check only keeps a key from being created without its certificate. */
    public static void requirePossible(KeyService keys, String name, KeySpec spec) {
        if (spec.type().isSecret()) {
            throw Refusal.malformed("The key of a certificate must have the type RSA or EC.");
        }
        for (Right right : List.of(Right.SIGN, Right.DESTROY)) {
            keys.namedKeys().require(right, keys.spelling(name), spec, "create a certificate");
        }
        Attributes certificate = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.TOKEN, true)
                .putText(AttributeType.LABEL, keys.spelling(name))
                .build();
        if (!keys.token().permits(Right.CREATE, certificate)) {
            throw TokenRefusals.notGranted(Fault.ACTION_PROHIBITED, "create a certificate", Right.CREATE.text());
        }
    }

    private Key.Version version() {
        return key.selectedVersion();
    }

    private boolean isStaged() {
        return version().stage() == Key.Stage.STAGED;
    }

    /** A version that an operator or a schedule has staged waits for an operator instead. */
    private boolean versionWaits() {
        return isRequested(keys.details(version()).attributes())
                && (isStaged() || version().certificates().isEmpty());
    }

    public boolean isOpen() {
        String renewed =
                AzureNote.RENEWED_CERTIFICATE.of(keys.details(version()).attributes());
        return versionWaits() || (!renewed.isEmpty() && renewed.equals(thumbprint()));
    }

    private String thumbprint() {
        return new KeyCertificates(keys)
                .newest(version())
                .map(it -> Octets.wrap(it.thumbprint()).toHex())
                .orElse("");
    }

    /**
     * Opens a request for a new version, or for the latest one if that has this size and still waits or is to be kept.
     *
     * @param edits of that version, with its content type. A version that is kept also keeps its permitted operations.
     */
    public Key open(KeySpec spec, boolean keepsKey, List<KeyEdit> edits) {
        CertificateSigner.requireSuitable(keys.object(version().handle()));
        boolean fits = KeySpec.describe(keys.details(version()).attributes()).equals(spec.toString());
        if (!fits || !(versionWaits() || (keepsKey && !isStaged()))) {
            return keys.namedKeys().stage(key, edits, spec.parameters());
        }
        Availability availability = keys.availability(version());
        if (!versionWaits() && availability.refused().contains(LimitedOperation.SIGN)) {
            throw new Refusal(
                    ProblemKind.CONFLICT,
                    Fault.KEY_FUNCTION_NOT_PERMITTED,
                    "The key cannot sign its next certificate, because it is " + availability.inWords() + ".");
        }
        KeyEdit renewal = new KeyEdit.SetAzureNote(AzureNote.RENEWED_CERTIFICATE, thumbprint());
        Stream<KeyEdit> others = edits.stream().filter(it -> !(it instanceof KeyEdit.PermittedOperations));
        return keys.editVersion(key, Stream.concat(others, Stream.of(renewal)).toList());
    }

    /** In DER. It is not stored, so it is signed again. Empty if none is open, or the caller cannot sign with the version. */
    public Optional<byte[]> request(CertificateProfile profile) {
        boolean isHeld = keys.availability(version()).obstacles().stream().anyMatch(Obstacle::isHold);
        return isOpen() && !isHeld && keys.permits(Right.SIGN, key)
                ? Optional.of(new CertificateSigner(keys, key, profile).encodedRequest())
                : Optional.empty();
    }

    public PendingCertificate selfSign(CertificateProfile profile) {
        new CertificateSigner(keys, key, profile)
                .selfSign(profile.lifetime(keys.time().instant()), false, false);
        return completed();
    }

    /** @param given the certificate and its issuers, in any order */
    public PendingCertificate merge(List<ParsedCertificate> given) {
        if (!isOpen()) {
            throw new Refusal(ProblemKind.NOT_FOUND, "The certificate has no pending request. Create one first.");
        }
        CertifiedKey.certify(keys, key, given);
        return completed();
    }

    private PendingCertificate completed() {
        if (isStaged()) {
            keys.namedKeys().complete(key);
        }
        return new PendingCertificate(keys, keys.find(key.selected()));
    }

    /** Destroys a staged version that waits. A first version stays until its key is deleted. */
    public void withdraw() {
        if (isStaged() && versionWaits()) {
            keys.destroy(key, false);
        } else {
            keys.editVersion(key, List.of(new KeyEdit.SetAzureNote(AzureNote.RENEWED_CERTIFICATE, "")));
        }
    }
}
