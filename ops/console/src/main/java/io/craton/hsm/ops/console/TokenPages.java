package io.craton.hsm.ops.console;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
        routes.page("/slots", this::slots);
        routes.page("/slots/{slot}", (request, parameters) -> slot(request, parameters.pathParam("slot")));
        routes.change(Change.of("/slots/create", AdminOperation.TOKEN_CREATE, "/slots", "")
                .with(
                        List.of("label", "soPin", "userPin", "minPinLength", "device", "unattended"),
                        List.of("minPinLength", "unattended")));
        routes.change(change("rename", AdminOperation.TOKEN_RENAME, "").with("label"));
        routes.change(change("initialise", AdminOperation.TOKEN_INIT, "Token initialised. Now set its user PIN.")
                .with("label", "soPin"));
        routes.change(change("force-init", AdminOperation.TOKEN_FORCE_INIT, "").with("serial", "soPin", "userPin"));
        routes.change(
                change("user-pin", AdminOperation.PIN_RESET, "User PIN set.").with("soPin", "newPin"));
        routes.change(change("so-pin", AdminOperation.PIN_CHANGE_SO, "SO PIN changed.")
                .with("soPin", "newPin"));
        routes.change(change("unattended", AdminOperation.TOKEN_SET_UNATTENDED, "")
                .with(List.of("unattended", "userPin"), List.of("unattended")));
        routes.change(change("application-pin", AdminOperation.PIN_SET, "").with("application", "userPin", "newPin"));
        routes.change(
                change("application-pin/revoke", AdminOperation.PIN_REVOKE, "").with("application"));
        routes.change(
                change("application-pin/remove", AdminOperation.PIN_REMOVE, "").with("application"));
        List<String> consent = List.of("enabled", "acceptRisk");
        routes.change(change("stateful-signing", AdminOperation.TOKEN_STATEFUL_SIGNING_SET, "")
                .with(consent, consent));
        routes.change(change("policy", AdminOperation.TOKEN_SET_POLICY, "").withBody(TokenPages::policy));
        routes.change(change("pin-policy", AdminOperation.PIN_SET_POLICY, "")
                .with(List.of("minPinLength"), List.of("minPinLength")));
        routes.change(
                change("unlock", AdminOperation.PIN_UNLOCK, "PIN unlocked.").with("pin"));
        routes.change(Change.of("/slots/{slot}/blank", AdminOperation.TOKEN_DESTROY, "/slots", "Token deleted.")
                .with("serial"));
    }

    /** Sends only what the operator has changed in the form, so that an old page does not undo a later change. */
    private static TokenApi.PolicyRequest policy(Form form) {
        List<String> shown = List.of(form.text("shownAllow").split(","));
        List<String> checked = form.texts("allow");
        String keyPolicy = form.text("keyPolicy");
        return new TokenApi.PolicyRequest(
                keyPolicy.equals(form.text("shownKeyPolicy")) ? null : keyPolicy,
                checked.stream().filter(it -> !shown.contains(it)).toList(),
                shown.stream()
                        .filter(it -> !it.isEmpty() && !checked.contains(it))
                        .toList());
    }

    private static Change change(String action, AdminOperation operation, String done) {
        return Change.of("/slots/{slot}/" + action, operation, "/slots/{slot}", done);
    }

    private Page slots(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.TOKENS, "Tokens", CommandLines.TOKENS);
        return writer.answered(api.get(request.caller(), AdminOperation.TOKEN_LIST), frame, value -> {
            List<TokenRow> all = Change.read(TokenApi.LIST, value).slots().stream()
                    .map(TokenRow::new)
                    .toList();
            List<TokenRow> tokens = all.stream().filter(row -> !row.isEmpty()).toList();
            return writer.page(
                    "slots.jte",
                    frame,
                    Map.of(
                            "tokens",
                            Listing.of("/slots", parameters, tokens, Map.of(), ""),
                            "empty",
                            (long) all.size() - tokens.size(),
                            "places",
                            places(request)));
        });
    }

    /** Where a new token can keep its keys: values, each followed by its text. */
    private List<String> places(SignedInRequest request) {
        Stream<String> devices = api.get(request.caller(), AdminOperation.DEVICE_LIST).answer().stream()
                .flatMap(value -> Change.read(DeviceApi.LIST, value).devices().stream())
                .flatMap(it -> Stream.of(it.name(), "Device " + it.name() + " (" + it.arrangement() + ")"));
        return Stream.concat(Stream.of("", "The cluster (software)"), devices).toList();
    }

    private Page slot(SignedInRequest request, String slot) {
        Frame frame = writer.frame(request, Section.TOKENS, "Token", CommandLines.TOKENS);
        return writer.answered(
                api.get(request.caller(), AdminOperation.TOKEN_SHOW, Map.of("slot", slot), Map.of()), frame, value -> {
                    TokenRow row = new TokenRow(Change.read(TokenApi.SHOW, value));
                    return writer.page(
                            "slot.jte",
                            frame.titled(row.name(), row.cli("token show")),
                            Map.of("row", row, "statefulSigning", row.exists() ? statefulSigning(request, slot) : ""));
                });
    }

    /** Empty if it is unknown. */
    private String statefulSigning(SignedInRequest request, String slot) {
        return api.get(request.caller(), AdminOperation.TOKEN_STATEFUL_SIGNING_SHOW, Map.of("slot", slot), Map.of())
                .answer()
                .map(setting -> setting.path("enabled").asText())
                .orElse("");
    }
}
