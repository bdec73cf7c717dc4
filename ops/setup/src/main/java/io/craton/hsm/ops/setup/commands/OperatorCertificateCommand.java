package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.SecretSource;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Lifetimes;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.Operators;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code operator-certificate}: the way back in, when no operator can enrol a certificate. */
@Command(
        name = "operator-certificate",
        description = {
            "Issue or revoke an operator's certificate offline, using the CA's key.",
            "Use this only when nobody can sign in or approve. Otherwise use 'craton-admin operator"
                    + " certificate', which is audited. Old certificates stay valid, so to take away a role, use"
                    + " --revoke first."
        },
        footer = {
            "%nExamples:",
            "  ${ROOT-COMMAND-NAME} operator-certificate --roles auditor --pkcs12 alice",
            "  ${ROOT-COMMAND-NAME} operator-certificate alice      # renew, with the same roles"
        })
public final class OperatorCertificateCommand extends FilesCommand {
    private static final int MIN_PASSWORD_LENGTH = 12;

    @Parameters(paramLabel = "NAME", description = "The operator.")
    private String name = "";

    @Option(
            names = "--roles",
            split = ",",
            paramLabel = "ROLE",
            description = "viewer, operator, security-officer, crypto-officer, cluster-admin, auditor or approver.")
    private List<String> roles = new ArrayList<>();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "A custom group, known as ou=GROUP to 'craton-admin operator grant'. Repeatable.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--days", paramLabel = "N", description = "Lifetime of the certificate (default: 365).")
    private @Nullable Integer days;

    @Option(names = "--pkcs12", description = "Also write a PKCS#12 file for a browser.")
    private boolean pkcs12;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password of the PKCS#12 file from FILE, - (standard input) or fd:N. If omitted, you"
                    + " are prompted.")
    private @Nullable String passwordFile;

    @Option(names = "--revoke", description = "Revoke all certificates ever issued to the operator.")
    private boolean revoke;

    @Override
    void run() throws CliException {
        checkArguments();
        Duration lifetime = lifetime(days, Lifetimes.OPERATOR);
        char[] password = pkcs12 ? password() : new char[0];
        try (Cluster cluster = open()) {
            if (revoke) {
                new Operators(cluster).revoke(name);
                print("Revoked all certificates of the operator " + name + ".");
                printDelivery(cluster);
            } else {
                issue(cluster, lifetime, password);
            }
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    private void checkArguments() {
        checkName(name, "an operator");
        groups.forEach(group -> checkName(group, "a group"));
        for (String role : roles) {
            if (!NodeConf.ROLES.contains(role)) {
                throw usage("unknown role " + role + "; the roles are: " + String.join(", ", NodeConf.ROLES));
            }
        }
        if (revoke && (!roles.isEmpty() || !groups.isEmpty() || days != null || pkcs12)) {
            throw usage("--revoke cannot be combined with options for a new certificate");
        }
        if (passwordFile != null && !pkcs12) {
            throw usage("--password-file requires --pkcs12");
        }
    }

    private char[] password() throws CliException {
        char[] password = SecretSource.read(passwordFile, "The password of the PKCS#12 file", "--password-file");
        if (password.length < MIN_PASSWORD_LENGTH) {
            Arrays.fill(password, '\0');
            throw usage("the password must have at least " + MIN_PASSWORD_LENGTH + " characters");
        }
        return password;
    }

    private void issue(Cluster cluster, Duration lifetime, char[] password) {
        Operators operators = new Operators(cluster);
        List<String> units = roles.isEmpty() && groups.isEmpty()
                ? operators.groupsOf(name).orElseThrow(() -> usage(name + " is a new operator; specify --roles"))
                : Stream.concat(operators.groupsFor(Set.copyOf(roles)).stream(), groups.stream())
                        .distinct()
                        .toList();
        X509Certificate issued = operators.issue(new Subject(name, units), lifetime);
        List<String> granted = operators.rolesOf(units);
        print("Issued a certificate for the operator " + name + ", valid until "
                + date(issued.getNotAfter().toInstant()) + ". Roles: "
                + (granted.isEmpty()
                        ? "those of the group; see 'craton-admin operator roles'"
                        : String.join(", ", granted))
                + ".");
        if (pkcs12) {
            operators.exportPkcs12(name, password);
            print("To use the console, import this file into a browser: " + operators.pkcs12File(name));
        }
        print("Give the operator the three files that this command names:");
        print("  craton-admin login --profile " + name + " --endpoint "
                + cluster.nodes().stream()
                        .flatMap(node -> node.adminUrl().stream())
                        .collect(Collectors.joining(","))
                + " \\\n    --ca " + cluster.authority(Purpose.NODES).certificateFile()
                + " \\\n    --certificate " + operators.certificateFile(name)
                + " \\\n    --private-key " + operators.keyFile(name));
    }
}
