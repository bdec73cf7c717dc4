package io.craton.hsm.ops.console.maintenance;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.backup.FilePart;
import io.craton.hsm.ops.api.download.BackupParts;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.Downloads;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Format;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The cluster backups and their schedule. Thread-safe. */
public record BackupPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/backups";

    private static final Change<?, TokenBackupApi.TokenBackup> TOKEN_BACKUP =
            Change.of("/slots/{slot}/backup", TokenBackupApi.BACKUP, "/slots/{slot}", "");

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, this::list);
        routes.form(PATH + "/create", (request, _) -> create(request));
        routes.change(Change.of(PATH + "/{backup}/verify", BackupApi.VERIFY, PATH, ""));
        routes.form(PATH + "/{backup}/download", this::download);
        routes.form(TOKEN_BACKUP.path(), this::backUpToken);
        routes.form("/token-backups/{digest}/download", this::downloadToken);
        routes.change(Change.of(PATH + "/expire", BackupApi.EXPIRE, PATH, ""));
        routes.change(Change.of(PATH + "/schedule", BackupApi.SET_SCHEDULE, PATH, ""));
    }

    private Page list(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.BACKUPS, "Backups", "craton-admin backup list");
        BackupApi.BackupList report = writer.require(api.call(request.caller(), BackupApi.LIST, new Empty()), frame);
        return writer.page(
                "backups.jte",
                frame,
                Map.of(
                        "report",
                        report,
                        "list",
                        Listing.unsorted(PATH, parameters, report.backups(), Listing.PAGE_SIZE)));
    }

    private FormResult create(SignedInRequest request) {
        Reply<BackupApi.Backup> reply = api.call(request.caller(), BackupApi.CREATE, new BackupApi.BackupRequest(null));
        String done = reply.answer()
                .map(backup -> "Backup written to " + backup.file() + " on " + backup.node() + ".")
                .orElse("");
        return FormResult.of(reply, done, PATH);
    }

    private FormResult download(SignedInRequest request, PageParameters parameters) {
        BackupParts.Source parts = parts(request, BackupApi.DOWNLOAD, parameters.pathParam("backup"));
        return new FormResult.Download(parameters.pathParam("backup"), out -> BackupParts.copy(parts, out), PATH);
    }

    private FormResult backUpToken(SignedInRequest request, PageParameters parameters) {
        Reply<TokenBackupApi.TokenBackup> reply = TOKEN_BACKUP.ask(api, request, parameters.path());
        if (!(reply instanceof Reply.Answered(TokenBackupApi.TokenBackup backup))) {
            return TOKEN_BACKUP.result(reply, parameters.path());
        }
        Frame frame = writer.frame(request, Section.TOKENS, "Token backup", "craton-admin token backup --help");
        return new FormResult.Shown(writer.page("token-backup.jte", frame, Map.of("backup", backup)));
    }

    private FormResult downloadToken(SignedInRequest request, PageParameters parameters) {
        BackupParts.Source parts = parts(request, TokenBackupApi.DOWNLOAD, parameters.pathParam("digest"));
        return new FormResult.Download(
                request.form().text("label") + ".token",
                out -> {
                    if (!BackupParts.copy(parts, out).equals(parameters.pathParam("digest"))) {
                        throw new IOException(
                                "The backup was damaged on the node's disk. Make a new one on another node.");
                    }
                },
                "/slots");
    }

    private BackupParts.Source parts(SignedInRequest request, Endpoint<FilePart.From, FilePart> endpoint, String file) {
        return offset -> Downloads.part(() -> api.call(request.caller(), endpoint, new FilePart.From(offset), file));
    }

    /** The choices for the time between backups, in seconds, each followed by its text. */
    public static List<String> intervals(long current) {
        return LongStream.of(3_600, 21_600, 86_400, 604_800, current, 0)
                .distinct()
                .boxed()
                .flatMap(seconds -> Stream.of(seconds.toString(), interval(seconds)))
                .toList();
    }

    public static String interval(long seconds) {
        return Map.of(
                        0L,
                        "Never",
                        3_600L,
                        "Every hour",
                        21_600L,
                        "Every 6 hours",
                        86_400L,
                        "Every day",
                        604_800L,
                        "Every week")
                .getOrDefault(seconds, "Every " + Format.duration(seconds));
    }
}
