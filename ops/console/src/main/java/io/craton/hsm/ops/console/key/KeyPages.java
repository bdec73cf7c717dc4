package io.craton.hsm.ops.console.key;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyLimitView;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.api.key.KeySearch;
import io.craton.hsm.ops.api.key.VersionList;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.console.page.Area;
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
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.TokenCredential;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The pages for a token's keys. An attended token must be opened first. Thread-safe. */
public record KeyPages(RouteCaller api, PageWriter writer) implements Area {
    /** The query parameters of the list that are passed on to the API. */
    private static final List<String> FILTERS = Stream.of(KeySearch.class.getRecordComponents())
            .map(RecordComponent::getName)
            .filter(name -> !List.of("perKey", "cursor", "limit").contains(name))
            .toList();

    /** The commands for the views of a key, where they differ from {@code key show}. */
    private static final Map<String, String> COMMANDS = Map.of("limits", "limit show", "versions", "versions");

    private static final Reply.Refused<?> NOT_FOUND =
            new Reply.Refused<>(404, "Key not found", "The token has no such key. It may have been destroyed.", "");

    @Override
    public void addTo(Routes routes) {
        routes.page(
                "/keys",
                (request, parameters) -> request.session()
                        .token(System.nanoTime())
                        .map(token -> list(request, parameters, token))
                        .orElseGet(() -> open(request, Map.of())));
        routes.page(
                "/slots/{slot}/keys",
                (request, parameters) -> inToken(request, parameters, token -> list(request, parameters, token)));
        routes.page(
                "/slots/{slot}/keys/{key}",
                (request, parameters) -> inToken(request, parameters, token -> key(request, parameters, token)));
    }

    Page inToken(SignedInRequest request, PageParameters parameters, Function<ConsoleSession.OpenToken, Page> page) {
        String slot = parameters.pathParam("slot");
        return request.session()
                .use(slot)
                .or(() -> api.call(request.caller(), TokenApi.SHOW, new Empty(), PageParameters.tokenIn(slot))
                        .answer()
                        .filter(SlotView::isUnattended)
                        .map(_ -> new ConsoleSession.OpenToken(slot, TokenCredential.WithoutPin.ROLE)))
                .map(page)
                .orElseGet(() -> open(request, parameters.path()));
    }

    /** @param wanted the slot and the key that the operator asked for, if any */
    private Page open(SignedInRequest request, Map<String, String> wanted) {
        String slot = wanted.getOrDefault("slot", "");
        Frame frame = writer.frame(request, Frame.Section.OBJECTS, "Keys", CommandLines.keys("list", slot));
        if (!request.may(AdminOperation.KEY_LIST)) {
            return writer.refused(
                    frame,
                    new Reply.Refused<>(
                            403,
                            "Permission denied",
                            "Requires the permission \"" + Permission.MANAGE_OBJECTS.meaning() + "\".",
                            ""));
        }
        TokenApi.Slots all = writer.require(api.call(request.caller(), TokenApi.LIST, new Empty()), frame);
        List<SlotView> tokens = all.slots().stream()
                .filter(SlotView::hasToken)
                .filter(it -> slot.isEmpty() || Integer.toString(it.slot()).equals(slot))
                .toList();
        String first =
                tokens.isEmpty() ? slot : Integer.toString(tokens.getFirst().slot());
        return writer.page(
                "open-token.jte",
                frame.titled("Keys", "craton-admin key list" + CommandLines.token(all.slots(), first)),
                Map.of("slots", tokens, "key", wanted.getOrDefault("key", "")));
    }

    private Page list(SignedInRequest request, PageParameters parameters, ConsoleSession.OpenToken token) {
        int page = parameters
                .queryParam("page")
                .filter(text -> text.matches("[1-9]\\d{0,5}"))
                .map(Integer::parseInt)
                .orElse(1);
        int size = Listing.size(parameters, Listing.PAGE_SIZE);
        Map<String, String> query = new HashMap<>(Map.of(
                "perKey", "true",
                "limit", Integer.toString(size),
                "cursor",
                        parameters
                                .queryParam("cursor")
                                .orElseGet(() -> Cursor.of(Integer.toString((page - 1) * size)))));
        StringBuilder options = new StringBuilder(token.loggedIn() ? "" : " --public");
        FILTERS.forEach(name -> parameters.queryParam(name).ifPresent(value -> {
            query.put(name, value);
            options.append(' ').append(option(name)).append('=').append(CommandLines.quoted(value));
        }));
        Reply<KeyList> reply = KeyReader.of(api, request, token).list(query);

        Frame frame =
                writer.frame(request, Frame.Section.OBJECTS, "Keys", CommandLines.keys("list", token.slot()) + options);
        KeyList found = writer.require(reply, frame);
        String command = "craton-admin key list" + CommandLines.token(found.token(), token.slot()) + options;
        return writer.page(
                "keys.jte",
                frame.titled("Keys", command),
                Map.of(
                        "slot", token.slot(),
                        "loggedIn", token.loggedIn(),
                        "isOpened", token.credential() != TokenCredential.WithoutPin.ROLE,
                        "found", found,
                        "list", listing(token, parameters, found, page),
                        "filtered", FILTERS.stream().anyMatch(name -> !name.equals("sort") && query.containsKey(name)),
                        "columns", KeyColumn.chosen(parameters.query())));
    }

