package io.craton.hsm.ops.route.transfer;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.key.KeyEntry;
import io.craton.hsm.ops.route.key.KeyGroup;
import io.craton.hsm.ops.route.key.ObjectView;
import io.craton.hsm.ops.route.key.TokenAccess;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Wraps a key for another token. The token decides whether the key may leave, exactly as for C_WrapKey. */
public final class TransferExportResource {
    /** @param to the label or fingerprint of a transport key that the token trusts */
    record ExportRequest(String to) implements Route.OnRecord {}

    /**
     * @param transfer the transfer file, followed by a statement about it if the cluster has an attestation key
     * @param transportKey its fingerprint
     */
    record Exported(@Route.Digested String transfer, String transportKey, boolean signed)
            implements Route.ResultOnRecord {}

    private record Export(TokenAccess access, ObjectSummary key, ObjectSummary transportKey) {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    public TransferExportResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new Route<>(
                        AdminOperation.TRANSFER_EXPORT,
                        ExportRequest.class,
                        Exported.class,
                        call -> prepared(call)
                                .then(export -> related(export.access(), export.key())
                                        .then(related -> wrap(export, related))
                                        .then(file -> sign(export, file))))
                .describedBy(call -> prepared(call)
                        .then(export -> TokenWords.describe(
                                node,
                                export.access().slot(),
                                call,
                                token -> "Send a copy of "
                                        + ObjectView.of(export.key()).inWords() + " in " + token.name()
                                        + " to the owner of the transport key "
                                        + ChangeSummary.quote(KeyEntry.label(export.transportKey())) + " ("
                                        + TransportKeys.fingerprint(export.transportKey()) + ")"))));
    }

    private RouteResult<Export> prepared(ApiCall<ExportRequest> call) {
        return TokenAccess.withKey(
                node,
                sessions,
                call,
                (access, key) -> obstacle(key.attributes())
                        .map(words -> RouteResult.<ObjectSummary>refused(ProblemKind.CONFLICT, words))
                        .orElseGet(() -> transportKey(access, call.request().to()))
                        .then(transportKey -> RouteResult.of(new Export(access, key, transportKey))));
    }

    /** Only for a clear message. */
    private static Optional<String> obstacle(Attributes key) {
        if (key.objectClass().filter(ObjectClass::holdsKeyMaterial).isEmpty()) {
            return Optional.of("Only private and secret keys are transferred.");
        }
        if (KeyLimits.areOn(key)) {
            return Optional.of("This key has a usage limit or is stateful, so it cannot be transferred.");
        }
        if (!key.flag(AttributeType.EXTRACTABLE)) {
            return Optional.of("This key is not extractable, so it cannot be transferred.");
        }
        return key.flag(AttributeType.ALWAYS_AUTHENTICATE)
                ? Optional.of("This key needs the PIN for each use, so it cannot be transferred.")
                : Optional.empty();
    }

    private static RouteResult<ObjectSummary> transportKey(TokenAccess access, String name) {
        return access.search(TransportKeys.TRUSTED, "").then(trusted -> {
            List<ObjectSummary> named = trusted.entries().stream()
                    .filter(it -> KeyEntry.label(it).equals(name)
                            || TransportKeys.fingerprint(it).equalsIgnoreCase(name))
                    .toList();
            if (named.stream().map(TransportKeys::fingerprint).distinct().count() > 1) {
                return RouteResult.refused(
                        ProblemKind.CONFLICT, "Several transport keys have this label. Use the fingerprint.");
            }
            return named.isEmpty()
                    ? RouteResult.refused(
                            ProblemKind.CONFLICT,
                            "The token trusts no transport key " + ChangeSummary.quote(name)
                                    + ". A security officer adds it with 'craton-admin transfer trust'.")
                    : RouteResult.of(named.getFirst());
        });
    }

    private static RouteResult<TransferFile> wrap(Export export, List<Attributes> related) {
        Attributes key = export.key().attributes();
        Octets transportKey = KeyGroup.bytes(export.transportKey(), AttributeType.PUBLIC_KEY_INFO);
        Octets manifest = new TransferFile.Manifest(
                        transportKey, TransferredObjects.of(key, KeyValidity.of(key)), related)
                .encode();
        OperationSpec use = new OperationSpec(
                TransferFile.MECHANISM,
                TransferFile.parameters(manifest),
                export.transportKey().object());
        return explained(export.access()
                        .ask(session -> new HsmRequest.WrapKey(
                                session, use, export.key().object())))
                .then(wrapped -> {
                    TransferFile file = new TransferFile(manifest, Octets.wrap(wrapped));
                    return file.encode().length <= TransferFile.MAX_BYTES
                            ? RouteResult.of(file)
                            : RouteResult.refused(
                                    ProblemKind.TOO_LARGE,
                                    "The key and its certificates exceed " + TransferFile.MAX_BYTES
                                            + " bytes. Destroy old certificates first.");
                });
    }

    private static RouteResult<byte[]> explained(RouteResult<byte[]> result) {
        return result instanceof RouteResult.Refused<byte[]>(Problem problem)
                        && Set.of(Fault.KEY_NOT_WRAPPABLE.name(), Fault.KEY_FUNCTION_NOT_PERMITTED.name())
                                .contains(String.valueOf(problem.fault()))
                ? RouteResult.refused(
                        ProblemKind.CONFLICT,
                        "The token does not let this key leave (" + problem.fault()
                                + "). The key and the transport key must be active.")
                : result;
    }

    private static RouteResult<List<Attributes>> related(TokenAccess access, ObjectSummary key) {
        return access.groupOf(key)
                .then(group -> access.objects(
                        group.handles().stream().map(KeyEntry::handle).toList()))
                .then(objects -> RouteResult.of(objects.stream()
                        .map(object -> TransferredObjects.of(object.attributes()))
                        .filter(object -> TransferredObjects.belongsTo(object, key.attributes()))
                        .toList()));
    }

    private RouteResult<Exported> sign(Export export, TransferFile file) {
        String transportKey = TransportKeys.fingerprint(export.transportKey());
        return AttestationKeyResource.ask(
                        node, service -> RouteResult.of(service.keys().active().isPresent()))
                .then(canSign -> canSign ? statement(export, file) : RouteResult.of(""))
                .then(statement ->
                        RouteResult.of(new Exported(file.pem() + statement, transportKey, !statement.isEmpty())));
    }

    private RouteResult<String> statement(Export export, TransferFile file) {
        return new KeyClaims(export.access(), export.key(), node.audit().cluster())
                .of(StatementFormat.KEY_TRANSFER)
                .then(claims -> {
                    claims.putObject("document").put("sha256", Sha256.hex(file.encode()));
                    return StatementResource.sign(node, StatementFormat.KEY_TRANSFER, export.key(), claims);
                })
                .then(signed -> RouteResult.of(signed.statement()));
    }
}
