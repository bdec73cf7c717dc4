package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The page of a token's sessions. Thread-safe. */
final class SessionPages implements Area {
    private static final String MAX_PROCESSES = "1000";
    private static final int ROWS = 15;

    private final RouteCaller api;
    private final PageWriter writer;

    SessionPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/sessions", this::sessions);
        routes.change(Change.of(
                "/slots/{slot}/applications/{application}/evict",
                AdminOperation.APPLICATION_EVICT,
                "/sessions?slot={slot}",
                "Application evicted: its sessions are closed and it is logged out."));
        routes.change(Change.of(
                "/slots/{slot}/sessions/{session}/close",
                AdminOperation.SESSION_CLOSE,
                "/sessions?slot={slot}",
                "Session closed."));
    }

    Page sessions(SignedInRequest request, PageParameters parameters) {
        String slot = parameters
                .queryParam("slot")
                .orElseGet(() -> request.operator().tokensFor(AdminOperation.SESSION_LIST).numbers().stream()
                        .findFirst()
                        .orElse(0)
                        .toString());
        Optional<String> process = parameters.queryParam("process");
        if (process.isPresent()) {
            return ofProcess(request, parameters, slot, process.get());
        }
        Frame frame = writer.frame(
                request, Section.SESSIONS, "Sessions", CommandLines.of("session applications", Map.of("slot", slot)));
        return writer.answered(
                api.get(request.caller(), AdminOperation.TOKEN_LIST),
                frame,
                slots -> writer.answered(
                        api.get(
                                request.caller(),
                                AdminOperation.APPLICATION_LIST,
                                Map.of("slot", slot),
                                Map.of("limit", MAX_PROCESSES)),
                        frame,
                        found -> writer.page(
                                "sessions.jte",
                                frame.titled(
                                        "Sessions",
                                        "craton-admin session applications" + CommandLines.token(slots, slot)),
                                Map.of(
                                        "token",
                                        CommandLines.token(slots, slot),
                                        "tokens",
                                        tabs(slots),
                                        "slot",
                                        slot,
                                        "truncated",
                                        found.has("next"),
                                        "processes",
                                        processes(found, parameters)))));
    }

    private static Listing<JsonNode> processes(JsonNode found, PageParameters parameters) {
        List<JsonNode> all = found.path("applications").valueStream().toList();
        return Listing.of("/sessions", parameters, all, Map.of("name", Listing.byText("name")), "name", ROWS);
    }

    private static List<String> tabs(JsonNode slots) {
        List<String> tabs = new ArrayList<>();
        for (JsonNode slot : slots.path("slots")) {
            String number = slot.path("slot").asText();
            String label = slot.path("token").path("label").asText();
            // An empty slot has no sessions.
            if (!label.isEmpty() || slot.path("token").path("initialized").asBoolean(true)) {
                tabs.addAll(
                        List.of("/sessions?slot=" + number, label.isEmpty() ? "Slot " + number : Printable.of(label)));
            }
        }
        return tabs;
    }

    private Page ofProcess(SignedInRequest request, PageParameters parameters, String slot, String process) {
        JsonNode tokens =
                api.get(request.caller(), AdminOperation.TOKEN_LIST).answer().orElse(MissingNode.getInstance());
        String token = CommandLines.token(tokens, slot);
        String command = "craton-admin session list" + token + " --process " + CommandLines.quoted(process);
        Frame frame = writer.frame(request, Section.SESSIONS, "Sessions of a process", command);
        int size = Listing.size(parameters, ROWS);
        Map<String, String> query = new HashMap<>(Map.of("application", process, "limit", Integer.toString(size)));
        parameters.queryParam("cursor").ifPresent(cursor -> query.put("cursor", cursor));
        return writer.answered(
                api.get(request.caller(), AdminOperation.SESSION_LIST, Map.of("slot", slot), query),
                frame,
                sessions -> writer.page(
                        "sessions-of-process.jte",
                        frame,
                        Map.of("slot", slot, "token", token, "process", process, "sessions", sessions, "size", size)));
    }
}
