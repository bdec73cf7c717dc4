package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.BulkChange;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of the registered applications, and the page of each. Thread-safe. */
final class ApplicationPages implements Area {
    static final String LIST = "/applications";
    static final String ONE = "/applications/{name}";

    /** The rows have several lines. */
    private static final int ROWS = 10;

    private static final List<String> LIMITS =
            List.of("signaturesPerSecond", "operationsPerSecond", "connections", "sessions", "requestMegabytes");

    private final RouteCaller api;
    private final PageWriter writer;

    ApplicationPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page(LIST, this::list);
        routes.page(ONE, this::show);
        new OnboardingForms(api, writer).addTo(routes);
        routes.change(Change.of(ONE + "/settings", AdminOperation.APPLICATION_SET, ONE, "Settings saved.")
                .withBody(ApplicationPages::settings));
        routes.change(Change.of(ONE + "/credentials", AdminOperation.APPLICATION_SET, ONE, "Credential added.")
                .withBody(form -> Map.of("addCredentials", List.of(credential(form)))));
        routes.change(Change.of(ONE + "/credentials/remove", AdminOperation.APPLICATION_SET, ONE, "Credential removed.")
                .withBody(form -> Map.of("removeCredentials", List.of(form.text("credential")))));
        for (SecretKind kind : SecretKind.values()) {
            String path = ONE + "/" + kind.command() + "s";
            Change creation = Change.of(path, kind.creation(), ONE, "").with(List.of("days"), List.of("days"));
            routes.form(path, (request, parameters) -> createSecret(kind, creation, request, parameters));
            routes.change(Change.of(path + "/revoke", AdminOperation.APPLICATION_SET, ONE, kind.title() + " revoked.")
                    .withBody(form -> Map.of("removeCredentials", List.of(kind.prefix() + form.text("id")))));
        }
        routes.change(Change.of(ONE + "/grant", AdminOperation.APPLICATION_GRANT, ONE, "Access granted.")
                .withBody(form -> Map.of("grant", canonical(grant(form)))));
        routes.change(Change.of(ONE + "/ungrant", AdminOperation.APPLICATION_UNGRANT, ONE, "Grant removed.")
                .with("grant"));
        routes.change(Change.of(ONE + "/revoke", AdminOperation.APPLICATION_REVOKE, ONE, "Application revoked."));
        routes.change(Change.of(ONE + "/delete", AdminOperation.APPLICATION_DELETE, LIST, "Application deleted."));
        Change revocation = Change.of("/selected-applications/revoke", AdminOperation.APPLICATION_REVOKE, LIST, "");
        BulkChange bulk =
                new BulkChange(revocation, "name", Section.APPLICATIONS, "Revoke applications", "application revoke");
        routes.form(revocation.path(), (request, _) -> bulk.make(api, writer, request, Map.of()));
    }

    Page list(SignedInRequest request, PageParameters parameters) {
        Map<String, String> filter = new HashMap<>();
        parameters.queryParam("key").ifPresent(label -> filter.put("keyLabel", label));
        String command = "craton-admin application list"
                + parameters
                        .queryParam("key")
                        .map(label -> " --key " + CommandLines.quoted(label))
                        .orElse("");
        Frame frame = writer.frame(request, Section.APPLICATIONS, "Applications", command);
        String part = parameters.queryParam("name").orElse("").toLowerCase(Locale.ROOT);
        return writer.answered(
                api.get(request.caller(), AdminOperation.APPLICATION_LIST_REGISTERED, Map.of(), filter),
                frame,
                found -> {
                    List<JsonNode> rows = found.path("applications")
                            .valueStream()
                            .filter(row -> row.path("name")
                                    .asText()
                                    .toLowerCase(Locale.ROOT)
                                    .contains(part))
                            .toList();
                    Listing<JsonNode> list = Listing.of(
                            LIST,
                            parameters,
                            rows,
                            Map.of("name", Listing.byText("name"), "changed", Listing.byText("changedAt")),
                            "name",
                            ROWS);
                    return writer.page(
                            "applications.jte",
                            frame,
                            Map.of(
                                    "list",
                                    list,
                                    "issuers",
                                    issuers(request),
                                    "choices",
                                    GrantChoices.read(api, request.caller(), frame)));
                });
    }

    Page show(SignedInRequest request, PageParameters parameters) {
        String name = parameters.pathParam("name");
        Frame frame = writer.frame(
                request, Section.APPLICATIONS, "Application " + name, ApplicationLinks.command("show", name));
        return writer.answered(
                api.get(
                        request.caller(),
                        AdminOperation.APPLICATION_SHOW,
                        Map.of("name", name),
                        Map.of("keys", "true")),
                frame,
                application -> writer.page(
                        "application.jte",
                        frame,
                        Map.of(
                                "application",
                                application,
                                "grants",
                                Listing.of(
                                        ApplicationLinks.page(name),
                                        parameters,
                                        application.path("grants"),
                                        Map.of(),
                                        "",
                                        ROWS / 2),
                                "issuers",
                                issuers(request),
                                "choices",
                                GrantChoices.read(api, request.caller(), frame))));
    }

    /** The JWT issuers as the options of a field. */
    private List<String> issuers(SignedInRequest request) {
        return api.get(request.caller(), AdminOperation.JWT_ISSUER_LIST).answer().stream()
                .flatMap(found -> found.path("issuers").valueStream())
                .map(issuer -> issuer.path("name").asText())
                .flatMap(name -> Stream.of(name, name))
                .toList();
    }

    /** The secret is only in the response to the form, and never in the session or at an address. */
    private FormResult createSecret(
            SecretKind kind, Change creation, SignedInRequest request, PageParameters parameters) {
        Reply reply = creation.ask(api, request, parameters.path());
        if (!(reply instanceof Reply.Answered(JsonNode created))) {
            return creation.result(reply, parameters.path());
        }
        String name = parameters.pathParam("name");
        Frame frame = writer.frame(
                request,
                Section.APPLICATIONS,
                "New " + kind.noun() + " of " + name,
                ApplicationLinks.creation(kind, name));
        // The secret must be shown even if this fails.
        JsonNode settings = api.get(request.caller(), AdminOperation.APPLICATION_SHOW, Map.of("name", name), Map.of())
                .answer()
                .orElse(MissingNode.getInstance())
                .path("settings");
        return new FormResult.Shown(writer.page(
                "new-credential.jte",
                frame,
                Map.of("kind", kind, "name", name, "created", created, "settings", settings)));
    }

    static String credential(Form form) {
        String kind = form.text("kind");
        String value = form.text(kind).strip();
        return switch (kind) {
            case "jwt" ->
                Stream.concat(Stream.of("jwt:" + value), form.text("claims").lines())
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .collect(Collectors.joining(","));
            default -> kind + ":" + value;
        };
    }

    /** The text of a grant. Values are quoted, so that they cannot add fields. */
    static String grant(Form form) {
        return grant(form, keys(form), operations(form));
    }

    /** As {@link #grant(Form)}, with what a KMIP product needs. */
    static String grant(Form form, ClientKind client, String application) {
        List<KeyCondition> own = client.ownKeys(application);
        boolean isOwn = !own.isEmpty()
                && form.text("keys").equals("label")
                && form.text("label").isEmpty();
        return grant(
                form,
                isOwn ? field(own.getFirst().name(), own.getFirst().text()) : keys(form),
                client.isKmip() ? client.rights().stream().map(Right::text).toList() : operations(form));
    }

    private static String grant(Form form, String keys, List<String> operations) {
        return field("slot", form.text("slot")) + " " + keys + " " + field("allow", String.join(",", operations));
    }

    private static String keys(Form form) {
        return switch (form.text("keys")) {
            case "all" -> "keys=all";
            case "owner" -> field("owner", form.text("owner"));
            case "id" -> field("id", form.text("id"));
            case "attribute" -> field(form.text("attribute").replaceAll("[^a-z0-9-]", ""), form.text("value"));
            default -> field("label", form.text("label"));
        };
    }

    /** Single operations replace "use", which is selected by default. */
    private static List<String> operations(Form form) {
        List<String> operations = new ArrayList<>(form.texts("only"));
        boolean isLimited = !operations.isEmpty();
        form.texts("allow").stream()
                .filter(it -> !isLimited || !it.equals("use"))
                .forEach(operations::add);
        return operations;
    }

    /** The audit log gets the same text as from the command line. The API explains an invalid grant. */
    private static String canonical(String grant) {
        try {
            return Grant.parse(grant).text();
        } catch (IllegalArgumentException e) {
            return grant;
        }
    }

    private static String field(String name, String value) {
        return name + "=\"" + value.replace("\"", "\"\"") + '"';
    }

    /** An empty field removes the limit. Anything but a number is passed on for the API to refuse. */
    private static Map<String, Object> settings(Form form) {
        Map<String, Object> body = new HashMap<>(Map.of("description", form.text("description")));
        // Only a change of the interfaces may need approval.
        if (!String.join(",", form.texts("interfaces")).equals(form.text("shownInterfaces"))) {
            body.put("interfaces", form.texts("interfaces"));
        }
        if (!form.text("profile").isEmpty()) {
            body.put("profile", form.text("profile"));
        }
        for (String limit : LIMITS) {
            String text = form.text(limit).isBlank() ? "0" : form.text(limit).strip();
            body.put(limit, text.matches("\\d{1,9}") ? (Object) Integer.valueOf(text) : text);
        }
        return body;
    }
}
