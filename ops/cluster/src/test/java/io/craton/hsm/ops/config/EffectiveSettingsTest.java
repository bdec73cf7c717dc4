package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EffectiveSettingsTest {
    /** Stands for a secret in the environment, which a test cannot change. */
    private static final String PATH = Objects.requireNonNull(System.getenv("PATH"));

    @TempDir
    Path directory;

    @Test
    void showsSettingsAndDefaultsUnderTheirNames() throws Exception {
        assertThat(new NodeFiles(directory).load().settings().describe().lines())
                .contains(
                        "cluster.nodes[1].host = 127.0.0.1",
                        "cluster.nodes[1].raft-port = 7003",
                        "cluster.slots = 256",
                        "audit.durability = batched",
                        "tls.private-key = " + directory.resolve("node.key"));
    }

    @Test
    void reducesUrlsToTheirHostAndOmitsUnlistedText() throws Exception {
        EffectiveSettings settings = new NodeFiles(directory)
                .write("idp.secret", "a-client-secret-for-a-test-0123456789")
                .with("audit.witness.url", "\"https://witness.example:8443/hooks/SECRET?token=SECRET\"")
                .with("sign-in.oidc", """
                    [{ name = idp, issuer = "https://idp.example", roles = [{ group = staff, roles = [viewer] }],
                       client { id = SECRET, secret-file = idp.secret,
                                redirect = "https://hsm.example/sign-in/oidc/idp/return?SECRET" } }]\
                    """)
                .load()
                .settings();

        assertThat(settings.describe())
                .contains("audit.witness.url = https://witness.example:8443/(omitted)\n")
                .contains("sign-in.oidc[0].client.id = (omitted)\n", "sign-in.oidc[0].issuer = https://idp.example\n")
                .doesNotContain("SECRET");
        assertThat(settings.redact(
                        "to https://a:SECRET@b.example/SECRET: failed, see http://c?SECRET and pekko://x@y:1/z"))
                .isEqualTo("to https://b.example/(omitted) failed, see http://c/(omitted) and pekko://x@y:1/z");
    }

    @Test
    void hidesTextFromTheEnvironmentInSettingsAndLogs() throws Exception {
        EffectiveSettings settings = new NodeFiles(directory)
                .with("audit.checkpoint-file", "\"data\"${PATH}")
                .with("admin.port", "7103")
                .with("admin.operators.authorities", "operators.pem")
                .write("operators.pem", "-----BEGIN CERTIFICATE-----\n")
                .with("admin.operators.revocation-lists", "none")
                .with("admin.operators.roles", "[{ group = ${PATH}, roles = [viewer] }]")
                .load()
                .settings();

        assertThat(settings.describe().lines())
                .contains(
                        "audit.checkpoint-file = (from the environment)",
                        "admin.operators.roles[0].group = (from the environment)")
                .noneMatch(line -> line.contains(PATH));
        assertThat(settings.redact("refused " + PATH + ".")).isEqualTo("refused (from the environment).");
    }
}
