package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.OperationSpec.Intent;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.KindOfKey;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.CertificateProfile;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.token.TokenRefusals;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The next certificate of a key, from its request until it is stored. It is for the latest version, and a new version stays
 * staged until it has it. Each change is one command, and is refused if the key is no longer
 * {@linkplain ItemCondition.AsSeen as seen}. Methods block, and throw a {@link Refusal}.
 *
 * @param key with its latest version selected
 */
public record PendingCertificate(KeyService keys, Key key, VersionDetails latest) {
    /** With these, both parts of a new version can do nothing but sign their certificate or its request. */
    public static final Attributes HELD = Attributes.builder()
            .put(AttributeType.VENDOR_START_TIME, KeyDates.NEVER)
            .build();

    /** Ends the effect of {@link #HELD}. */
    public static final KeyChange RELEASE = new KeyChange.SetState(KeyState.ACTIVE, "certified or enabled", 0);

    public static PendingCertificate of(KeyService keys, Key key) {
        Key.Version latest = key.versions().getLast();
        return new PendingCertificate(keys, key.selecting(latest), keys.details(latest));
    }

    /** @param key as a change of its latest version has returned it */
    public static PendingCertificate changed(KeyService keys, Key key) {
        return new PendingCertificate(keys, key, new VersionDetails(key.selectedVersion()));
    }

