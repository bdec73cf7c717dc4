package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Transfers;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.console.page.TextResult;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;

/** The transport keys of the open token, and the forms that transfer keys. Thread-safe. */
public record TransferPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/slots/{slot}/transfer";

    private static final Change<?, ?> PREPARE =
            Change.of(PATH + "/prepare", KeyApi.PREPARE_TRANSFER, PATH, "Transport key generated.");
    private static final Change<?, ?> IMPORT =
            Change.of(PATH + "/import", KeyApi.IMPORT_TRANSFER, "/slots/{slot}/keys", "");
    private static final Change<?, Transfers.Exported> EXPORT =
            Change.of("/slots/{slot}/keys/{key}/transfer", KeyApi.EXPORT_TRANSFER, AttestationPages.KEY_VIEW, "");
    private static final TextResult<Transfers.Exported> FILE = new TextResult<>(
            "Transfer file",
            "Only the token with the transport key can import this file. It is not stored.",
            Transfers.Exported::transfer,
            "key.transfer");

    @Override
    public void addTo(Routes routes) {
        routes.page(
                PATH,
                (request, parameters) ->
                        new KeyPages(api, writer).inToken(request, parameters, token -> page(request, token)));
        routes.change(PREPARE);
        routes.change(IMPORT);
        KeyForms.inToken(
                routes,
                EXPORT,
                (request, path) -> FILE.show(
                        api,
                        writer,
                        request,
                        EXPORT,
                        path,
                        KeyReader.of(api, request, path).command("transfer export", path) + " --to="
                                + CommandLines.quoted(request.form().text("to"))));
        routes.change(Change.of(
                "/slots/{slot}/trust", KeyApi.TRUST_TRANSPORT_KEY, "/slots/{slot}", "Transport key trusted."));
    }

    private Page page(SignedInRequest request, ConsoleSession.OpenToken token) {
        Reply<Transfers.TransportKeyList> reply =
                KeyReader.of(api, request, token).ofToken(KeyApi.LIST_TRANSPORT_KEYS, new Empty());
        Frame frame = writer.frame(
                request,
                Frame.Section.OBJECTS,
                "Key transfer",
                CommandLines.of("transfer list", Map.of("slot", token.slot())));
        Transfers.TransportKeyList found = writer.require(reply, frame);
        String command = "craton-admin transfer list" + CommandLines.token(found.token(), token.slot());
        return writer.page(
                "transfer.jte",
                frame.titled("Key transfer", command),
                Map.of("slot", token.slot(), "loggedIn", token.loggedIn(), "found", found));
    }
}
