package io.craton.hsm.ops.route.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.formats.statement.AttestationException;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.formats.statement.StatementVerifier;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.key.KeyEntry;
import io.craton.hsm.ops.route.key.TokenAccess;
import io.craton.hsm.ops.route.token.TokenWords;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps a key from another token, and then creates its public key and certificates. Objects that the token already has
 * are skipped, so an interrupted import can be repeated.
 */
public final class TransferImportResource {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * @param transfer the text of the transfer file
     * @param authority PEM of the CAs of the source's attestation key; without it, the source is not checked
     * @param extractable false to make the key non-extractable in this token
     */
    record ImportRequest(
            Pin transfer,
            @Route.Digested @Nullable String authority,
            @Nullable Boolean extractable) implements Route.OnRecord {
        boolean staysExtractable() {
            return Objects.requireNonNullElse(extractable, true);
        }
    }

    /** @param key the handle of the private or secret key */
    record Imported(String key, String words) implements Route.ResultOnRecord {}

    /** @param source in words */
    private record Received(TransferFile file, TransferFile.Manifest manifest, String source) {
        String inWords() {
            Octets label = manifest.key().bytes(AttributeType.LABEL).orElse(Octets.EMPTY);
            return "the key "
                    + ChangeSummary.quote(Printable.shortened(new String(label.toByteArray(), StandardCharsets.UTF_8)))
                    + " from " + source;
        }
    }

    private final NodeAccess node;
    private final TokenSessions sessions;

