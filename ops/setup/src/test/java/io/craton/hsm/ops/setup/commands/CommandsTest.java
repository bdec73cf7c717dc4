package io.craton.hsm.ops.setup.commands;

import static io.craton.hsm.ops.setup.OpenSsl.OK;
import static io.craton.hsm.ops.setup.OpenSsl.REVOKED;
import static io.craton.hsm.ops.setup.OpenSsl.verify;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Role;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.pki.RevocationListFile;
import io.craton.hsm.ops.setup.pki.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands on a {@code CRATON_HOME}, and has OpenSSL and the node's reader check what they write. */
@Tag("full")
class CommandsTest {
    @TempDir
    Path directory;

    private Program program = new Program(Path.of("/"));

    @BeforeEach
    void chooseHome() {
        program = new Program(directory.resolve("c"));
    }

    private X509Certificate certificate(String file) {
        return PemFiles.certificates(program.file(file)).getFirst();
    }

    private Path keep(String file) throws IOException {
        return Files.copy(
                program.file(file), Files.createTempFile(directory, "kept", ""), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void aDemoClusterKeepsItsSettingsWhenNodesComeAndGo() throws Exception {
        program.home("prepare", "3");
        String custom = "cluster.slots = 9\nadmin.operators.roles += { group = \"ou=x\", roles = [ viewer ] }\n";
        Files.writeString(program.file("n1/node.conf"), custom, StandardOpenOption.APPEND);

        assertThat(program.home("add", "127.0.0.1")).startsWith("n4 127.0.0.1 ");
        assertThat(program.home("add", "127.0.0.1")).as("resumed").startsWith("n4 ");
        program.home("added", "n4");

        for (String node : List.of("n1", "n2", "n3", "n4")) {
            NodeConfiguration.load(program.file(node + "/node.conf"));
            assertThat(verify(program.file("ca/ca"), program.file(node + "/node.pem"), "-verify_ip", "127.0.0.1"))
                    .contains(OK);
        }
        assertThat(program.file("n4/node.conf")).content().contains(custom);
        assertThat(program.file("n4/data/raft/founding")).doesNotExist();
        assertThat(program.file("client.conf")).content().contains("n4/gateway.sock");

        program.home("removed", "n4");

        assertThat(verify(program.file("ca/ca"), program.file("removed/n4/node.pem")))
                .contains(REVOKED);
        assertThat(program.file("client.conf")).content().doesNotContain("n4/");
        assertThat(program.home("add", "127.0.0.1")).startsWith("n5 ");
    }

    @Test
    void initHasSafeDefaults() throws Exception {
        program.init();

        Path node = program.file("n2/node.pem");
        assertThat(verify(program.file("n2/ca"), node, "-purpose", "sslserver", "-verify_hostname", "b.example.org"))
                .contains(OK);
        assertThat(certificate("n2/node.pem").getSubjectAlternativeNames())
                .map(name -> String.valueOf(name.get(1)))
                .containsExactly("n2", "b.example.org");
        assertThat(program.file("n2/node.conf"))
                .content()
                .contains("key-file = key/cluster.key", "data-directory = /var/lib/craton-hsm")
                .doesNotContain("jmx", "administrators");
        for (String name : List.of("cluster-admin", "security-officer", "crypto-officer", "auditor")) {
            X509Certificate operator = certificate("operators/" + name + ".pem");
            assertThat(Subject.of(operator).units()).containsExactly(name + "s");
            assertThat(operator.getNotAfter()).isBefore(Instant.now().plus(Duration.ofDays(366)));
        }
        assertThat(program.file("operators")).isDirectoryNotContaining("glob:**.p12");
        assertThat(program.file("n2")).isDirectoryNotContaining("glob:**/{ca,operators}.key");
        assertThat(verify(program.file("n2/ca"), program.file("operators/auditor.pem")))
                .doesNotContain(OK);
    }

    @Test
    void nodeCertificatesAndRevocationListsLastAsLongAsTheirCa() {
        program.init();
        program.run("operator-certificate", "--revoke", "auditor");

        assertThat(certificate("n1/node.pem").getNotAfter())
                .isEqualTo(certificate("n1/ca.pem").getNotAfter());
        for (String stem : List.of("n3/ca", "n3/operators")) {
            assertThat(RevocationListFile.read(program.file(stem + ".crl")).expires())
                    .isEqualTo(certificate(stem + ".pem").getNotAfter().toInstant());
        }
    }

    @Test
    void neverOverwritesACluster() throws IOException {
        program.init();
        String key = Files.readString(program.file("ca/ca.key"));

        assertThat(program.expect(1, "init", "a", "b", "c")).contains("a cluster already exists in");
        Files.delete(program.file("cluster.name"));
        assertThat(program.expect(1, "init", "a", "b", "c")).contains("is not empty");
        assertThat(program.expect(1, "home", "--module", "m", "prepare", "1"))
                .contains("exists but cluster.name does not");

        assertThat(program.file("ca/ca.key")).hasContent(key);
    }

    @Test
    void startsAgainAfterAnInterruptedInit() throws IOException {
        program.init();
        Files.move(program.file("cluster.name"), program.file("cluster.name.begun"));
        Files.delete(program.file("n3/node.conf"));

        program.init();

        assertThat(verify(program.file("n1/ca"), program.file("n3/node.pem"))).contains(OK);
    }

    @Test
    void operatorsGetTheChosenRolesAndAPkcs12FileOnlyWithAPassword() throws IOException {
        program.init();
        Path password = Files.writeString(directory.resolve("password"), "correct horse battery\n");
        Path weak = Files.writeString(directory.resolve("weak"), "elevenchars\n");

        assertThat(program.expect(2, "operator-certificate", "alice")).contains("specify --roles");
        assertThat(program.expect(2, "operator-certificate", "--roles", "root", "alice"))
                .contains("unknown role root");
        assertThat(program.expect(2, "operator-certificate", "--pkcs12", "--password-file=" + weak, "auditor"))
                .contains("at least 12 characters");
        assertThat(program.run("operator-certificate", "--roles", "auditor,approver", "alice"))
                .contains("Roles: approver, auditor.", "https://b.example.org:7103");
        Path first = keep("operators/alice.pem");
        assertThat(program.run("operator-certificate", "--pkcs12", "--password-file=" + password, "alice"))
                .contains("Roles: approver, auditor.");

        String file = program.file("operators/alice.p12").toString();
        assertThat(Shell.run("openssl", "pkcs12", "-in", file, "-passin", "file:" + password, "-nodes"))
                .contains("BEGIN PRIVATE KEY", "BEGIN CERTIFICATE");
        assertThat(verify(program.file("n1/operators"), first, "-purpose", "sslclient"))
                .contains(OK);

        program.run("operator-certificate", "--revoke", "alice");

        assertThat(List.of(first, program.file("operators/alice.pem")))
                .allSatisfy(each ->
                        assertThat(verify(program.file("n1/operators"), each)).contains(REVOKED));
        assertThat(program.expect(2, "operator-certificate", "alice")).contains("specify --roles");
        assertThat(program.run("certificate", "list")).contains("auditor").doesNotContain("alice");
        assertThat(program.run("certificate", "list", "--all")).containsPattern("alice .* revoked");
    }

    @Test
    void everyRoleHasAGroup() {
        assertThat(NodeConf.ROLES)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Role.values()).map(Role::label).toList());
    }

