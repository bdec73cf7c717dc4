package io.craton.hsm.ops.console;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Format;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.ListUrls;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Cursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The results of the search field. It finds only what the operator's roles may list. Thread-safe. */
public record SearchPages(RouteCaller api, PageWriter writer) implements Area {
    private static final int MAX_HITS = 10;

    /** @param gaps sentences on what was not searched or is not shown */
    public record Group(Section section, List<Hit> hits, List<String> gaps) {}

    public record Hit(String name, String detail, String link) {}

    @Override
    public void addTo(Routes routes) {
        routes.page("/search", this::search);
    }

    Page search(SignedInRequest request, PageParameters parameters) {
        String text = parameters.queryParam("q").orElse("").strip();
        String command = "craton-admin key find --search=" + (text.isEmpty() ? "TEXT" : CommandLines.quoted(text));
        List<Group> groups = text.isEmpty()
                ? List.of()
                : List.of(keys(request, text), applications(request, text), operators(request, text));
        return writer.page(
                "search.jte",
                writer.frame(request, Section.DASHBOARD, "Search", command),
                Map.of("text", text, "groups", groups));
    }

    private Group keys(SignedInRequest request, String text) {
        boolean mayOpen = request.may(AdminOperation.KEY_LIST);
        return ask(request, Section.OBJECTS, InventoryApi.FIND, new InventoryApi.FindRequest(text), found -> {
            Stream<Hit> hits = found.keys().stream()
                    .map(key -> new Hit(
                            key.label().isEmpty() ? "Unnamed key" : Printable.shortened(key.label()),
                            (key.algorithm().isEmpty() ? "Key" : key.algorithm()) + " in token " + key.token(),
                            "/slots/" + key.slot() + (mayOpen ? "/keys/" + key.key() : "")));
            return new Group(Section.OBJECTS, hits.toList(), found.gaps());
        });
    }

    private Group applications(SignedInRequest request, String text) {
        ApplicationApi.KeyFilter anyKey = new ApplicationApi.KeyFilter(null, null, null);
        return ask(request, Section.APPLICATIONS, ApplicationApi.LIST, anyKey, answer -> {
            Stream<Hit> all = answer.applications().stream()
                    .map(it -> new Hit(it.name(), it.description(), ApplicationFormat.page(it.name())));
            return matching(Section.APPLICATIONS, all, text, List.of());
        });
    }

    private Group operators(SignedInRequest request, String text) {

        return ask(request, Section.OPERATORS, OperatorApi.LIST, new PageRequest(null, Cursor.MAX_LIMIT), answer -> {
            Stream<Hit> all = answer.operators().stream()
                    .map(it -> new Hit(
                            Format.operator(it.provider() + ":" + it.name()),
                            Format.words(Format.joined(it.roles())),
                            ListUrls.with(Section.OPERATORS.path(), Map.of(), "name", it.name())));
            String gap = "Only the first " + Cursor.MAX_LIMIT + " operators were searched.";
            return matching(Section.OPERATORS, all, text, answer.next() != null ? List.of(gap) : List.of());
        });
    }

    private <Q extends Record, R extends Record> Group ask(
            SignedInRequest request, Section section, Endpoint<Q, R> endpoint, Q query, Function<R, Group> read) {
        if (!request.may(endpoint.operation())) {
            return new Group(section, List.of(), List.of("Not searched: your roles do not allow it."));
        }
        return switch (api.call(request.caller(), endpoint, query)) {
            case Reply.Answered<R>(R found) -> read.apply(found);
            case Reply.Unanswered<R> it -> new Group(section, List.of(), List.of("Not searched. " + it.detail()));
        };
    }

    private static Group matching(Section section, Stream<Hit> all, String text, List<String> known) {
        List<Hit> hits = all.filter(it -> (it.name() + "\n" + it.detail())
                        .toLowerCase(Locale.ROOT)
                        .contains(text.toLowerCase(Locale.ROOT)))
                .sorted(Comparator.comparing(it -> !it.name().equalsIgnoreCase(text)))
                .toList();
        List<String> gaps = new ArrayList<>(known);
        if (hits.size() > MAX_HITS) {
            gaps.add(MAX_HITS + " of " + hits.size() + " matches are shown. Enter more of the name.");
        }
        return new Group(section, hits.stream().limit(MAX_HITS).toList(), gaps);
    }
}
