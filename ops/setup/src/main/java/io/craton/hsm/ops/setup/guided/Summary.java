package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Lifetimes;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.cluster.Operators;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** What {@code setup} and {@code join} print when they are done. */
final class Summary {
    private static final String DOCUMENTS = "share/doc/craton-hsm-node/docs";

    @SuppressWarnings("InlineFormatString") // Too long for a method.
    private static final String SETUP = """

        Node %s of the cluster %s is serving at %s.

          Status:     sudo craton-admin status
          Operators:  sudo craton-admin --profile NAME ...
                      (%18$s)
          Console:    %17$s
          User PIN:   %s
          SO PIN:     %s
          KMS:        %15$s (gRPC, REST and the Vault API; see docs/integrate/apis.md)
          KMIP:       %16$s (see docs/integrate/kmip.md)
          Guides:     %13$s
        %14$s
        To open the console, import the file from this command into your browser, and also
        %19$s as an authority:

          sudo craton-admin --profile security-officer operator certificate renew --pkcs12-file console.p12

        Create a key and sign with it (needs the packages craton-hsm-client and opensc):

          tool='PIN=$(cat %4$s) pkcs11-tool --pin env:PIN --module %s'
          sudo sh -c "$tool --keypairgen --key-type EC:prime256v1 --id 01"
          echo hello | sudo sh -c "$tool --sign --mechanism ECDSA-SHA256 --id 01 -o hello.sig"

        Only root is registered so far, as the application "local-root". To let another program use a key,
        onboard it (see the examples in docs/tutorials):

          sudo craton-admin --profile security-officer application onboard --help

        The token is unattended: each application can have its own PIN, but the cluster key with a disk or
        a backup opens its keys without one (see docs/operate/tokens.md).

        Before you store keys that matter (see docs/install/cluster-setup.md):

          1. Use three nodes. A single node has the only copy of your keys.
          2. Copy the cluster key to a safe place, apart from your backups. No backup can be restored without it:
             %s
          3. Move the SO PIN to a safe place, with the break-glass password. It is shown only once:
             %s
          4. Give the operators their certificates and keys from %s.
          5. When all nodes have joined, move the keys of the CAs offline:
             %s
          6. Watch the alerts. Operators' certificates expire in %s days, and the CAs in %s days.
        """;

    private Summary() {}

    static String ofSetup(Installation installation, NodeConf conf, FirstToken token) {
        Path credential = KeyCredential.file(installation);
        Path key = NodeFile.CLUSTER_KEY.in(installation.configuration());
        return SETUP.formatted(
                conf.self().name(),
                conf.clusterName(),
                conf.self().host(),
                token.userPinFile(),
                token.soPinFile(),
                module(),
                Files.exists(key) ? key : "sudo systemd-creds decrypt --name=cluster.key " + credential + " FILE",
                breakGlassPassword(installation),
                installation.directory(Purpose.OPERATORS),
                installation.secrets() + "/{cluster/ca,operators/operators}.key",
                Lifetimes.OPERATOR.toDays(),
                Lifetimes.NODE.toDays(),
                documents(),
                keptClientConf(installation, conf),
                conf.kmsUrl().orElse("off"),
                conf.kmipAddress().orElse("off"),
                conf.consoleUrl().orElse("off"),
                Operators.FIRST.stream().map(Subject::name).collect(Collectors.joining(", ")),
                NodeFile.NODE_CA.in(installation.configuration()));
    }

    private static String breakGlassPassword(Installation installation) {
        Path file = Operators.breakGlassFile(installation);
        return Files.exists(file) ? SafeFiles.readText(file) : "(an earlier run of this command has shown it)";
    }

    /** The tarball has the documentation inside its directory, and the Debian package in /usr. */
    private static Path documents() {
        Path own = Path.of(System.getProperty("craton.installation", "/usr"), DOCUMENTS);
        return Files.isDirectory(own) ? own : Path.of("/usr", DOCUMENTS);
    }

    private static String keptClientConf(Installation installation, NodeConf conf) {
        return installation
                .missingClientLine(conf)
                .map(line -> "\n" + installation.clientConf()
                        + " already existed and was not changed. For applications on this"
                        + " machine\nto use this node, add this line before its other socket lines:\n\n  " + line
                        + "\n")
                .orElse("");
    }

    static String ofJoin(Installation installation, NodeConf conf) {
        int size = conf.members().size();
        return "\nNode " + conf.self().name() + " of the cluster " + conf.clusterName() + " is serving at "
                + conf.self().host() + ".\n" + keptClientConf(installation, conf) + "\n" + advice(size);
    }

    private static String advice(int size) {
        String next = "Run \"sudo craton-hsm join-token create\" on the first node.";
        if (size == 2) {
            return "The cluster has two nodes, and stops if either of them fails. Add a third node now:\n" + next;
        }
        String tolerance = "The cluster has " + size + " nodes, and tolerates the failure of " + (size - 1) / 2;
        return size % 2 == 0
                ? tolerance + ", as it would with " + (size - 1) + ". Use an odd number of nodes."
                : tolerance + ".";
    }

    /** Where the client package has the library: the RPM and the tarball's instructions differ from Debian. */
    private static String module() {
        String triplet = System.getProperty("os.arch").replace("amd64", "x86_64") + "-linux-gnu";
        Path own = Path.of("/usr/lib64/pkcs11/libcraton_hsm.so");
        boolean isDebian = Files.exists(Path.of("/etc/debian_version")) && !Files.exists(own);
        return isDebian ? "/usr/lib/" + triplet + "/pkcs11/libcraton_hsm.so" : own.toString();
    }
}
