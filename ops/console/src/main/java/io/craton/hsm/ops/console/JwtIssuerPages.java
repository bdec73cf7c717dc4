package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.JwtIssuerApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;

/** The issuers whose JWTs applications can present. Thread-safe. */
record JwtIssuerPages(RouteCaller api, PageWriter writer) implements Area {
    /** Not below {@code /applications}, where it could be the name of an application. */
    private static final String LIST = "/jwt-issuers";

    /** The rows have several lines. */
    private static final int ROWS = 8;

    @Override
    public void addTo(Routes routes) {
        routes.page(LIST, this::list);
        Change<?, ?> save = Change.of(LIST, JwtIssuerApi.SET, LIST, "JWT issuer saved.");
        routes.form(
                LIST,
                (request, _) -> save.make(
                        api, request, Map.of("name", request.form().text("name").strip())));
        routes.change(Change.of(LIST + "/{name}/remove", JwtIssuerApi.REMOVE, LIST, "JWT issuer removed."));
    }

    private Page list(SignedInRequest request, PageParameters parameters) {
        Frame frame =
                writer.frame(request, Section.APPLICATIONS, "JWT issuers", "craton-admin application jwt-issuer list");
        JwtIssuerApi.JwtIssuers found =
                writer.require(api.call(request.caller(), JwtIssuerApi.LIST, new Empty()), frame);
        return writer.page(
                "jwt-issuers.jte", frame, Map.of("list", Listing.unsorted(LIST, parameters, found.issuers(), ROWS)));
    }
}
