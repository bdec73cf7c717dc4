package io.craton.hsm.ops.cli.certificate;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.ClientProfile.ClientFile;
import io.craton.hsm.core.application.ClientProfile.Content;
import io.craton.hsm.core.tls.EnrolledClients;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for an application's certificate, and the files that its profile asks for. Only their owner can read them. */
public final class ClientFiles {
    private static final int DEFAULT_DAYS = 365;

    @Option(names = "--days", paramLabel = "N", description = "Lifetime of the certificate (default: 365).")
    private @Nullable Integer days;

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            description = "Where to write the files (default: the current directory).")
    private Path out = Path.of("");

    @Option(
            names = "--csr",
            paramLabel = "FILE",
            description = "Certify the key of this certificate request (PEM), instead of generating one.")
    private @Nullable Path request;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "If the profile has a PKCS#12 file, read its password" + SecretSource.HELP)
    private @Nullable String passwordFile;

    public Path directory() {
        return out.toAbsolutePath().normalize();
    }

    /** Writes a new certificate and the files with its key. Replaces no file. */
    NewCertificate.Written write(String name, ClientProfile profile)
            throws CliException, IOException, GeneralSecurityException {
        List<ClientFile> files = credentials(profile);
        requireAbsent(files);
        // The cluster trusts the fingerprint, so any key can sign the certificate for a request.
        KeyPair own = LocalIssuer.newKeyPair(profile.key());
        KeyPair keys = request == null ? own : new KeyPair(RequestedKey.read(request), own.getPrivate());
        byte[] certificate = NewCertificate.selfSigned(
                EnrolledClients.APPLICATION_ISSUER, subject(name), keys, NewCertificate.lifetime(days, DEFAULT_DAYS));
        byte[] pem = NewCertificate.pem("CERTIFICATE", certificate);
        byte[] key = NewCertificate.pem("PRIVATE KEY", own.getPrivate().getEncoded());
        Map<Path, byte[]> contents = new LinkedHashMap<>();
        try {
            // The certificate is written last, and shows that the others are complete.
            for (ClientFile file : files.reversed()) {
                contents.put(
                        path(file),
                        switch (file.content()) {
                            case CERTIFICATE -> pem;
                            case KEY -> key;
                            case KEY_AND_CERTIFICATE ->
                                ByteBuffer.allocate(key.length + pem.length)
                                        .put(key)
                                        .put(pem)
                                        .array();
                            case PKCS12 -> NewCertificate.pkcs12(name, keys, certificate, passwordFile);
                            case AUTHORITIES, SETTINGS -> throw new IllegalStateException("not a credential");
                        });
            }
            for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
                Files.createDirectories(
                        file.getKey().getParent(),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                PrivateFile.replace(file.getKey(), file.getValue());
            }
        } finally {
            contents.values().forEach(it -> Arrays.fill(it, (byte) 0));
        }
        return new NewCertificate.Written(paths(files), Sha256.hex(certificate));
    }

    /** The certificate that an earlier run with the same options has written, or else a new one. */
    public NewCertificate.Written resumeOrWrite(String name, ClientProfile profile)
            throws CliException, IOException, GeneralSecurityException {
        List<Path> files = paths(credentials(profile));
        Path file = files.getFirst();
        if (!Files.exists(file)) {
            requireAbsent(profile.files().stream()
                    .filter(it -> it.content() == Content.AUTHORITIES || it.content() == Content.SETTINGS)
                    .toList());
            return write(name, profile);
        }
        X509Certificate earlier = PemFiles.certificates(file).getFirst();
        PublicKey key = earlier.getPublicKey();
        if (!isOwn(file)
                || !files.stream().allMatch(Files::exists)
                || EnrolledClients.applicationFingerprint(earlier).isEmpty()
                || !earlier.getSubjectX500Principal().equals(subject(name))
                || earlier.getNotAfter().toInstant().isBefore(Instant.now())
                || !(request == null
                        ? key.getAlgorithm().equals(profile.key().name())
                        : key.equals(RequestedKey.read(request)))) {
            throw new CliException(
                    ExitCode.USAGE,
                    file
                            + " has expired, lacks its key, or is not from your earlier run of this command; use another --out");
        }
        return new NewCertificate.Written(files, Sha256.hex(earlier.getEncoded()));
    }

    /** Another user could plant a certificate in a shared directory, to have it enrolled. */
    private boolean isOwn(Path file) throws IOException {
        Path own = Files.createTempFile(directory(), "owner-", ".new");
        try {
            return Files.getOwner(own).equals(Files.getOwner(file, LinkOption.NOFOLLOW_LINKS));
        } finally {
            Files.delete(own);
        }
    }

    /** Replaces the files of the profile that have this content, and returns them. */
    public List<Path> replace(ClientProfile profile, Content content, String text) throws IOException {
        List<Path> files = paths(
                profile.files().stream().filter(it -> it.content() == content).toList());
        for (Path file : files) {
            PrivateFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
        }
        return files;
    }

    /** The certificate comes first. */
    private List<ClientFile> credentials(ClientProfile profile) {
        return profile.files().stream()
                .filter(it -> switch (it.content()) {
                    case CERTIFICATE -> true;
                    case KEY, KEY_AND_CERTIFICATE, PKCS12 -> request == null;
                    case AUTHORITIES, SETTINGS -> false;
                })
                .toList();
    }

    private void requireAbsent(List<ClientFile> files) throws CliException {
        for (Path file : paths(files)) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new CliException(ExitCode.USAGE, file + " exists; use another --out");
            }
        }
    }

    private List<Path> paths(List<ClientFile> files) {
        return files.stream().map(this::path).toList();
    }

    private Path path(ClientFile file) {
        return directory().resolve(file.name());
    }

    private static X500Principal subject(String name) {
        return new X500Principal("CN=" + Rdn.escapeValue(name));
    }
}
