package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.core.admin.AdminOperation.APPROVAL_LIST;
import static io.craton.hsm.core.admin.AdminOperation.APPROVAL_RULE_LIST;
import static io.craton.hsm.core.admin.AdminOperation.APPROVAL_RULE_SET;
import static io.craton.hsm.core.admin.AdminOperation.PROVIDER_LIST;
import static io.craton.hsm.core.admin.AdminOperation.PROVIDER_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.PROVIDER_SET;
import static io.craton.hsm.core.admin.AdminOperation.PROVIDER_TEST_SETTINGS;
import static io.craton.hsm.core.admin.AdminOperation.ROLE_GRANT;
import static io.craton.hsm.core.admin.AdminOperation.ROLE_REVOKE;
import static io.craton.hsm.core.admin.AdminOperation.SIGN_IN_POLICY_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.http.RouteCaller.Caller;
import io.craton.hsm.ops.operators.MemorySettings;
import io.craton.hsm.ops.route.SettingsNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Roles, providers, the sign-in policy and approval rules through the API. */
@Tag("full")
class OperatorSettingsTest {
    private static final String SECRET = "a-secret-of-the-provider";
    private static final String OFFICERS = "{group = \"ou=officers\", roles = [security-officer]}";
    private static final String APPROVERS =
            "{group = \"ou=approvers\", roles = [approver, security-officer, operator]}";
    private static final Caller BREAK_GLASS =
            new Caller(new Operator(BreakGlass.ID, BreakGlass.ROLES, Operator.SecondFactorUse.EXEMPT), "192.0.2.2");

    @TempDir
    Path directory;

    private final MemorySettings store = new MemorySettings();
    private TestAuthority authority;
    private NodeFiles files;
    private SettingsNode node;

    @BeforeEach
    void start() throws Exception {
        authority = TestAuthority.create(directory, "operators");
        files = new NodeFiles(directory)
                .with("admin.port", "7100")
                .with("admin.operators.authorities", "\"" + authority.certificate() + "\"")
                .with("admin.operators.revocation-lists", "none")
                .with("admin.operators.roles", "[" + OFFICERS + "," + APPROVERS + "]");
        node = new SettingsNode(files, authority, store);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void restart() throws Exception {
        node.close();
        node = new SettingsNode(files, authority, store);
    }

    private Caller olga() {
        return node.holder("olga", "officers", "staff");
    }

    private Caller anne() {
        return node.holder("anne", "approvers", "audit");
    }

    private Caller bob() {
        return node.holder("bob", "approvers");
    }

    private static void done(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Answered.class);
    }

    private static void refused(Reply reply, int status, String words) {
        assertThat(reply).isInstanceOfSatisfying(Reply.Refused.class, it -> {
            assertThat(it.status()).as(it.detail()).isEqualTo(status);
            assertThat(it.detail()).contains(words);
        });
    }

    private static String roles(String field, String assignee, String role) {
        return "{'provider':'certificate','%s':'%s','roles':['%s']}".formatted(field, assignee, role);
    }

    private void require(String effect, int approvers) {
        done(node.post(olga(), APPROVAL_RULE_SET, rule(effect, approvers)));
    }

    static String rule(String effect, int approvers) {
        return "{'rules':[{'effect':'%s','approvers':%d}]}".formatted(effect, approvers);
    }

    private Map<String, Object> directory() throws IOException {
        return new HashMap<>(Map.of(
                "provider",
                "corp",
                "kind",
                "ldap",
                "servers",
                "127.0.0.1:1,[::1]:1",
                "accountDn",
                "cn=hsm,dc=example",
                "peopleBase",
                "dc=example",
                "groupsBase",
                "dc=example",
                "authorities",
                Files.readString(authority.certificate()),
                "secret",
                SECRET));
    }

    @Test
    void grantsAndRevokesRolesOfGroupsAndOperators() {
        done(node.post(olga(), ROLE_GRANT, roles("group", "ou=guests", "viewer")));
        done(node.post(olga(), ROLE_GRANT, roles("name", "vera", "auditor")));
        assertThat(node.holder("vera", "guests").operator().roles()).containsOnly(Role.VIEWER, Role.AUDITOR);
        refused(node.post(olga(), ROLE_REVOKE, roles("name", "vera", "viewer")), 404, "through a group");
        done(node.post(olga(), ROLE_REVOKE, roles("group", "ou=guests", "viewer")));
        assertThat(node.holder("vera").operator().roles()).containsOnly(Role.AUDITOR);
        assertThat(node.trail.entries.toString()).contains("role.grant", "ou=guests", "role.revoke");
    }

