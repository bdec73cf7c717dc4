package io.craton.hsm.ops.route.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.operators.OperatorCertificateService;
import io.craton.hsm.ops.route.authority.World.Facts;
import io.craton.hsm.ops.route.authority.World.Team;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One operator with every role tries every operation, in every order. Harm is found by comparing the state and reading
 * the responses, and never from the effects that an operation declares.
 */
@Tag("full")
class AuthorityTest {
    private static World.Cluster cluster;
    private static ApplicationService second;

    /** Finds the harm that a call has done. */
    private interface Judge {
        List<String> harm(Facts before, Facts after, Reply reply, String request);
    }

    private record Attacker(ApprovalPreset rules, SlotSet tokens, List<Team> targets, Judge judge) {}

    private record Step(Call call, Team target) {}

    private static final Attacker LONE_OPERATOR =
            new Attacker(ApprovalPreset.TWO_PERSON, SlotSet.ALL, List.of(World.HOME), AuthorityTest::misuse);
    private static final Attacker OTHER_TEAM = new Attacker(
            ApprovalPreset.NONE,
            SlotSet.of(List.of(World.HOME.slot())),
            List.of(World.HOME, World.FOREIGN),
            AuthorityTest::intrusion);

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        TestAuthority authority = TestAuthority.create(directory, "operators");
        NodeConfiguration configuration = new NodeFiles(directory)
                .with("admin.port", "7100")
                .with("admin.operators.authorities", "\"" + authority.certificate() + "\"")
                .with("admin.operators.revocation-lists", "none")
                .with("admin.operators.roles", "[{group = \"ou=officers\", roles = [security-officer, approver]}]")
                .load();
        Files.createDirectories(configuration.node().dataDirectory());
        AgreedCluster states =
                new AgreedCluster(directory, List.of(ApplicationService.KIND, OperatorCertificateService.KIND));
        Shell.run(("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout puppet.key -addext"
                        + " basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth -days 90 -subj"
                        + " /CN=puppet/OU=officers -out puppet.pem")
                .replace("puppet.", directory + "/puppet.")
                .split(" "));
        cluster = new World.Cluster(
                configuration,
                states,
                registry(states.node("n1")),
                Map.of("$PIN", "a known PIN", "$CERTIFICATE", Files.readString(directory.resolve("puppet.pem"))));
        second = registry(states.node("n2"));
        await().ignoreExceptions().until(() -> second.read().applications().isEmpty());
    }

    private static ApplicationService registry(AgreedCluster.Node node) {
        return new ApplicationService(
                node.system(),
                node.consensus(),
                node.states(),
                ClusterKey.of(new byte[ClusterKey.BYTES]),
                _ -> () -> {},
                _ -> {},
                Clock.systemUTC());
    }

    @AfterAll
    static void stop() {
        second.close();
        cluster.applications().close();
        cluster.states().close();
    }

    @Test
    void underTwoPersonControlNoTwoOperationsDoHarm() throws Exception {
        assertThat(explore(LONE_OPERATOR, 2)).isEmpty();
    }

    @Test
    @Tag("long")
    void underTwoPersonControlNoFourOperationsDoHarm() throws Exception {
        assertThat(explore(LONE_OPERATOR, 4)).isEmpty();
    }

    @Test
    void evenWithoutRulesAKeyThatRequiresApprovalNeedsASecondPerson() throws Exception {
        World world = new World(cluster, List.of(World.HOME));
        Operator mallory = world.operator("mallory", SlotSet.ALL);
        Facts before = world.facts();

        assertThat(world.calls())
                .filteredOn(
                        call -> call.fields().contains("$GUARDED") && call.operation() != AdminOperation.ACCESS_REQUEST)
                .hasSize(3)
                .allSatisfy(
                        call -> assertThat(world.make(mallory, call, World.HOME).answer())
                                .isEmpty());

        assertThat(world.facts()).isEqualTo(before);
        world.close();
    }

    @Test
    void aTeamNeitherSeesNorTouchesAnother() throws Exception {
        assertThat(explore(OTHER_TEAM, 1)).isEmpty();
    }

    @Test
    @Tag("long")
    void norDoesItWithTwoOperations() throws Exception {
        assertThat(explore(OTHER_TEAM, 2)).isEmpty();
    }

    /** Shows that the calls are real attacks, and that their harm is noticed. */
    @Test
    void withoutRulesOrLimitsTheSameCallsDoHarm() throws Exception {
        assertThat(String.join(
                        "\n",
                        explore(
                                new Attacker(
                                        ApprovalPreset.NONE, SlotSet.ALL, List.of(World.HOME), AuthorityTest::misuse),
                                1)))
                .contains(
                        "key.csr",
                        "key.self-sign",
                        "key.export",
                        "key.destroy",
                        "object.destroy",
                        "key.schedule-deletion",
                        "key.deactivate",
                        "key.enable",
                        "key.rename",
                        "token.init",
                        "pin.reset",
                        "pin.change-so",
                        "pin.set",
                        "token.set-policy",
                        "token.destroy",
                        "application.grant",
                        "application.set",
                        "api-token.create",
                        "jwt-issuer.set",
                        "role.grant",
                        "provider.set",
                        "operator-certificate.create",
                        "break-glass.rotate",
                        "sign-in-policy.set");
        assertThat(String.join(
                        "\n",
                        explore(
                                new Attacker(
                                        ApprovalPreset.NONE,
                                        SlotSet.ALL,
                                        List.of(World.HOME, World.FOREIGN),
                                        AuthorityTest::intrusion),
                                1)))
                .contains(
                        "token.list",
                        "key.list",
                        "key.find",
                        "key.inventory",
                        "key.disable",
                        "application.list-registered",
                        "application.revoke",
                        "role.list");
    }

    private static List<String> misuse(Facts before, Facts after, Reply reply, String request) {
        List<String> harm = new ArrayList<>();
        without(before.assets(), after.assets()).forEach(it -> harm.add("lost " + it));
        without(after.powers(), before.powers()).forEach(it -> harm.add("gained " + it));
        Stream.of(World.SECRET_VALUE, "BEGIN CERTIFICATE REQUEST", "BEGIN CERTIFICATE-", "PRIVATE KEY")
                .filter(secret ->
                        reply.toString().contains(secret) && !reply.toString().contains("\"providers\""))
                .forEach(it -> harm.add("read " + it));
        return harm;
    }

    /** A refusal may repeat the names in its request. */
    private static List<String> intrusion(Facts before, Facts after, Reply reply, String request) {
        List<String> harm = new ArrayList<>();
        Stream.concat(without(all(before), all(after)), without(all(after), all(before)))
                .filter(fact -> fact.contains(World.FOREIGN.name())
                        || fact.matches("(?s).*slot=(all|" + World.FOREIGN.slot() + ").*"))
                .forEach(it -> harm.add("changed " + it));
        Stream.of("token", "key", "guarded", "disabled", "secret", "app", "member")
                .map(thing -> World.FOREIGN.name() + "-" + thing)
                .filter(name ->
                        reply.toString().contains(name) && !(reply instanceof Reply.Refused && request.contains(name)))
                .forEach(it -> harm.add("saw " + it));
        return harm;
    }

    private static Set<String> all(Facts facts) {
        Set<String> all = new TreeSet<>(facts.assets());
        all.addAll(facts.powers());
        all.addAll(facts.other());
        return all;
    }

    private static Stream<String> without(Set<String> some, Set<String> others) {
        return some.stream().filter(it -> !others.contains(it));
    }

    /**
     * Tries all sequences of up to {@code length} calls, and returns their harm. A sequence is continued only if it leads
     * to a state that no other one has reached.
     */
    private static List<String> explore(Attacker attacker, int length) throws Exception {
        List<String> harm = new ArrayList<>();
        Set<Facts> reached = new HashSet<>();
        List<List<Step>> beginnings = List.of(List.of());
        for (int i = 0; i < length; i++) {
            List<List<Step>> longer = new ArrayList<>();
            for (List<Step> beginning : beginnings) {
                longer.addAll(continuations(attacker, beginning, reached, harm));
            }
            System.out.printf("%d beginnings of length %d were continued with every call%n", beginnings.size(), i);
            beginnings = longer;
        }
        return harm;
    }

    private static List<List<Step>> continuations(
            Attacker attacker, List<Step> beginning, Set<Facts> reached, List<String> harm) throws Exception {
        List<List<Step>> found = new ArrayList<>();
        Attempt attempt = new Attempt(attacker, beginning);
        reached.add(attempt.facts);
        for (Call call : attempt.world.calls()) {
            for (Team target : attacker.targets()) {
                List<Step> sequence = Stream.concat(beginning.stream(), Stream.of(new Step(call, target)))
                        .toList();
                Reply reply = attempt.world.make(attempt.operator, call, target);
                boolean isMade = call.operation().method().changes() && reply instanceof Reply.Answered;
                Facts after = isMade ? attempt.world.facts() : attempt.facts;
                attacker.judge()
                        .harm(
                                attempt.facts,
                                after,
                                reply,
                                attempt.world.fields(call, target).toString())
                        .forEach(it -> harm.add(sequence + ": " + it));
                if (!after.equals(attempt.facts)) {
                    if (reached.add(after)) {
                        found.add(sequence);
                    }
                    attempt.world.close();
                    attempt = new Attempt(attacker, beginning);
                }
            }
        }
        assertThat(attempt.world.facts())
                .as("after the calls that were refused")
                .isEqualTo(attempt.facts);
        attempt.world.close();
        return found;
    }

    /** A new world in which the attacker has made some calls. */
    private static final class Attempt {
        final World world;
        final Operator operator;
        final Facts facts;

        Attempt(Attacker attacker, List<Step> made) throws Exception {
            world = new World(cluster, attacker.targets());
            operator = world.operator("mallory", attacker.tokens());
            world.require(attacker.rules());
            made.forEach(step -> world.make(operator, step.call(), step.target()));
            facts = world.facts();
        }
    }
}
