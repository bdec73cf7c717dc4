package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.SameCertificates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.use.PublicKeyVersion;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and replaces the certificates of keys. Methods block, and throw a {@link Refusal}. */
public record KeyCertificates(KeyService keys) {
    public static final Comparator<ParsedCertificate> BY_EXPIRY =
            Comparator.comparing(it -> it.x509().getNotAfter().toInstant());

    private static final int MAX_CHAIN = 8;
    private static final Set<KeyState> REVOKED = Set.of(KeyState.DEACTIVATED, KeyState.COMPROMISED);

    /** Any further signature of one chain is a slow operation: an application can store many issuers with one name. */
    private static final int MAX_QUICK_SIGNATURES = MAX_CHAIN;

    /** The certificate objects of a version with their values, oldest first. */
    public List<TokenObject> of(Key.Version version) {
        return version.certificates().stream()
                .map(part -> keys.object(part.handle()))
                .toList();
    }

    /**
     * Replaces all certificates of a version in one change, so that programs always find exactly one.
     *
     * @param label for the new certificates
     * @param force even if that is no {@linkplain #requireRenewal renewal}
     * @return their handles
     */
    public List<ObjectHandle> replace(
            Key.Version version, String label, List<ParsedCertificate> certificates, boolean force) {
        if (!force) {
            requireRenewal(version, certificates);
        }
        return replace(
                version,
                certificates.stream()
                        .map(it -> it.template(label, version.id()))
                        .toList());
    }

    /**
     * Refuses new certificates for which the version would lose a better one. The token cannot bring that back, and
     * programs use the new one at once.
     *
     * @throws Refusal with {@link KeyRefusal#NOT_A_RENEWAL}
     */
    public void requireRenewal(Key.Version version, List<ParsedCertificate> next) {
        requireRenewalBy(version, next.stream().map(CertificateTerms::of).toList());
    }

    void requireRenewalBy(Key.Version version, List<CertificateTerms> next) {
        Instant now = keys.time().instant();
        for (ParsedCertificate certificate : own(version).toList()) {
            CertificateTerms present = CertificateTerms.of(certificate);
            List<String> flaws = next.stream()
                    .flatMap(it -> it.flawAsRenewalOf(present, now).stream())
                    .toList();
            if (!present.hasExpired(now) && flaws.size() == next.size()) {
                throw Refusal.conflict("This would replace the certificate of " + KeyWording.of(version)
                                + ", which is valid until " + present.notAfter() + ". That is no renewal: "
                                + flaws.stream().findFirst().orElse("there is no new one")
                                + ". Nothing was changed. An operator can force it, or destroy that certificate first.")
                        .because(KeyRefusal.NOT_A_RENEWAL);
            }
        }
    }

    /**
     * Gives the selected version the first certificate of a chain, in one change. The issuers that the token lacks are
     * stored without an ID, if the caller may create them and {@link #chain} would count them.
     *
     * @throws Refusal unless the first one is for the key, each is followed by its issuer, and it is a
     *     {@linkplain #requireRenewal renewal}
     */
    public void replaceChain(Key key, List<ParsedCertificate> chain) {
        Key.Version version = key.selectedVersion();
        Octets publicKey = keys.object(version.handle()).publicKey();
        if (chain.isEmpty() || !chain.getFirst().publicKey().equals(publicKey)) {
            throw Refusal.malformed(
                    "The first certificate must have the public key of version " + version.number() + ".");
        }
        if (chain.size() > MAX_CHAIN
                || chain.stream().map(ParsedCertificate::publicKey).distinct().count() < chain.size()
                || !IntStream.range(1, chain.size())
                        .allMatch(i -> chain.get(i - 1).isIssuedBy(chain.get(i)))) {
            throw Refusal.malformed("A chain has at most " + MAX_CHAIN
                    + " certificates for different keys, each followed by its issuer.");
        }
        // It repeats only after another request has replaced the certificate. The deadline of the call ends the loop.
        for (Key seen = key; ; ) {
            try {
                renew(seen, chain);
                return;
            } catch (Refusal refusal) {
                SameCertificates asSeen = SameCertificates.as(seen.selectedVersion());
                seen = keys.find(version.handle());
                if (asSeen.refusal(seen).isEmpty()) {
                    throw refusal;
                }
            }
        }
    }

