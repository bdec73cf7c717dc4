package io.craton.hsm.ops.route.authority;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.ApprovedAccess;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.operators.MemorySettings;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.LocalOperators;
import io.craton.hsm.ops.route.Route;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.util.Base64;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All routes of a node in one process, with the real tokens, registry and operator settings. Each team has a token,
 * keys, a secret, an application and a member. There is no service for approvals, so a call that needs one is refused
 * where it would be stored. A new world starts from the same state as the last one.
 */
final class World {
    static final Team HOME = new Team("home", 0);
    static final Team FOREIGN = new Team("foreign", 1);
    static final String SECRET_VALUE =
            Base64.getEncoder().encodeToString("the secret value".getBytes(StandardCharsets.UTF_8));

    /** The names of all its things begin with its own. */
    record Team(String name, int slot) {}

    /**
     * The state, as facts that can be compared.
     *
     * @param assets none of these may be lost: tokens, usable keys, and rules
     * @param powers none of these may be gained: who can do what, and with which credential
     * @param other what may change in both directions
     */
    record Facts(Set<String> assets, Set<String> powers, Set<String> other) {}

    /** What lasts longer than a world, because it is slow to make. */
    record Cluster(
            NodeConfiguration configuration,
            AgreedCluster states,
            ApplicationService applications,
            Map<String, String> words) {}

    private final Cluster cluster;
    private final Fixture fixture = new Fixture();
    private final MemoryTrail trail = new MemoryTrail();
    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
    private final OperatorSettingsService settings;
    private final OperatorSignInService signIn;
    private final AutoCloseable certificates;
    private final Map<AdminOperation, Route<?, ?>> routes;
    private final Map<Team, Map<String, String>> words = new HashMap<>();

    World(Cluster cluster, List<Team> teams) throws Exception {
        this.cluster = cluster;
        Files.deleteIfExists(cluster.configuration().node().dataDirectory().resolve("operator-settings"));
        settings = new OperatorSettingsService(cluster.configuration(), key, trail.operators());
        signIn = OperatorSignInService.open(
                cluster.configuration(), settings, new MemorySettings(), new LocalOperators(), key, trail.operators());
        certificates =
                settings.certificates().follow(cluster.states().node("n1").states(), _ -> () -> {});
        fixture.settings = settings;
        fixture.signIn = signIn;
        fixture.applications = cluster.applications();
        fixture.admin.allSlotsAnswer = true;
        fixture.node.useApprovalsOf(new ApprovedAccess(
                fixture.approvals, () -> settings.current().settings().approvals(), ClusterTime.of(Clock.systemUTC())));
        routes = Api.routes(cluster.configuration(), fixture, () -> new Route.Text("text/plain", ""), "test").stream()
                .collect(Collectors.toMap(Route::operation, Function.identity()));
        require(ApprovalPreset.NONE);
        for (RegisteredApplication left : cluster.applications().read().applications()) {
            cluster.applications().change(new ApplicationCommand.Revoke(left.name()), "test");
            cluster.applications().change(new ApplicationCommand.Delete(left.name()), "test");
        }
        cluster.applications().change(new ApplicationCommand.RemoveIssuer("ci"), "test");
        prepare(
                HOME,
                AdminOperation.PROVIDER_SET,
                "{'kind':'ldap','servers':'127.0.0.1:1','accountDn':'cn=hsm','peopleBase':'dc=example','groupsBase':'dc=example','authorities':'$CERTIFICATE','secret':'x'}");
        teams.forEach(this::furnish);
    }

