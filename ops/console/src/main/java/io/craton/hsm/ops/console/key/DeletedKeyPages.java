package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.ListUrls;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;
import java.util.Objects;

/** The page of a token's deleted keys, with the forms that bring one back or erase it. Thread-safe. */
public record DeletedKeyPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String LIST = "/slots/{slot}/deleted-keys";

    @Override
    public void addTo(Routes routes) {
        routes.page(
                LIST,
                (request, parameters) -> new KeyPages(api, writer)
                        .inToken(request, parameters, token -> list(request, parameters, token)));
        routes.change(Change.of(LIST + "/{key}/undelete", KeyApi.UNDELETE, "/slots/{slot}/keys/{key}", ""));
        routes.change(Change.of(LIST + "/{key}/purge", KeyApi.PURGE, LIST, ""));
    }

    private Page list(SignedInRequest request, PageParameters parameters, ConsoleSession.OpenToken token) {
        Frame frame = writer.frame(
                request, Frame.Section.OBJECTS, "Deleted keys", CommandLines.keys("deleted", token.slot()));
        Deletion.Search search = new Deletion.Search(
                parameters.queryParam("label").orElse(null),
                parameters.queryParam("cursor").orElse(null),
                Listing.PAGE_SIZE);
        Deletion.DeletedList found =
                writer.require(KeyReader.of(api, request, token).ofToken(KeyApi.LIST_DELETED, search), frame);
        String label = Objects.requireNonNullElse(search.label(), "");
        String next = found.next() == null
                ? ""
                : ListUrls.of(
                        "/slots/" + token.slot() + "/deleted-keys",
                        label.isEmpty() ? Map.of() : Map.of("label", label),
                        found.next());
        return writer.page(
                "deleted-keys.jte", frame, Map.of("slot", token.slot(), "found", found, "label", label, "next", next));
    }
}
