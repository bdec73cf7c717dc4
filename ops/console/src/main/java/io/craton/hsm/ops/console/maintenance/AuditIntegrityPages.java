package io.craton.hsm.ops.console.maintenance;

import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Downloads;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Verifies, downloads and restarts the audit logs of the nodes. Thread-safe. */
public record AuditIntegrityPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/audit/integrity";
    private static final Change<?, AuditApi.Renewed> RENEW =
            Change.of("/audit/renew", AuditApi.RENEW, "/nodes", "Audit log restarted.");

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, this::page);
        routes.change(Change.of("/audit/verify", AuditApi.VERIFY, PATH, "Verification started."));
        routes.form("/audit/logs/{node}/download", (request, parameters) -> {
            String node = parameters.pathParam("node");
            return new FormResult.Download("audit-" + node + ".zip", out -> copy(request, node, out), PATH);
        });
        routes.form(RENEW.path(), (request, _) -> renew(request));
    }

    /** The results are loaded afterwards, because a node that is down delays them. */
    private Page page(SignedInRequest request, PageParameters parameters) {
        if (parameters.part()) {
            List<AuditApi.NodeVerification> nodes = api.call(request.caller(), AuditApi.VERIFICATION_SHOW, new Empty())
                    .answer()
                    .map(AuditApi.Verifications::nodes)
                    .orElse(List.of());
            return writer.page(
                    "audit-verification.jte", writer.fragment(request, Section.AUDIT), Map.of("nodes", nodes));
        }
        Frame frame = writer.frame(request, Section.AUDIT, "Audit", CommandLines.AUDIT);
        AuditApi.TreeStatus tree = writer.require(api.call(request.caller(), AuditApi.STATUS, new Empty()), frame);
        return writer.page("audit-integrity.jte", frame, Map.of("tree", tree));
    }

    private FormResult renew(SignedInRequest request) {
        Reply<AuditApi.Renewed> reply =
                RENEW.ask(api, request, Map.of("node", request.form().text("node")));
        return reply instanceof Reply.Answered(AuditApi.Renewed renewed) && !renewed.changed()
                ? new FormResult.Rejected("Nothing was changed", "The cluster knows no log of this node.", RENEW.next())
                : RENEW.result(reply, Map.of());
    }

    /** Copies each file up to its listed size, which is the end of a record. The tree files contain the checkpoint too. */
    private void copy(SignedInRequest request, String node, OutputStream out) throws IOException {
        AuditApi.LogFiles listed =
                Downloads.part(() -> api.call(request.caller(), AuditApi.LIST_FILES, new AuditApi.FilesRequest(node)));
        ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
        zip.setLevel(Deflater.BEST_SPEED);
        for (AuditFiles.Entry file : listed.files()) {
            String name = file.name();
            if (!AuditFiles.isFileName(name)) {
                throw new IOException("The node listed a file that is not an audit log file.");
            }
            if (!name.equals(AuditFiles.CHECKPOINT)) {
                zip.putNextEntry(new ZipEntry(node + "/" + name));
                copy(request, node, name, file.bytes(), zip);
            }
        }
        zip.finish();
    }

    private void copy(SignedInRequest request, String node, String file, long size, OutputStream out)
            throws IOException {
        for (long offset = 0; offset < size; ) {
            AuditApi.PartRequest next = new AuditApi.PartRequest(node, offset);
            AuditApi.LogPart part = Downloads.part(() -> api.call(request.caller(), AuditApi.READ_FILE, next, file));
            byte[] bytes = Base64.getDecoder().decode(part.content());
            if (bytes.length == 0) {
                throw new IOException("The file " + file + " has been truncated.");
            }
            out.write(bytes, 0, (int) Math.min(bytes.length, size - offset));
            offset += bytes.length;
        }
    }
}
