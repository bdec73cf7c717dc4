package io.craton.hsm.ops.cluster.pkcs11;

import static io.craton.hsm.ops.cluster.Guide.CHECK;
import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static io.craton.hsm.ops.cluster.ProgramHost.needs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that need a weaker key policy get it on their own token, beside a token that stays strict. */
@Tag("cluster")
@Tag("full")
class OwnPolicyGuidesIT {
    /** Serves Barbican's API in the process, without Keystone. Stores a secret, or reads that of the last run. */
    private static final String BARBICAN_CLIENT = """
            import os, webtest
            from barbican.api import app
            from barbican.api.middleware import context
            api = webtest.TestApp(context.UnauthenticatedContextMiddleware(app.create_main_app({})))
            project = {"X-Project-Id": "demo"}
            if os.path.exists("secret.path"):
                print("read", api.get(open("secret.path").read(), headers=project | {"Accept": "text/plain"}).text)
            else:
                secret = {"payload": "the launch code", "payload_content_type": "text/plain"}
                stored = api.post_json("/secrets", secret, headers=project).json["secret_ref"]
                open("secret.path", "w").write("/secrets/" + stored.split("/")[-1] + "/payload")
            """;

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.up(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void barbicanStoresSecretsOnlyWithItsOwnToken(@TempDir Path own, @TempDir Path beside) throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/barbican")), "Barbican is not installed");
        ProgramHost host = ProgramHost.prepared(cluster.withOwnToken("barbican"), own, "barbican");
        Guide guide = host.guide("barbican.md");
        setUpBarbican(guide);
        host.grants().keepOnlyUse(guide);

        host.run("barbican-client");
        assertThat(host.run("barbican-client")).contains("read the launch code");
        assertThat(Files.readString(own.resolve("barbican.sqlite"), StandardCharsets.ISO_8859_1))
                .contains("barbican-mkek")
                .doesNotContain("the launch code");

        ProgramHost strict = ProgramHost.prepared(cluster, beside, "beside");
        strict.operate("application grant www --token " + cluster.token() + " --all-keys --allow use,create");
        setUpBarbican(Guide.read(strict, "barbican.md"));
        assertThat(strict.run("! barbican-client")).contains("CKR_KEY_NOT_WRAPPABLE");
    }

    /** Debian has the script barbican-manage only in a package that configures the whole machine. */
    private static void setUpBarbican(Guide guide) throws IOException {
        ProgramHost host = guide.host();
        Files.writeString(host.root().resolve("client.py"), BARBICAN_CLIENT);
        host.run("""
                mkdir -p bin etc/barbican/barbican.conf.d
                printf '[DEFAULT]\\nsql_connection = sqlite:///%s/barbican.sqlite\\ndb_auto_create = true\\n' $PWD \\
                    >etc/barbican/barbican.conf.d/database.conf
                start="#!/bin/sh
                HOME=$PWD/etc/barbican exec /usr/bin/python3"
                echo "$start" '-m barbican.cmd.barbican_manage "$@"' >bin/barbican-manage
                echo "$start" client.py >bin/barbican-client
                chmod +x bin/barbican-*
                """);
        guide.with("USER-PIN", Files.readString(cluster.pinFile())).follow(SET_UP);
        assertThat(guide.follow(CHECK)).contains("barbican-mkek found", "barbican-hmac found");
    }

    @Test
    void jssArchivesAndRecoversAKeyOnlyWithTheExemption(@TempDir Path root) throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/share/java/jss.jar")), "JSS is not installed");
        needs("certutil", "modutil");
        TestCluster own = cluster.withOwnToken("archive");
        Guide guide = ProgramHost.prepared(own, root, "archive").guide("jss.md");
        guide.follow(SET_UP);

        assertThat(guide.follow(CHECK)).contains("recovered in " + own.token() + ": true");

        own.changePolicy("--remove-exemption extractable-session-keys");
        assertThatThrownBy(() -> guide.follow(CHECK)).hasMessageContaining("Wrap operation failed on token");
    }
}
