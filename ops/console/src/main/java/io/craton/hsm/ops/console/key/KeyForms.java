package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.Certificates;
import io.craton.hsm.ops.api.key.Generated;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyFiles;
import io.craton.hsm.ops.api.key.ObjectSearch;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.BulkChange;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.console.page.TextResult;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.TokenCredential;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The forms that open an attended token, and change keys. Thread-safe. */
public record KeyForms(RouteCaller api, PageWriter writer) implements Area {
    private static final String KEYS = "/slots/{slot}/keys";
    private static final String KEY = KEYS + "/{key}";
    private static final String CERTIFICATES = KEY + "?view=certificates";

    private static final Change<?, ?> OPEN =
            Change.of("/slots/{slot}/open", KeyApi.LIST_OBJECTS, KEYS, "Token opened.");
    private static final Change<?, Generated> GENERATE =
            Change.of("/slots/{slot}/generate", KeyApi.GENERATE, KEYS, "Key generated.");
    private static final Change<?, KeyFiles.Imported> IMPORT =
            Change.of("/slots/{slot}/import", KeyApi.IMPORT, KEYS, "");
    private static final Change<?, KeyFiles.Exported> EXPORT = Change.of(KEY + "/export", KeyApi.EXPORT, KEY, "");
    private static final Change<?, Certificates.Csr> CSR = Change.of(KEY + "/csr", KeyApi.CSR, CERTIFICATES, "");
    private static final Change<?, ?> DESTROY = Change.of(KEY + "/destroy", KeyApi.DESTROY_OBJECTS, KEYS, "Destroyed.");

    private static final String VERSIONS = KEY + "?view=versions";

    /** The forms that can make another version the current one. */
    private static final List<Change<?, ?>> ROTATIONS = List.of(
            Change.of(KEY + "/rotate", KeyApi.ROTATE, VERSIONS, ""),
            Change.of(KEY + "/undo-rotation", KeyApi.UNDO_ROTATION, VERSIONS, ""),
            Change.of(KEY + "/complete-rotation", KeyApi.COMPLETE_ROTATION, VERSIONS, ""));

    /** The forms that need nothing but their request. */
    private static final List<Change<?, ?>> CHANGES = List.of(
            Change.of(KEY + "/certificates", KeyApi.IMPORT, CERTIFICATES, ""),
            Change.of(
                    KEY + "/certificates/{object}/destroy",
                    KeyApi.DESTROY_OBJECTS,
                    CERTIFICATES,
                    "Certificate destroyed."),
            Change.of(KEY + "/limits", KeyApi.SET_LIMIT, KEY + "?view=limits", "Limit set."),
            Change.of(KEY + "/limits/remove", KeyApi.REMOVE_LIMIT, KEY + "?view=limits", "Limit removed."),
            Change.of(KEY + "/tags", KeyApi.TAG, KEY, ""),
            Change.of(KEY + "/schedule-deletion", KeyApi.SCHEDULE_DELETION, KEY, ""),
            Change.of(KEY + "/cancel-deletion", KeyApi.CANCEL_DELETION, KEY, ""),
            Change.of(KEY + "/rename", KeyApi.RENAME, KEY, ""),
            Change.of(KEY + "/schedule", KeyApi.SCHEDULE_ROTATION, VERSIONS, ""),
            Change.of(KEY + "/unschedule", KeyApi.UNSCHEDULE_ROTATION, VERSIONS, ""),
            Change.of(KEY + "/suspend", KeyApi.SUSPEND, KEY, ""),
            Change.of(KEY + "/activate", KeyApi.ACTIVATE, KEY, ""),
            Change.of(KEY + "/disable", KeyApi.DISABLE, KEY, ""),
            Change.of(KEY + "/enable", KeyApi.ENABLE, KEY, ""),
            Change.of(KEY + "/require-approval", KeyApi.REQUIRE_APPROVAL, KEY, ""),
            Change.of(KEY + "/request-access", KeyApi.REQUEST_ACCESS, "/approvals", ""),
            Change.of(KEY + "/remove-constraint", KeyApi.REMOVE_CONSTRAINT, KEY, ""),
            Change.of(KEY + "/deactivate", KeyApi.DEACTIVATE, KEY, ""),
            Change.of(KEY + "/compromise", KeyApi.COMPROMISE, KEY, ""));

    private static final List<BulkChange> BULK_CHANGES = List.of(
            bulk("tags", KeyApi.TAG, "Change tags", "key tags"),
            bulk("suspend", KeyApi.SUSPEND, "Suspend keys", "key suspend"),
            bulk("activate", KeyApi.ACTIVATE, "Activate keys", "key activate"),
            bulk("schedule-deletion", KeyApi.SCHEDULE_DELETION, "Schedule deletions", "key deletion schedule"));

    @Override
    public void addTo(Routes routes) {
        routes.form(OPEN.path(), this::open);
        routes.form("/keys/close", this::close);
        inToken(routes, GENERATE, (request, path) -> create(GENERATE, request, path, Generated::key));
        inToken(routes, IMPORT, (request, path) -> create(IMPORT, request, path, KeyForms::firstObject));
        inToken(routes, CSR, this::csr);
        inToken(routes, EXPORT, this::export);
        CHANGES.forEach(routes::change);
        ROTATIONS.forEach(change -> inToken(routes, change, (request, path) -> rotate(change, request, path)));
        inToken(routes, DESTROY, this::destroy);
        BULK_CHANGES.forEach(
                bulk -> inToken(routes, bulk.change(), (request, path) -> bulk.make(api, writer, request, path)));
    }

