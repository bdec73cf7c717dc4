package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an import does for one key: it creates the parts that the token lacks, or replaces the certificates of a key that
 * it has. A certificate without a key counts as a key of its own. Not thread-safe.
 */
final class ImportedKey {
    final String label;
    final Octets id;

    /** The version in the token that the file adds to; empty if the file brings a new key. */
    final Optional<Key.Version> known;

    /** The private, secret and public keys to create. */
    final List<Template> keys = new ArrayList<>();

    /** Its certificates in the file. Empty if they are exactly those that the token has. */
    final List<ParsedCertificate> certificates = new ArrayList<>();

    /** Public keys and certificates that came before the key, and now get its label and ID. */
    final List<TokenObject> adopted = new ArrayList<>();

    /** False for the certificates of CAs: they are labelled with their subjects, which need not be unique. */
    private final boolean needsFreeName;

    ImportedKey(String label, Octets id, Optional<Key.Version> known, boolean needsFreeName) {
        this.label = label;
        this.id = id;
        this.known = known;
        this.needsFreeName = needsFreeName;
    }

    boolean hasId(TokenObject part) {
        return part.id().equals(Optional.of(id));
    }

    boolean replacesCertificates() {
        return !certificates.isEmpty()
                && known.filter(it -> !it.certificates().isEmpty()).isPresent();
    }

    /** Compares the certificates that it replaces with the new ones, in sentences after a space. */
    String expiry(KeyService service) {
        Key.Version version = known.orElseThrow();
        Instant next = lastExpiry(certificates.stream()).orElseThrow();
        return lastExpiry(new KeyCertificates(service)
                        .of(version).stream().flatMap(it -> ParsedCertificate.of(it).stream()))
                .map(old -> " Expiry for " + KeyWording.of(version) + ": old certificate " + old + ", new certificate "
                        + next + "." + (next.isBefore(old) ? " Warning: the new certificate expires earlier." : ""))
                .orElse("");
    }

    private static Optional<Instant> lastExpiry(Stream<ParsedCertificate> all) {
        return all.map(it -> it.x509().getNotAfter().toInstant()).max(Instant::compareTo);
    }

    private Stream<Template> certificateTemplates() {
        return certificates.stream().map(it -> it.template(label, id));
    }

    /** The objects that it creates. */
    List<Template> templates() {
        return Stream.concat(keys.stream(), certificateTemplates()).toList();
    }

    /** Whether its change has room for this many certificates of issuers. */
    boolean canCarry(int issuers) {
        return (known.isPresent() ? !certificates.isEmpty() : !keys.isEmpty())
                && keys.size() + certificates.size() + issuers <= ObjectCreator.MAX_PER_CHANGE;
    }

    /**
     * Makes the changes, and adds the new objects to {@code created}.
     *
     * @param issuers are stored in the same change; see {@link #canCarry}
     */
    void store(KeyService service, List<Template> issuers, List<TokenObject> created) {
        ObjectCreator objects = new ObjectCreator(service.token());
        List<Template> stored =
                Stream.concat(certificateTemplates(), issuers.stream()).toList();
        List<Template> parts = known.isPresent()
                ? keys
                : Stream.concat(keys.stream(), stored.stream()).toList();
        if (!parts.isEmpty()) {
            boolean isNew = known.isEmpty() && needsFreeName;
            add(isNew ? objects.createParts(label, parts) : objects.create(parts), parts, created);
        }
        adopted.stream()
                .filter(part -> certificates.isEmpty() || !part.is(ObjectClass.CERTIFICATE))
                .forEach(part -> rename(service.token(), part));
        if (known.isPresent() && !certificates.isEmpty()) {
            add(new KeyCertificates(service).replace(known.get(), objects.copies(stored)), stored, created);
        }
    }

    static void add(List<ObjectHandle> handles, List<Template> templates, List<TokenObject> created) {
        for (int i = 0; i < handles.size(); i++) {
            created.add(new TokenObject(handles.get(i), templates.get(i).attributes()));
        }
    }

    private void rename(TokenAccess token, TokenObject part) {
        Attributes names = ObjectCreator.identity(label, id).toBuilder()
                .remove(AttributeType.TOKEN)
                .build();
        token.inSession(session -> new HsmRequest.SetAttributes(session, part.handle(), Template.of(names)));
    }
}
