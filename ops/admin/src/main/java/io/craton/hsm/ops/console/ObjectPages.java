package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.ops.console.ConsoleSession.OpenToken;
import io.craton.hsm.ops.console.Frame.Notice;
import io.craton.hsm.ops.console.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** The pages for a token's objects, read through the token session that the operator opened. Thread-safe. */
final class ObjectPages implements Area {
    private static final List<String> SEARCH = List.of("labelPart", "objectClass", "keyType", "cursor");
    private static final Change OPEN = Change.of(
                    "/slots/{slot}/open", AdminOperation.TOKEN_SESSION_OPEN, "/objects", "Token opened.")
            .with("pin");
    private static final Change CLOSE =
            Change.of("/objects/leave", AdminOperation.TOKEN_SESSION_CLOSE, "/objects", "Token closed.");

    private final RouteCaller api;
    private final PageWriter writer;

    ObjectPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/objects", this::objects);
        routes.page("/objects/{object}", this::object);
        routes.form(OPEN.path(), this::open);
        routes.form(CLOSE.path(), this::close);
        routes.change(Change.of("/objects/make", AdminOperation.KEY_GENERATE, "/objects", "Key generated.")
                .with(List.of("type", "label", "id", "bits", "curve"), List.of("bits")));
        routes.change(
                Change.of("/objects/{object}/destroy", AdminOperation.OBJECT_DESTROY, "/objects", "Object destroyed."));
    }

    private FormResult open(SignedInRequest request, PageRequest parameters) {
        Reply reply = OPEN.ask(api, request, parameters.path());
        reply.answer()
                .map(value -> new OpenToken(
                        parameters.pathParam("slot"), value.path("tokenSession").asText(), value.hasNonNull("login")))
                .flatMap(opened -> request.session().use(Optional.of(opened)))
                .ifPresent(before -> before.close(api, request.caller()));
        return OPEN.result(reply, parameters.path());
    }

    private FormResult close(SignedInRequest request, PageRequest parameters) {
        FormResult result = CLOSE.make(api, request, parameters.path());
        var _ = request.session().use(Optional.empty());
        return result;
    }

    Page objects(SignedInRequest request, PageRequest parameters) {
        Optional<OpenToken> token = request.session().token();
        String slot = token.map(OpenToken::slot).orElse("0");
        Frame frame = writer.frame(request, Section.OBJECTS, "Objects", CommandLines.objects(slot));
        if (!request.operator().may(Permission.MANAGE_OBJECTS)) {
            return writer.refused(
                    frame,
                    new Reply.Refused(
                            403,
                            "Permission denied",
                            "Requires the permission \"" + Permission.MANAGE_OBJECTS.meaning() + "\".",
                            ""));
        }
        return token.map(open -> objects(request, parameters, open, frame))
                .orElseGet(() -> chooseToken(request, frame));
    }

    private Page chooseToken(SignedInRequest request, Frame frame) {
        return writer.answered(
                api.get(request.caller(), AdminOperation.TOKEN_LIST, Map.of(), Map.of()),
                frame,
                value -> writer.page(
                        "open-token.jte",
                        frame,
                        Map.of("slots", value.path("slots"), "ready", initialized(value.path("slots")))));
    }

    private static long initialized(JsonNode slots) {
        return StreamSupport.stream(slots.spliterator(), false)
                .filter(slot -> slot.path("token").path("initialized").asBoolean())
                .count();
    }

    private Page objects(SignedInRequest request, PageRequest parameters, OpenToken token, Frame frame) {
        Map<String, String> query = new HashMap<>(Map.of("limit", TokenPages.LIMIT));
        SEARCH.forEach(name -> parameters.queryParam(name).ifPresent(value -> query.put(name, value)));
        Reply reply = api.get(
                request.caller(), AdminOperation.OBJECT_LIST, Map.of("token-session", token.tokenSession()), query);
        if (reply instanceof Reply.Refused it && it.status() == 404) {
            return lost(request, parameters);
        }
        return writer.answered(
                reply,
                frame,
                value -> writer.page(
                        parameters.part() ? "object-rows.jte" : "objects.jte",
                        frame,
                        Map.of("token", token.slot(), "loggedIn", token.loggedIn(), "found", value, "query", query)));
    }

    private Page lost(SignedInRequest request, PageRequest parameters) {
        var _ = request.session().use(Optional.empty());
        request.session().setNotice(new Notice(false, "Your token session has ended", "Open the token again."));
        return objects(request, parameters);
    }

    Page object(SignedInRequest request, PageRequest parameters) {
        Optional<OpenToken> token = request.session().token();
        if (token.isEmpty()) {
            return objects(request, parameters);
        }
        String object = parameters.pathParam("object");
        Frame frame = writer.frame(
                request,
                Section.OBJECTS,
                "Object",
                CommandLines.object(token.get().slot(), object));
        return writer.answered(
                api.get(
                        request.caller(),
                        AdminOperation.OBJECT_SHOW,
                        Map.of("token-session", token.get().tokenSession(), "object", object),
                        Map.of()),
                frame,
                value -> writer.page("object.jte", frame, Map.of("object", value)));
    }
}
