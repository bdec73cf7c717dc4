package io.craton.hsm.core.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** A CA created with openssl in the test's directory, valid for two days. */
public final class TestAuthority {
    private final Path folder;
    private final String name;

    private TestAuthority(Path folder, String name) {
        this.folder = folder;
        this.name = name;
    }

    public static TestAuthority create(Path folder, String name) {
        return create(folder, name, name);
    }

    public static TestAuthority create(Path folder, String name, String commonName) {
        openssl(
                folder,
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN="
                        + commonName.replace(" ", "\\ ") + " -keyout " + name + ".key -out " + name + ".pem");
        return new TestAuthority(folder, name);
    }

    /** The authority that is in {@code folder} already. */
    public static TestAuthority existing(Path folder, String name) {
        return new TestAuthority(folder, name);
    }

    /** A certificate of a node on this machine. */
    public TlsFiles issue(String node) {
        return issue(node, "IP:127.0.0.1,DNS:localhost,DNS:" + node);
    }

    /** Certifies {@code node} under subject alternative names such as {@code IP:127.0.0.1}. */
    public TlsFiles issue(String node, String alternativeNames) {
        return issue(node, alternativeNames, 2);
    }

    /** A certificate whose subject has organisational units beside the name. */
    public TlsFiles issueIn(String node, String... units) {
        return issue("/OU=" + String.join("/OU=", units) + "/CN=" + node, node, "DNS:" + node, 2);
    }

    /** An expired certificate. */
    public TlsFiles issueExpired(String node) {
        return issue(node, "DNS:" + node, -1);
    }

    public TlsFiles issue(String node, String alternativeNames, int days) {
        return issue("/CN=" + node, node, alternativeNames, days);
    }

    private TlsFiles issue(String subject, String node, String alternativeNames, int days) {
        String file = name + "-" + node;
        openssl(
                folder,
                "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj " + subject + " -keyout " + file
                        + ".key -out " + file + ".csr");
        try {
            Files.writeString(
                    folder.resolve(file + ".ext"),
                    "subjectAltName=" + alternativeNames + "\nextendedKeyUsage=serverAuth,clientAuth\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        openssl(
                folder,
                "x509 -req -days " + days + " -in " + file + ".csr -CA " + name + ".pem -CAkey " + name
                        + ".key -set_serial " + serial() + " -extfile " + file + ".ext -out " + file + ".pem");
        return files(folder, name, node);
    }

    /** Random, because certificates are issued concurrently and openssl's serial file supports only one writer. */
    private static long serial() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    /** The files of a node certified by the CA {@code name}. */
    public static TlsFiles files(Path folder, String name, String node) {
        return new TlsFiles(
                folder.resolve(name + ".pem"),
                folder.resolve(name + "-" + node + ".pem"),
                folder.resolve(name + "-" + node + ".key"));
    }

    /** Material without a listener, for tests that do not check renewals. */
    public static RenewableTls tls(TlsFiles files) {
        return RenewableTls.open(TlsUse.NODE, files, UNHEARD);
    }

    /** Like {@link #tls}, for a certificate that was not issued by one of its configured CAs. */
    public static RenewableTls foreign(TlsFiles files) {
        return RenewableTls.open(TlsUse.ADMIN, files, UNHEARD);
    }

    public static RenewableTls tls(TlsUse use, TlsFiles files) {
        return RenewableTls.open(use, files, UNHEARD);
    }

    private static final RenewableTls.Listener UNHEARD = new RenewableTls.Listener() {
        @Override
        public void renewed(TlsUse use, TlsMaterial material) {
            // Tests check the material itself.
        }

        @Override
        public void refused(TlsUse use, String reason) {
            throw new IllegalStateException(reason);
        }
    };

    /** Creates a list, valid for a day, that revokes the certificates in these files. */
    public Path revoke(Path... certificates) {
        Path list = folder.resolve(name + ".crl");
        try {
            Files.writeString(folder.resolve(name + ".index"), "");
            Files.writeString(folder.resolve(name + ".cnf"), """
                    [ca]
                    default_ca = here
                    [here]
                    database = %1$s.index
                    certificate = %1$s.pem
                    private_key = %1$s.key
                    default_md = sha256
                    """.formatted(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (Path certificate : certificates) {
            openssl(folder, "ca -config " + name + ".cnf -revoke " + certificate);
        }
        openssl(folder, "ca -config " + name + ".cnf -gencrl -crldays 1 -out " + name + ".crl.pem");
        openssl(folder, "crl -in " + name + ".crl.pem -outform DER -out " + list);
        return list;
    }

    public Path certificate() {
        return folder.resolve(name + ".pem");
    }

    /** The arguments are separated by spaces. */
    public static void openssl(Path folder, String arguments) {
        List<String> command = new ArrayList<>(List.of("openssl"));
        command.addAll(List.of(arguments.split("(?<!\\\\) ")));
        try {
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(30, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IllegalStateException("openssl " + arguments + " failed: " + said);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** What the certificate in these files says about its holder. */
    public static NodeCredential credential(TlsFiles files) {
        return NodeCredential.of(PemFiles.certificates(files.certificate()).getFirst());
    }
}