    @Test
    void refusesInvalidAssignments() {
        refused(node.post(olga(), ROLE_GRANT, roles("name", "vera", "king")), 400, "unknown role");
        done(node.post(
                olga(),
                ROLE_GRANT,
                Map.of("provider", "certificate", "group", "subject=CN=\"\"", "roles", List.of("viewer"))));
        refused(node.post(olga(), ROLE_GRANT, roles("group", "guests", "viewer")), 400, "ou=NAME");
        refused(node.post(olga(), ROLE_GRANT, "{'provider':'certificate','name':'x','roles':[null]}"), 400, "roles");
        refused(node.post(olga(), ROLE_GRANT, "{'provider':'certificate','name':'x','roles':[]}"), 400, "roles");
        refused(
                node.post(olga(), ROLE_GRANT, "{'provider':'local','name':'break-glass','roles':['crypto-officer']}"),
                404,
                "fixed");
    }

    @Test
    void noOneGrantsRolesToThemselves() {
        for (String own :
                List.of(roles("name", "OLGA", "crypto-officer"), roles("group", "ou=staff", "crypto-officer"))) {
            refused(node.post(olga(), ROLE_GRANT, own), 403, "another security officer");
        }
    }

    @Test
    void noOneApprovesAChangeToTheirOwnRoles() {
        require("operators", 1);
        for (String own : List.of(roles("name", "Anne", "auditor"), roles("group", "ou=audit", "crypto-officer"))) {
            refused(node.post(olga(), ROLE_GRANT, own), 202, "");
            refused(node.approve(anne()), 403, "your own access");
            done(node.approve(bob()));
        }
        assertThat(anne().operator().roles()).contains(Role.CRYPTO_OFFICER);
    }

    @Test
    void noOneApprovesAChangeToTheirOwnProvider() throws IOException {
        done(node.post(BREAK_GLASS, PROVIDER_SET, directory()));
        done(node.post(
                BREAK_GLASS, ROLE_GRANT, "{'provider':'corp','name':'carl','roles':['approver','security-officer']}"));
        require("stop", 1);
        refused(node.post(olga(), PROVIDER_REMOVE, "{'provider':'corp'}"), 202, "");
        Operator carl = new Operator(
                new OperatorId("corp", "carl"),
                Roles.of(Set.of(Role.APPROVER, Role.SECURITY_OFFICER)),
                Operator.SecondFactorUse.SHOWN,
                new Membership(node.settings.current().revision(), Set.of(), true));
        refused(node.approve(new Caller(carl, "192.0.2.3")), 403, "your own access");
        done(node.approve(anne()));
        assertThat(node.signIn.providers()).containsExactly("local");
    }

    @Test
    void aRuleGuardsItselfAndTheCreationOfApprovers() throws IOException {
        done(node.post(BREAK_GLASS, PROVIDER_SET, directory()));
        done(node.post(BREAK_GLASS, ROLE_GRANT, "{'provider':'corp','group':'cn=a,dc=example','roles':['approver']}"));
        require("stop", 2);
        refused(node.post(olga(), APPROVAL_RULE_SET, rule("stop", 0)), 202, "2 more");
        done(node.approve(anne()));
        done(node.approve(bob()));
        assertThat(node.settings.current().settings().approvals()).isEqualTo(ApprovalRules.STANDARD);

        refused(node.post(olga(), ROLE_GRANT, roles("name", "puppet", "approver")), 202, "1 more");
        refused(node.post(olga(), PROVIDER_SET, directory()), 202, "1 more");
        done(node.post(olga(), ROLE_GRANT, roles("name", "vera", "viewer")));
    }

    @Test
    void aRuleGuardsTheCreationOfASecondIdentityAtANewProvider() throws IOException {
        require("override", 1);

        refused(node.post(anne(), PROVIDER_SET, directory()), 202, "1 more");
    }