    @Test
    void refusesNamesThatAreUnknownOrWouldReplaceTheFilesOfACa() {
        program.init();

        program.expect(1, "operator-certificate", "--roles", "viewer", "operators");
        program.expect(2, "operator-certificate", "../ca");
        program.expect(1, "certificate", "renew", "../ca");
        assertThat(program.expect(1, "certificate", "revoke", "n9")).contains("no certificate was issued to");
    }

    @Test
    void addsTheNameOfALoadBalancerToTheNodesCertificatesAndKeepsIt() throws CertificateParsingException {
        program.init();
        program.expect(2, "certificate", "renew", "--all", "--add-host", "*.example.org");

        program.run("certificate", "renew", "--all", "--add-host", "kms.example.org");
        program.run("certificate", "renew", "n1");

        assertThat(PemFiles.certificates(program.file("n1/node.pem")).getFirst().getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .contains("n1")
                .containsOnlyOnce("kms.example.org");
    }

    @Test
    void commandsAtTheSameTimeLoseNoRecord() {
        program.init();

        IntStream.range(0, 6)
                .parallel()
                .forEach(i -> program.run("operator-certificate", "--roles", "viewer", "viewer" + i));

        assertThat(program.file("operators/index.txt")).content().hasLineCount(4 + 6);
    }

    @Test
    void replacesTheCaInThreeSteps() throws IOException {
        program.init();
        Path trusted = program.file("n3/ca");
        Path old = keep("n1/node.pem");
        assertThat(program.expect(1, "ca", "drop")).contains("nothing to drop");

        program.run("ca", "add");
        program.run("ca", "add");
        program.run("certificate", "renew", "n1", "n2");

        assertThat(PemFiles.certificates(program.file("ca/ca.pem"))).hasSize(2);
        assertThat(verify(trusted, old)).contains(OK);
        assertThat(verify(trusted, program.file("n1/node.pem"))).contains(OK);
        program.run("certificate", "revoke", "n1");
        assertThat(verify(trusted, old)).contains(REVOKED);
        assertThat(program.expect(1, "ca", "drop")).contains("n3 is not from the new CA yet");
        Path last = keep("n3/node.pem");

        program.run("certificate", "renew", "n3");
        program.run("ca", "drop");

        assertThat(verify(trusted, last)).doesNotContain(OK);
        assertThat(verify(trusted, program.file("n3/node.pem"))).contains(OK);
    }

    @Test
    void replacesTheCaOfTheOperators() throws IOException {
        program.init();
        Path trusted = program.file("n3/operators");
        Path old = keep("operators/auditor.pem");

        program.run("ca", "add", "--operators");
        program.run("operator-certificate", "auditor");
        assertThat(program.expect(1, "ca", "drop", "--operators")).contains("no certificate to", "crypto-officer");
        assertThat(verify(trusted, old)).contains(OK);
        program.run("ca", "drop", "--operators", "--force");

        assertThat(verify(trusted, old)).doesNotContain(OK);
        assertThat(verify(program.file("n3/operators"), program.file("operators/auditor.pem")))
                .contains(OK);
        assertThat(program.run("certificate", "list"))
                .contains("auditor", "No node could be asked")
                .doesNotContain("crypto-officer");
    }

    @Test
    void finishesAnInterruptedDrop() throws IOException {
        program.init();
        program.run("ca", "add");
        program.run("certificate", "renew", "--all");
        Files.copy(program.file("ca/next.pem"), program.file("ca/ca.pem"), StandardCopyOption.REPLACE_EXISTING);

        program.run("certificate", "renew", "n1");

        assertThat(program.file("ca/next.key")).doesNotExist();
        assertThat(verify(program.file("n2/ca"), program.file("n1/node.pem"))).contains(OK);
    }

    /** The records have the format of {@code openssl ca}. */
    @Test
    void honoursTheRecordsOfOpenSsl() {
        program.init();
        Shell.run("bash", "-c", """
            set -e; cd "$0/operators"; rm operators.*; : >index.txt; echo 01 >crlnumber
            new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 "$@"; }
            ca() { openssl ca -config ca.cnf -cert operators.pem -keyfile operators.key -md sha256 "$@"; }
            printf '[ca]\\ndefault_ca = c\\n[c]\\ndatabase = index.txt\\ncrlnumber = crlnumber\\n' >ca.cnf
            new -subj /CN=old -addext keyUsage=critical,keyCertSign,cRLSign -keyout operators.key -out operators.pem
            for each in web1:web web2:web other:myweb gone:gone; do
                new -subj "/OU=viewers/CN=${each#*:}" -CA operators.pem -CAkey operators.key \\
                    -addext basicConstraints=critical,CA:FALSE -keyout /dev/null -out "../../${each%:*}.pem"
                echo 'unique_subject = no' >index.txt.attr
                ca -valid "../../${each%:*}.pem"
            done
            ca -revoke ../../gone.pem -crl_reason keyCompromise
            ca -gencrl -crldays 30 | openssl crl -outform DER -out operators.crl
            """, program.home().toString());

        program.run("operator-certificate", "--revoke", "web");
        program.run("operator-certificate", "--roles", "viewer", "new");

        Path authority = program.file("operators/operators");
        for (String file : List.of("web1.pem", "web2.pem", "gone.pem")) {
            assertThat(verify(authority, directory.resolve(file))).contains(REVOKED);
        }
        assertThat(verify(authority, directory.resolve("other.pem"))).contains(OK);
        assertThat(verify(authority, program.file("operators/new.pem"))).contains(OK);
    }
}
