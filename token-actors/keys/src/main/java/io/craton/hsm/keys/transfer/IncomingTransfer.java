package io.craton.hsm.keys.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.formats.statement.AttestationException;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.formats.statement.StatementVerifier;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenObject;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Unwraps a key from another token, and then stores its public key and certificates. Objects that the token already has
 * are skipped, so an interrupted import can be repeated. Methods throw a {@link Refusal}. Immutable.
 */
public final class IncomingTransfer {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param wasPresent whether the token already had the key */
    public record Stored(ObjectHandle key, boolean wasPresent) {}

    private final TransferFile file;
    private final TransferFile.Manifest manifest;
    private final String source;

    /**
     * @param text of the transfer file
     * @param authorities the CAs of the source's attestation key; without them, the source is not checked
     */
    public IncomingTransfer(String text, Optional<List<X509Certificate>> authorities) {
        try {
            file = TransferFile.parse(text);
            manifest = file.readManifest();
            if (!manifest.related().stream().allMatch(it -> TransferredObjects.belongsTo(it, manifest.key()))) {
                throw new Der.MalformedException("it contains an object that does not belong to the key");
            }
            source = authorities.isEmpty()
                    ? "an unverified source"
                    : source(file, TransferFile.statementOf(text), authorities.get());
        } catch (Der.MalformedException e) {
            throw Refusal.malformed("This is not a valid transfer file: " + e.getMessage() + ".");
        }
    }

    private static String source(TransferFile file, String statement, List<X509Certificate> trusted) {
        List<X509Certificate> chain = CertificateText.certificates(statement, "The statement");
        try {
            if (chain.isEmpty()) {
                throw new AttestationException("the file has no statement, because the source has no attestation key");
            }
            StatementVerifier.Verified verified = StatementVerifier.verify(chain, trusted, TimeOfDay.CLOCK.instant());
            JsonNode claims = JSON.readTree(verified.claims());
            if (!claims.path("type").asText().equals(StatementFormat.KEY_TRANSFER)
                    || !claims.at("/document/sha256").asText().equals(Sha256.hex(file.encode()))) {
                throw new AttestationException("the statement is not about this transfer");
            }
            return "token " + Wording.quote(claims.at("/token/label").asText()) + " of "
                    + Wording.quote(verified.signer().getSubjectX500Principal().getName());
        } catch (AttestationException | JsonProcessingException e) {
            throw new Refusal(ProblemKind.REFUSED, "The source cannot be verified: " + e.getMessage() + ".");
        }
    }

    private String label() {
        return Printable.shortened(new TokenObject(FoundObjects.START, manifest.key()).label());
    }

    /** The key and its source. */
    public String inWords() {
        return "the key " + Wording.quote(label()) + " from " + source;
    }

    /**
     * Blocks.
     *
     * @param mayBeExtractable false to make the key non-extractable in this token
     */
    public Stored store(KeyService keys, boolean mayBeExtractable) {
        ObjectHandle transportKey = new TransportKeys(keys).ownWith(manifest.transportKey());
        Attributes template = TransferredObjects.key(manifest.key(), mayBeExtractable);
        Optional<ObjectHandle> known = find(keys.token(), template);
        // An unwrapped key would belong to the mode of the transport key.
        known.ifPresent(it -> new ObjectCreator(keys.token())
                .requireUsable(
                        keys.find(it).selectedVersion(),
                        keys.object(transportKey).attributes()));
        List<Attributes> related = manifest.related().stream()
                .map(it -> TransferredObjects.related(it).orElseThrow())
                .toList();
        List<Attributes> missing =
                related.stream().filter(it -> find(keys.token(), it).isEmpty()).toList();
        List<Attributes> publicKeys =
                missing.stream().filter(it -> !isCertificate(it)).toList();
        boolean lacksCertificate = publicKeys.size() < missing.size();
        if (known.isEmpty() && !(lacksCertificate && hasCertificateFor(keys.token(), template))) {
            return new Stored(unwrap(keys.token(), transportKey, template, missing), false);
        }
        ObjectHandle key = known.orElseGet(() -> unwrap(keys.token(), transportKey, template, publicKeys));
        Key.Version version = keys.find(key).selectedVersion();
        if (known.isPresent() && lacksCertificate) {
            requireRenewal(keys, version, related);
        }
        if (known.isPresent() && !publicKeys.isEmpty()) {
            new ObjectCreator(keys.token())
                    .create(publicKeys.stream().map(Template::of).toList());
        }
        if (lacksCertificate) {
            // They may have been renewed since an earlier transfer.
            List<Template> certificates = related.stream()
                    .filter(IncomingTransfer::isCertificate)
                    .map(Template::of)
                    .toList();
            new KeyCertificates(keys).replace(version, certificates);
        }
        return new Stored(key, known.isPresent());
    }