    private void renew(Key key, List<ParsedCertificate> chain) {
        Key.Version version = key.selectedVersion();
        requireRenewal(version, List.of(chain.getFirst()));
        List<Template> templates = new ArrayList<>(List.of(chain.getFirst().template(labelFor(version), version.id())));
        templates.addAll(missingIssuers(key, chain));
        replace(version, templates);
    }

    /**
     * The issuers of a chain that the token lacks. For protocols that have no warnings, it refuses a chain whose issuers
     * would not all be stored.
     *
     * @param key empty if the caller is about to create the key
     * @param addsVersion whether the caller is about to create the version that gets the chain
     */
    public List<Template> issuersToStore(Optional<Key> key, boolean addsVersion, List<ParsedCertificate> chain) {
        List<Optional<KeyUser>> owners =
                new ArrayList<>(key.map(KeyCertificates::owners).orElse(List.of()));
        if (addsVersion) {
            owners.add(Optional.of(keys.token().user()));
        }
        return lacking(owners, chain)
                .map(issuer -> permitted(owners, issuer)
                        .orElseThrow(() -> new Refusal(
                                ProblemKind.NOT_ALLOWED,
                                "The application cannot store the issuers of this certificate. That needs a key of its own,"
                                        + " and the right create on a prefix such as shop-*. Otherwise, leave the issuers out,"
                                        + " or have an operator add them first with \"craton-admin key import\".")))
                .toList();
    }

    private List<Template> missingIssuers(Key key, List<ParsedCertificate> chain) {
        return lacking(owners(key), chain)
                .flatMap(issuer -> permitted(owners(key), issuer).stream())
                .toList();
    }

    private Stream<ParsedCertificate> lacking(List<Optional<KeyUser>> owners, List<ParsedCertificate> chain) {
        return chain.stream()
                .skip(1)
                .filter(issuer -> named(owners, issuer, AttributeType.SUBJECT)
                        .noneMatch(it -> it.encoded().equals(issuer.encoded())));
    }

    /** It has a label only if the grant needs one. Other applications see that, so it does not contain the key's name. */
    private Optional<Template> permitted(List<Optional<KeyUser>> owners, ParsedCertificate issuer) {
        return Stream.of("", keys.namedKeys().randomName())
                .filter(_ -> owners.contains(Optional.of(keys.token().user())))
                .map(label -> issuer.template(label, Octets.EMPTY))
                .filter(it -> keys.token().permits(Right.CREATE, it.attributes()))
                .findFirst();
    }

    /**
     * Replaces them, unless another request has done so since the version was read. Those for other public keys are
     * stored as issuers. Returns the new handles.
     */
    public List<ObjectHandle> replace(Key.Version version, List<Template> templates) {
        KeyTarget target = KeyTarget.of(version.handle()).provided(SameCertificates.as(version));
        KeyChangeResult changed = keys.token()
                .ask(new KeyRequest.ReplaceCertificates(keys.token().asUser(), target, templates, List.of()));
        return changed.objects().stream()
                .filter(handle -> !version.handles().contains(handle))
                .toList();
    }

    /** The label for a new certificate: Java uses that of the present one as the alias of the key. */
    public static String labelFor(Key.Version version) {
        return version.certificates().stream()
                .map(TokenObject::of)
                .filter(it -> it.id().equals(Optional.of(version.id())))
                .map(TokenObject::label)
                .filter(label -> !label.isEmpty())
                .findFirst()
                .orElse(version.label());
    }

    /** The newest certificate of a version; empty if it has none that is valid X.509 for its key. */
    public Optional<ParsedCertificate> newest(Key.Version version) {
        return own(version).findFirst();
    }

    /** Newest first. */
    private Stream<ParsedCertificate> own(Key.Version version) {
        // The answer to a change has the certificates, unless they are very long.
        List<TokenObject> own = version.certificates().stream()
                .map(it -> it.attributes().has(AttributeType.VALUE) ? TokenObject.of(it) : keys.object(it.handle()))
                .toList();
        // A certificate that states no public key belongs to the key by its ID alone.
        Octets publicKey = own.isEmpty()
                ? Octets.EMPTY
                : PublicKeyVersion.of(keys.token(), version)
                        .map(PublicKeyVersion::info)
                        .orElse(Octets.EMPTY);
        return own.reversed().stream()
                .flatMap(object -> ParsedCertificate.of(object).stream())
                .filter(it -> publicKey.isEmpty() || it.publicKey().equals(publicKey));
    }

