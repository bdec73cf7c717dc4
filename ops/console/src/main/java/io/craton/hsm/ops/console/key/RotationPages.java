package io.craton.hsm.ops.console.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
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
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;

/** The versions of a key, and the forms that rotate it. Thread-safe. */
public final class RotationPages implements Area {
    private static final String KEY = "/slots/{slot}/keys/{key}";
    private static final String VERSIONS = KEY + "/versions";

    private static final List<Change> CHANGES = List.of(
            Change.of(KEY + "/rotate", AdminOperation.KEY_ROTATE, VERSIONS, "")
                    .with(List.of("overlap", "stage"), List.of("stage")),
            Change.of(KEY + "/complete-rotation", AdminOperation.KEY_ROTATION_COMPLETE, VERSIONS, "")
                    .with(List.of("overlap", "force"), List.of("force")),
            Change.of(KEY + "/schedule", AdminOperation.KEY_ROTATION_SET, VERSIONS, "")
                    .with(List.of("every", "overlap", "stage"), List.of("stage")),
            Change.of(KEY + "/unschedule", AdminOperation.KEY_ROTATION_REMOVE, VERSIONS, ""));

    private final RouteCaller api;
    private final PageWriter writer;
    private final KeyPages keys;

    public RotationPages(RouteCaller api, PageWriter writer, KeyPages keys) {
        this.api = api;
        this.writer = writer;
        this.keys = keys;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page(
                VERSIONS,
                (request, parameters) ->
                        keys.inToken(request, parameters, token -> versions(request, parameters, token)));
        CHANGES.forEach(change -> KeyForms.inToken(routes, change, (request, path) -> change.make(api, request, path)));
    }

    private Page versions(SignedInRequest request, PageRequest parameters, ConsoleSession.OpenToken token) {
        String key = parameters.pathParam("key");
        Frame frame = writer.frame(
                request, Frame.Section.OBJECTS, "Key versions", CommandLines.key("versions", token.slot(), key));
        return writer.answered(
                api.get(
                        request.caller(),
                        AdminOperation.KEY_VERSIONS,
                        Map.of(AdminOperation.TOKEN_SESSION, token.tokenSession(), "key", key),
                        Map.of()),
                frame,
                found -> {
                    List<JsonNode> all = StreamSupport.stream(
                                    found.path("versions").spliterator(), false)
                            .toList()
                            .reversed();
                    return writer.page(
                            "key-versions.jte",
                            frame,
                            Map.of(
                                    "slot", token.slot(),
                                    "current", inStage(all, "current"),
                                    "staged", inStage(all, "staged"),
                                    "schedule", found.path("schedule"),
                                    "list",
                                            Listing.of(
                                                    "/slots/" + token.slot() + "/keys/" + key + "/versions",
                                                    parameters,
                                                    all,
                                                    Map.of(),
                                                    "",
                                                    Listing.PAGE_SIZE / 2)));
                });
    }

    private static JsonNode inStage(List<JsonNode> versions, String stage) {
        return versions.stream()
                .filter(it -> it.path("stage").asText().equals(stage))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
