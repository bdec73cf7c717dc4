package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code apply} and {@code application onboard}, as a security officer of a cluster whose node n3 is down. */
class ApplicationSetupTest {
    private static final String WEB = """
                "name": "web", "description": "", "profile": "none", "state": "active", "limits": {}, "grants": [],
                "credentials": [{"text": "cn:web"}], "blockedCredentials": [], "interfaces": ["pkcs11"],
                "changedBy": "certificate:web", "provider": "certificate", "apiTokens": [], "accessKeys": [],
        "keys": {"found": [], "complete": true, "unmatchedGrants": ["slot=0 label=tsl allow=sign"]},
                "settings": {"hints": [], "silentNodes": ["n3"],
                  "interfaces": [{"name": "pkcs11", "text": "ca.pem client.pem client.key"}]}
        """;

    /** Has the fields of all responses. */
    private static final String ANSWER = "{" + WEB + ", \"applications\": [{" + WEB + "}]," + """
        "slots": [{"slot": 0, "answers": true, "token": {"initialized": true, "label": "shop",
            "policy": {"keyPolicy": "strict", "allow": [], "words": "strict"}}}],
        "cluster": "training", "missingPermissions": [{"permission": "MANAGE_OBJECTS", "roles": "crypto-officer"}]}
        """;

    private static final String LIMITED_GRANT =
            "applications: {web: {credentials: ['cn:web'], signatures-per-second: 5,"
                    + " grants: [{token: shop, key: tls, allow: [sign]}]}}";

    private final List<String> changes = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void setsLimitsBeforeItGrants() throws Exception {
        run(200, ExitCode.OK, apply(LIMITED_GRANT));

        assertThat(changes)
                .containsExactly(
                        AdminOperation.APPLICATION_SET.pathWith("web"),
                        AdminOperation.APPLICATION_GRANT.pathWith("web"));
    }

    @Test
    void grantsNothingWhileALimitWaitsForApproval() throws Exception {
        run(202, ExitCode.APPROVAL_PENDING, apply(LIMITED_GRANT));

        assertThat(changes).containsExactly(AdminOperation.APPLICATION_SET.pathWith("web"));
    }

    @Test
    void givesNoFirstGrantToAnApplicationWithACredentialThatTheFileLacks() throws Exception {
        assertThat(run(200, ExitCode.FAILED, apply("applications: {web: {grants: [{token: shop, key: tls}]}}")))
                .contains("may be another team's");

        assertThat(changes).isEmpty();
    }

    @Test
    void warnsOfAGrantThatMatchesNoKeyOfTheFileOrOfTheCluster() throws Exception {
        String file = "tokens: {shop: {keys: {tls: {type: ed25519}}}}\n"
                + "applications: {web: {credentials: ['cn:web'],"
                + " grants: [{token: shop, key: tsl}, {token: shop, key: 'tl*'}]}}";

        assertThat(run(200, ExitCode.OK, apply(file) + " --only applications"))
                .containsOnlyOnce("no key of the file matches the grant: Use keys with label \"tsl\"")
                .containsOnlyOnce("no key of the file")
                .contains("no key matches this grant of \"web\": Sign with keys with label \"tsl\"");
    }

    @Test
    void namesTheRoleThatTheNodeReportsAsMissing() throws Exception {
        assertThat(run(200, ExitCode.DENIED, apply("tokens: {shop: {keys: {tls: {type: ed25519}}}}")))
                .contains("needs the role crypto-officer", "--only tokens,applications");
        assertThat(changes).isEmpty();
    }

    @Test
    void onboardingNamesTheNodesAndFilesThatAreMissing() throws Exception {
        String onboard = "application onboard web --for pkcs11 --credential cn:web --out " + directory.resolve("web");

        assertThat(run(200, ExitCode.OK, onboard)).contains("lack node n3", "Not written: client.pem, client.key.");
    }

    private String apply(String text) throws Exception {
        return "apply --yes " + Files.writeString(directory.resolve("hsm.yaml"), text);
    }

    private String run(int statusOfChanges, int exitCode, String command) throws Exception {
        return ScriptedNode.run(directory, it -> answer(it, statusOfChanges), exitCode, command);
    }

    private String answer(String request, int statusOfChanges) {
        boolean isChange = !request.startsWith("GET ");
        if (isChange) {
            changes.add(request.split(" ", -1)[1]);
        }
        return ScriptedNode.response(isChange ? statusOfChanges : 200, ANSWER);
    }
}