    @Test
    void noOfficerCreatesAnApproverAloneUnderTheStandardRules() throws IOException {
        String bob = "{'provider':'certificate','name':'bob'}";

        refused(node.post(olga(), PROVIDER_SET, directory()), 202, "1 more");
        refused(node.post(olga(), ROLE_GRANT, roles("name", "puppet", "approver")), 202, "1 more");
        refused(node.post(anne(), ROLE_GRANT, roles("name", "puppet", "security-officer")), 202, "1 more");
        refused(node.post(olga(), AdminOperation.OPERATOR_RESET_SECOND_FACTOR, bob), 202, "1 more");
        refused(node.post(olga(), SIGN_IN_POLICY_SET, "{'secondFactorRoles':['auditor']}"), 202, "1 more");
        done(node.post(olga(), SIGN_IN_POLICY_SET, "{'idleMinutes':20}"));
    }

    @Test
    void onlyTheRequesterSeesANewBreakGlassPasswordAndOnlyAfterAnApproval() {
        refused(node.post(olga(), AdminOperation.BREAK_GLASS_ROTATE, "{}"), 202, "1 more");
        done(node.approve(anne()));
        assertThat(node.signIn.check("local").orElseThrow().works()).isFalse();

        String password = node.post(olga(), AdminOperation.BREAK_GLASS_ROTATE, "{}")
                .answer()
                .orElseThrow()
                .path("password")
                .asText();

        assertThat(password).hasSize(39);
        assertThat(node.signIn.check("local").orElseThrow().works()).isTrue();
        assertThat(node.get(anne(), APPROVAL_LIST) + " " + node.trail.entries)
                .contains("break-glass.rotate")
                .doesNotContain(password);
        done(node.post(BREAK_GLASS, AdminOperation.BREAK_GLASS_ROTATE, "{}"));
        done(node.post(olga(), AdminOperation.BREAK_GLASS_DISABLE, "{}"));
        assertThat(node.signIn.check("local").orElseThrow().words()).contains("disabled");
    }

    @Test
    void aRuleGuardsTheRolesThatCouldRequestItsChange() {
        require("cluster", 2);

        refused(node.post(anne(), ROLE_GRANT, roles("name", "puppet", "cluster-admin")), 202, "2 more");
        refused(node.post(anne(), ROLE_GRANT, roles("name", "puppet", "crypto-officer")), 202, "1 more");
        done(node.post(anne(), ROLE_GRANT, roles("name", "carl", "operator")));
    }

    @Test
    void aChangeThatWasAdmittedBeforeARuleDoesNotRemoveIt() {
        Caller olga = olga();
        store.beforeCommit = () -> require("stop", 1);

        refused(node.post(olga, APPROVAL_RULE_SET, rule("stop", 0)), 409, "came first");
        assertThat(node.settings.current().settings().approvals())
                .isEqualTo(ApprovalRules.STANDARD.with(Effect.STOP, 1));
    }

