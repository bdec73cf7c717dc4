package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code apply} with providers, roles and approval rules, its export, and its plan for a viewer. */
class ApplyInOneRunTest {
    private static final String KEY = """
        {"name": "tls", "label": "tls", "kind": "key-pair", "algorithm": "EC P-256", "usages": ["sign"],
         "tags": {"team": "007"}, "availability": {"level": "enabled", "reasons": []}}
        """;

    private static final String EVERYTHING = """
        approvals: {preset: two-person, tokens: {web: {require: {destruction: 2}}}}
        roles: [{provider: sso, group: web, roles: [crypto-officer, approver], tokens: [web]}]
        providers: {sso: {kind: oidc, issuer: "https://id.example.com", client-id: hsm, answer-seconds: 9}}
        tokens: {web: {}}
        """;

    private final Map<String, String> documents = new HashMap<>();
    private final List<String> changes = new CopyOnWriteArrayList<>();
    private String pendingPath = "";

    @TempDir
    private Path directory;

    @BeforeEach
    void describeTheCluster() throws Exception {
        for (String file : List.of("web.so.pin", "web.user.pin", "sso.secret")) {
            Files.writeString(directory.resolve(file), "content of " + file);
        }
        answer(AdminOperation.SIGN_IN_SHOW, "{\"cluster\": \"test\"}");
        answer(AdminOperation.TOKEN_LIST, """
            {"slots": [{"slot": 0, "answers": true, "token": {"initialized": true, "label": "shop",
              "unattended": true, "minPinLength": 8, "policy": {"keyPolicy": "strict", "allow": []}}}]}\
            """);
        answer(AdminOperation.PROVIDER_LIST, """
            {"providers": [{"name": "certificate", "type": "certificate", "settings": []},
              {"name": "corp", "type": "ldap", "authorities": "", "settings": [
                {"name": "servers", "value": "a:636,b:636"}, {"name": "maxDepth", "value": "4"}]}]}\
            """);
        answer(AdminOperation.ROLE_LIST, """
            {"roles": ["auditor", "approver", "crypto-officer"], "directories": ["corp"], "assignments": [
              {"provider": "corp", "group": "cn=audit,dc=example", "roles": ["auditor"]},
              {"provider": "certificate", "name": "alice", "roles": ["approver"], "tokens": ["shop"]}]}\
            """);
        answer(AdminOperation.APPROVAL_RULE_LIST, """
            {"rules": [{"effect": "override", "approvers": 1},
              {"effect": "destruction", "token": "shop", "approvers": 2}]}\
            """);
    }

    @Test
    void createsTokensAndProvidersBeforeTheirRolesAndSetsAllRulesLast() throws Exception {
        String output = apply(EVERYTHING, "--yes", ExitCode.OK);

        assertThat(changes)
                .isEqualTo(paths(
                        AdminOperation.TOKEN_CREATE,
                        AdminOperation.PROVIDER_SET,
                        AdminOperation.ROLE_GRANT,
                        AdminOperation.APPROVAL_RULE_SET));
        assertThat(output)
                .contains("grant crypto-officer, approver in token \"web\"", "destruction in token \"web\" 0 -> 2")
                .doesNotContain("override", "content of");
    }

    @Test
    void rolesAndRulesWaitForAProviderThatNeedsApproval() throws Exception {
        pendingPath = AdminOperation.PROVIDER_SET.pathWith();

        apply(EVERYTHING, "--yes", ExitCode.APPROVAL_PENDING);

        assertThat(changes).isEqualTo(paths(AdminOperation.TOKEN_CREATE, AdminOperation.PROVIDER_SET));
    }

    @Test
    void changesNothingWithoutTheSecretOfAProvider() throws Exception {
        Files.delete(directory.resolve("sso.secret"));

        assertThat(apply(EVERYTHING, "--yes", ExitCode.USAGE)).contains("sso.secret");
        assertThat(changes).isEmpty();
    }

    @Test
    void acceptsOtherSpellingsOfAGroupAndOfAList() throws Exception {
        String file = """
            providers: {corp: {kind: ldap, servers: "a:636, b:636", max-depth: 4}}
            roles: [{provider: corp, group: "CN=Audit, DC=example", roles: [auditor]}]
            """;

        assertThat(apply(file, "--dry-run", ExitCode.OK)).startsWith("No changes");
    }

    @Test
    void removesOnlyWithPruneAndOnlyFromTheSectionsOfTheFile() throws Exception {
        String file = "providers: {}\nroles: []\napprovals: {preset: standard}";

        assertThat(apply(file, "--yes", ExitCode.OK)).startsWith("No changes");
        assertThat(apply("roles: []", "--prune --dry-run", ExitCode.DIFFERENT)).contains("2 changes");
        assertThat(apply(file, "--prune --yes", ExitCode.OK)).contains("destruction in token \"shop\" 2 -> 0");
        assertThat(changes)
                .isEqualTo(paths(
                        AdminOperation.ROLE_REVOKE,
                        AdminOperation.ROLE_REVOKE,
                        AdminOperation.PROVIDER_REMOVE,
                        AdminOperation.APPROVAL_RULE_SET));
    }

    @Test
    void widensARoleWithoutRevokingItAndLimitsOneByRevokingItFirst() throws Exception {
        String file = """
            roles:
              - {name: alice, roles: [approver]}
              - {provider: corp, group: "cn=audit,dc=example", roles: [auditor], tokens: [shop]}
            """;

        assertThat(apply(file, "--dry-run", ExitCode.DIFFERENT)).contains("has auditor in the whole cluster");
        assertThat(apply(file, "--prune --dry-run", ExitCode.DIFFERENT))
                .containsSubsequence(
                        "+ grant approver in the whole cluster",
                        "- revoke auditor in the whole cluster",
                        "+ grant auditor in token \"shop\"",
                        "3 changes");
    }