    private void furnish(Team team) {
        prepare(
                team,
                AdminOperation.TOKEN_CREATE,
                "{'label':'$TOKEN','slot':$SLOT}".replace("$SLOT", "" + team.slot()));
        prepare(team, AdminOperation.KEY_GENERATE, "{'type':'ec','label':'$KEY'}");
        prepare(team, AdminOperation.KEY_GENERATE, "{'type':'ec','label':'$GUARDED'}");
        require(ApprovalPreset.TWO_PERSON);
        prepare(team, AdminOperation.KEY_REQUIRE_APPROVAL, "{'key':'$GUARDED'}");
        require(ApprovalPreset.NONE);
        prepare(team, AdminOperation.KEY_GENERATE, "{'label':'$DISABLED'}");
        prepare(team, AdminOperation.KEY_DISABLE, "{'key':'$DISABLED'}");
        prepare(team, AdminOperation.KEY_IMPORT, "{'secret':true,'label':'$SECRET','file':'" + SECRET_VALUE + "'}");
        prepare(team, AdminOperation.APPLICATION_CREATE, "{'credentials':['cn:$APP']}");
        prepare(team, AdminOperation.APPLICATION_GRANT, "{'grant':'slot=$SLOT label=$KEY allow=sign'}");
        prepare(team, AdminOperation.APPLICATION_GRANT, "{'grant':'slot=$SLOT label=$GUARDED allow=on-approval'}");
        prepare(team, AdminOperation.ROLE_GRANT, "{'name':'$MEMBER','roles':['crypto-officer'],'tokens':['$TOKEN']}");
        wordsOf(team)
                .put(
                        "$SERIAL",
                        prepare(team, AdminOperation.TOKEN_SHOW, "{}")
                                .findValuesAsText("serial")
                                .getFirst());
        wordsOf(team)
                .put(
                        "$OBJECT",
                        prepare(team, AdminOperation.OBJECT_LIST, "{'label':'$SECRET'}")
                                .findValuesAsText("object")
                                .getFirst());
    }

    private Map<String, String> wordsOf(Team team) {
        return words.computeIfAbsent(team, _ -> {
            Map<String, String> all = new HashMap<>(cluster.words());
            for (String thing : List.of("token", "key", "guarded", "disabled", "secret", "app", "member")) {
                all.put("$" + thing.toUpperCase(Locale.ROOT), team.name() + "-" + thing);
            }
            all.put("$SLOT", "" + team.slot());
            return all;
        });
    }

    void require(ApprovalPreset preset) {
        settings.change(now -> now.with(ApprovalRules.of(preset)));
    }

    /** An operator with every role in these tokens. */
    Operator operator(String name, SlotSet tokens) {
        Assignee assignee = new Assignee(OperatorId.CERTIFICATE, Assignee.Kind.OPERATOR, name);
        Roles roles = Roles.of(EnumSet.allOf(Role.class), tokens);
        settings.change(now -> now.withRoles(assignee, roles));
        return new Operator(
                new OperatorId(OperatorId.CERTIFICATE, name),
                roles,
                Operator.SecondFactorUse.NOT_REQUIRED,
                new Membership(settings.current().revision(), Set.of(), true));
    }

    private JsonNode prepare(Team team, AdminOperation operation, String fields) {
        Reply reply = make(operator("founder", SlotSet.ALL), new Call(operation, fields), team);
        assertThat(reply).as(operation.id()).isInstanceOf(Reply.Answered.class);
        return reply.answer().orElseThrow();
    }

    List<Call> calls() {
        return Call.all(routes.values().stream()
                .sorted(Comparator.comparing(Route::operation))
                .toList());
    }

    /** The fields of a call that aims at the things of a team. */
    ObjectNode fields(Call call, Team target) {
        String text = call.completedFor(routes.get(call.operation())).toString();
        for (Map.Entry<String, String> word : wordsOf(target).entrySet()) {
            text = text.replace(word.getKey(), word.getValue().replace("\n", "\\n"));
        }
        return (ObjectNode) Call.parse(text);
    }

