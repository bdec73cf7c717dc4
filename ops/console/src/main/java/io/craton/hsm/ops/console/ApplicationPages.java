package io.craton.hsm.ops.console;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.application.ApplicationApi.GrantRequest;
import io.craton.hsm.ops.api.application.ApplicationApi.KeyFilter;
import io.craton.hsm.ops.api.application.ApplicationApi.LimitSettings;
import io.craton.hsm.ops.api.application.ApplicationApi.NewCredential;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ApplicationEntry.Rule;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.api.application.JwtIssuerApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.BulkChange;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Format;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of the registered applications, and the page of each. Thread-safe. */
record ApplicationPages(RouteCaller api, PageWriter writer) implements Area {
    static final String LIST = "/applications";
    static final String ONE = "/applications/{name}";

    /** The rows have several lines. */
    private static final int ROWS = 10;

    private static final Map<String, Comparator<ApplicationEntry>> ORDERS = Map.of(
            "name", Listing.byText(ApplicationEntry::name),
            "changed", Comparator.comparing(ApplicationEntry::changedAt));

    @Override
    public void addTo(Routes routes) {
        routes.page(LIST, this::list);
        routes.page(ONE, this::show);
        new OnboardingForms(api, writer).addTo(routes);
        routes.change(Change.of(ONE + "/settings", ApplicationApi.SET, ONE, "Settings saved.")
                .withRequest(ApplicationPages::settings));
        routes.change(Change.of(ONE + "/credentials", ApplicationApi.SET, ONE, "Credential added.")
                .withRequest(form -> ApplicationChange.ofCredentials(List.of(credential(form)), null)));
        routes.change(Change.of(ONE + "/credentials/remove", ApplicationApi.SET, ONE, "Credential removed.")
                .withRequest(form -> ApplicationChange.ofCredentials(null, List.of(form.text("credential")))));
        for (SecretKind kind : SecretKind.values()) {
            String path = ONE + "/" + kind.command() + "s";
            Change<?, NewCredential> creation = Change.of(path, ApplicationApi.creation(kind), ONE, "");
            routes.form(path, (request, parameters) -> createSecret(kind, creation, request, parameters));
            routes.change(Change.of(path + "/revoke", ApplicationApi.SET, ONE, kind.title() + " revoked.")
                    .withRequest(
                            form -> ApplicationChange.ofCredentials(null, List.of(kind.prefix() + form.text("id")))));
        }
        routes.change(Change.of(ONE + "/grant", ApplicationApi.GRANT, ONE, "Access granted.")
                .withRequest(form -> new GrantRequest(canonical(grant(form)))));
        routes.change(Change.of(ONE + "/ungrant", ApplicationApi.UNGRANT, ONE, "Grant removed."));
        routes.change(Change.of(ONE + "/revoke", ApplicationApi.REVOKE, ONE, "Application revoked."));
        routes.change(Change.of(ONE + "/delete", ApplicationApi.DELETE, LIST, "Application deleted."));
        Change<?, ?> revocation = Change.of("/selected-applications/revoke", ApplicationApi.REVOKE, LIST, "");
        BulkChange bulk =
                new BulkChange(revocation, "name", Section.APPLICATIONS, "Revoke applications", "application revoke");
        routes.form(revocation.path(), (request, _) -> bulk.make(api, writer, request, Map.of()));
    }

    Page list(SignedInRequest request, PageParameters parameters) {
        Optional<String> key = parameters.queryParam("key");
        String command = "craton-admin application list"
                + key.map(label -> " --key " + CommandLines.quoted(label)).orElse("");
        Frame frame = writer.frame(request, Section.APPLICATIONS, "Applications", command);
        String part = parameters.queryParam("name").orElse("").toLowerCase(Locale.ROOT);
        KeyFilter filter = new KeyFilter(null, key.orElse(null), null);
        ApplicationApi.RegisteredApplications found =
                writer.require(api.call(request.caller(), ApplicationApi.LIST, filter), frame);
        List<ApplicationEntry> rows = found.applications().stream()
                .filter(row -> row.name().toLowerCase(Locale.ROOT).contains(part))
                .toList();
        Listing<ApplicationEntry> list = Listing.of(LIST, parameters, rows, ORDERS, "name", ROWS);
        GrantChoices choices = GrantChoices.read(api, request.caller(), frame);
        return writer.page(
                "applications.jte", frame, Map.of("list", list, "issuers", issuers(request), "choices", choices));
    }

    Page show(SignedInRequest request, PageParameters parameters) {
        String name = parameters.pathParam("name");
        Frame frame = writer.frame(
                request, Section.APPLICATIONS, "Application " + name, ApplicationFormat.command("show", name));
        ApplicationEntry application = writer.require(
                api.call(request.caller(), ApplicationApi.SHOW, new ApplicationQuery(true), name), frame);
        Listing<Rule> grants =
                Listing.unsorted(ApplicationFormat.page(name), parameters, application.grants(), ROWS / 2);
        GrantChoices choices = GrantChoices.read(api, request.caller(), frame);
        return writer.page(
                "application.jte",
                frame,
                Map.of("application", application, "grants", grants, "issuers", issuers(request), "choices", choices));
    }

    /** The JWT issuers as the options of a field. */
    private List<String> issuers(SignedInRequest request) {
        return Format.options(api.call(request.caller(), JwtIssuerApi.LIST, new Empty()).answer().stream()
                .flatMap(found -> found.issuers().stream())
                .map(JwtIssuerApi.JwtIssuerEntry::name));
    }

    /** The secret is only in the response to the form, and never in the session or at an address. */
    private FormResult createSecret(
            SecretKind kind, Change<?, NewCredential> creation, SignedInRequest request, PageParameters parameters) {
        Reply<NewCredential> reply = creation.ask(api, request, parameters.path());
        if (!(reply instanceof Reply.Answered(NewCredential created))) {
            return creation.result(reply, parameters.path());
        }
        String name = parameters.pathParam("name");
        Frame frame = writer.frame(
                request,
                Section.APPLICATIONS,
                "New " + kind.noun() + " of " + name,
                ApplicationFormat.creation(kind, name));
        // The secret must be shown even if this fails.
        Optional<ClientSettings> settings = api.call(
                        request.caller(), ApplicationApi.SHOW, new ApplicationQuery(null), name)
                .answer()
                .map(ApplicationEntry::settings);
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

    private static ApplicationChange settings(Form form) {
        // Only a change of the interfaces may need approval.
        boolean isSame = String.join(",", form.texts("interfaces")).equals(form.text("shownInterfaces"));
        LimitSettings limits = new LimitSettings(
                limit(form, "signaturesPerSecond"),
                limit(form, "operationsPerSecond"),
                limit(form, "connections"),
                limit(form, "sessions"),
                limit(form, "requestMegabytes"));
        return new ApplicationChange(
                form.text("description"),
                isSame ? null : form.texts("interfaces"),
                null,
                null,
                limits,
                form.has("profile") ? form.text("profile") : null,
                form.has("selfRenewal") && !form.text("selfRenewal").equals(form.text("shownSelfRenewal"))
                        ? Boolean.valueOf(form.text("selfRenewal"))
                        : null);
    }

    /** An empty field removes the limit. */
    private static int limit(Form form, String name) {
        return form.text(name).isBlank() ? 0 : form.number(name);
    }
}
