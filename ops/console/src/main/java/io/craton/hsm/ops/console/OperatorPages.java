package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import io.craton.hsm.ops.console.page.Area;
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
import io.craton.hsm.ops.console.page.TextResult;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The pages about operators: sign-ins, roles, permissions, providers and rules. Thread-safe. */
final class OperatorPages implements Area {
    private static final String ROLES = "/operators/roles";
    private static final String PROVIDERS = "/operators/providers";
    private static final String RULES = "/operators/rules";

    private static final TextResult NEW_PASSWORD = new TextResult(
            "Break-glass password",
            "Keep this password in a safe place. It cannot be shown again.",
            answer -> answer.path("password").asText(),
            "break-glass.password");

    /** The fields of the provider form. */
    private static final List<String> PROVIDER_FIELDS = List.of(
            "provider",
            "kind",
            "servers",
            "security",
            "accountDn",
            "peopleBase",
            "nameAttribute",
            "objectClass",
            "groupsBase",
            "memberAttribute",
            "maxDepth",
            "issuer",
            "clientId",
            "redirect",
            "nameClaim",
            "groupsClaim",
            "scopes",
            "authorities",
            "secret");

    private final RouteCaller api;
    private final PageWriter writer;

    OperatorPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/operators", this::operators);
        routes.page(ROLES, this::roles);
        routes.page("/operators/permissions", this::permissions);
        routes.page(PROVIDERS, this::providers);
        routes.page(RULES, this::rules);
        for (AdminOperation operation : List.of(
                AdminOperation.OPERATOR_UNLOCK,
                AdminOperation.OPERATOR_RESET_SECOND_FACTOR,
                AdminOperation.OPERATOR_END_SESSIONS)) {
            routes.change(change(operation, "/operators").with("provider", "name"));
        }
        routes.change(change(AdminOperation.ROLE_GRANT, ROLES).withBody(OperatorPages::assignment));
        routes.change(change(AdminOperation.ROLE_REVOKE, ROLES).withBody(OperatorPages::assignment));
        Change test = Change.of(
                        "/providers/{provider}/test", AdminOperation.PROVIDER_TEST, PROVIDERS, "The provider works.")
                .with("user");
        routes.form(
                test.path(),
                (request, parameters) -> test.result(withGroups(test.ask(api, request, parameters.path())), Map.of()));
        routes.form(PROVIDERS + "/save", (request, _) -> saveProvider(request));
        routes.change(change(AdminOperation.PROVIDER_REMOVE, PROVIDERS).with("provider"));
        Change rotation = change(AdminOperation.BREAK_GLASS_ROTATE, PROVIDERS);
        routes.form(
                rotation.path(),
                (request, _) -> NEW_PASSWORD.show(
                        api, writer, request, rotation, Map.of(), "craton-admin operator break-glass rotate"));
        routes.change(change(AdminOperation.BREAK_GLASS_DISABLE, PROVIDERS));
        routes.change(change(AdminOperation.SIGN_IN_POLICY_SET, RULES).withBody(OperatorPages::policy));
        routes.change(change(AdminOperation.APPROVAL_RULE_SET, RULES).withBody(OperatorPages::ruleChange));
    }

    private static Change change(AdminOperation operation, String next) {
        return Change.of(operation.path().replace("/api/v1", ""), operation, next, "");
    }

    /** Adds the groups of a tested user to the words that the page shows. */
    private static Reply withGroups(Reply reply) {
        if (reply instanceof Reply.Answered(ObjectNode check)
                && !check.path("groups").isEmpty()) {
            String groups = check.path("groups")
                    .valueStream()
                    .map(it -> it.path("group").asText())
                    .collect(Collectors.joining("; "));
            check.put("words", check.path("words").asText() + " Groups: " + groups);
        }
        return reply;
    }

    private static Map<String, Object> assignment(Form form) {
        Map<String, Object> body = new HashMap<>(Map.of(
                "provider",
                form.text("provider"),
                form.text("type").equals("group") ? "group" : "name",
                form.text("assignee"),
                "roles",
                form.texts("roles")));
        List<String> tokens =
                form.texts("tokens").stream().filter(label -> !label.isEmpty()).toList();
        if (!tokens.isEmpty()) {
            body.put("tokens", tokens);
        }
        return body;
    }

    /** The form has a preset, or an effect and a number. */
    private static Map<String, Object> ruleChange(Form form) {
        String token = form.text("token").isEmpty() ? null : form.text("token");
        int approvers = form.text("approvers").matches("\\d") ? Integer.parseInt(form.text("approvers")) : -1;
        return Map.of(
                "rules",
                ApprovalPreset.withLabel(form.text("preset"))
                        .map(preset -> RuleChange.of(preset, token).rules())
                        .orElseGet(() -> List.of(new Rule(form.text("effect"), token, approvers))));
    }

    private static Map<String, Object> policy(Form form) {
        return Map.of(
                "idleMinutes", form.text("idleMinutes"),
                "absoluteMinutes", form.text("absoluteMinutes"),
                "secondFactorRoles", form.texts("roles"),
                "certificateSecondFactor", form.text("certificateSecondFactor"));
    }

    /** Tests the connection first, and keeps the form open if the test fails. */
    private FormResult saveProvider(SignedInRequest request) {
        if (request.form().text("skipTest").isEmpty()) {
            Reply test = providerChange(AdminOperation.PROVIDER_TEST_SETTINGS).ask(api, request, Map.of());
            if (!(test instanceof Reply.Answered(JsonNode check))) {
                return FormResult.of(test, "", PROVIDERS);
            }
            if (!check.path("ok").asBoolean()) {
                return new FormResult.Rejected(
                        "The connection test failed; nothing was saved",
                        check.path("words").asText(),
                        PROVIDERS);
            }
        }
        return providerChange(AdminOperation.PROVIDER_SET).make(api, request, Map.of());
    }

    private static Change providerChange(AdminOperation operation) {
        return change(operation, PROVIDERS).with(PROVIDER_FIELDS, List.of("maxDepth"));
    }

    private Frame frame(SignedInRequest request, String command) {
        return writer.frame(request, Section.OPERATORS, "Operators", command);
    }

    private Page operators(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, CommandLines.OPERATORS);
        String part = parameters.queryParam("name").orElse("").toLowerCase(Locale.ROOT);
        return writer.answered(allOperators(request), frame, all -> {
            List<JsonNode> rows = all.valueStream()
                    .filter(row ->
                            row.path("name").asText().toLowerCase(Locale.ROOT).contains(part))
                    .toList();
            Listing<JsonNode> list =
                    Listing.of("/operators", parameters, rows, Map.of("name", Listing.byText("name")), "name");
            return writer.page("operators.jte", frame, Map.of("list", list));
        });
    }

    /** Empty unless the operator may manage them. The limits of the sign-in state bound their number. */
    private Reply allOperators(SignedInRequest request) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        Map<String, String> query = new HashMap<>(Map.of("limit", "1000"));
        for (boolean more = request.may(AdminOperation.OPERATOR_LIST); more; ) {
            Reply reply = api.get(request.caller(), AdminOperation.OPERATOR_LIST, Map.of(), query);
            if (!(reply instanceof Reply.Answered(JsonNode page))) {
                return reply;
            }
            page.path("operators").forEach(all::add);
            more = page.has("next");
            query.put("cursor", page.path("next").asText());
        }
        return new Reply.Answered(all);
    }

    private Page roles(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin operator roles");
        return writer.answered(
                api.get(request.caller(), AdminOperation.PROVIDER_LIST),
                frame,
                providers -> writer.answered(
                        api.get(request.caller(), AdminOperation.ROLE_LIST),
                        frame,
                        roles -> writer.page(
                                "operator-roles.jte",
                                frame,
                                Map.of(
                                        "providers", providers.path("providers"),
                                        "list",
                                                Listing.of(
                                                        ROLES, parameters, roles.path("assignments"), Map.of(), "")))));
    }

    private Page permissions(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin operator roles --permissions");
        return writer.answered(
                api.get(request.caller(), AdminOperation.ROLE_LIST),
                frame,
                roles -> writer.page("operator-permissions.jte", frame, Map.of("roles", roles)));
    }

    private Page providers(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin operator provider list");
        return writer.answered(
                api.get(request.caller(), AdminOperation.PROVIDER_LIST),
                frame,
                found -> writer.page("operator-providers.jte", frame, Map.of("providers", found.path("providers"))));
    }

    private Page rules(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin approval rules");
        return writer.answered(
                api.get(request.caller(), AdminOperation.SIGN_IN_POLICY_SHOW),
                frame,
                policy -> writer.answered(
                        api.get(request.caller(), AdminOperation.APPROVAL_RULE_LIST),
                        frame,
                        rules -> writer.page(
                                "operator-rules.jte",
                                frame,
                                Map.of(
                                        "policy",
                                        policy,
                                        "rules",
                                        Change.read(ApprovalRuleApi.LIST, rules).rules()))));
    }
}
