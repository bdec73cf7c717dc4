package io.craton.hsm.ops.console;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageRequest;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.List;
import java.util.Map;

/** The cluster backups and their schedule. Thread-safe. */
final class BackupPages implements Area {
    private static final String PATH = "/backups";

    private final RouteCaller api;
    private final PageWriter writer;

    BackupPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, this::list);
        routes.form(PATH + "/create", (request, _) -> create(request));
        routes.change(Change.of(PATH + "/{backup}/verify", AdminOperation.BACKUP_VERIFY, PATH, ""));
        List<String> fields = List.of("keepCount", "keepDays", "dryRun");
        routes.change(Change.of(PATH + "/expire", AdminOperation.BACKUP_EXPIRE, PATH, "")
                .with(fields, fields));
        List<String> schedule = List.of("intervalSeconds", "offsetSeconds", "keepCount", "keepDays");
        routes.change(Change.of(PATH + "/schedule", AdminOperation.BACKUP_SCHEDULE_SET, PATH, "")
                .with(schedule, schedule));
    }

    private Page list(SignedInRequest request, PageRequest parameters) {
        Frame frame = writer.frame(request, Section.BACKUPS, "Backups", "craton-admin backup list");
        return writer.answered(
                api.get(request.caller(), AdminOperation.BACKUP_LIST, Map.of(), Map.of()),
                frame,
                value -> writer.page(
                        "backups.jte",
                        frame,
                        Map.of(
                                "report",
                                value,
                                "list",
                                Listing.of(PATH, parameters, value.path("backups"), Map.of(), ""))));
    }

    private FormResult create(SignedInRequest request) {
        Reply reply =
                api.ask(request.caller(), AdminOperation.BACKUP_CREATE, Map.of(), Map.of(), Change.json(Map.of()));
        String done = reply.answer()
                .map(backup -> "Backup written to " + backup.path("file").asText() + " on "
                        + backup.path("node").asText() + ".")
                .orElse("");
        return FormResult.of(reply, done, PATH);
    }
}
