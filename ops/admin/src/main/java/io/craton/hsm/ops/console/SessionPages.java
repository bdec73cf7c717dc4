package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.HashMap;
import java.util.Map;

/** The page of a token's sessions. Thread-safe. */
final class SessionPages implements Area {
    private static final String MAX_APPLICATIONS = "200";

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

    Page sessions(SignedInRequest request, PageRequest parameters) {
        String slot = parameters.queryParam("slot").orElse("0");
        Frame frame = writer.frame(request, Section.SESSIONS, "Sessions", CommandLines.sessions(slot));
        Map<String, String> in = Map.of("slot", slot);
        Map<String, String> query = new HashMap<>(Map.of("limit", TokenPages.LIMIT));
        parameters.queryParam("cursor").ifPresent(cursor -> query.put("cursor", cursor));
        return writer.answered(
                api.get(request.caller(), AdminOperation.TOKEN_LIST, Map.of(), Map.of()),
                frame,
                slots -> writer.answered(
                        api.get(
                                request.caller(),
                                AdminOperation.APPLICATION_LIST,
                                in,
                                Map.of("limit", MAX_APPLICATIONS)),
                        frame,
                        applications -> writer.answered(
                                api.get(request.caller(), AdminOperation.SESSION_LIST, in, query),
                                frame,
                                sessions -> sessions(frame, slot, slots, applications, sessions))));
    }

    private Page sessions(Frame frame, String slot, JsonNode slots, JsonNode applications, JsonNode sessions) {
        return writer.page(
                "sessions.jte",
                frame,
                Map.of("slots", slots.path("slots"), "slot", slot, "applications", applications, "sessions", sessions));
    }
}
