package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.TokenObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads and replaces the certificates of keys. Methods block, and throw a {@link Refusal}. */
public record KeyCertificates(KeyService keys) {
    private static final int MAX_CHAIN = 8;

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
     * @return their handles
     */
    public List<ObjectHandle> replace(Key.Version version, String label, List<ParsedCertificate> certificates) {
        List<Template> templates = certificates.stream()
                .map(it -> it.template(label, version.id()))
                .toList();
        KeyChangeResult changed = keys.token()
                .inSession(session -> new KeyRequest.ReplaceCertificates(session, version.handle(), templates));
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

    /**
     * A certificate of a key, followed by its issuers as far as the token has them. Of several, the one that expires
     * last. Any application can store a certificate with the name and the public key of a CA, so only those count that
     * an operator or the creator of the key has stored.
     */
    public List<ParsedCertificate> chain(Key key, ParsedCertificate first) {
        List<Optional<KeyUser>> owners =
                key.versions().stream().map(Key.Version::creator).toList();
        List<ParsedCertificate> chain = new ArrayList<>(List.of(first));
        while (chain.size() < MAX_CHAIN && !chain.getLast().isIssuedBy(chain.getLast())) {
            ParsedCertificate last = chain.getLast();
            Attributes named = Attributes.builder()
                    .put(ObjectClass.CERTIFICATE)
                    .put(
                            AttributeType.SUBJECT,
                            last.attributes().bytes(AttributeType.ISSUER).orElseThrow())
                    .build();
            Optional<ParsedCertificate> issuer = keys.token().search(named).stream()
                    .filter(object -> {
                        Key.Version stored = keys.find(new KeySelector.WithHandle(object.handle()))
                                .selectedVersion();
                        return stored.isOfOperator() || owners.contains(stored.creator());
                    })
                    .flatMap(object -> ParsedCertificate.of(object).stream())
                    .filter(it ->
                            chain.stream().noneMatch(known -> known.publicKey().equals(it.publicKey())))
                    .filter(last::isIssuedBy)
                    .max(Comparator.comparing(it -> it.x509().getNotAfter().toInstant()));
            if (issuer.isEmpty()) {
                break;
            }
            chain.add(issuer.get());
        }
        return chain;
    }
}
