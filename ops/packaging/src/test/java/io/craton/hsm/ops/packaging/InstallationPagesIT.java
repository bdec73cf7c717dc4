package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.cluster.DocumentedPage.commands;
import static io.craton.hsm.ops.cluster.DocumentedPage.examples;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the documented commands for a node that is installed as a service, from its setup to its restore elsewhere. */
@Tag("full")
@Tag("own-cluster")
@Timeout(1_200)
class InstallationPagesIT {
    private static final int NODE_IS_NOT_RUNNING = 4;

    /** For the time before {@code setup} has saved the profiles. */
    private static final String AS_ADMIN = " --endpoint https://192.0.2.11:7103 --ca /etc/craton-hsm/ca.pem"
            + " --certificate /etc/craton-hsm/ca/operators/cluster-admin.pem"
            + " --private-key /etc/craton-hsm/ca/operators/cluster-admin.key";

    /** Like the real sudo, this one logs its arguments. */
    private static final String PROLOGUE = """
            sudo() { echo "$*" >>/var/log/sudo.log; "$@"; }
            cd /root
            """;

    @Test
    void aNodeIsSetUpUsedAndRestoredOnAnotherMachine() throws IOException {
        try (RootFileSystem first = machine("hsm1");
                RootFileSystem second = machine("new")) {
            setUpAndSign(first);
            run(first, select("application |key generate", commands("docs/install/cluster-setup.md")));
            run(first, """
                    sudo craton-admin backup create
                    sudo craton-admin backup download --out prod.backup
                    cp /etc/craton-hsm/key/cluster.key old-cluster.key
                    cp /etc/craton-hsm/pins/user.pin .
                    """);
            assertThat(first.file("/var/log/sudo.log"))
                    .content()
                    .contains("--sign")
                    .doesNotContain(Signing.firstPin(first));
            first.service("craton-hsm").stop();
            first.copy("/root/.", second, "/root");

            restore(second);

            assertThat(
                            run(
                                    second,
                                    "PIN=$(cat user.pin) pkcs11-tool --module /usr/lib/*/pkcs11/libcraton_hsm.so --pin env:PIN -O"))
                    .contains("Private Key Object", "signing");
        }
    }

    @Test
    void setupWithAPassphraseKeepsNoKeyThatWasInAPlainFile() throws IOException {
        try (RootFileSystem machine = machine("hsm1")) {
            run(machine, "umask 077; echo 'correct horse battery staple' >passphrase");
            machine.run("craton-hsm", "setup", "--key-protection", "passphrase").fails(NODE_IS_NOT_RUNNING);
            machine.service("craton-hsm").start().awaitServing();
            String status = "craton-admin cluster key status -o json";
            JsonNode before = new ObjectMapper().readTree(run(machine, status + AS_ADMIN));

            run(machine, "craton-hsm setup --no-join-token --key-protection passphrase --passphrase-file passphrase");

            JsonNode after = new ObjectMapper().readTree(run(machine, status));
            assertThat(after.required("keys")).hasSize(1);
            assertThat(after.required("active")).isNotEqualTo(before.required("active"));
            run(machine, select("tool=|\\$tool", commands("README.md")) + "test -s hello.sig");
        }
    }

    private static RootFileSystem machine(String name) {
        RootFileSystem machine = RootFileSystem.named(name).with("openssl").start();
        machine.install(Packages.deb("node-deb"), Packages.deb("client-deb"), Packages.deb("admin-deb"));
        // Gives the machine the address of the examples.
        var _ = new Network(machine);
        return machine;
    }

    private static void setUpAndSign(RootFileSystem machine) throws IOException {
        machine.run("craton-hsm", "setup").fails(NODE_IS_NOT_RUNNING);
        machine.service("craton-hsm").start().awaitServing();
        String summary = run(machine, "sudo craton-hsm setup --no-join-token");

        run(machine, select("tool=|\\$tool", commands("README.md")) + "test -s hello.sig; rm hello.sig");
        run(machine, select("tool=|\\$tool", summary).replace("--id 01", "--id 02") + "test -s hello.sig");

        assertThat(summary).contains("https://192.0.2.11:7104");
        run(
                machine,
                "echo a long password | " + select("--pkcs12-file", summary).strip() + " --password-file -");
        run(machine, "test -s console.p12; sudo craton-admin --profile security-officer token list");
        assertThat(run(machine, "sudo craton-admin profile list"))
                .contains("cluster-admin.pem", "security-officer.pem", "crypto-officer.pem", "auditor.pem");
    }

    private static void restore(RootFileSystem machine) throws IOException {
        String steps = select(
                "init --home|old-cluster|hsm install|restore .*\\.backup", examples("docs/operate/disasters.md"));
        run(machine, steps.replaceAll("prod-\\S+\\.backup", "prod.backup"));
        machine.service("craton-hsm").start().awaitServing();
        run(machine, """
                operator=cluster/operators/cluster-admin
                craton-admin login --endpoint https://192.0.2.11:7103 --ca cluster/ca/ca.pem \\
                    --certificate $operator.pem --private-key $operator.key
                craton-admin audit renew n1 --yes
                """);
    }

    private static String run(RootFileSystem machine, String script) {
        return machine.shell(PROLOGUE + script).succeeds().out();
    }

    /** The commands that match, each on one line. */
    private static String select(String pattern, String script) {
        return script.replaceAll("\\\\?\n +(?=--)", " ")
                .lines()
                .filter(line -> line.matches(".*(" + pattern + ").*"))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
