package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.transfer.IncomingTransfer;
import io.craton.hsm.keys.transfer.OutgoingTransfer;
import io.craton.hsm.keys.transfer.TransportKeys;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Transfers;
import io.craton.hsm.ops.route.RequestLogin;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Manages transport keys, and transfers wrapped keys between tokens. */
final class TransferResource {
    private final KeyRoutes routes;

    TransferResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.LIST_TRANSPORT_KEYS, TransferResource::list),
                routes.planned(KeyApi.PREPARE_TRANSFER, TransferResource::prepare),
                routes.planned(KeyApi.TRUST_TRANSPORT_KEY, TransferResource::trust),
                routes.planned(KeyApi.EXPORT_TRANSFER, TransferResource::export),
                routes.planned(KeyApi.IMPORT_TRANSFER, TransferResource::receive));
    }

    private static Transfers.TransportKey entry(TokenObject key) {
        return new Transfers.TransportKey(
                KeyWording.handle(key.handle()),
                key.label(),
                TransportKeys.fingerprint(key.publicKey()),
                key.publicKeyPem().orElse(""));
    }

    private static Transfers.TransportKeyList list(KeyCall<Empty> call) {
        TransportKeys keys = new TransportKeys(call.keys());
        return new Transfers.TransportKeyList(
                call.keys().tokenLabel(),
                keys.own().stream().map(TransferResource::entry).toList(),
                keys.trusted().stream().map(TransferResource::entry).toList());
    }

    private static Plan<Transfers.TransportKey> prepare(KeyCall<Transfers.Prepare> call) {
        TransportKeys.Label label = new TransportKeys.Label(call.request().label());
        return new Plan<>(
                token -> "Generate the transport key " + Wording.quote(label.text()) + " in " + token,
                "",
                () -> entry(new TransportKeys(call.keys()).prepare(label)));
    }

    private static Plan<Transfers.TransportKey> trust(KeyCall<Transfers.Trust> call) {
        Transfers.Trust request = call.request();
        TransportKeys.Label label = new TransportKeys.Label(request.label());
        Octets key = TransportKeys.confirmed(request.publicKey(), request.fingerprint());
        return new Plan<>(
                token -> "Trust the transport key " + TransportKeys.fingerprint(key) + " as "
                        + Wording.quote(request.label()) + ": every extractable key of " + token
                        + " can then be sent to its owner",
                "",
                () -> RequestLogin.asSecurityOfficer(
                        call.node(),
                        call.api(),
                        call.keys().slot(),
                        request.soPin(),
                        keys -> entry(new TransportKeys(keys).trust(label, key))));
    }

    private static Plan<Transfers.Exported> export(KeyCall<Transfers.Export> call) {
        Key key = call.key();
        OutgoingTransfer transfer =
                new OutgoingTransfer(call.keys(), key, call.request().to());
        String fingerprint = TransportKeys.fingerprint(transfer.receiver().publicKey());
        return new Plan<>(
                token -> "Send a copy of " + transfer.key().inWords() + " in " + token
                        + " to the owner of the transport key "
                        + Wording.quote(transfer.receiver().label()) + " (" + fingerprint + ")",
                key.selected(),
                () -> {
                    TransferFile file = transfer.wrap();
                    String statement = AttestationKeyResource.service(call.node())
                                    .keys()
                                    .active()
                                    .isPresent()
                            ? StatementResource.statements(call)
                                    .ofTransfer(key, file)
                                    .pem()
                            : "";
                    return new Transfers.Exported(file.pem() + statement, fingerprint, !statement.isEmpty());
                });
    }

    private static Plan<Transfers.Imported> receive(KeyCall<Transfers.Import> call) {
        Transfers.Import request = call.request();
        IncomingTransfer transfer = new IncomingTransfer(
                request.transfer().text(),
                Optional.ofNullable(request.authority()).map(pem -> CertificateText.certificates(pem, "The CA")));
        return new Plan<>(token -> "Import " + transfer.inWords() + " into " + token, "", () -> {
            IncomingTransfer.Stored stored =
                    transfer.store(call.keys(), Objects.requireNonNullElse(request.extractable(), true));
            return new Transfers.Imported(
                    KeyWording.handle(stored.key()),
                    stored.wasPresent()
                            ? "The token already has " + transfer.inWords() + ". Its attributes were not changed."
                            : "Imported " + transfer.inWords() + ".");
        });
    }
}
