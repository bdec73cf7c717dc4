package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.files.Access;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The certificates of applications on other machines. Each has a directory in the directory of their CA. */
public final class Applications {
    /** An organisational unit that names a slot. A certificate without one is valid for all slots. */
    private static final String SLOT = "slot-";

    private static final String CERTIFICATE = "client.pem";

    private final Cluster cluster;
    private final Authority authority;

    public Applications(Cluster cluster) {
        this.cluster = cluster;
        this.authority = cluster.authority(Purpose.APPLICATIONS);
    }

    public Path directory(String name) {
        if (name.matches("(applications|index|next)\\..*|crlnumber.*|ca\\.cnf")) {
            throw new SetupException("the name " + name + " is reserved for the files of the CA; choose another one");
        }
        return cluster.layout().directory(Purpose.APPLICATIONS).resolve(name);
    }

    /** The addresses at which the known nodes accept applications. */
    public List<String> gateways() {
        return cluster.nodes().stream()
                .flatMap(node -> node.gatewayUrl().stream())
                .toList();
    }

    /** The slots in the application's present certificate, if it has one. An empty list means all slots. */
    public Optional<List<String>> slotsOf(String name) {
        return present(name)
                .map(certificate -> Subject.of(certificate).units().stream()
                        .filter(unit -> unit.startsWith(SLOT))
                        .map(unit -> unit.substring(SLOT.length()))
                        .toList());
    }

    /**
     * Issues a new key and certificate, and writes the configuration. Earlier certificates stay valid.
     *
     * @param slots empty for all slots
     */
    public X509Certificate issue(String name, List<String> slots, Duration lifetime) {
        authority.requireKey();
        List<String> gateways = gateways();
        if (gateways.isEmpty()) {
            throw new SetupException("no node of the cluster accepts remote applications"
                    + " (see gateway.tls in docs/reference/configuration.md)");
        }
        Path directory = directory(name);
        SafeFiles.directory(directory, Access.PRIVATE);
        present(name).ifPresent(authority::record);
        KeyPair keys = Pem.newKeyPair();
        Subject subject =
                new Subject(name, slots.stream().map(slot -> SLOT + slot).toList());
        X509Certificate certificate = authority.issue(subject, List.of(), keys.getPublic(), lifetime);
        // A client that reads the files in between waits for the second one.
        SafeFiles.write(directory.resolve("client.key"), Pem.of(keys.getPrivate()), Access.PRIVATE);
        SafeFiles.write(directory.resolve(CERTIFICATE), Pem.of(certificate), Access.PRIVATE);
        writeTrust(directory);
        SafeFiles.write(directory.resolve("client.conf"), ClientFiles.remote(gateways), Access.PRIVATE);
        return certificate;
    }

    /** Revokes all certificates that were ever issued to the application, and deletes its files. */
    public void revoke(String name) {
        authority.requireKey();
        present(name).ifPresent(authority::record);
        // The directory may have been moved to the application's machine.
        if (present(name).isEmpty()
                && authority.records().stream()
                        .noneMatch(each -> each.subject().name().equals(name) && each.revoked() == null)) {
            throw new SetupException("the application " + name + " has no certificate in " + directory(name));
        }
        authority.revoke(name, _ -> false);
        cluster.renewList(Purpose.APPLICATIONS);
        if (Files.isDirectory(directory(name))) {
            SafeFiles.delete(directory(name));
        }
    }

    /** Gives every application the present certificates of the nodes' CA. */
    void updateTrust() {
        SafeFiles.list(cluster.layout().directory(Purpose.APPLICATIONS)).stream()
                .filter(directory -> Files.exists(directory.resolve(CERTIFICATE)))
                .forEach(this::writeTrust);
    }

    private void writeTrust(Path directory) {
        byte[] trusted = SafeFiles.read(cluster.authority(Purpose.NODES).certificateFile());
        SafeFiles.write(directory.resolve("ca.pem"), trusted, Access.PRIVATE);
    }

    private Optional<X509Certificate> present(String name) {
        Path file = directory(name).resolve(CERTIFICATE);
        return Files.exists(file) ? Optional.of(PemFiles.certificates(file).getFirst()) : Optional.empty();
    }
}
