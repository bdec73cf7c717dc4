package io.craton.hsm.ops.cli.certificate;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.tls.EnrolledClients;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.program.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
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
    static final int DEFAULT_DAYS = 90;
    private static final int MAX_DAYS = 824;
    private static final int MIN_PASSWORD_LENGTH = 12;
    private static final int SERIAL_BYTES = 16;
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "A group that has roles as ou=NAME, such as auditors. Can be repeated.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--days", paramLabel = "N", description = "Lifetime of the certificate (default: 90).")
    private @Nullable Integer days;

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            description = "Where to write NAME.pem and NAME.key (default: the current directory).")
    private @Nullable Path out;

    @Option(names = "--pkcs12", description = "Also write NAME.p12 for a browser. It needs a password.")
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
        byte[] certificate = selfSigned(EnrolledClients.ISSUER, subject(name), keys, lifetime(days, DEFAULT_DAYS));
        if (pkcs12) {
            PrivateFile.replace(files.getLast(), pkcs12(name, keys, certificate, passwordFile));
        }
        PrivateFile.replace(files.get(1), pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        PrivateFile.replace(files.getFirst(), pem("CERTIFICATE", certificate));
        return new Written(files, Sha256.hex(certificate));
    }

    /** A client certificate that the cluster can enrol. */
    static byte[] selfSigned(String issuer, X500Principal subject, KeyPair keys, Duration lifetime)
            throws GeneralSecurityException {
        Instant now = Instant.now();
        // A key may be certified several times.
        MessageDigest unique = Sha256.newDigest();
        unique.update(now.toString().getBytes(StandardCharsets.US_ASCII));
        BigInteger serial = new BigInteger(1, unique.digest(keys.getPublic().getEncoded()), 0, SERIAL_BYTES);
        return new LocalIssuer(serial, new X500Principal(issuer), now.minus(CLOCK_SKEW), now.plus(lifetime))
                .sign(
                        subject,
                        keys.getPublic(),
                        List.of(Extensions.SIGNS_DATA, Extensions.purposes(false, Extensions.CLIENT_AUTH)),
                        keys.getPrivate());
    }

    static byte[] pem(String label, byte[] der) {
        return PemText.of(label, der).getBytes(StandardCharsets.US_ASCII);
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
        if (days != null && (days < 1 || days > MAX_DAYS)) {
            throw new CliException(ExitCode.USAGE, "--days must be between 1 and " + MAX_DAYS);
        }
        return Duration.ofDays(days == null ? otherwise : days);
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
            if (password.length < MIN_PASSWORD_LENGTH) {
                throw new CliException(
                        ExitCode.USAGE, "the password must have at least " + MIN_PASSWORD_LENGTH + " characters");
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            Certificate parsed =
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate));
            store.setKeyEntry(name, keys.getPrivate(), password, new Certificate[] {parsed});
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            store.store(bytes, password);
            return bytes.toByteArray();
        } finally {
            Arrays.fill(password, '\0');
        }
    }
}