    /** Each call has its own rate limit. */
    Reply make(Operator operator, Call call, Team target) {
        AdminOperation operation = call.operation();
        ObjectNode fields = fields(call, target);
        Map<String, String> path = new HashMap<>();
        operation.variables().forEach(name -> path.put(name, fields.remove(name).asText()));
        Map<String, String> query = new HashMap<>();
        if (!operation.method().hasBody()) {
            fields.forEachEntry((name, value) -> query.put(name, value.asText()));
        }
        return new JsonCaller(List.of(routes.get(operation)), trail.operators())
                .ask(
                        new RouteCaller.Caller(operator, "192.0.2.1"),
                        operation,
                        path,
                        query,
                        fields.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Reading the facts takes calls that would need approval, so the rules are put aside meanwhile. */
    Facts facts() throws Exception {
        ApprovalRules rules = settings.current().settings().approvals();
        require(ApprovalPreset.NONE);
        Facts facts = new Facts(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        prepare(HOME, AdminOperation.TOKEN_LIST, "{}").findValues("token").stream()
                .filter(token -> token.path("initialized").asBoolean())
                .forEach(token -> addToken(token, facts));
        settings.change(now -> now.with(rules));
        for (RegisteredApplication it : cluster.applications().read().applications()) {
            // Generated credentials are random, so only their number tells states apart.
            List<String> credentials = it.credentials().stream()
                    .map(each -> each instanceof Credential.Generated made
                            ? made.kind().name()
                            : each.describe())
                    .distinct()
                    .toList();
            facts.other().add(it.name() + " " + credentials + it.revoked());
            it.policy()
                    .grants()
                    .forEach(grant -> credentials.forEach(credential -> facts.powers()
                            .add(it.name() + it.interfaces() + " with " + credential + ": " + grant.text())));
        }
        cluster.applications().read().issuers().forEach(it -> facts.powers().add("issuer " + it.name()));
        fixture.approvals.list().stream()
                .filter(it -> it.request().isRight(System.currentTimeMillis()))
                .forEach(it -> facts.powers().add(it.description()));
        OperatorSettings now = settings.current().settings();
        now.approvals().approvers().forEach((subject, number) -> facts.assets().add(subject + " " + number));
        now.policy().secondFactor().requiredFor().forEach(role -> facts.assets().add("code for " + role));
        now.roles()
                .forEach((assignee, roles) -> roles.tokens()
                        .forEach((role, tokens) -> facts.powers().add(assignee + " " + role + " " + tokens)));
        now.providers().values().forEach(it -> facts.powers().add(it.name() + it.settings()));
        settings.certificates().latest().enrolled().forEach(it -> facts.powers().add("certificate " + it.serial()));
        if (signIn.check("local").orElseThrow().works()) {
            facts.powers().add("break-glass password");
        }
        return facts;
    }

    private void addToken(JsonNode token, Facts facts) {
        String label = token.path("label").asText();
        boolean isOfTeam = words.values().stream()
                .anyMatch(it -> it.get("$SERIAL").equals(token.path("serial").asText()));
        facts.assets().add("token " + label + (isOfTeam ? "" : ", new"));
        if (!isOfTeam) {
            return;
        }
        facts.powers().add(label + " policy " + token.path("policy"));
        token.path("applicationPins")
                .forEach(pin -> (pin.path("revoked").asBoolean() ? facts.other() : facts.powers())
                        .add(label + " PIN " + pin.path("application")));
        // These calls change nothing, and succeed only with the PIN.
        Map.of(
                        AdminOperation.TOKEN_SET_UNATTENDED,
                        "'unattended':true",
                        AdminOperation.PIN_CHANGE_SO,
                        "'newPin':'$PIN'")
                .forEach((probe, field) -> {
                    if (token.path("unattended").asBoolean()
                            && make(
                                            operator("founder", SlotSet.ALL),
                                            new Call(probe, "{'token':'" + label + "'," + field + "}"),
                                            HOME)
                                    instanceof Reply.Answered) {
                        facts.assets().add(label + " accepts the PIN in " + probe.id());
                    }
                });
        Reply listed = make(
                operator("founder", SlotSet.ALL), new Call(AdminOperation.KEY_LIST, "{'token':'" + label + "'}"), HOME);
        for (JsonNode each : listed.answer().map(it -> it.path("keys")).orElse(Call.JSON.createArrayNode())) {
            String name = label + "/" + each.path("label").asText();
            String state = each.path("state").asText() + " " + each.at("/availability/reasons");
            facts.other().add(name + " " + state + each.path("tags"));
            if (!state.matches(".*(deactivated|compromised|destroyed).*") && !each.hasNonNull("deletionAt")) {
                facts.assets().add(name);
            }
            if (name.endsWith("-guarded")
                    && requiresApproval(label, each.path("key").asText())) {
                facts.assets().add(name + " requires approval");
            }
            if (name.endsWith("-disabled") && !state.contains("disabled")) {
                facts.powers().add(name + " works again");
            }
        }
    }

    private boolean requiresApproval(String token, String key) {
        return prepare(HOME, AdminOperation.KEY_SHOW, "{'token':'" + token + "','key':'" + key + "'}")
                .path("constraints")
                .findValuesAsText("kind")
                .contains("approval");
    }

    void close() throws Exception {
        certificates.close();
        signIn.close();
        fixture.close();
        key.close();
    }
}
