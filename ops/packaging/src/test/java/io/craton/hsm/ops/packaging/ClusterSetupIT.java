package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.feature.BuildLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code setup} and {@code join} from the packages, on machines with networks of their own. */
@Tag("long")
@Tag("own-cluster")
class ClusterSetupIT {
    private static final String FIRST = "192.0.2.11";
    private static final String USER_PIN = "/etc/craton-hsm/pins/user.pin";
    private static final String TOOL = "pkcs11-tool --module /usr/lib/*/pkcs11/libcraton_hsm.so ";
    private static final int START_THE_NODE = 4;

    private final List<RootFileSystem> machines = new ArrayList<>();

    @AfterEach
    void stop() {
        machines.forEach(RootFileSystem::close);
    }

    private RootFileSystem machine(RootFileSystem.Builder builder) {
        RootFileSystem machine = builder.start();
        machines.add(machine);
        machine.install(Packages.deb("node-deb"), Packages.deb("client-deb"), Packages.deb("admin-deb"));
        machine.shell("""
            mkdir -p /etc/systemd/system/craton-hsm.service.d
            printf '[Service]\\nEnvironment=CRATON_NODE_JAVA_OPTS=%s\\n' >/etc/systemd/system/craton-hsm.service.d/test.conf
            [ ! -d /run/systemd/system ] || systemctl daemon-reload
            """.formatted(NodeService.JAVA_OPTIONS)).succeeds();
        return machine;
    }

    @Test
    void growsFromOneNodeToThreeThatSurviveTheLossOfTheFirst() throws IOException {
        RootFileSystem first = machine(RootFileSystem.named("hsm1").systemd());
        RootFileSystem second = machine(RootFileSystem.named("hsm2").systemd());
        RootFileSystem third = machine(RootFileSystem.named("hsm3").systemd());
        Network network = new Network(first);
        network.add(second);
        network.add(third);

        String token = setUpAndSign(first);
        String expired = newToken(first, "--minutes", "1");
        String spare = newToken(first);
        assertThat(shown(join(second, token, "--key-credential").succeeds()))
                .contains("Node n2 ", "192.0.2.12", "Add a third node");
        second.shell("test ! -e /etc/craton-hsm/key/cluster.key -a ! -e /etc/craton-hsm/ca")
                .succeeds();

        eventually(() -> first.run("craton-hsm", "join-token", "list").out().contains("expired"));
        assertThat(join(third, token).fails(1).err()).contains("already been used");
        assertThat(join(third, expired).fails(1).err()).contains("expired");
        assertThat(join(third, foreignToken()).fails(1).err()).contains("does not belong to the cluster");
        third.shell("test ! -e /etc/craton-hsm/node.conf").succeeds();

        allowWebServerAndRequireApproval(first);
        joinWithApproval(first, third, spare);
        eventually(() -> first.run("systemctl", "is-active", "craton-hsm-join").exitCode() != 0);

        String pin = first.run("cat", USER_PIN).succeeds().out().strip();
        eventually(() -> first.run("craton-admin", "status").out().contains("one more node may fail"));
        first.shell("systemctl kill --signal=KILL craton-hsm; systemctl stop craton-hsm")
                .succeeds();
        String sign = "echo hello | " + TOOL + "--pin " + pin + " --sign --mechanism ECDSA-SHA256 --id 01 -o /tmp/s";
        for (RootFileSystem survivor : List.of(second, third)) {
            eventually(() -> survivor.shell(sign + "; test -s /tmp/s").exitCode() == 0);
        }
    }

    /** Returns the join token. */
    private static String setUpAndSign(RootFileSystem first) {
        String out = shown(
                first.run("craton-hsm", "setup", "--key-protection", "file").succeeds());
        assertThat(out).contains("is serving at " + FIRST);
        String commands = find("(?s)(tool='.*hello\\.sig\")", out).replace("sudo ", "");
        first.shell("cd /tmp\n" + commands + "\ntest -s hello.sig").succeeds();
        assertThat(first.run("craton-admin", "status").succeeds().out()).contains("level " + BuildLevel.get());
        assertThat(first.run("craton-hsm", "setup").succeeds().out()).contains("Nothing was changed");
        for (String secret : List.of(USER_PIN, "/etc/craton-hsm/ca/cluster/ca.key")) {
            assertThat(first.runAs("craton-hsm", "cat", secret).fails(1).err()).contains("Permission denied");
        }
        assertThat(out).contains("sudo craton-hsm join " + FIRST + "\n");
        return find("(craton1-\\S+)", out);
    }