    /** The newest certificate of the selected version, and its issuers as far as the token has them. */
    public List<ParsedCertificate> chain(Key key) {
        return newest(key.selectedVersion()).map(first -> chain(key, first)).orElse(List.of());
    }

    /**
     * A certificate of a key, followed by its issuers as far as the token has them. Of several, the one that expires
     * last. Any application can store a certificate with the name and the public key of a CA, so only those count that
     * an operator or the creator of the key has stored.
     */
    public List<ParsedCertificate> chain(Key key, ParsedCertificate first) {
        AtomicInteger verified = new AtomicInteger();
        return chain(
                first,
                it -> named(owners(key), it, AttributeType.ISSUER),
                (it, issuer) -> verified.incrementAndGet() <= MAX_QUICK_SIGNATURES
                        ? it.isIssuedBy(issuer)
                        : keys.token().computeSlowly(() -> it.isIssuedBy(issuer)));
    }

    /**
     * A certificate, followed by those of its issuers that a bundle has in any order. This is a slow operation, because it
     * can verify many signatures with keys that the caller has chosen.
     */
    public List<ParsedCertificate> chain(ParsedCertificate first, List<ParsedCertificate> bundle) {
        return keys.token().computeSlowly(() -> chain(first, _ -> bundle.stream(), ParsedCertificate::isIssuedBy));
    }

    /** @param candidates the possible issuers of a certificate */
    private static List<ParsedCertificate> chain(
            ParsedCertificate first,
            Function<ParsedCertificate, Stream<ParsedCertificate>> candidates,
            BiPredicate<ParsedCertificate, ParsedCertificate> isIssuedBy) {
        List<ParsedCertificate> chain = new ArrayList<>(List.of(first));
        while (chain.size() < MAX_CHAIN && !chain.getLast().isIssuedBy(chain.getLast())) {
            ParsedCertificate last = chain.getLast();
            Optional<ParsedCertificate> issuer = candidates
                    .apply(last)
                    .filter(it ->
                            chain.stream().noneMatch(known -> known.publicKey().equals(it.publicKey())))
                    .filter(it -> isIssuedBy.test(last, it))
                    .max(BY_EXPIRY);
            if (issuer.isEmpty()) {
                break;
            }
            chain.add(issuer.get());
        }
        return chain;
    }

    /** The certificates that count for a key with these creators, and whose subject is this name of a certificate. */
    private Stream<ParsedCertificate> named(
            List<Optional<KeyUser>> owners, ParsedCertificate certificate, AttributeType name) {
        return stored(certificate, name, it -> it.isOfOperator() || owners.contains(it.creator()));
    }

    /** As in a revocation list, issuer and serial number decide, because anyone can change the bytes of a signature. */
    boolean isRevoked(ParsedCertificate certificate) {
        X509Certificate wanted = certificate.x509();
        return stored(certificate, AttributeType.SUBJECT, it -> REVOKED.contains(it.state()))
                .map(ParsedCertificate::x509)
                .anyMatch(it -> it.getSerialNumber().equals(wanted.getSerialNumber())
                        && it.getIssuerX500Principal().equals(wanted.getIssuerX500Principal()));
    }

    private Stream<ParsedCertificate> stored(
            ParsedCertificate certificate, AttributeType name, Predicate<Key.Version> isWanted) {
        Attributes wanted = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.SUBJECT, certificate.attributes().bytes(name).orElseThrow())
                .build();
        // One at a time, because there can be a thousand large ones.
        return keys.token().find(wanted).stream()
                .filter(handle -> isWanted.test(keys.find(handle).selectedVersion()))
                .flatMap(handle -> ParsedCertificate.of(keys.object(handle)).stream());
    }

    private static List<Optional<KeyUser>> owners(Key key) {
        return key.versions().stream().map(Key.Version::creator).toList();
    }
}
