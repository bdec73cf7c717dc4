package io.craton.hsm.ops.cluster.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Keys that operators have stopped, limited, scheduled, imported or certified, and secrets with versions. */
final class KeyRulesContent implements Content {
    private static final String KEYS = "/kms/v1/tokens/TOKEN/keys/";
    private static final Map<String, String> MESSAGE = Map.of("message", Shop.DATA);

    /** For each key that must not sign, the command that stops it. */
    private static final Map<String, String> STOPPED = Map.of(
            "suspended", "key suspend %s --reason audit",
            "deactivated", "key deactivate %s --reason retired --yes",
            "compromised", "key compromise %s --reason leaked --yes",
            "disabled", "key disable %s --reason incident",
            "destroyed", "key destroy %s --yes",
            "on-approval", "key require-approval %s",
            "exhausted", "key limit set %s --operation sign --total 1 --yes");

    private final OldCluster cluster;
    private final OldAdmin admin;
    private final Shop shop;

    KeyRulesContent(OldCluster cluster, OldAdmin admin, Shop shop) {
        this.cluster = cluster;
        this.admin = admin;
        this.shop = shop;
    }

    @Override
    public void create(String node) throws Exception {
        admin.done("approval require use 1 --token " + cluster.nodes().token());
        STOPPED.forEach(this::generate);
        generate("limited", "key limit set %s --operation sign --total 987 --per-day 654 --yes");
        generate("scheduled", "key rotation set %s --every 93d --yes");
        generate("doomed", "key deletion schedule %s --after 30d --yes");
        generate("staged", "key rotate %s --stage --yes");
        generate("tagged", "key tags %s --set team=billing");
        generate("misnamed", "key rename %s --to renamed --yes");
        generate("certified", "key self-sign %s --subject CN=certified --days 90");
        Path pem = cluster.file("imported.pem");
        Shell.run("openssl", "genpkey", "-algorithm", "ed25519", "-out", pem.toString());
        inToken("key import " + pem + " --label imported");
        for (String value : List.of("first", "second")) {
            inToken("secret put password " + Files.writeString(cluster.file("secret"), value));
        }
        shop.at(node).post(KEYS + "exhausted/sign", MESSAGE);
    }

    private void generate(String name, String command) {
        inToken("key generate --type ec --label " + name);
        inToken(command.formatted(name));
    }

    private void inToken(String command) {
        admin.done(command + cluster.inToken());
    }

    @Override
    public void check(String node) throws Exception {
        BearerClient api = shop.at(node);
        for (String name : STOPPED.keySet()) {
            assertThat(api.send("POST", KEYS + name + "/sign", MESSAGE).statusCode())
                    .as(name)
                    .isBetween(400, 499);
        }
        for (String name : List.of("scheduled", "staged", "tagged", "renamed", "certified", "imported")) {
            api.post(KEYS + name + "/sign", MESSAGE);
        }
        assertThat(secret(api, "?version=1")).asString(UTF_8).isEqualTo("first");
        assertThat(secret(api, "")).asString(UTF_8).isEqualTo("second");
    }

    private static byte[] secret(BearerClient api, String query) throws Exception {
        return api.get("/kms/v1/tokens/TOKEN/secrets/password" + query)
                .required("value")
                .binaryValue();
    }
}