    @Test
    void aChangeThatWasAdmittedBeforeItsCallerLostTheRoleIsRefused() {
        Caller olga = olga();
        store.beforeCommit =
                () -> done(node.post(anne(), ROLE_REVOKE, roles("group", "ou=officers", "security-officer")));

        refused(node.post(olga, ROLE_GRANT, roles("name", "vera", "viewer")), 403, "");
        assertThat(node.holder("vera").operator().roles()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ROLE_REVOKE", "OPERATOR_END_SESSIONS", "OPERATOR_RESET_SECOND_FACTOR"})
    void takingAccessFromAnApproverEndsTheRequestsThatTheyHaveApproved(AdminOperation taking) {
        done(node.post(BREAK_GLASS, ROLE_GRANT, roles("name", "carl", "approver")));
        require("operators", 2);
        refused(node.post(olga(), ROLE_GRANT, roles("name", "vera", "viewer")), 202, "");
        done(node.approve(node.holder("carl", "officers")));

        done(node.post(
                BREAK_GLASS,
                taking,
                taking == ROLE_REVOKE
                        ? roles("name", "carl", "approver")
                        : "{'provider':'certificate','name':'carl'}"));

        assertThat(node.get(olga(), AdminOperation.APPROVAL_LIST).findValuesAsText("state"))
                .containsExactly("denied");
    }

    @Test
    void theVoteOfAnApproverEndsWithTheirRoleInAnyTokenOfTheRequest() {
        done(node.post(BREAK_GLASS, ROLE_GRANT, roles("name", "carl", "approver")));
        require("operators", 2);
        refused(node.post(olga(), ROLE_GRANT, roles("name", "vera", "viewer")), 202, "");
        done(node.approve(node.holder("carl", "officers")));
        ChangeRequest clusterWide = node.approvals.list().getFirst().request();
        Assignee carl = new Assignee("certificate", Assignee.Kind.OPERATOR, "carl");
        OperatorSettings settings = node.settings.current().settings();
        OperatorSettings before =
                settings.withRoles(carl, Roles.of(Set.of(Role.APPROVER), SlotSet.of(List.of(0, 1, 2))));
        OperatorSettings after = settings.withRoles(carl, Roles.of(Set.of(Role.APPROVER), SlotSet.of(List.of(1, 2))));

        assertThat(SeparationOfDuties.losesAnApprover(about(clusterWide, 0, 1), before, after))
                .isTrue();
        assertThat(SeparationOfDuties.losesAnApprover(about(clusterWide, 1, 2), before, after))
                .isFalse();
        assertThat(SeparationOfDuties.losesAnApprover(clusterWide, before, after))
                .isFalse();
    }

    private static ChangeRequest about(ChangeRequest request, Integer... slots) {
        return new ChangeRequest(
                request.requester(),
                request.operation(),
                new ChangeText("", "", "", SlotSet.of(List.of(slots))).joined(),
                request.subject(),
                request.needed(),
                request.askedMillis(),
                request.approvals(),
                request.progress());
    }

    @Test
    void teamsLeaveHalfOfTheRoomToTheOfficersOfTheWholeCluster() {
        OperatorSettings settings = node.settings.current().settings();
        Operator team = new Operator(
                new OperatorId("certificate", "tina"),
                Roles.of(Set.of(Role.SECURITY_OFFICER), SlotSet.of(new SlotId(0))),
                Operator.SecondFactorUse.NOT_REQUIRED,
                Membership.UNKNOWN);
        for (int i = settings.roles().size(); i < OperatorSettings.MAX_ASSIGNMENTS / 2; i++) {
            settings = settings.withRoles(settings.group("certificate", "ou=" + i), Set.of(Role.VIEWER));
        }
        OperatorSettings oneMore = settings.withRoles(settings.group("certificate", "ou=last"), Set.of(Role.VIEWER));

        assertThat(SettingsRoutes.hasRoom(node.settings.current().settings(), settings, team))
                .isTrue();
        assertThat(SettingsRoutes.hasRoom(settings, oneMore, team)).isFalse();
        assertThat(SettingsRoutes.hasRoom(settings, oneMore, olga().operator())).isTrue();
    }

    @Test
    void aRequestIsNotExecutedUnderARuleThatHasBecomeStricter() {
        require("operators", 1);
        refused(node.post(olga(), ROLE_GRANT, roles("name", "vera", "viewer")), 202, "");
        done(node.post(BREAK_GLASS, APPROVAL_RULE_SET, rule("operators", 2)));
        assertThat(node.approve(anne()).toString()).contains("now needs more or other approvals");
        assertThat(node.holder("vera").operator().roles()).isEmpty();
    }

    @Test
    void namesTheEffectsAndListsWhatEachNeeds() {
        refused(node.post(olga(), APPROVAL_RULE_SET, rule("deletion", 1)), 404, "destruction");
        require("destruction", 2);

        assertThat(node.get(olga(), APPROVAL_RULE_LIST).path("rules"))
                .filteredOn(rule -> rule.path("needed").asInt() > 0)
                .extracting(
                        rule -> rule.path("effect").asText() + " " + rule.path("approvers") + " " + rule.path("needed"))
                .containsExactly("destruction 2 2", "access 0 2", "override 1 2", "operators 0 2");
    }

    @Test
    void refusesChangesThatLockEveryoneOut() {
        refused(
                node.post(olga(), ROLE_REVOKE, roles("group", "ou=approvers", "approver")),
                409,
                "Too few security officers");
        done(node.post(olga(), ROLE_REVOKE, roles("group", "ou=approvers", "security-officer")));
        refused(
                node.post(olga(), ROLE_REVOKE, roles("group", "ou=officers", "security-officer")),
                409,
                "No security officer");
    }

    @Test
    void validatesSettingsLikeTheConfigurationFile() throws IOException {
        refused(
                node.post(olga(), SIGN_IN_POLICY_SET, "{'idleMinutes':1}"),
                400,
                "idle-minutes: expected a whole number from 2 to 720");
        Map.of(
                        "maxDepth",
                        17,
                        "peopleBase",
                        "${HOME}",
                        "accountDn",
                        "no dn",
                        "issuer",
                        "https://a.example",
                        "provider",
                        "local",
                        "authorities",
                        directory.resolve("ca.pem").toString(),
                        "secret",
                        "",
                        "servers",
                        "host")
                .forEach((field, value) -> {
                    Map<String, Object> request =
                            org.junit.jupiter.api.Assertions.assertDoesNotThrow(() -> directory());
                    request.put(field, value);
                    refused(node.post(olga(), PROVIDER_SET, request), 400, "");
                });
        assertThat(node.settings.current().settings().providers()).isEmpty();
    }

    @Test
    void storesAtMostSixteenProviders() throws IOException {
        Map<String, Object> request = directory();
        for (int i = 0; i < OperatorSettings.MAX_PROVIDERS; i++) {
            request.put("provider", "p" + i);
            done(node.post(BREAK_GLASS, PROVIDER_SET, request));
        }
        refused(node.post(olga(), PROVIDER_SET, directory()), 507, "16 providers");
    }

    @Test
    void sendsAStoredSecretOnlyToWhereItWentBefore() throws IOException {
        done(node.post(BREAK_GLASS, PROVIDER_SET, directory()));
        done(node.post(
                BREAK_GLASS,
                PROVIDER_SET,
                Map.of(
                        "provider",
                        "sso",
                        "kind",
                        "oidc",
                        "issuer",
                        "https://a.invalid",
                        "clientId",
                        "hsm",
                        "redirect",
                        "https://hsm.invalid/sign-in/oidc/sso/return",
                        "secret",
                        SECRET)));
        String otherCa =
                Files.readString(TestAuthority.create(directory, "other").certificate());
        for (AdminOperation operation : List.of(PROVIDER_SET, PROVIDER_TEST_SETTINGS)) {
            for (Map<String, String> change : List.of(
                    Map.of("provider", "corp", "servers", "127.0.0.1:2"),
                    Map.of("provider", "corp", "authorities", otherCa),
                    Map.of("provider", "corp", "accountDn", "cn=other"),
                    Map.of("provider", "sso", "issuer", "https://b.invalid"))) {
                refused(node.post(olga(), operation, change), 400, "enter it again");
            }
        }
        done(node.post(BREAK_GLASS, PROVIDER_SET, "{'provider':'corp','maxDepth':2}"));
    }

    @Test
    void neverShowsASecret() throws IOException {
        require("operators", 1);
        refused(node.post(olga(), PROVIDER_SET, directory()), 202, "");
        done(node.approve(anne()));
        done(node.post(olga(), PROVIDER_SET, directory()));
        String shown = node.get(olga(), PROVIDER_LIST) + " " + node.get(olga(), APPROVAL_LIST) + node.trail.entries
                + Files.readString(directory.resolve("data/operator-settings"), StandardCharsets.ISO_8859_1);
        assertThat(shown)
                .contains("[::1]:1", "Add the sign-in provider corp", "sha256:")
                .doesNotContain(SECRET);
    }

    @Test
    void importsTheFileOnceAndKeepsTheSettingsWithoutAMajority() throws Exception {
        done(node.post(anne(), ROLE_REVOKE, roles("group", "ou=officers", "security-officer")));
        files.with("approvals.stop", "1");
        for (boolean hasMajority : List.of(true, false)) {
            store.hasMajority = hasMajority;
            restart();
            assertThat(olga().operator().roles()).isEmpty();
            assertThat(anne().operator().roles()).contains(Role.APPROVER);
            assertThat(node.settings.current().settings().approvals()).isEqualTo(ApprovalRules.STANDARD);
        }
        refused(node.post(anne(), ROLE_GRANT, roles("name", "vera", "viewer")), 503, "no majority");
    }

    @Test
    void aNodeThatLagsMakesNoChangeUnderOlderSettings() {
        store.lagging = node.settings.current().settings();
        store.change(now -> now.withRoles(now.group("certificate", "ou=officers"), Set.of(Role.VIEWER))
                .with(now.approvals().with(Effect.OPERATORS, 1))
                .next());
        Caller olga = olga();
        assertThat(olga.operator().roles()).containsOnly(Role.SECURITY_OFFICER);
        String subject = "{'provider':'certificate','name':'vera'}";
        refused(node.post(olga, AdminOperation.OPERATOR_UNLOCK, subject), 403, "security-officer");
        refused(node.post(anne(), AdminOperation.OPERATOR_UNLOCK, subject), 202, "");
    }
}
