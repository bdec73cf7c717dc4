package io.craton.hsm.ops.console;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.api.operator.OperatorApi.Operators;
import io.craton.hsm.ops.api.operator.OperatorEntry;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.ProviderApi.TestResult;
import io.craton.hsm.ops.api.operator.RoleApi;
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
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Cursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The pages about operators: sign-ins, roles, permissions, providers and rules. Thread-safe. */
record OperatorPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String ROLES = "/operators/roles";
    private static final String PROVIDERS = "/operators/providers";
    private static final String RULES = "/operators/rules";

    private static final TextResult<OperatorApi.NewPassword> NEW_PASSWORD = new TextResult<>(
            "Break-glass password",
            "Keep this password in a safe place. It cannot be shown again.",
            OperatorApi.NewPassword::password,
            "break-glass.password");

    @Override
    public void addTo(Routes routes) {
        routes.page("/operators", this::operators);
        routes.page(ROLES, this::roles);
        routes.page("/operators/permissions", this::permissions);
        routes.page(PROVIDERS, this::providers);
        routes.page(RULES, this::rules);
        routes.change(change(OperatorApi.UNLOCK, "/operators"));
        routes.change(change(OperatorApi.RESET_SECOND_FACTOR, "/operators"));
        routes.change(change(OperatorApi.END_SESSIONS, "/operators"));
        routes.change(change(RoleApi.GRANT, ROLES).withRequest(OperatorPages::assignment));
        routes.change(change(RoleApi.REVOKE, ROLES).withRequest(OperatorPages::assignment));
        Change<?, TestResult> test =
                Change.of("/providers/{provider}/test", ProviderApi.TEST, PROVIDERS, "The provider works.");
        routes.form(
                test.path(),
                (request, parameters) -> test.result(withGroups(test.ask(api, request, parameters.path())), Map.of()));
        routes.form(PROVIDERS + "/save", (request, _) -> saveProvider(request));
        routes.change(change(ProviderApi.REMOVE, PROVIDERS));
        Change<?, OperatorApi.NewPassword> rotation = change(OperatorApi.BREAK_GLASS_ROTATE, PROVIDERS);
        routes.form(
                rotation.path(),
                (request, _) -> NEW_PASSWORD.show(
                        api, writer, request, rotation, Map.of(), "craton-admin operator break-glass rotate"));
        routes.change(change(OperatorApi.BREAK_GLASS_DISABLE, PROVIDERS));
        routes.change(change(OperatorApi.SET_SIGN_IN_POLICY, RULES).withRequest(OperatorPages::policy));
        routes.change(change(ApprovalRuleApi.SET, RULES).withRequest(OperatorPages::ruleChange));
    }

    private static <Q extends Record, R extends Record> Change<Q, R> change(Endpoint<Q, R> endpoint, String next) {
        return Change.of(endpoint.operation().path().replace("/api/v1", ""), endpoint, next, "");
    }

    /** Adds the groups of a tested user to the message that the page shows. */
    private static Reply<TestResult> withGroups(Reply<TestResult> reply) {
        if (!(reply instanceof Reply.Answered(TestResult test)) || test.groups().isEmpty()) {
            return reply;
        }
        String groups =
                test.groups().stream().map(ProviderApi.GroupRoles::group).collect(Collectors.joining("; "));
        return new Reply.Answered<>(new TestResult(test.ok(), test.words() + " Groups: " + groups, test.groups()));
    }

    /** A form about roles in some tokens is {@code limited}: without a token, it must not apply to all of them. */
    private static RoleApi.Assignment assignment(Form form) {
        boolean isGroup = form.text("type").equals("group");
        List<String> tokens = form.texts("tokens");
        return new RoleApi.Assignment(
                form.text("provider"),
                isGroup ? form.text("assignee") : null,
                isGroup ? null : form.text("assignee"),
                form.texts("roles"),
                tokens.isEmpty() && !form.has("limited") ? null : tokens);
    }

    /** The form has a preset, or an effect and a number. */
    private static RuleChange ruleChange(Form form) {
        String token = form.has("token") ? form.text("token") : null;
        return ApprovalPreset.withLabel(form.text("preset"))
                .map(preset -> RuleChange.of(preset, token))
                .orElseGet(
                        () -> new RuleChange(List.of(new Rule(form.text("effect"), token, form.number("approvers")))));
    }

    private static OperatorApi.PolicyChange policy(Form form) {
        return new OperatorApi.PolicyChange(
                form.number("idleMinutes"),
                form.number("absoluteMinutes"),
                form.texts("roles"),
                form.text("certificateSecondFactor"));
    }

    /** Tests the connection first, and keeps the form open if the test fails. */
    private FormResult saveProvider(SignedInRequest request) {
        if (request.form().text("skipTest").isEmpty()) {
            Reply<TestResult> reply =
                    change(ProviderApi.TEST_SETTINGS, PROVIDERS).ask(api, request, Map.of());
            if (!(reply instanceof Reply.Answered(TestResult test))) {
                return FormResult.of(reply, "", PROVIDERS);
            }
            if (!test.ok()) {
                return new FormResult.Rejected(
                        "The connection test failed; nothing was saved", test.words(), PROVIDERS);
            }
        }
        return change(ProviderApi.SET, PROVIDERS).make(api, request, Map.of());
    }

    private Frame frame(SignedInRequest request, String command) {
        return writer.frame(request, Section.OPERATORS, "Operators", command);
    }

    private Page operators(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, CommandLines.OPERATORS);
        String part = parameters.queryParam("name").orElse("").toLowerCase(Locale.ROOT);

        List<OperatorEntry> rows = allOperators(request, frame).stream()
                .filter(row -> row.name().toLowerCase(Locale.ROOT).contains(part))
                .toList();
        Map<String, Comparator<OperatorEntry>> orders = Map.of("name", Listing.byText(OperatorEntry::name));
        Listing<OperatorEntry> list = Listing.of("/operators", parameters, rows, orders, "name", Listing.PAGE_SIZE);
        return writer.page("operators.jte", frame, Map.of("list", list));
    }

    /** Empty unless the operator may manage them. The limits of the sign-in state bound their number. */
    private List<OperatorEntry> allOperators(SignedInRequest request, Frame frame) {
        List<OperatorEntry> all = new ArrayList<>();
        String cursor = null;
        for (boolean more = request.may(AdminOperation.OPERATOR_LIST); more; more = cursor != null) {
            PageRequest next = new PageRequest(cursor, Cursor.MAX_LIMIT);
            Operators page = writer.require(api.call(request.caller(), OperatorApi.LIST, next), frame);
            all.addAll(page.operators());
            cursor = page.next();
        }
        return all;
    }

    private Page roles(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin operator roles");
        ProviderApi.Providers providers =
                writer.require(api.call(request.caller(), ProviderApi.LIST, new Empty()), frame);
        RoleApi.RoleList roles = writer.require(api.call(request.caller(), RoleApi.LIST, new Empty()), frame);
        return writer.page(
                "operator-roles.jte",
                frame,
                Map.of(
                        "providers", providers.providers(),
                        "list", Listing.unsorted(ROLES, parameters, roles.assignments(), Listing.PAGE_SIZE)));
    }

    private Page permissions(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin operator roles --permissions");
        RoleApi.RoleList roles = writer.require(api.call(request.caller(), RoleApi.LIST, new Empty()), frame);
        return writer.page("operator-permissions.jte", frame, Map.of("roles", roles));
    }

    private Page providers(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin operator provider list");
        ProviderApi.Providers found = writer.require(api.call(request.caller(), ProviderApi.LIST, new Empty()), frame);
        return writer.page("operator-providers.jte", frame, Map.of("providers", found.providers()));
    }

    private Page rules(SignedInRequest request, PageParameters parameters) {
        Frame frame = frame(request, "craton-admin approval rules");
        OperatorApi.PolicyView policy =
                writer.require(api.call(request.caller(), OperatorApi.SIGN_IN_POLICY, new Empty()), frame);
        ApprovalRuleApi.Rules rules =
                writer.require(api.call(request.caller(), ApprovalRuleApi.LIST, new Empty()), frame);
        return writer.page("operator-rules.jte", frame, Map.of("policy", policy, "rules", rules.rules()));
    }
}
