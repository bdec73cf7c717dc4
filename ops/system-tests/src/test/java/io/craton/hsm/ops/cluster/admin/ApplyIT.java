package io.craton.hsm.ops.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AdminProgram.Ended;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code craton-admin apply}, starting from the file of its guide. It needs the cluster alone for rules and the schedule. */
@Tag("faults")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplyIT {
    private final TestCluster cluster = TestCluster.shared();
    private Path directory;
    private AdminProgram admin;
    private String example;
    private String login;
    private Ended dryRun;
    private Ended unconfirmed;
    private Ended withoutPin;
    private String tokensBefore;

    @BeforeAll
    void applyTheExample(@TempDir Path directory) throws IOException {
        this.directory = directory;
        admin = AdminProgram.demo(cluster, directory);
        example = DocumentedPage.blocks("docs/operate/apply.md", "yaml");
        login = " --token shop --pin-file " + Files.writeString(directory.resolve("shop.user.pin"), "a user PIN");
        dryRun = apply(example, "--dry-run");
        withoutPin = apply(example, "--yes");
        Files.writeString(directory.resolve("shop.so.pin"), "an SO PIN");
        unconfirmed = apply(example, "");
        tokensBefore = admin.done("token list");
        converge(example);
    }

    @AfterAll
    void removeEverything() throws IOException {
        converge("backups: {every: 0, keep-days: 0}");
        for (String name : admin.json("application list").findValuesAsText("name")) {
            if (name.startsWith("store")) {
                admin.doneWhenAvailable("application revoke --yes " + name);
                admin.doneWhenAvailable("application delete --yes " + name);
            }
        }
        admin.doneApproved(cluster, "token delete --yes --token shop");
    }

    private Ended apply(String text, String options) throws IOException {
        return admin.run("apply " + Files.writeString(directory.resolve("hsm.yaml"), text) + " --pin-directory "
                + directory + " " + options);
    }

    private static String ended(int exitCode, Ended ended) {
        assertThat(ended.exitCode()).as("%s%s", ended.out(), ended.err()).isEqualTo(exitCode);
        return ended.out() + ended.err();
    }

    private String converge(String text) throws IOException {
        String output = ended(ExitCode.OK, apply(text, "--yes"));
        assertThat(ended(ExitCode.OK, apply(text, "--dry-run"))).contains("No changes");
        return output;
    }

    private static String keys(String entries) {
        return "tokens: {shop: {keys: {" + entries + "}}}\n";
    }

    private static String application(String name, String credential, String key, String allow) {
        return "applications: {%s: {interfaces: [pkcs11, native], credentials: ['%s'], grants: [{token: shop, key: %s, allow: [%s]}]}}\n"
                .formatted(name, credential, key, allow);
    }

    /** Its credentials and grants, without the slot. */
    private List<String> access(String name) {
        JsonNode shown = admin.json("application show " + name);
        return Stream.of("credentials", "grants")
                .flatMap(it -> shown.path(it).findValuesAsText("text").stream())
                .map(it -> it.replaceFirst("slot=\\d+ ", ""))
                .toList();
    }

    @Test
    void showsTheDifferenceBeforeItChangesAnything() {
        assertThat(ended(ExitCode.DIFFERENT, dryRun))
                .contains("+ create", "+ generate AES 256", "+ register", "+ grant auditor", "every 0s -> 6h");
        assertThat(ended(ExitCode.USAGE, unconfirmed)).contains("+ generate AES 256", "--yes");
        assertThat(ended(ExitCode.USAGE, withoutPin)).contains("shop.so.pin");
        assertThat(tokensBefore).doesNotContain(" shop ");
    }

    @Test
    void createsWhatTheExampleDescribesAndAcceptsARotation() throws IOException {
        assertThat(access("storefront"))
                .containsExactly("user:www-data", "label=tls allow=sign", "label=orders allow=encrypt,decrypt");
        assertThat(admin.json("backup schedule").path("intervalSeconds").asInt())
                .isEqualTo(6 * 3600);
        assertThat(admin.json("key versions orders" + login)
                        .at("/schedule/every")
                        .asText())
                .isEqualTo("90d");

        admin.done("key rotate orders --yes" + login);

        assertThat(converge(example)).startsWith("No changes");
    }

    @Test
    void exportsAFileWithoutChangesOrSecrets() throws IOException {
        String file = admin.done("apply --export");

        assertThat(file).contains("storefront", "orders", "ou=shop").doesNotContain("a user PIN", "PRIVATE KEY");
        assertThat(ended(ExitCode.OK, apply(file, "--prune --dry-run"))).contains("No changes");
    }

    @Test
    void aViewerPlansButChangesNothing() throws IOException {
        cluster.craton("operator-certificate", "--roles", "viewer", "planner");
        String viewer = AdminProgram.as(cluster, "planner");

        assertThat(ended(ExitCode.OK, apply(example, "--dry-run" + viewer)))
                .contains("owner, origin, tags, rotation", "No changes");
        assertThat(ended(ExitCode.DIFFERENT, apply(keys("planned: {type: aes}"), "--dry-run" + viewer)))
                .contains("+ generate AES 256");
        ended(ExitCode.DENIED, apply(keys("planned: {type: aes}"), "--yes" + viewer));
    }

    @Test
    void aTeamAppliesAndExportsAFileForItsOwnToken() throws IOException {
        admin.doneApproved(
                cluster, "operator grant security-officer,crypto-officer --group ou=shop-leads --token shop");
        cluster.craton("operator-certificate", "--group", "shop-leads", "shop-lead");
        String team = AdminProgram.as(cluster, "shop-lead");
        String wanted = keys("of-team: {type: ec}")
                + "applications: {store-team: {interfaces: [vault], grants: [{token: shop, key: of-team}]}}\n"
                + "roles: [{group: ou=shop-guests, roles: [viewer], tokens: [shop]}]\n";

        ended(ExitCode.OK, apply(wanted, "--yes" + team));

        String file = admin.done("apply --export" + team);
        assertThat(file).contains("of-team", "store-team", "ou=shop-guests").doesNotContain("craton-demo:", "backups:");
        assertThat(ended(ExitCode.OK, apply(file, "--prune --dry-run" + team))).contains("No changes");
        ended(ExitCode.DENIED, apply("roles: [{group: ou=shop-guests, roles: [viewer]}]", "--yes" + team));
    }

    @Test
    void addsAProviderWithItsRolesAndThenARule() throws IOException {
        Files.writeString(directory.resolve("applied.secret"), "a client secret");
        String wanted = """
            providers:
              applied: {kind: oidc, issuer: "https://id.example.com", client-id: hsm,
                redirect: "https://hsm.example.com/sign-in/oidc/applied/return"}
            roles: [{provider: applied, group: staff, roles: [viewer], tokens: [shop]}]
            approvals: {tokens: {shop: {require: {disclosure: 1}}}}
            """;
        Ended run = apply(wanted, "--yes -o json");
        try {
            for (int round = 0; round < 3 && run.exitCode() == ExitCode.APPROVAL_PENDING; round++) {
                ended(ExitCode.OK, admin.approve(cluster, run.out()));
                run = apply(wanted, "--yes -o json");
            }
            ended(ExitCode.OK, run);

            assertThat(converge(wanted)).startsWith("No changes");
            assertThat(admin.done("apply --export --only providers,roles,approvals"))
                    .contains("id.example.com", "staff", "disclosure: 1")
                    .doesNotContain("a client secret");
        } finally {
            admin.runApproved(cluster, "approval require none --token shop");
            admin.runApproved(cluster, "operator provider remove applied --yes");
        }
    }

    @Test
    void givesATokenExactlyThePolicyOfTheFile() throws IOException {
        assertThat(converge("tokens: {shop: {key-policy: compatible, allow: [weak-rsa, sha1-signing]}}"))
                .contains("key-policy \"strict\" -> \"compatible\", allow weak-rsa, allow sha1-signing");
        assertThat(converge("tokens: {shop: {allow: [weak-rsa]}}")).contains("forbid sha1-signing");
        assertThat(admin.done("token show --token shop")).containsPattern("policy +compatible, allows weak-rsa\n");
        assertThat(ended(ExitCode.USAGE, apply("tokens: {shop: {allow: [md5]}}", "--yes")))
                .contains("sha1-signing");

        converge("tokens: {shop: {key-policy: strict, allow: []}}");
    }

    @Test
    void recognisesTheKeysThatItHasGenerated() throws IOException {
        converge(keys(KeySpec.families().stream()
                .filter(it -> !it.type().isStateful())
                .map(it -> "'é/%s': {type: %1$s, usage: [%s], extractable: false}"
                        .formatted(it.name(), it.purposes().getLast().word()))
                .collect(Collectors.joining(", "))));
    }

    @Test
    void adoptsAnImportedKeyOnlyIfTheFileStatesItsOrigin() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
        Path file = Files.write(
                directory.resolve("known.der"),
                generator.generateKeyPair().getPrivate().getEncoded());
        admin.done("key import " + file + " --label known" + login);

        assertThat(ended(ExitCode.FAILED, apply(keys("known: {type: ed25519}"), "--yes")))
                .contains("its origin is \"imported\"");
        assertThat(converge(keys("known: {type: ed25519, origin: imported}"))).contains("No changes");
        assertThat(converge(application("store-typo", "cn:store-typo", "knwon", "sign")))
                .contains("no key matches this grant");
    }

    @Test
    void neverDestroysReplacesOrReactivatesAKey() throws IOException {
        converge(keys("kept: {type: aes}"));
        admin.done("key suspend kept --reason test" + login);
        JsonNode before = admin.json("key show kept" + login).path("key");

        assertThat(converge(keys("kept: {type: aes}"))).contains("is decrypt-only (suspended)");
        converge(keys(""));
        converge("tokens: {}");
        for (String other : List.of("type: aes-128", "type: aes, extractable: true", "type: aes, usage: [wrap]")) {
            assertThat(ended(ExitCode.FAILED, apply(keys("unborn: {type: aes}, kept: {" + other + "}"), "--yes")))
                    .contains("needs a new key");
        }

        assertThat(admin.json("key show kept" + login).path("key")).isEqualTo(before);
        assertThat(admin.done("key list" + login)).doesNotContain("unborn");
    }

    @Test
    void changesTagsLimitsAndSchedulesButNotTheSettingsOfClients() throws IOException {
        converge(keys("tuned: {type: ec, tags: {a: b}, limits: {sign: {total: 9, per-day: 5}}, rotation: {every:"
                + " 48h, stage: true}}"));
        admin.done("key tags tuned --set client=1" + login);

        converge(keys("tuned: {type: ec, tags: {c: d}, limits: {sign: {total: 7}}, rotation: {every: 3d}}"));

        assertThat(admin.json("key show tuned" + login).at("/key/tags")).hasToString("{\"c\":\"d\"}");
        assertThat(admin.json("key limit show tuned" + login).findValuesAsText("max"))
                .containsExactly("7");
        assertThat(admin.json("key versions tuned" + login)
                        .at("/schedule/staged")
                        .asBoolean())
                .isTrue();
        assertThat(converge(keys("tuned: {type: ec, tags: {}, limits: {}, rotation: {every: 0}}")))
                .contains("stop rotating", "remove the total limit");
    }

    @Test
    void removesOtherGrantsButKeepsApiTokensAndUndoesNoRevocation() throws IOException {
        String first = application("store-a", "cn:store-a", "tls", "use");
        converge(first);
        String token =
                admin.json("application credential create store-a").path("id").asText();
        admin.done("application grant store-a --grant \"slot=all keys=all allow=export\"");
        String second = application("store-a", "cn:store-a2", "tls", "sign");

        converge(second);

        assertThat(access("store-a")).containsExactly("token:" + token, "cn:store-a2", "label=tls allow=sign");
        assertThat(ended(ExitCode.FAILED, apply(first, "--yes"))).contains("is blocked");
        String others = admin.json("application list")
                .path("applications")
                .valueStream()
                .filter(it -> it.path("state").asText().equals("active")
                        && !it.path("name").asText().equals("store-a"))
                .map(it -> it.path("name") + ": {}")
                .collect(Collectors.joining(", ", "applications: {", "}"));
        assertThat(converge(others)).startsWith("No changes");
        assertThat(ended(
                        ExitCode.DIFFERENT,
                        apply(
                                others.replaceFirst(
                                        "\\{", "{store-new: {interfaces: [pkcs11], credentials: ['cn:store-new']}, "),
                                "--prune --dry-run")))
                .containsSubsequence("+ register", "- revoke");
        ended(ExitCode.OK, apply(others, "--prune --yes"));
        assertThat(ended(ExitCode.FAILED, apply(second, "--yes"))).contains("was revoked");
        assertThat(ended(ExitCode.FAILED, apply(application("store-z", "cn:store-a2", "tls", "sign"), "--yes")))
                .contains("is blocked");
        assertThat(ended(ExitCode.FAILED, apply(application("store-z", "user:www-data", "tls", "sign"), "--yes")))
                .contains("belongs to storefront");
    }

    @Test
    void waitsForApprovalsAndNeverMixesOldAndNewAccess() throws IOException {
        converge(application("store-b", "cn:store-b", "tls", "sign"));
        String wanted = keys("guarded: {type: aes, rotation: {every: 9d}}")
                + application("store-b", "cn:store-b2", "guarded", "encrypt");
        assertThat(apply(wanted, "--dry-run").out()).contains("its old credential ends first");
        cluster.craton("operator-certificate", "--roles", "approver,security-officer,crypto-officer", "checker");
        admin.doneApproved(cluster, "approval require creation 1 --token shop");
        try {
            Ended run = apply(wanted, "--yes -o json");
            ended(ExitCode.APPROVAL_PENDING, run);
            assertThat(access("store-b")).containsExactly("label=tls allow=sign");
            assertThat(apply(wanted, "--yes").out()).contains(requests(run));

            for (int round = 0; round < 2; round++) {
                ended(ExitCode.APPROVAL_PENDING, run);
                requests(run)
                        .forEach(it -> ended(
                                ExitCode.OK,
                                admin.run("approval approve " + it.replaceFirst(".*?Request (\\w+):.*", "$1")
                                        + AdminProgram.as(cluster, "checker"))));
                run = apply(wanted, "--yes -o json");
            }
            ended(ExitCode.OK, run);
        } finally {
            admin.doneApproved(cluster, "approval require creation 0 --token shop");
        }
        assertThat(access("store-b")).containsExactly("cn:store-b2", "label=guarded allow=encrypt");
        assertThat(converge(wanted)).startsWith("No changes");
    }

    @Test
    void createsSeveralTokensThatEachNeedApproval() throws IOException {
        for (String file : List.of("east.so.pin", "east.user.pin", "west.so.pin", "west.user.pin")) {
            Files.writeString(directory.resolve(file), "PIN in " + file);
        }
        String wanted = "tokens: {east: {}, west: {}}";
        admin.doneApproved(cluster, "approval require creation 1");
        try {
            for (String label : List.of("east", "west")) {
                Ended run = apply(wanted, "--yes -o json");
                ended(ExitCode.APPROVAL_PENDING, run);
                assertThat(requests(run)).singleElement().asString().contains(label);
                ended(ExitCode.OK, admin.approve(cluster, run.out()));
            }
            converge(wanted);
        } finally {
            admin.doneApproved(cluster, "approval require creation 0");
        }
        admin.doneApproved(cluster, "token delete --yes --token east");
        admin.doneApproved(cluster, "token delete --yes --token west");
    }

    private static List<String> requests(Ended run) throws IOException {
        return new ObjectMapper()
                .readTree(run.out()).findValuesAsText("detail").stream()
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .toList();
    }

    @Test
    void stopsAtAFailureAndContinuesWhenRepeated() throws IOException {
        String wanted = keys("one: {type: aes}, two: {type: aes-8}, three: {type: aes}");

        assertThat(new ObjectMapper()
                        .readTree(apply(wanted, "--yes -o json").out())
                        .findValuesAsText("state"))
                .containsExactly("done", "failed", "planned");
        assertThat(converge(wanted.replace("aes-8", "aes"))).contains("three").doesNotContain("\"one\"");
    }

    @Test
    void refusesAnotherClusterAndAMissingRoleBeforeAnyChange() throws IOException {
        String wanted = application("store-c", "cn:store-c", "tls", "sign") + "backups: {keep-count: 3}\n";
        String officer = "--yes" + AdminProgram.as(cluster, "applier");
        cluster.craton("operator-certificate", "--roles", "security-officer", "applier");

        assertThat(ended(ExitCode.USAGE, apply(wanted + "cluster: other", "--yes")))
                .contains("\"other\"");
        assertThat(ended(ExitCode.DENIED, apply(wanted, officer)))
                .contains("cluster-admin", "--only tokens,applications");
        assertThat(admin.done("application list")).doesNotContain("store-c");
        ended(ExitCode.OK, apply(wanted, officer + " --only tokens,applications"));
        assertThat(access("store-c")).hasSize(2);
    }
}