    /** The option of {@code key list} for a filter. */
    private static String option(String filter) {
        return filter.equals("keyType")
                ? "--type"
                : "--" + filter.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }

    private static Listing<KeyEntry> listing(
            ConsoleSession.OpenToken token, PageParameters parameters, KeyList found, int page) {
        Map<String, String> kept = new HashMap<>(parameters.query());
        kept.remove("page");
        kept.remove("cursor");
        kept.values().removeIf(String::isEmpty);
        return new Listing<>(
                "/slots/" + token.slot() + "/keys",
                kept,
                parameters.queryParam("sort").orElse("label"),
                found.keys(),
                page,
                Listing.size(parameters, Listing.PAGE_SIZE),
                Objects.requireNonNullElse(found.total(), 0));
    }

    /** Shows the key that a selector in the URL names. A name that several keys have leads to their list. */
    private Page key(SignedInRequest request, PageParameters parameters, ConsoleSession.OpenToken token) {
        KeyReader keys = KeyReader.of(api, request, token);
        String key = parameters.pathParam("key");
        if (!(selector(key).orElse(null) instanceof KeySelector.Named(String name, NameKind kind, boolean _))
                || kind == NameKind.SECRET) {
            return key(request, parameters, token, keys.ofKey(KeyApi.SHOW, key));
        }
        Reply<KeyList> search = keys.search(name);
        if (search instanceof Reply.Unanswered<?> refused) {
            return refused(request, parameters, token, refused);
        }
        KeyList found = search.answer().orElseThrow();
        if (KeyReader.isUnique(found)) {
            String handle = found.keys().getFirst().key();
            return key(request, parameters, token, keys.ofKey(KeyApi.SHOW, handle));
        }
        if (found.keys().isEmpty() && found.next() == null) {
            return refused(request, parameters, token, NOT_FOUND);
        }
        request.session().setNotice(new Frame.Notice(false, "This name is ambiguous", "Choose one of these keys."));
        return list(request, new PageParameters(parameters.path(), Map.of("label", name), false), token);
    }

    static Optional<KeySelector> selector(String text) {
        try {
            return Optional.of(text).filter(it -> !it.isEmpty()).map(KeySelector::parse);
        } catch (Refusal e) {
            return Optional.empty();
        }
    }

    private Page refused(
            SignedInRequest request,
            PageParameters parameters,
            ConsoleSession.OpenToken token,
            Reply.Unanswered<?> refusal) {
        boolean isNotFound = refusal.status() == NOT_FOUND.status();
        if (isNotFound && !token.loggedIn()) {
            request.session()
                    .setNotice(new Frame.Notice(
                            false, "This key is private or does not exist", "Open the token with its user PIN."));
            return open(request, parameters.path());
        }
        Frame frame = writer.frame(request, Frame.Section.OBJECTS, "Key", CommandLines.keys("list", token.slot()));
        return writer.refused(frame, isNotFound ? NOT_FOUND : refusal);
    }

    private Page key(
            SignedInRequest request,
            PageParameters parameters,
            ConsoleSession.OpenToken token,
            Reply<KeyDetails> reply) {
        if (reply instanceof Reply.Unanswered<?> refusal) {
            return refused(request, parameters, token, refusal);
        }
        KeyReader keys = KeyReader.of(api, request, token);
        ShownKey key = keys.shown(reply.answer().orElseThrow());
        String view = parameters.queryParam("view").orElse("");
        Map<String, Object> values = new HashMap<>(Map.of("shown", key, "loggedIn", token.loggedIn(), "view", view));
        if (view.equals("limits") || (view.isEmpty() && key.hasLimits())) {
            putLimits(values, keys, key);
        }
        if (key.hasVersions() && (view.isEmpty() || view.equals("versions"))) {
            putVersions(values, keys, key, parameters);
        }
        String command = "craton-admin key " + COMMANDS.getOrDefault(view, "show") + key.selection();
        Frame frame = writer.frame(request, Frame.Section.OBJECTS, KeyFormat.label(key.entry()), command);
        return writer.page("key.jte", frame, values);
    }

    /** Reading the limits recalls blocks from the nodes, so only the views that show them do it. */
    private static void putLimits(Map<String, Object> values, KeyReader keys, ShownKey key) {
        switch (keys.ofKey(KeyApi.SHOW_LIMITS, key.entry().key())) {
            case Reply.Answered(KeyLimitView limits) -> values.put("limits", limits);
            case Reply.Unanswered<?> it -> values.put("refusal", it.detail());
        }
    }

    private static void putVersions(
            Map<String, Object> values, KeyReader keys, ShownKey key, PageParameters parameters) {
        switch (keys.ofKey(KeyApi.VERSIONS, key.entry().key())) {
            case Reply.Answered(VersionList found) -> {
                List<VersionList.VersionEntry> rows = found.versions().reversed();
                values.put("versions", found);
                values.put("list", Listing.unsorted(key.link(), parameters, rows, Listing.PAGE_SIZE / 2));
            }
            case Reply.Unanswered<?> it -> values.put("refusal", it.detail());
        }
    }
}