    /** The token checks the rights again. This check only keeps a key from being created without its certificate. */
    public static void requirePossible(KeyService keys, String name, KeySpec spec, boolean isDisabled) {
        if (spec.type().isSecret()) {
            throw Refusal.malformed("The key of a certificate must have the type RSA or EC.");
        }
        Attributes key = spec.template(keys.spelling(name), KeyProperties.DEFAULT, ObjectClass.PRIVATE_KEY).toBuilder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(spec.type())
                .build();
        require(keys, Right.SIGN, key);
        require(keys, Right.DESTROY, key);
        if (isDisabled) {
            require(keys, Right.LIFECYCLE, key);
        }
        Attributes certificate = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.TOKEN, true)
                .putText(AttributeType.LABEL, keys.spelling(name))
                .build();
        require(keys, Right.CREATE, certificate);
    }

    private static void require(KeyService keys, Right right, Attributes object) {
        if (!keys.token().permits(right, object)) {
            throw TokenRefusals.notGranted(Fault.ACTION_PROHIBITED, "create a certificate", right.text());
        }
    }

    private Key.Version version() {
        return latest.version();
    }

    /** The latest version, as long as no other request has changed it or added one. */
    public KeyTarget target() {
        return KeyTarget.of(keys.named(NameKind.KEY, key.name()), KindOfKey.KEY, ItemCondition.AsSeen.of(version()))
                .inVersion(version().number());
    }

    private KeyTarget liveTarget() {
        return target().provided(ItemCondition.Is.LIVE);
    }

    private boolean isStaged() {
        return version().stage() == Key.Stage.STAGED;
    }

    /** A version that an operator or a schedule has staged waits for an operator instead. */
    private boolean versionWaits() {
        return ItemCondition.awaitsCertificate(version())
                && (isStaged() || version().certificates().isEmpty());
    }

    public boolean isOpen() {
        String renewed = AzureNote.RENEWED_CERTIFICATE.of(latest.attributes());
        return versionWaits() || (!renewed.isEmpty() && renewed.equals(thumbprint()));
    }

    private String thumbprint() {
        return new KeyCertificates(keys)
                .newest(version())
                .map(it -> Octets.wrap(it.thumbprint()).toHex())
                .orElse("");
    }

    /**
     * Whether the next certificate is for the latest version, because that has this size and still waits or is to be kept.
     *
     * @throws Refusal if the key could not sign for it
     */
    public boolean takesLatest(KeySpec spec, boolean keepsKey) {
        if (key.isSoftDeleted()) {
            return false;
        }
        CertificateSigner.requireSuitable(TokenObject.of(version().main()));
        boolean fits = KeySpec.describe(latest.attributes()).equals(spec.toString());
        if (!fits || !(versionWaits() || (keepsKey && !isStaged()))) {
            return false;
        }
        Availability availability = keys.availability(version());
        if (!versionWaits() && availability.refused().contains(LimitedOperation.SIGN)) {
            throw new Refusal(
                    ProblemKind.CONFLICT,
                    Fault.KEY_FUNCTION_NOT_PERMITTED,
                    "The key cannot sign its next certificate, because it is " + availability.inWords() + ".");
        }
        return true;
    }

    /** The change that opens a request for the latest version. That keeps its permitted operations. */
    public KeyChange opening(List<KeyEdit> edits) {
        KeyEdit renewal = new KeyEdit.SetAzureNote(AzureNote.RENEWED_CERTIFICATE, thumbprint());
        Stream<KeyEdit> others = edits.stream().filter(it -> !(it instanceof KeyEdit.PermittedOperations));
        return new KeyChange.Edit(Stream.concat(others, Stream.of(renewal)).toList(), true);
    }

    /** In DER. It is not stored, so it is signed again. Empty if the caller cannot sign with the version. */
    public Optional<byte[]> request(CertificateProfile profile) {
        return (latest.isEnabled() || latest.isHeldForCertificate()) && keys.permits(Right.SIGN, key)
                ? Optional.of(signer(profile).encodedRequest())
                : Optional.empty();
    }

    private CertificateSigner signer(CertificateProfile profile) {
        return new CertificateSigner(
                keys, key, profile, latest.isHeldForCertificate() ? Intent.PROVES_POSSESSION : Intent.PLAIN);
    }

    /** Sends nothing if there are no changes. */
    private void change(List<KeyChange> changes) {
        if (!changes.isEmpty()) {
            keys.change(liveTarget(), new KeyChange.All(changes));
        }
    }

    /** @param then changes of the version that are made together with its certificate */
    public void selfSign(CertificateProfile profile, List<KeyChange> then) {
        ParsedCertificate certificate =
                signer(profile).selfSigned(profile.lifetime(keys.time().instant()), false, false);
        store(certificate, List.of(), liveTarget(), completing(then));
    }

    /** Returns the request, unless the version can sign it neither before the changes nor after them. */
    public Optional<byte[]> awaitAuthority(CertificateProfile profile, boolean isDisabled, List<KeyChange> then) {
        Optional<byte[]> request = request(profile);
        change(Stream.concat(releasing().filter(_ -> !isDisabled), then.stream())
                .toList());
        return request.or(() -> of(keys, keys.find(key.selected())).request(profile));
    }

    /**
     * Returns the key with the certified version selected.
     *
     * @param given the certificate and its issuers, in any order
     * @param update of the version, which is made together with its certificate
     */
    public Key merge(List<ParsedCertificate> given, KeyChange update) {
        if (!isOpen()) {
            throw new Refusal(ProblemKind.NOT_FOUND, "The certificate has no pending request. Create one first.");
        }
        if (given.size() > CertifiedKey.MAX_CERTIFICATES) {
            throw Refusal.malformed(
                    "A chain can be given in at most " + CertifiedKey.MAX_CERTIFICATES + " certificates.");
        }
        List<KeyChange> then = latest.isHeldForCertificate()
                ? List.of(new KeyChange.SetHold(KeyHold.VERSION, true), update)
                : List.of(update);
        return certify(CertifiedKey.chainOf(keys, publicKey(), given), liveTarget(), completing(then));
    }

    Octets publicKey() {
        return version().main().bytes(AttributeType.PUBLIC_KEY_INFO);
    }

    /** Stores a chain that a CA has issued for the latest version. */
    Key certify(List<ParsedCertificate> chain, KeyTarget target, List<KeyChange> then) {
        KeyCertificates certificates = new KeyCertificates(keys);
        List<Template> issuers = certificates.issuersToStore(Optional.of(key), false, chain);
        certificates.requireRenewal(version(), List.of(chain.getFirst()));
        return store(chain.getFirst(), issuers, target, then);
    }

    private Key store(ParsedCertificate own, List<Template> issuers, KeyTarget target, List<KeyChange> then) {
        List<Template> templates = Stream.concat(
                        Stream.of(own.template(
                                KeyCertificates.labelFor(version()), version().id())),
                        issuers.stream())
                .toList();
        return TokenKeyAccess.keyOf(
                keys.token().ask(new KeyRequest.ReplaceCertificates(keys.token().asUser(), target, templates, then)));
    }

    private List<KeyChange> completing(List<KeyChange> then) {
        Stream<KeyChange> promotion = isStaged() ? Stream.of(keys.rotation().promotion()) : Stream.empty();
        return Stream.of(releasing(), promotion, then.stream())
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<KeyChange> releasing() {
        return Stream.of(RELEASE).filter(_ -> latest.isHeldForCertificate());
    }

    /** Destroys a staged version that waits. A first version stays until its key is deleted. */
    public void withdraw() {
        KeyEdit closed = new KeyEdit.SetAzureNote(AzureNote.RENEWED_CERTIFICATE, "");
        change(List.of(
                isStaged() && versionWaits()
                        ? new KeyChange.Destroy(false)
                        : new KeyChange.Edit(List.of(closed), true)));
    }

    /**
     * Destroys the version that a failed request has just generated, unless another request has taken it over. If that
     * fails too, the version waits as for a CA, and the next creation uses it.
     */
    public void discard() {
        try {
            keys.change(target(), new KeyChange.Destroy(false));
        } catch (Refusal _) {
            // The audit log has this refusal, and the caller needs the first one.
        }
    }
}
