package io.craton.hsm.ops.console.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageRequest;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import io.craton.hsm.ops.route.Cursor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/** The pages for a token's keys, read through the token session that the operator opened. Thread-safe. */
public final class KeyPages implements Area {
    /** The filters of the list, with their options on the command line. */
    private static final Map<String, String> FILTERS = new TreeMap<>(Map.of(
            "search",
            "--search",
            "kind",
            "--kind",
            "keyType",
            "--type",
            "usage",
            "--usage",
            "state",
            "--state",
            "unusedDays",
            "--unused-days",
            "sort",
            "--sort"));

    private final RouteCaller api;
    private final PageWriter writer;

    public KeyPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page(
                "/keys",
                (request, parameters) -> request.session()
                        .token()
                        .map(token -> list(request, parameters, token))
                        .orElseGet(() -> open(request, Map.of())));
        routes.page(
                "/slots/{slot}/keys",
                (request, parameters) -> inToken(request, parameters, token -> list(request, parameters, token)));
        routes.page(
                "/slots/{slot}/keys/{key}",
                (request, parameters) -> inToken(request, parameters, token -> key(request, parameters, token)));
    }

    Page inToken(SignedInRequest request, PageRequest parameters, Function<ConsoleSession.OpenToken, Page> page) {
        return request.session()
                .token()
                .filter(token -> token.slot().equals(parameters.pathParam("slot")))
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
                    new Reply.Refused(
                            403,
                            "Permission denied",
                            "Requires the permission \"" + Permission.MANAGE_OBJECTS.meaning() + "\".",
                            ""));
        }
        return writer.answered(
                api.get(request.caller(), AdminOperation.TOKEN_LIST, Map.of(), Map.of()),
                frame,
                value -> writer.page(
                        "open-token.jte",
                        frame,
                        Map.of(
                                "slots",
                                        StreamSupport.stream(value.path("slots").spliterator(), false)
                                                .filter(it -> it.path("token")
                                                        .path("initialized")
                                                        .asBoolean())
                                                .filter(it -> slot.isEmpty()
                                                        || it.path("slot")
                                                                .asText()
                                                                .equals(slot))
                                                .toList(),
                                "key", wanted.getOrDefault("key", ""))));
    }

    private Page list(SignedInRequest request, PageRequest parameters, ConsoleSession.OpenToken token) {
        int page = parameters
                .queryParam("page")
                .filter(text -> text.matches("[1-9]\\d{0,5}"))
                .map(Integer::parseInt)
                .orElse(1);
        Map<String, String> query = new HashMap<>(Map.of(
                "limit",
                Integer.toString(Listing.PAGE_SIZE),
                "cursor",
                Cursor.of(Integer.toString((page - 1) * Listing.PAGE_SIZE))));
        StringBuilder command =
                new StringBuilder(CommandLines.keys("list", token.slot()) + (token.loggedIn() ? "" : " --public"));
        FILTERS.forEach((name, option) -> parameters.queryParam(name).ifPresent(value -> {
            query.put(name, value);
            command.append(' ').append(option).append('=').append(CommandLines.quoted(value));
        }));
        Reply reply = api.get(
                request.caller(),
                AdminOperation.KEY_LIST,
                Map.of(AdminOperation.TOKEN_SESSION, token.tokenSession()),
                query);
        if (isNotFound(reply)) {
            return ended(request, Map.of("slot", token.slot()));
        }
        Frame frame = writer.frame(request, Frame.Section.OBJECTS, "Keys", command.toString());
        return writer.answered(
                reply,
                frame,
                found -> writer.page(
                        "keys.jte",
                        frame,
                        Map.of(
                                "slot", token.slot(),
                                "loggedIn", token.loggedIn(),
                                "found", found,
                                "list", listing(token, parameters, found, page),
                                "filtered",
                                        FILTERS.keySet().stream()
                                                .anyMatch(name -> !name.equals("sort") && query.containsKey(name)),
                                "columns", KeyColumn.chosen(parameters.query()))));
    }

    private static Listing<JsonNode> listing(
            ConsoleSession.OpenToken token, PageRequest parameters, JsonNode found, int page) {
        Map<String, String> kept = new HashMap<>(parameters.query());
        kept.remove("page");
        kept.values().removeIf(String::isEmpty);
        return new Listing<>(
                "/slots/" + token.slot() + "/keys",
                kept,
                parameters.queryParam("sort").orElse("label"),
                StreamSupport.stream(found.path("keys").spliterator(), false).toList(),
                page,
                Listing.PAGE_SIZE,
                found.path("total").asInt());
    }

    private Page key(SignedInRequest request, PageRequest parameters, ConsoleSession.OpenToken token) {
        String key = parameters.pathParam("key");
        Reply reply = api.get(
                request.caller(),
                AdminOperation.KEY_SHOW,
                Map.of(AdminOperation.TOKEN_SESSION, token.tokenSession(), "key", key),
                Map.of());
        if (isNotFound(reply) && !token.loggedIn()) {
            request.session()
                    .setNotice(new Frame.Notice(
                            false, "This key is private or does not exist", "Open the token with its user PIN."));
            return open(request, parameters.path());
        }
        if (isNotFound(reply) && hasEnded(request, token)) {
            return ended(request, parameters.path());
        }
        Frame frame = writer.frame(
                request,
                Frame.Section.OBJECTS,
                "Key",
                CommandLines.key(showsLimits(parameters) ? "limit show" : "show", token.slot(), key));
        if (isNotFound(reply)) {
            return writer.refused(
                    frame,
                    new Reply.Refused(
                            404, "Key not found", "The token has no such key. It may have been destroyed.", ""));
        }
        return writer.answered(
                reply,
                frame,
                details -> writer.page(
                        "key.jte",
                        frame.titled(KeyFormat.label(details.path("key")), frame.commandLine()),
                        Map.of(
                                "details",
                                details,
                                "limits",
                                limits(request, parameters, token),
                                "loggedIn",
                                token.loggedIn(),
                                "view",
                                parameters.queryParam("view").orElse(""))));
    }

    /** The usage limits, or an object with the {@code refusal}. Only their own view reads them, because that recalls blocks. */
    private JsonNode limits(SignedInRequest request, PageRequest parameters, ConsoleSession.OpenToken token) {
        if (!showsLimits(parameters)) {
            return MissingNode.getInstance();
        }
        Reply reply = api.get(
                request.caller(),
                AdminOperation.KEY_LIMIT_SHOW,
                Map.of(AdminOperation.TOKEN_SESSION, token.tokenSession(), "key", parameters.pathParam("key")),
                Map.of());
        return reply.answer()
                .orElseGet(() -> JsonNodeFactory.instance
                        .objectNode()
                        .put("refusal", reply instanceof Reply.Refused it ? it.detail() : ""));
    }

    private static boolean showsLimits(PageRequest parameters) {
        return parameters.queryParam("view").equals(Optional.of("limits"));
    }

    private boolean hasEnded(SignedInRequest request, ConsoleSession.OpenToken token) {
        return isNotFound(api.get(
                request.caller(),
                AdminOperation.OBJECT_LIST,
                Map.of(AdminOperation.TOKEN_SESSION, token.tokenSession()),
                Map.of("limit", "1")));
    }

    static boolean isNotFound(Reply reply) {
        return reply instanceof Reply.Refused it && it.status() == 404;
    }

    Page ended(SignedInRequest request, Map<String, String> wanted) {
        request.session().use(Optional.empty()).ifPresent(token -> token.close(api, request.caller()));
        request.session().setNotice(new Frame.Notice(false, "Your token session has ended", "Open the token again."));
        return open(request, wanted);
    }
}
