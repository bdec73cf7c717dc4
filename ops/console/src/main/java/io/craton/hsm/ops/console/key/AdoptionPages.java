package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.List;
import java.util.Map;

/** The existing keys in the device of the open token, and the form that adopts one. Thread-safe. */
public record AdoptionPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/slots/{slot}/device-keys";
    private static final Change<?, ?> ADOPT = Change.of(PATH + "/adopt", DeviceApi.ADOPT, PATH, "");

    static String address(String slot) {
        return PATH.replace("{slot}", slot);
    }

    @Override
    public void addTo(Routes routes) {
        routes.page(
                PATH,
                (request, parameters) -> new KeyPages(api, writer)
                        .inToken(request, parameters, token -> page(request, parameters, token)));
        KeyForms.inToken(routes, ADOPT, (request, path) -> ADOPT.make(api, request, path));
    }

    private Page page(SignedInRequest request, PageParameters parameters, ConsoleSession.OpenToken token) {
        Reply<DeviceApi.ExistingKeys> reply = KeyReader.of(api, request, token).ofToken(DeviceApi.KEYS, new Empty());

        String option = CommandLines.token(
                api.call(request.caller(), TokenApi.LIST, new Empty())
                        .answer()
                        .map(TokenApi.Slots::slots)
                        .orElse(List.of()),
                token.slot());
        Frame frame =
                writer.frame(request, Frame.Section.OBJECTS, "Keys in the device", "craton-admin device keys" + option);
        DeviceApi.ExistingKeys found = writer.require(reply, frame);
        Listing<DeviceApi.ExistingKey> list =
                Listing.unsorted(address(token.slot()), parameters, found.keys(), Listing.PAGE_SIZE);
        return writer.page("device-keys.jte", frame, Map.of("token", option, "list", list));
    }
}
