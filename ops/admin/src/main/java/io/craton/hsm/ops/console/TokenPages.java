package io.craton.hsm.ops.console;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;

/** The pages for tokens. Thread-safe. */
final class TokenPages implements Area {
    /** Number of entries per page of a list. */
    static final String LIMIT = "50";

    private final RouteCaller api;
    private final PageWriter writer;

    TokenPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/slots", (request, _) -> slots(request));
        routes.page("/slots/{slot}", (request, parameters) -> slot(request, parameters.pathParam("slot")));
        routes.change(
                Change.of("/slots/{slot}/initialise", AdminOperation.TOKEN_INIT, "/slots/{slot}", "Token initialised.")
                        .with("label", "soPin"));
        routes.change(Change.of("/slots/{slot}/user-pin", AdminOperation.PIN_RESET, "/slots/{slot}", "User PIN set.")
                .with("soPin", "newPin"));
        routes.change(Change.of("/slots/{slot}/unlock", AdminOperation.PIN_UNLOCK, "/slots/{slot}", "PIN unlocked.")
                .with("pin"));
        routes.change(Change.of(
                        "/slots/{slot}/blank",
                        AdminOperation.TOKEN_DESTROY,
                        "/slots/{slot}",
                        "Token destroyed. The slot can be initialised again.")
                .with("serial"));
    }

    Page slots(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.TOKENS, "Tokens", CommandLines.TOKENS);
        return writer.answered(
                api.get(request.caller(), AdminOperation.TOKEN_LIST, Map.of(), Map.of()),
                frame,
                value -> writer.page("slots.jte", frame, Map.of("slots", value.path("slots"))));
    }

    Page slot(SignedInRequest request, String slot) {
        Frame frame = writer.frame(request, Section.TOKENS, "Slot " + slot, CommandLines.TOKENS);
        return writer.answered(
                api.get(request.caller(), AdminOperation.TOKEN_SHOW, Map.of("slot", slot), Map.of()),
                frame,
                value -> writer.page("slot.jte", frame, Map.of("slot", value)));
    }
}
