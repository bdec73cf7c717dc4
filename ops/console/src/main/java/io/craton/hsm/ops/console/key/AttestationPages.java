package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.AttestationApi;
import io.craton.hsm.ops.api.key.Certificates;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Statements;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.console.page.TextResult;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;

/** The page of the attestation key, and the forms that sign statements and certificates for a key. Thread-safe. */
public record AttestationPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/attestation";
    private static final String KEY = "/slots/{slot}/keys/{key}";
    static final String KEY_VIEW = KEY + "?view=attestation";

    private static final Change<?, Certificates.Csr> CSR = Change.of(PATH + "/csr", AttestationApi.CSR, PATH, "");
    private static final Change<?, ?> SELF_SIGN =
            Change.of(KEY + "/self-sign", KeyApi.SELF_SIGN, KEY + "?view=certificates", "Certificate issued.");

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, this::page);
        routes.form(
                CSR.path(),
                (request, _) -> new TextResult<>(
                                "Certificate request of the attestation key",
                                "Send this request to your CA. The certificate must have the requested extensions.",
                                Certificates.Csr::csr,
                                "attestation.csr")
                        .show(api, writer, request, CSR, Map.of(), "craton-admin attest csr"));
        routes.change(Change.of(PATH + "/certify", AttestationApi.CERTIFY, PATH, "Attestation key certified."));
        routes.change(SELF_SIGN);
        statement(routes, "attest", KeyApi.ATTEST, "Key attestation");
        statement(routes, "usage-statement", KeyApi.USAGE_STATEMENT, "Usage statement");
    }

    private Page page(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.ATTESTATION, "Attestation", "craton-admin attest status");
        AttestationApi.Status status =
                writer.require(api.call(request.caller(), AttestationApi.SHOW, new Empty()), frame);
        return writer.page("attestation.jte", frame, Map.of("status", status));
    }

    private void statement(Routes routes, String command, Endpoint<?, Statements.Signed> endpoint, String title) {
        Change<?, Statements.Signed> change = Change.of(KEY + "/" + command, endpoint, KEY_VIEW, "");
        TextResult<Statements.Signed> result = new TextResult<>(
                title,
                "Give this file to the verifier, who checks it with \"craton-admin attest verify\". It is not stored.",
                Statements.Signed::statement,
                "statement.pem");
        KeyForms.inToken(routes, change, (request, path) -> {
            String nonce = request.form().text("nonce");
            return result.show(
                    api,
                    writer,
                    request,
                    change,
                    path,
                    KeyReader.of(api, request, path).command("key " + command, path)
                            + (nonce.isEmpty() ? "" : " --nonce=" + CommandLines.quoted(nonce)));
        });
    }
}