    public TransferImportResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new Route<>(
                        AdminOperation.TRANSFER_IMPORT,
                        ImportRequest.class,
                        Imported.class,
                        call -> read(call.request())
                                .then(received -> TokenAccess.of(
                                        node, sessions, call, access -> store(access, received, call.request()))))
                .describedBy(call -> read(call.request())
                        .then(received -> TokenWords.describe(
                                node,
                                sessions,
                                call,
                                token -> "Import " + received.inWords() + " into " + token.name()))));
    }

    private static RouteResult<Received> read(ImportRequest request) {
        try {
            String text = request.transfer().text();
            TransferFile file = TransferFile.parse(text);
            TransferFile.Manifest manifest = file.readManifest();
            if (!manifest.related().stream().allMatch(it -> TransferredObjects.belongsTo(it, manifest.key()))) {
                throw new Der.MalformedException("it contains an object that does not belong to the key");
            }
            String authority = request.authority();
            return (authority == null
                            ? RouteResult.of("an unverified source")
                            : source(file, TransferFile.statementOf(text), authority))
                    .then(source -> RouteResult.of(new Received(file, manifest, source)));
        } catch (Der.MalformedException e) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "This is not a valid transfer file: " + e.getMessage() + ".");
        }
    }

    private static RouteResult<String> source(TransferFile file, String statement, String authority) {
        return AttestationKeyResource.certificates(authority, "The CA")
                .then(trusted -> AttestationKeyResource.certificates(statement, "The statement")
                        .then(chain -> {
                            try {
                                if (chain.isEmpty()) {
                                    throw new AttestationException(
                                            "the file has no statement, because the source has no attestation key");
                                }
                                StatementVerifier.Verified verified =
                                        StatementVerifier.verify(chain, trusted, Instant.now());
                                JsonNode claims = JSON.readTree(verified.claims());
                                if (!claims.path("type").asText().equals(StatementFormat.KEY_TRANSFER)
                                        || !claims.at("/document/sha256")
                                                .asText()
                                                .equals(Sha256.hex(file.encode()))) {
                                    throw new AttestationException("the statement is not about this transfer");
                                }
                                return RouteResult.of("token "
                                        + ChangeSummary.quote(
                                                claims.at("/token/label").asText()) + " of "
                                        + ChangeSummary.quote(verified.signer()
                                                .getSubjectX500Principal()
                                                .getName()));
                            } catch (AttestationException | JsonProcessingException e) {
                                return RouteResult.refused(
                                        ProblemKind.REFUSED, "The source cannot be verified: " + e.getMessage() + ".");
                            }
                        }));
    }

    private static RouteResult<Imported> store(TokenAccess access, Received received, ImportRequest request) {
        Attributes template = TransferredObjects.key(received.manifest().key(), request.staysExtractable());
        return transportKey(access, received.manifest().transportKey())
                .then(transportKey -> find(access, template).then(known -> {
                    RouteResult<ObjectHandle> key = known.map(RouteResult::of)
                            .orElseGet(() -> unwrap(access, received.file(), transportKey, template));
                    for (Attributes related : received.manifest().related()) {
                        key = key.then(handle -> create(
                                        access,
                                        TransferredObjects.related(related).orElseThrow())
                                .then(_ -> RouteResult.of(handle)));
                    }
                    return key.then(handle -> RouteResult.of(new Imported(
                            KeyEntry.handle(handle),
                            known.isPresent()
                                    ? "The token already has " + received.inWords()
                                            + ". Its attributes were not changed."
                                    : "Imported " + received.inWords() + ".")));
                }));
    }

    private static RouteResult<ObjectHandle> transportKey(TokenAccess access, Octets publicKey) {
        return access.search(
                        TransportKeys.OWN.toBuilder()
                                .put(AttributeType.PUBLIC_KEY_INFO, publicKey)
                                .build(),
                        "")
                .then(found -> found.entries().isEmpty()
                        ? RouteResult.refused(
                                ProblemKind.CONFLICT,
                                "The file is for the transport key " + Sha256.hex(publicKey.toByteArray())
                                        + ", which this token does not have.")
                        : RouteResult.of(found.entries().getFirst().object()));
    }

    private static RouteResult<ObjectHandle> unwrap(
            TokenAccess access, TransferFile file, ObjectHandle transportKey, Attributes template) {
        OperationSpec use =
                new OperationSpec(TransferFile.MECHANISM, TransferFile.parameters(file.manifest()), transportKey);
        RouteResult<ObjectHandle> result = access.ask(session ->
                new HsmRequest.UnwrapKey(session, use, file.wrappedKey().toByteArray(), Template.of(template)));
        return result instanceof RouteResult.Refused<ObjectHandle>(Problem problem)
                        && Fault.WRAPPED_KEY_INVALID.name().equals(problem.fault())
                ? new RouteResult.Refused<>(
                        Problem.of(Fault.WRAPPED_KEY_INVALID, "The transfer file is damaged or has been changed."))
                : result;
    }

    private static RouteResult<ObjectHandle> create(TokenAccess access, Attributes template) {
        return find(access, template)
                .then(known -> known.map(RouteResult::of)
                        .orElseGet(() ->
                                access.ask(session -> new HsmRequest.CreateObject(session, Template.of(template)))));
    }

    /** The object with the same content. A secret key has only a short check value, so its names must match too. */
    private static RouteResult<Optional<ObjectHandle>> find(TokenAccess access, Attributes template) {
        ObjectClass objectClass = template.objectClass().orElse(ObjectClass.DATA);
        List<AttributeType> identity = switch (objectClass) {
            case CERTIFICATE -> List.of(AttributeType.VALUE);
            case SECRET_KEY -> List.of(AttributeType.CHECK_VALUE, AttributeType.LABEL, AttributeType.ID);
            default -> List.of(AttributeType.PUBLIC_KEY_INFO);
        };
        if (template.bytes(identity.getFirst()).orElse(Octets.EMPTY).isEmpty()) {
            return RouteResult.of(Optional.empty());
        }
        Attributes.Builder same = Attributes.builder().put(objectClass);
        identity.forEach(type -> same.put(type, template.bytes(type).orElse(Octets.EMPTY)));
        return access.search(same.build(), "")
                .then(found ->
                        RouteResult.of(found.entries().stream().findFirst().map(ObjectSummary::object)));
    }
}