    private static BulkChange bulk(String action, Endpoint<?, ?> endpoint, String title, String command) {
        Change<?, ?> change = Change.of("/slots/{slot}/selected-keys/" + action, endpoint, KEYS, "");
        return new BulkChange(change, "key", Frame.Section.OBJECTS, title, command);
    }

    static void inToken(
            Routes routes, Change<?, ?> change, BiFunction<SignedInRequest, Map<String, String>, FormResult> handler) {
        routes.form(change.path(), (request, parameters) -> handler.apply(request, parameters.path()));
    }

    /** Keeps the PIN for the following pages, if the token accepts it. */
    private FormResult open(SignedInRequest request, PageParameters parameters) {
        String slot = parameters.pathParam("slot");
        ConsoleSession.OpenToken token = new ConsoleSession.OpenToken(slot, credential(request.form()));
        ObjectSearch one = new ObjectSearch(null, null, null, null, null, null, 1);
        Reply<?> reply = KeyReader.of(api, request, token).ofToken(KeyApi.LIST_OBJECTS, one);
        if (reply.answer().isEmpty()) {
            token.credential().close();
        } else {
            request.session().open(token);
        }
        if (reply.answer().isPresent() && request.form().has("adopt")) {
            return FormResult.of(reply, OPEN.done(), AdoptionPages.address(slot));
        }
        return atKey(OPEN.result(reply, parameters.path()), request.form().text("key"));
    }

    private static TokenCredential credential(Form form) {
        try (Pin pin = new Pin(form.characters("pin"))) {
            return pin.length() == 0 ? TokenCredential.WithoutPin.PUBLIC_ONLY : new TokenCredential.UserPin(pin.utf8());
        }
    }

    private FormResult close(SignedInRequest request, PageParameters parameters) {
        request.session().closeToken();
        return new FormResult.Done(new Frame.Notice(true, "Token closed.", ""), "/keys");
    }

    private <R extends Record> FormResult create(
            Change<?, R> change, SignedInRequest request, Map<String, String> path, Function<R, String> key) {
        Reply<R> reply = change.ask(api, request, path);
        return atKey(change.result(reply, path), reply.answer().map(key).orElse(""));
    }

    private static String firstObject(KeyFiles.Imported imported) {
        return imported.objects().stream().findFirst().orElse("");
    }

    /** Goes to the page of a key instead of the list. */
    private static FormResult atKey(FormResult result, String key) {
        return result instanceof FormResult.Done(Frame.Notice notice, String list)
                ? new FormResult.Done(
                        notice,
                        KeyPages.selector(key)
                                .map(it -> list + "/" + KeyFormat.address(it))
                                .orElse(list))
                : result;
    }

    /** Goes to the version that is current afterwards. */
    private FormResult rotate(Change<?, ?> change, SignedInRequest request, Map<String, String> path) {
        Reply<?> reply = change.ask(api, request, path);
        Map<String, String> next = new HashMap<>(path);
        if (reply.answer().isPresent()) {
            KeyReader.of(api, request, path)
                    .currentVersion(path.getOrDefault("key", ""))
                    .ifPresent(key -> next.put("key", key));
        }
        return change.result(reply, next);
    }

    private FormResult csr(SignedInRequest request, Map<String, String> path) {
        String command = KeyReader.of(api, request, path).command("key csr", path) + " --subject "
                + CommandLines.quoted(request.form().text("subject"))
                + Stream.of(request.form().text("names").split("[,\\s]+", -1))
                        .filter(name -> !name.isEmpty())
                        .map(name -> " --san " + CommandLines.quoted(name))
                        .collect(Collectors.joining());
        return new TextResult<>(
                        "Certificate signing request",
                        "Send this request to your certificate authority, then add the certificate to the key. The"
                                + " request is not stored.",
                        Certificates.Csr::csr,
                        "request.csr")
                .show(api, writer, request, CSR, path, command);
    }

    private FormResult export(SignedInRequest request, Map<String, String> path) {
        Reply<KeyFiles.Exported> reply = EXPORT.ask(api, request, path);
        if (!(reply instanceof Reply.Answered(KeyFiles.Exported exported))) {
            return EXPORT.result(reply, path);
        }
        String key = path.getOrDefault("key", "");
        String format = request.form().text("format");
        boolean isSecret = format.equals(KeyFiles.Export.RAW);
        String extension = Map.of("pkcs8", "p8", "pkcs12", "p12").getOrDefault(format, format);
        String name = isSecret ? "secret-" + key : "key-" + key + "." + extension;
        String command = KeyReader.of(api, request, path).command(isSecret ? "secret get" : "key export", path)
                + (isSecret ? "" : " --format " + format) + " --out " + name;
        Frame frame = writer.frame(request, Frame.Section.OBJECTS, "Export", command);
        String back = "/slots/" + path.getOrDefault("slot", "") + "/keys/" + key;
        return new FormResult.Shown(
                writer.page("key-exported.jte", frame, Map.of("exported", exported, "name", name, "back", back)));
    }

    /** Destroys the objects that the page listed, not those that belong to the key by now. */
    private FormResult destroy(SignedInRequest request, Map<String, String> path) {
        return DESTROY.make(
                api, request, Map.of("slot", path.getOrDefault("slot", ""), "object", path.getOrDefault("key", "")));
    }
}
