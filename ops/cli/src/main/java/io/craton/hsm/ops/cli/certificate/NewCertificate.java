package io.craton.hsm.ops.cli.certificate;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.tls.EnrolledClients;
import io.craton.hsm.core.x509.LocalIssuer;
import io.craton.hsm.formats.certificate.SelfSigned;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for a new key and its self-signed certificate, which are generated on this machine. */
public final class NewCertificate {
    static final int DEFAULT_DAYS = 365;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "The operator's group, such as auditors, which decides the roles. Repeatable.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--days", paramLabel = "N", description = "Lifetime of the certificate (default: 365).")
    private @Nullable Integer days;

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            description = "Where to write NAME.pem and NAME.key (default: the current directory).")
    private @Nullable Path out;

    @Option(names = "--pkcs12", description = "Also write NAME.p12 for a browser.")
    private boolean pkcs12;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password of NAME.p12" + SecretSource.HELP)
    private @Nullable String passwordFile;

    /** @param files the certificate comes first */
    public record Written(List<Path> files, String fingerprint) {
        public String words() {
            return "Wrote " + files.stream().map(Path::toString).collect(Collectors.joining(", "))
                    + ". SHA-256 of the certificate: " + fingerprint + ".";
        }

        public void delete() throws IOException {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }

    public boolean isGiven() {
        return !groups.isEmpty() || days != null || out != null || pkcs12 || passwordFile != null;
    }

    /** Replaces no file. */
    public Written write(String name) throws CliException, IOException, GeneralSecurityException {
        List<Path> files = files(name);
        KeyPair keys = LocalIssuer.newKeyPair();
        byte[] certificate =
                SelfSigned.certificate(EnrolledClients.ISSUER, subject(name), keys, lifetime(days, DEFAULT_DAYS));
        if (pkcs12) {
            PrivateFile.replace(files.getLast(), pkcs12(name, keys, certificate, passwordFile));
        }
        PrivateFile.replace(
                files.get(1), SelfSigned.pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        PrivateFile.replace(files.getFirst(), SelfSigned.pem("CERTIFICATE", certificate));
        return new Written(files, Sha256.hex(certificate));
    }

    private List<Path> files(String name) throws CliException {
        if (!name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N} ._@'-]{0,63}")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "a name has 1 to 64 letters, digits, spaces and . _ @ ' -, and starts with a letter or digit");
        }
        if (passwordFile != null && !pkcs12) {
            throw new CliException(ExitCode.USAGE, "--password-file requires --pkcs12");
        }
        Path directory = (out == null ? Path.of("") : out).toAbsolutePath();
        if (!Files.isDirectory(directory)) {
            throw new CliException(ExitCode.USAGE, directory + " is not a directory");
        }
        List<Path> files = (pkcs12 ? List.of(".pem", ".key", ".p12") : List.of(".pem", ".key"))
                .stream().map(extension -> directory.resolve(name + extension)).toList();
        for (Path file : files) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new CliException(
                        ExitCode.USAGE,
                        file + " exists; use another --out, or enrol the existing certificate with 'create --request'");
            }
        }
        return files;
    }

    static Duration lifetime(@Nullable Integer days, int otherwise) throws CliException {
        try {
            return SelfSigned.lifetime(days == null ? otherwise : days);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, "--days: " + e.getMessage());
        }
    }

    private X500Principal subject(String name) {
        return new X500Principal("CN=" + Rdn.escapeValue(name)
                + groups.stream()
                        .map(group -> ",OU=" + Rdn.escapeValue(group.replaceFirst("^ou=", "")))
                        .collect(Collectors.joining()));
    }

    static byte[] pkcs12(String name, KeyPair keys, byte[] certificate, @Nullable String passwordFile)
            throws CliException, IOException, GeneralSecurityException {
        char[] password = SecretSource.readNew(passwordFile, "Password of the PKCS#12 file", "--password-file");
        try {
            return SelfSigned.pkcs12(name, keys, certificate, password);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        } finally {
            Arrays.fill(password, '\0');
        }
    }
}
