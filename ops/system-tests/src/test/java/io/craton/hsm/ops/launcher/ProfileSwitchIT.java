package io.craton.hsm.ops.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Switches a running cluster to approved mode as docs/operate/approved-mode.md describes, and protects its secrets there. */
@Timeout(900)
@Tag("own-cluster")
@Tag("long")
class ProfileSwitchIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String CEREMONY = """
            for name in alice bob; do
                openssl genpkey -algorithm %s -out $name.key && openssl pkey -in $name.key -pubout -out $name.pub
            done
            cat >plan.json <<END
            {"title": "Test", "cluster": "$(cat cluster.name)", "threshold": 2, "custodians": [
              {"name": "alice", "publicKey": "alice.pub"}, {"name": "bob", "publicKey": "bob.pub"}]}
            END
            craton-admin ceremony run plan.json --out shares --yes --timeout 120 &
            """;

    @TempDir
    Path directory;

    private Path program;
    private Commands commands;

    @BeforeEach
    void installACopy() throws Exception {
        program = directory.resolve("program");
        Commands.installCopy(program);
        commands = new Commands(directory.resolve("c"), program);
    }

    @AfterEach
    void leaveNothingRunning() throws Exception {
        commands.craton("down").succeeds();
    }

    private Commands.Result shell(String script) throws IOException, InterruptedException {
        return commands.run(List.of(
                "bash",
                "-ec",
                "PATH=$0/bin:$PATH; cd \"$CRATON_HOME\"; eval \"$(craton env)\"; " + script,
                program.toString()));
    }

    private Commands.Result listObjects(String library) throws IOException, InterruptedException {
        return shell("pkcs11-tool --module " + library + " --login --pin \"$(cat user.pin)\" --list-objects");
    }

    @Test
    void switchesOneNodeAfterTheOther() throws Exception {
        String library =
                program.resolve(Repository.ROOT.relativize(Commands.module())).toString();
        commands.craton("up").succeeds();
        shell("craton-integrity; echo 'crypto.profile = fips' | tee -a n?/node.conf")
                .succeeds();
        // The command waits until the node serves.
        shell("craton down n3; craton start n3 &").succeeds();

        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(commands.craton("status").out()).contains("this node has crypto.profile = fips"));
        commands.pkcs11Tool("--keypairgen", "--key-type", "EC:prime256v1", "--label", "meanwhile")
                .succeeds();
        assertThat(shell("craton-admin status").out()).contains("Approved mode: no", "No response from n3");

        shell("craton down n2; craton start n2").succeeds();
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(listObjects(library).succeeds().out()).contains("Private Key", "meanwhile"));
        shell("craton down n1; craton start n1; craton status --wait 120").succeeds();

        assertThat(shell("craton-admin status").out()).contains("Approved mode: yes", "Integrity check of n1: OK");
        shell("cp " + library + " unchecked.so").succeeds();
        assertThat(listObjects("./unchecked.so").fails(1).err()).contains("approved mode and refuses this library");
    }

    @Test
    void protectsSharesKeyFilesAndBackupsAfterTheSwitch() throws Exception {
        commands.craton("up", "--nodes", "1").succeeds();
        shell("""
                echo 'a passphrase from standard mode' >passphrase
                craton-admin cluster key protect passphrase --passphrase-file passphrase --yes
                craton-admin attest certify --self-signed
                craton operator-certificate --roles security-officer,approver carol
                craton down n1; craton-integrity
                cp n1/node.conf n1/standard.conf; echo 'crypto.profile = fips' >>n1/node.conf
                craton start n1; craton-admin unseal --unseal-file passphrase
                # With --wait, a node that is still sealed would end the wait.
                until craton status; do sleep 1; done
                """).succeeds();

        assertThat(shell(CEREMONY.formatted("X25519") + "wait $!").fails(2).err())
                .contains("approved mode encrypts shares only to RSA keys");
        shell(CEREMONY.formatted("RSA") + """
                until [ -e shares/bob.share ]; do kill -0 $!; sleep 1; done
                grep -q 'IN APPROVED MODE' shares/bob.share
                craton-admin ceremony open shares/alice.share --key-file alice.key >alice.txt
                sed /-----/d shares/bob.share | base64 -d |
                    openssl pkeyutl -decrypt -inkey bob.key -pkeyopt rsa_padding_mode:oaep -pkeyopt rsa_oaep_md:sha256 >bob.txt
                for name in alice bob; do craton-admin ceremony confirm $name.txt >shares/$name.confirmation; done
                until request=$(craton-admin approval list -o json | grep -oP '"approval" *: *"\\K[^"]+'); do
                    kill -0 $!; sleep 1
                done
                craton-admin approval approve $request --certificate operators/carol.pem --private-key operators/carol.key
                wait $!
                craton-admin backup create; craton-admin backup download --out b.backup
                """).succeeds();

        // The last record is empty, so the file ends with a nonce and a tag. Standard mode counts its nonces from 0.
        byte[] backup = Files.readAllBytes(commands.home().resolve("b.backup"));
        assertThat(ByteBuffer.wrap(backup).getLong(backup.length - 28)).isNotZero();
        String restore = "craton restore --unseal-file alice.txt --unseal-file bob.txt --check b.backup --config n1/";
        shell(restore + "node.conf").succeeds();
        assertThat(shell(restore + "standard.conf").fails(1).err()).contains("set crypto.profile = fips");

        Files.delete(program.resolve("crypto-backend/module/target/backends/bcfips/provider.jar"));
        for (String command : List.of(
                restore + "node.conf",
                "craton-admin ceremony open shares/alice.share --key-file alice.key",
                "craton init --approved-mode --home new 192.0.2.1 192.0.2.2 192.0.2.3")) {
            assertThat(shell(command).fails(1).err()).contains("bcfips: not loaded");
        }
    }
}
