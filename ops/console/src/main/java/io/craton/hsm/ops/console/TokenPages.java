package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.UnattendedApi;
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
record TokenPages(RouteCaller api, PageWriter writer) implements Area {

    private static final String DELETED = "/deleted-tokens";

    @Override
    public void addTo(Routes routes) {
        routes.page("/slots", this::slots);
        routes.page("/slots/{slot}", (request, parameters) -> slot(request, parameters.pathParam("slot")));
        routes.change(Change.of("/slots/create", TokenApi.CREATE, "/slots", ""));
        routes.change(change("rename", TokenApi.RENAME, ""));
        routes.change(change("initialise", TokenApi.INIT, "Token initialised. Now set its user PIN."));
        routes.change(change("force-init", TokenApi.FORCE_INIT, ""));
        routes.change(change("user-pin", TokenApi.RESET_PIN, "User PIN set."));
        routes.change(change("so-pin", TokenApi.CHANGE_SO_PIN, "SO PIN changed."));
        routes.change(change("unattended", UnattendedApi.SET_MODE, ""));
        routes.change(change("application-pin", UnattendedApi.SET_PIN, ""));
        routes.change(change("application-pin/revoke", UnattendedApi.REVOKE_PIN, ""));
        routes.change(change("application-pin/remove", UnattendedApi.REMOVE_PIN, ""));

        routes.change(change("stateful-signing", TokenApi.SET_STATEFUL_SIGNING, ""));
        routes.change(change("policy", TokenApi.SET_POLICY, "").withRequest(TokenPages::policy));
        routes.change(change("retention", TokenApi.SET_RETENTION, ""));
        routes.change(change("pin-policy", TokenApi.SET_PIN_POLICY, ""));
        routes.change(change("unlock", TokenApi.UNLOCK_PIN, "PIN unlocked."));
        routes.change(Change.of("/slots/{slot}/blank", TokenApi.DESTROY, "/slots", "Token deleted."));
        routes.page(DELETED, (request, _) -> deleted(request));
        routes.change(change("undelete", TokenApi.UNDELETE, ""));
        routes.change(Change.of("/slots/{slot}/purge", TokenApi.PURGE, DELETED, ""));
    }

    private Page deleted(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.TOKENS, "Deleted tokens", "craton-admin token deleted");
        TokenApi.DeletedTokens found =
                writer.require(api.call(request.caller(), TokenApi.LIST_DELETED, new Empty()), frame);
        return writer.page("deleted-tokens.jte", frame, Map.of("found", found));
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

    private static <Q extends Record> Change<Q, ?> change(String action, Endpoint<Q, ?> endpoint, String done) {
        return Change.of("/slots/{slot}/" + action, endpoint, "/slots/{slot}", done);
    }

    private Page slots(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.TOKENS, "Tokens", CommandLines.TOKENS);
        TokenApi.Slots found = writer.require(api.call(request.caller(), TokenApi.LIST, new Empty()), frame);
        List<TokenRow> all = found.slots().stream().map(TokenRow::new).toList();
        List<TokenRow> tokens = all.stream().filter(row -> !row.isEmpty()).toList();
        return writer.page(
                "slots.jte",
                frame,
                Map.of(
                        "tokens", Listing.unsorted("/slots", parameters, tokens, Listing.PAGE_SIZE),
                        "empty", (long) all.size() - tokens.size(),
                        "keyStores", keyStores(request)));
    }

    /** Where a new token can keep its keys: values, each followed by its text. */
    private List<String> keyStores(SignedInRequest request) {
        Stream<String> devices = api.call(request.caller(), DeviceApi.LIST, new Empty()).answer().stream()
                .flatMap(value -> value.devices().stream())
                .flatMap(it -> Stream.of(it.name(), "Device " + it.name() + " (" + it.arrangement() + ")"));
        return Stream.concat(Stream.of("", "The cluster (software)"), devices).toList();
    }

    private Page slot(SignedInRequest request, String slot) {
        Frame frame = writer.frame(request, Section.TOKENS, "Token", CommandLines.TOKENS);
        SlotView view = writer.require(
                api.call(request.caller(), TokenApi.SHOW, new Empty(), PageParameters.tokenIn(slot)), frame);
        TokenRow row = new TokenRow(view);
        return writer.page(
                "slot.jte",
                frame.titled(row.name(), row.cli("token show")),
                Map.of("row", row, "statefulSigning", row.exists() ? statefulSigning(request, slot) : ""));
    }

    /** Empty if it is unknown. */
    private String statefulSigning(SignedInRequest request, String slot) {
        return api.call(request.caller(), TokenApi.STATEFUL_SIGNING, new Empty(), PageParameters.tokenIn(slot))
                .answer()
                .map(setting -> Boolean.toString(setting.enabled()))
                .orElse("");
    }
}