    private static boolean hasCertificateFor(TokenAccess token, Attributes key) {
        return !token.find(Attributes.builder()
                        .put(ObjectClass.CERTIFICATE)
                        .put(
                                AttributeType.PUBLIC_KEY_INFO,
                                key.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow())
                        .build())
                .isEmpty();
    }

    /** A transfer cannot be forced, so its refusal has no reason that would suggest that. */
    private static void requireRenewal(KeyService keys, Key.Version version, List<Attributes> related) {
        List<ParsedCertificate> next = related.stream()
                .filter(IncomingTransfer::isCertificate)
                .flatMap(it -> it.bytes(AttributeType.VALUE).flatMap(ParsedCertificate::parse).stream())
                .toList();
        try {
            new KeyCertificates(keys).requireRenewal(version, next);
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NOT_A_RENEWAL)
                    ? Refusal.conflict("The token has this key with a valid certificate, which the one in the transfer"
                            + " does not renew. Nothing was changed. To replace it, destroy that certificate first.")
                    : refusal;
        }
    }

    private static boolean isCertificate(Attributes object) {
        return object.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE));
    }

    private ObjectHandle unwrap(
            TokenAccess token, ObjectHandle transportKey, Attributes template, List<Attributes> companions) {
        OperationSpec use =
                new OperationSpec(TransferFile.MECHANISM, TransferFile.parameters(file.manifest()), transportKey);
        try {
            return token.create(
                    label(),
                    KeyCreation.DEFAULT.with(manifest.constraints().edits()).withCompanions(companions),
                    new HsmRequest.UnwrapKey(
                            token.session(), use, file.wrappedKey().toByteArray(), Template.of(template)));
        } catch (Refusal refusal) {
            throw refusal.is(Fault.WRAPPED_KEY_INVALID)
                    ? Refusal.of(Fault.WRAPPED_KEY_INVALID, "The transfer file is damaged or has been changed.")
                    : refusal;
        }
    }

    /** The object with the same content. A secret key has only a short check value, so its names must match too. */
    private static Optional<ObjectHandle> find(TokenAccess token, Attributes template) {
        ObjectClass objectClass = template.objectClass().orElse(ObjectClass.DATA);
        List<AttributeType> identity = switch (objectClass) {
            case CERTIFICATE -> List.of(AttributeType.VALUE);
            case SECRET_KEY -> List.of(AttributeType.CHECK_VALUE, AttributeType.LABEL, AttributeType.ID);
            default -> List.of(AttributeType.PUBLIC_KEY_INFO);
        };
        if (template.bytes(identity.getFirst()).orElse(Octets.EMPTY).isEmpty()) {
            return Optional.empty();
        }
        Attributes.Builder same = Attributes.builder().put(objectClass);
        identity.forEach(type -> same.put(type, template.bytes(type).orElse(Octets.EMPTY)));
        // A key that came without an ID has got one.
        if (same.build().bytes(AttributeType.ID).filter(Octets::isEmpty).isPresent()) {
            same.remove(AttributeType.ID);
        }
        return token.find(same.build()).stream().findFirst();
    }
}
