package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.core.secret.BreakGlassPassword;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The certificates of operators. Each has {@code NAME.pem} and {@code NAME.key} in the directory of their CA. */
public final class Operators {
    /** The operators of a new cluster, one for each duty. */
    public static final List<Subject> FIRST = List.of(
            new Subject("cluster-admin", List.of("cluster-admins")),
            new Subject("security-officer", List.of("security-officers")),
            new Subject("crypto-officer", List.of("crypto-officers")),
            new Subject("auditor", List.of("auditors")));

    private final Cluster cluster;
    private final Authority authority;

    public Operators(Cluster cluster) {
        this.cluster = cluster;
        this.authority = cluster.authority(Purpose.OPERATORS);
    }

    public Path certificateFile(String name) {
        return file(name, ".pem");
    }

    public Path keyFile(String name) {
        return file(name, ".key");
    }

    public Path pkcs12File(String name) {
        return file(name, ".p12");
    }

    private Path file(String name, String extension) {
        if (name.equals(Purpose.OPERATORS.stem()) || name.equals("next")) {
            throw new SetupException("the name " + name + " is reserved for the files of the CA; choose another one");
        }
        return cluster.layout().directory(Purpose.OPERATORS).resolve(name + extension);
    }

    /** The first password of the break-glass account. It is kept with the key of the CA, which is as powerful. */
    public static Path breakGlassFile(Layout layout) {
        return layout.directory(Purpose.OPERATORS).resolve("break-glass.password");
    }

    /** Writes a new {@link #breakGlassFile} and its verifier. Returns the verifier, which is all that nodes get. */
    String createBreakGlassPassword() {
        Path file = breakGlassFile(cluster.layout());
        try (BreakGlassPassword password = new BreakGlassPassword(ProfileOption.random())) {
            SafeFiles.write(file, password.reveal(), FileAccess.PRIVATE);
            SafeFiles.write(file.resolveSibling("break-glass.verifier"), password.verifierText(), FileAccess.PRIVATE);
            return password.verifierText();
        }
    }

    /** Issues a new key and certificate. Earlier certificates of the operator stay valid. */
    public X509Certificate issue(Subject operator, Duration lifetime) {
        recordPresent(operator.name());
        KeyPair keys = Pem.newKeyPair();
        X509Certificate certificate = authority.issue(operator, List.of(), keys.getPublic(), lifetime);
        SafeFiles.delete(pkcs12File(operator.name()));
        SafeFiles.write(keyFile(operator.name()), Pem.of(keys.getPrivate()), FileAccess.PRIVATE);
        SafeFiles.write(certificateFile(operator.name()), Pem.of(certificate), FileAccess.PRIVATE);
        return certificate;
    }

    /** Writes the operator's key and certificate as a PKCS#12 file, for a browser. */
    public void exportPkcs12(String name, char[] password) {
        X509Certificate certificate =
                PemFiles.certificates(certificateFile(name)).getFirst();
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        // The JDK has no other way to set these. Without a password, iterations only cost time.
        for (String count : List.of("macIterationCount", "keyPbeIterationCount", "certPbeIterationCount")) {
            System.setProperty("keystore.pkcs12." + count, password.length == 0 ? "2048" : "200000");
        }
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    "Craton HSM " + name + " operator",
                    PemFiles.privateKey(
                            keyFile(name), certificate.getPublicKey().getAlgorithm()),
                    password,
                    new Certificate[] {certificate});
            store.store(encoded, password);
        } catch (GeneralSecurityException | IOException e) {
            throw new SetupException("cannot create " + pkcs12File(name) + ": " + e.getMessage(), e);
        }
        SafeFiles.write(pkcs12File(name), encoded.toByteArray(), FileAccess.PRIVATE);
    }

    /** The groups in the operator's latest certificate, unless it was revoked. */
    public Optional<List<String>> groupsOf(String name) {
        recordPresent(name);
        return authority.records().reversed().stream()
                .filter(each -> each.subject().name().equals(name))
                .findFirst()
                .filter(each -> each.revoked() == null)
                .map(each -> each.subject().units());
    }

    /** The groups that grant exactly these roles, according to the nodes' configuration. */
    public List<String> groupsFor(Set<String> roles) {
        Map<String, Set<String>> groups = cluster.model().rolesOfUnits();
        return groupWith(groups, roles)
                .map(List::of)
                .orElseGet(() -> roles.stream()
                        .sorted()
                        .map(role -> groupWith(groups, Set.of(role)).orElseThrow(() -> noGroup(role)))
                        .toList());
    }

    private static Optional<String> groupWith(Map<String, Set<String>> groups, Set<String> roles) {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().equals(roles))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static SetupException noGroup(String role) {
        return new SetupException("no group grants only the role " + role + "; use --group " + role
                + "s, and run 'craton-admin operator grant " + role + " --group ou=" + role + "s'");
    }

    /** The roles that these groups grant, according to the nodes' configuration. */
    public List<String> rolesOf(List<String> groups) {
        Map<String, Set<String>> known = cluster.model().rolesOfUnits();
        return groups.stream()
                .flatMap(group -> known.getOrDefault(group, Set.of()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Revokes all certificates that were ever issued to the operator. */
    public void revoke(String name) {
        recordPresent(name);
        authority.revoke(name, _ -> false);
        cluster.renewList(Purpose.OPERATORS);
    }

    private void recordPresent(String name) {
        authority.requireKey();
        if (Files.exists(certificateFile(name))) {
            authority.record(PemFiles.certificates(certificateFile(name)).getFirst());
        }
    }
}
