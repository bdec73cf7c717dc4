package io.craton.hsm.ops.cli.certificate;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.ClientProfile.ClientFile;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.tls.EnrolledClients;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.formats.certificate.ApplicationCertificate;
import io.craton.hsm.formats.certificate.RequestedKey;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The directory with the files of an application, and the options for its certificate. Other users cannot read them. */
public final class ClientFiles {
    private static final int MAX_READ_CHARS = 64 * 1024;

    /** Exists until the certificate is enrolled, and names the cluster that it was written for. */
    private static final String UNFINISHED = ".unfinished";

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Lifetime of the credential (default: 365 for a certificate, otherwise 90).")
    private @Nullable Integer days;

    @Option(names = "--out", paramLabel = "DIRECTORY", description = "Where to write the files.")
    private @Nullable Path out;

    @Option(
            names = "--readable-by",
            paramLabel = "GROUP",
            description = "Let this Unix group read the files (default: only you).")
    private @Nullable String group;

    @Option(
            names = "--csr",
            paramLabel = "FILE",
            description = "Use this certificate request (PEM) instead of generating a key.")
    private @Nullable Path request;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password for the product's PKCS#12 file" + SecretSource.HELP)
    private @Nullable String passwordFile;

    public @Nullable Integer days() {
        return days;
    }

    public boolean hasDirectory() {
        return out != null;
    }

    public boolean hasRequest() {
        return request != null;
    }

    public Path directory() throws CliException {
        if (out == null) {
            throw new CliException(ExitCode.USAGE, "specify a directory for the application's files with --out");
        }
        return out.toAbsolutePath().normalize();
    }

    /** Writes a new certificate and the files with its key. Replaces no file. */
    NewCertificate.Written write(String name, ClientProfile profile)
            throws CliException, IOException, GeneralSecurityException {
        requireAbsent(names(profile));
        char[] password = request == null && ApplicationCertificate.needsPassword(profile)
                ? SecretSource.readNew(passwordFile, "Password of the PKCS#12 file", "--password-file")
                : new char[0];
        try (ApplicationCertificate issued =
                ApplicationCertificate.issue(name, profile, requestedKey(), days, password)) {
            // The certificate is written last, and shows that the others are complete.
            for (Map.Entry<String, byte[]> file : issued.files().reversed().entrySet()) {
                replace(file.getKey(), file.getValue());
            }
            return new NewCertificate.Written(paths(names(profile)), issued.fingerprint());
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    /**
     * The certificate that an earlier run with the same options has written, or else a new one.
     *
     * @param others files that must not exist before the first run
     */
    public NewCertificate.Written resumeOrWrite(
            String cluster, String name, ClientProfile profile, Collection<String> others)
            throws CliException, IOException, GeneralSecurityException {
        List<Path> files = paths(names(profile));
        Path file = files.getFirst();
        if (!hasOwn(names(profile).getFirst())) {
            requireAbsent(others);
            NewCertificate.Written written = write(name, profile);
            replace(UNFINISHED, cluster.getBytes(StandardCharsets.UTF_8));
            return written;
        }
        X509Certificate earlier = PemFiles.certificates(file).getFirst();
        PublicKey key = earlier.getPublicKey();
        if (!files.stream().allMatch(Files::exists)
                || EnrolledClients.applicationFingerprint(earlier).isEmpty()
                || !earlier.getSubjectX500Principal().equals(ApplicationCertificate.subject(name))
                || earlier.getNotAfter().toInstant().isBefore(Instant.now())
                || !(request == null ? key.getAlgorithm().equals(profile.key().name()) : key.equals(requestedKey()))) {
            throw new CliException(
                    ExitCode.USAGE,
                    file
                            + " has expired, lacks its key, or is not from your earlier run of this command; use another --out");
        }
        return new NewCertificate.Written(files, Sha256.hex(earlier.getEncoded()));
    }

    /** Refuses a certificate that was in use before: its key may be stolen, or belong to another cluster. */
    public void requireNeverEnrolled(String cluster) throws CliException, IOException {
        if (!hasOwn(UNFINISHED) || !read(UNFINISHED).equals(cluster)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the certificate in " + directory()
                            + " was used before, or is for another cluster; use another --out");
        }
    }

    public void markEnrolled() throws CliException {
        Path file = directory().resolve(UNFINISHED);
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot delete " + file + ": " + FileErrors.reason(e));
        }
    }

    /** Whether the file exists. Refuses that of another user, who could plant a credential in a shared directory. */
    public boolean hasOwn(String name) throws CliException, IOException {
        Path file = directory().resolve(name);
        createDirectory(directory());
        // Also shows that the directory is writable, before a secret depends on it.
        Path own = Files.createTempFile(directory(), "owner-", ".new");
        try {
            share(own, "rw-r-----");
            boolean exists = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
            if (exists && !Files.getOwner(own).equals(Files.getOwner(file, LinkOption.NOFOLLOW_LINKS))) {
                throw new CliException(ExitCode.USAGE, file + " belongs to another user; use another --out");
            }
            return exists;
        } finally {
            Files.delete(own);
        }
    }

    public String read(String name) throws CliException, IOException {
        return read(directory().resolve(name));
    }

    /** Writes a file, and wipes {@code content}. */
    public void replace(String name, byte[] content) throws CliException, IOException {
        try {
            Path file = directory().resolve(name);
            createDirectory(Objects.requireNonNull(file.getParent()));
            PrivateFile.replace(file, content);
            share(file, "rw-r-----");
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    public void requireAbsent(Collection<String> names) throws CliException {
        for (Path file : paths(names)) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new CliException(ExitCode.USAGE, file + " exists; use another --out");
            }
        }
    }

    private void createDirectory(Path directory) throws CliException, IOException {
        if (!Files.isDirectory(directory)) {
            createDirectory(Objects.requireNonNull(directory.getParent()));
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            try {
                share(directory, "rwxr-x---");
            } catch (CliException | IOException e) {
                // The next run would leave an existing directory as it is.
                Files.delete(directory);
                throw e;
            }
        }
    }

    private void share(Path path, String permissions) throws CliException, IOException {
        if (group == null) {
            return;
        }
        try {
            GroupPrincipal readers =
                    path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group);
            PosixFileAttributeView view =
                    Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            view.setGroup(readers);
            view.setPermissions(PosixFilePermissions.fromString(permissions));
        } catch (UserPrincipalNotFoundException e) {
            throw new CliException(ExitCode.USAGE, "--readable-by: this machine has no such group");
        }
    }

    private @Nullable PublicKey requestedKey() throws IOException, GeneralSecurityException {
        return request == null ? null : RequestedKey.read(read(request));
    }

    private static String read(Path file) throws IOException {
        return TextInput.read(file, MAX_READ_CHARS);
    }

    private List<String> names(ClientProfile profile) {
        return ApplicationCertificate.layout(profile, request == null).stream()
                .map(ClientFile::name)
                .toList();
    }

    private List<Path> paths(Collection<String> names) throws CliException {
        return names.stream().map(directory()::resolve).toList();
    }
}