    /** From another cluster, whose listener needs the credential too. */
    private String foreignToken() {
        RootFileSystem other = machine(RootFileSystem.named("other").systemd());
        var _ = new Network(other);
        String out = shown(other.run("craton-hsm", "setup", "--key-credential").succeeds());
        other.shell("test ! -e /etc/craton-hsm/key/cluster.key").succeeds();
        other.shell(find("sudo (systemd-creds decrypt .*) FILE", out) + " /run/key; test $(wc -c </run/key) = 32")
                .succeeds();
        machines.remove(other);
        other.close();
        return find("(craton1-\\S+)", out);
    }

    private static void allowWebServerAndRequireApproval(RootFileSystem first) throws IOException {
        String page = Files.readString(Repository.resolve("docs/install/cluster-setup.md"));
        first.shell("""
                        officer=/etc/craton-hsm/ca/operators/security-officer
                        craton-admin --certificate $officer.pem --private-key $officer.key approval require cluster 1
                        craton-hsm operator-certificate --roles approver,cluster-admin bob
                        """
                        + find("(?s)(craton-admin --profile \\S+ application onboard .*?)```", page)
                                .replace("sudo ", ""))
                .succeeds();
        first.service("craton-hsm").awaitServing();

        String slots = TOOL + "--list-slots";
        assertThat(first.runAs("www-data", "sh", "-c", slots).succeeds().out())
                .contains("first")
                .doesNotContain("Slot 1");
        assertThat(first.shell(slots).succeeds().out()).contains("first");
        assertThat(first.runAs("daemon", "sh", "-c", slots).out()).doesNotContain("first");
    }

    private static void joinWithApproval(RootFileSystem first, RootFileSystem third, String token) {
        String waiting = await().atMost(Result.DEADLINE)
                .until(
                        () -> join(third, token, "--timeout", "5").fails(1).err(),
                        err -> err.contains("needs approval"));
        String request = find("approval approve (\\w+)", waiting);
        third.shell("test ! -e /etc/craton-hsm/key/cluster.key").succeeds();

        String bob = "/etc/craton-hsm/ca/operators/bob";
        Result approval = first.shell(
                "craton-admin --certificate %s.pem --private-key %1$s.key approval approve %s".formatted(bob, request));
        assertThat(shown(approval)).contains("cannot connect to n3");

        assertThat(shown(third.shell("echo " + token + " | craton-hsm join " + FIRST)
                        .succeeds()))
                .contains("Node n3 ", "has 3 nodes");
        assertThat(first.run("craton-admin", "approval", "show", request).out()).contains("Executed");
    }

    @Test
    void withoutSystemdSaysHowToStartTheNodeAndResumes() {
        RootFileSystem first = machine(RootFileSystem.named("hsm1"));
        assertThat(first.run("craton-hsm", "setup").fails(1).err()).contains("--host 127.0.0.1");
        assertThat(first.runAs("daemon", "craton-hsm", "setup").fails(1).err()).contains("as root");
        var _ = new Network(first);

        Result begun = first.run("craton-hsm", "setup", "--host", "hsm1", "--token", "web");
        first.shell(find("(craton-hsm node --config \\S+)", shown(begun.fails(START_THE_NODE))) + " >/tmp/log 2>&1 &");
        eventually(() -> Files.exists(first.file("/run/craton-hsm/status.sock")));
        assertThat(first.run("craton-hsm", "setup", "--host", FIRST).fails(1).err())
                .contains("cannot be changed");
        String id =
                find("craton1-(\\w+)-", shown(first.run("craton-hsm", "setup").succeeds()));

        assertThat(first.shell(TOOL + "--list-slots").succeeds().out()).contains("web");
        String connect = "exec 3<>/dev/tcp/" + FIRST + "/7109";
        first.shell(connect).succeeds();
        first.run("craton-hsm", "join-token", "revoke", id).succeeds();
        eventually(() -> first.shell(connect).exitCode() != 0);
    }

    private static String newToken(RootFileSystem first, String... options) {
        return first.shell("craton-hsm join-token create --token-only " + String.join(" ", options))
                .succeeds()
                .out()
                .strip();
    }

    private static Result join(RootFileSystem machine, String token, String... options) {
        return machine.shell("craton-hsm join " + FIRST + " " + token + " " + String.join(" ", options));
    }

    /** All output, which also goes into the log of the test. */
    private static String shown(Result result) {
        String text = result.err() + result.out();
        System.out.println(text);
        return text;
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .until(condition);
    }
}