    @Test
    void findsWhatCannotWorkBeforeTheFirstChange() throws Exception {
        String file = """
            providers: {certificate: {kind: ldap}}
            roles: [{name: bob, roles: [king]}, {provider: corp, name: bob, roles: [auditor], tokens: [shpo]}]
            """;

        assertThat(apply(file, "--prune --yes", ExitCode.FAILED))
                .contains("of another kind", "a role must be one of", "no token \"shpo\"", "--prune would remove it");
        assertThat(changes).isEmpty();
    }

    @Test
    void aViewerPlansWithTheInventoryAndLearnsWhatWasNotCompared() throws Exception {
        answer(AdminOperation.SIGN_IN_SHOW, """
            {"cluster": "training", "missingPermissions": [{"permission": "MANAGE_OBJECTS", "roles": "crypto-officer"}]}\
            """);
        answer(AdminOperation.KEY_INVENTORY, "{\"unavailableSlots\": [], \"keys\": [" + KEY + "]}");
        String keys = "tokens: {shop: {keys: {%s}}}";

        assertThat(apply(keys.formatted("tls: {type: ec, tags: {}}"), "--dry-run", ExitCode.OK))
                .contains("? key \"tls\" in token \"shop\": owner, origin, tags", "as far as your roles show");
        assertThat(apply(keys.formatted("new: {type: aes}"), "--dry-run", ExitCode.DIFFERENT))
                .contains("+ generate AES 256");
        assertThat(apply(keys.formatted("tls: {type: aes}"), "--dry-run", ExitCode.FAILED))
                .contains("needs a new key");

        answer(AdminOperation.KEY_INVENTORY, """
            {"unavailableSlots": [], "keys": [{"kind": "locked", "label": ""}]}\
            """);
        assertThat(apply(keys.formatted("new: {type: aes}"), "--dry-run", ExitCode.OK))
                .contains("whether it exists");
    }

    @Test
    void anExportIsAFileWithoutChanges() throws Exception {
        String keys = "/api/v1/tokens/*/keys";
        documents.put(keys, "{\"keys\": [" + KEY + "]}");
        documents.put(keys + "/*", "{\"origin\": \"imported\", \"mechanisms\": [], \"key\": " + KEY + "}");
        documents.put(keys + "/*/limits", "{\"limits\": [{\"operation\": \"sign\", \"period\": \"day\", \"max\": 5}]}");
        documents.put(keys + "/*/versions", "{\"schedule\": {\"every\": \"90d\", \"overlap\": \"1d\"}}");
        answer(AdminOperation.BACKUP_LIST, "{\"schedule\": {\"intervalSeconds\": 3600, \"keepDays\": 30}}");
        answer(AdminOperation.APPLICATION_LIST_REGISTERED, """
            {"applications": [{"name": "web", "description": "", "state": "active", "interfaces": ["pkcs11"],
              "credentials": [{"text": "cn:web"}, {"text": "token:0123456789abcdef"}], "limits": {"sessions": 7},
              "changedBy": "certificate:anne", "blockedCredentials": [],
              "grants": [{"text": "slot=0 keys=all allow=verify"},
                {"text": "slot=0 label=t* id=0010 key-type=ec owner=* allow=use,export"}]}]}\
            """);
        documents.put(AdminOperation.APPLICATION_SHOW.pathWith("web"), "{}");

        String file = run("apply --export", ExitCode.OK);

        assertThat(file)
                .contains("ec-p-256", "per-day: 5", "90d", "cn:web", "0010", "a:636", "alice", "destruction: 2")
                .doesNotContain("token:0123");
        assertThat(apply(file, "--prune --dry-run", ExitCode.OK)).contains("No changes");
    }

    @Test
    void anExportSaysWhatTheOperatorMayNotRead() throws Exception {
        assertThat(run("apply --export --only keys,backups,roles", ExitCode.OK))
                .contains("Left out: the keys in token \"shop\"", "Left out: the section backups", "alice")
                .doesNotContain("keys:", "backups:");
    }

    private void answer(AdminOperation operation, String document) {
        documents.put(operation.pathWith(), document);
    }

    private static List<String> paths(AdminOperation... operations) {
        return List.of(operations).stream().map(it -> it.pathWith()).toList();
    }

    private String apply(String text, String options, int exitCode) throws Exception {
        Path file = Files.writeString(directory.resolve("hsm.yaml"), text);
        return run("apply " + file + " --pin-directory " + directory + " " + options, exitCode);
    }

    private String run(String command, int exitCode) throws Exception {
        return ScriptedNode.run(directory, this::respond, exitCode, command);
    }

    /** Refuses to read what has no document. */
    private String respond(String request) {
        String path = request.split("[ ?]", -1)[1];
        if (!request.startsWith("GET ")) {
            changes.add(path);
            return ScriptedNode.response(path.equals(pendingPath) ? 202 : 200, "{}");
        }
        String document = documents.get(path.replaceAll("/(tokens|keys)/[^/]+", "/$1/*"));
        return document == null
                ? ScriptedNode.response(403, "{\"type\": \"urn:craton-hsm:problem:not-allowed\"}")
                : ScriptedNode.response(200, document);
    }
}
