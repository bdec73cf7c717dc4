package io.craton.hsm.ops.console;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.application.SessionApi;
import io.craton.hsm.ops.api.application.SessionApi.ClientProcess;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The page of a token's sessions. Thread-safe. */
record SessionPages(RouteCaller api, PageWriter writer) implements Area {
    private static final int MAX_PROCESSES = 1_000;
    private static final int ROWS = 15;
    private static final Map<String, Comparator<ClientProcess>> ORDERS =
            Map.of("name", Listing.byText(ClientProcess::name));

    @Override
    public void addTo(Routes routes) {
        routes.page("/sessions", this::sessions);
        routes.change(Change.of(
                "/slots/{slot}/applications/{application}/evict",
                SessionApi.EVICT,
                "/sessions?slot={slot}",
                "Application evicted: its sessions are closed and it is logged out."));
        routes.change(Change.of(
                "/slots/{slot}/sessions/{session}/close",
                SessionApi.CLOSE,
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
        List<SlotView> slots = writer.require(api.call(request.caller(), TokenApi.LIST, new Empty()), frame)
                .slots();
        String token = CommandLines.token(slots, slot);
        PageRequest first = new PageRequest(null, MAX_PROCESSES);
        SessionApi.Processes found = writer.require(
                api.call(request.caller(), SessionApi.PROCESSES, first, PageParameters.tokenIn(slot)), frame);
        Listing<ClientProcess> list = Listing.of("/sessions", parameters, found.applications(), ORDERS, "name", ROWS);
        return writer.page(
                "sessions.jte",
                frame.titled("Sessions", "craton-admin session applications" + token),
                Map.of(
                        "token", token,
                        "tokens", tabs(slots),
                        "slot", slot,
                        "truncated", found.next() != null,
                        "processes", list));
    }

    /** An empty slot has no sessions, and gets no tab. */
    private static List<String> tabs(List<SlotView> slots) {
        return slots.stream()
                .map(TokenRow::new)
                .filter(row -> !row.isEmpty())
                .flatMap(row -> Stream.of("/sessions?slot=" + row.slot(), Printable.of(row.name())))
                .toList();
    }

    private Page ofProcess(SignedInRequest request, PageParameters parameters, String slot, String process) {
        List<SlotView> tokens = api.call(request.caller(), TokenApi.LIST, new Empty())
                .answer()
                .map(TokenApi.Slots::slots)
                .orElse(List.of());
        String token = CommandLines.token(tokens, slot);
        String command = "craton-admin session list" + token + " --process " + CommandLines.quoted(process);
        Frame frame = writer.frame(request, Section.SESSIONS, "Sessions of a process", command);
        int size = Listing.size(parameters, ROWS);
        SessionApi.SessionPageRequest query = new SessionApi.SessionPageRequest(
                process, parameters.queryParam("cursor").orElse(null), size);
        SessionApi.Sessions sessions =
                writer.require(api.call(request.caller(), SessionApi.LIST, query, PageParameters.tokenIn(slot)), frame);
        return writer.page(
                "sessions-of-process.jte",
                frame,
                Map.of("slot", slot, "token", token, "process", process, "sessions", sessions, "size", size));
    }
}
