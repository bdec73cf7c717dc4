package io.craton.hsm.ops.setup.pki;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A certificate authority in a directory. The caller holds the lock of the cluster's files. Every method can be
 * repeated after a crash.
 *
 * <p>{@code STEM.pem} has the certificates that nodes trust, and {@code STEM.key} is the key of the first one. While the
 * CA is being replaced, its successor is in {@code next.pem} and {@code next.key}. {@code index.txt} records what both
 * have issued, and {@code STEM.crl} has one revocation list from each.
 */
public final class Authority {
    private static final Duration LIFETIME = Duration.ofDays(3650);

    private final Purpose purpose;
    private final Path directory;
    private final Path published;
    private final FileAccess publishedAccess;
    private final InstantSource clock;

    /**
     * @param directory for the keys and records
     * @param published the directory for the files that nodes read: {@code STEM.pem} and {@code STEM.crl}
     */
    public Authority(Purpose purpose, Path directory, Path published, FileAccess publishedAccess, InstantSource clock) {
        this.purpose = purpose;
        this.directory = directory;
        this.published = published;
        this.publishedAccess = publishedAccess;
        this.clock = clock;
    }

    public Path certificateFile() {
        return published.resolve(purpose.stem() + ".pem");
    }

    public Path revocationListFile() {
        return published.resolve(purpose.stem() + ".crl");
    }

    public Path keyFile() {
        return directory.resolve(purpose.stem() + ".key");
    }

    /** Creates the CA with an empty revocation list, unless it exists. */
    public void create() {
        if (!Files.exists(certificateFile())) {
            SafeFiles.directory(directory, FileAccess.PRIVATE);
            if (!records().isEmpty()) {
                throw new SetupException(
                        certificateFile() + " is missing, but the CA in " + directory + " is in use; restore the file");
            }
            generate("", keyFile(), certificateFile(), publishedAccess);
        }
        writeRevocationList();
    }

    private void generate(String suffix, Path keyFile, Path certificateFile, FileAccess access) {
        KeyPair keys = Pem.newKeyPair();
        String name = "Craton HSM " + purpose.title() + " CA" + suffix;
        X509Certificate certificate =
                Signer.selfSigned(name, purpose == Purpose.NODES ? 1 : 0, keys, now(), now().plus(LIFETIME));
        SafeFiles.write(keyFile, Pem.of(keys.getPrivate()), FileAccess.PRIVATE);
        SafeFiles.write(certificateFile, Pem.of(certificate), access);
    }

    /** The certificates that nodes trust. The last one issues new certificates. */
    public List<X509Certificate> trusted() {
        return PemFiles.certificates(certificateFile());
    }

    /**
     * Issues a certificate, which expires no later than the CA. It is recorded before it is returned, because its file
     * may be gone when it has to be revoked.
     *
     * @param hosts the subject alternative names of a server; empty for a client
     */
    public X509Certificate issue(Subject subject, List<String> hosts, PublicKey key, Duration lifetime) {
        return issue(subject, hosts, false, key, lifetime);
    }

    /** The same for a node, which can then issue the certificates of its listeners itself (ADR 37). */
    public X509Certificate issueNode(String name, List<String> hosts, PublicKey key, Duration lifetime) {
        return issue(new Subject(name, List.of()), hosts, true, key, lifetime);
    }

    private X509Certificate issue(
            Subject subject, List<String> hosts, boolean renewsItself, PublicKey key, Duration lifetime) {
        Signer signer = signers().getLast();
        Instant end = now().plus(lifetime);
        if (!signer.expires().isAfter(now())) {
            throw new SetupException("the CA in " + certificateFile() + " expired at " + signer.expires());
        }
        X509Certificate certificate = signer.issue(
                subject, hosts, renewsItself, key, now(), end.isAfter(signer.expires()) ? signer.expires() : end);
        record(certificate);
        return certificate;
    }

    /** Adds a certificate to the records, unless it is there. */
    public void record(X509Certificate certificate) {
        List<Issued> records = new ArrayList<>(records());
        if (records.stream().noneMatch(each -> each.serial().equals(certificate.getSerialNumber()))) {
            records.add(Issued.of(certificate));
            save(records);
        }
    }

    /** All certificates ever issued, oldest first. */
    public List<Issued> records() {
        Path file = directory.resolve("index.txt");
        List<Issued> records = new ArrayList<>();
        if (Files.exists(file)) {
            for (String line : SafeFiles.readText(file).lines().toList()) {
                try {
                    records.add(Issued.parse(line));
                } catch (RuntimeException e) {
                    throw new SetupException(
                            "line " + (records.size() + 1) + " of " + file + " is damaged; restore the file", e);
                }
            }
        }
        return records;
    }

    private void save(List<Issued> records) {
        String lines = records.stream().map(each -> each.line() + "\n").collect(Collectors.joining());
        SafeFiles.write(directory.resolve("index.txt"), lines, FileAccess.PRIVATE);
    }

    /**
     * Marks the certificates of {@code name} as revoked, except those to be {@code kept}. It takes effect with the next
     * revocation list.
     */
    public void revoke(String name, Predicate<Issued> kept) {
        requireKey();
        List<Issued> records = records();
        if (records.stream().noneMatch(each -> each.subject().name().equals(name))) {
            throw new SetupException("no certificate was issued to the " + purpose.holder() + " " + name);
        }
        save(records.stream()
                .map(each -> each.subject().name().equals(name) && each.revoked() == null && !kept.test(each)
                        ? each.revokedAt(now())
                        : each)
                .toList());
    }

    /** Replaces the revocation list. It is valid as long as the CA. */
    public void writeRevocationList() {
        writeRevocationList(signers());
    }

    private void writeRevocationList(List<Signer> signers) {
        Path counter = directory.resolve("crlnumber");
        String text = Files.exists(counter) ? SafeFiles.readText(counter).strip() : "01";
        if (!text.matches("\\p{XDigit}{1,38}")) {
            throw new SetupException(counter + " is damaged; restore the file");
        }
        BigInteger number = new BigInteger(text, 16);
        SafeFiles.write(counter, Issued.hex(number.add(BigInteger.ONE)) + "\n", FileAccess.PRIVATE);
        List<Issued> records = records();
        ByteArrayOutputStream lists = new ByteArrayOutputStream();
        signers.forEach(signer -> lists.writeBytes(signer.revocationList(records, number, now())));
        SafeFiles.write(revocationListFile(), lists.toByteArray(), publishedAccess);
    }

    /** The CA that is going to replace this one. */
    public Optional<X509Certificate> successor() {
        return Files.exists(nextCertificate())
                ? Optional.of(PemFiles.certificates(nextCertificate()).getFirst())
                : Optional.empty();
    }

    /** Creates a second CA, which nodes trust in addition. It issues all certificates from now on. */
    public X509Certificate addSuccessor() {
        Signer current = signers().getFirst();
        if (successor().isEmpty()) {
            SafeFiles.write(nextStart(), records().size() + "\n", FileAccess.PRIVATE);
            generate(" " + now(), nextKey(), nextCertificate(), FileAccess.PRIVATE);
        }
        X509Certificate next = successor().orElseThrow();
        writeRevocationList(List.of(current, signer(next, nextKey())));
        List<X509Certificate> trusted = new ArrayList<>(trusted());
        if (!trusted.contains(next)) {
            trusted.add(next);
            SafeFiles.write(certificateFile(), Pem.of(trusted), publishedAccess);
        }
        return next;
    }

    /** The holders of valid certificates who have none from the {@link #successor}, which must exist. */
    public List<String> holdersLeftBehind() {
        List<Issued> records = records();
        int start = successorStart();
        Set<String> moved = validHolders(records.subList(start, records.size()));
        return validHolders(records.subList(0, start)).stream()
                .filter(name -> !moved.contains(name))
                .toList();
    }

    private Set<String> validHolders(List<Issued> records) {
        return records.stream()
                .filter(each -> each.revoked() == null && each.expires().isAfter(now()))
                .map(each -> each.subject().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Marks the certificates that were issued before the {@link #successor}, which must exist, as revoked. */
    public void revokePredecessors() {
        List<Issued> records = new ArrayList<>(records());
        records.subList(0, successorStart()).replaceAll(each -> each.revoked() == null ? each.revokedAt(now()) : each);
        save(records);
    }

    private int successorStart() {
        String text = SafeFiles.readText(nextStart()).strip();
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) > records().size()) {
            throw new SetupException(nextStart() + " is damaged; restore the file");
        }
        return Integer.parseInt(text);
    }

    /** Makes the {@link #successor}, which must exist, the only CA. */
    public void dropPredecessor() {
        SafeFiles.write(certificateFile(), Pem.of(successor().orElseThrow()), publishedAccess);
        if (Files.exists(nextKey())) {
            SafeFiles.move(nextKey(), keyFile());
        }
        SafeFiles.delete(nextCertificate());
        SafeFiles.delete(nextStart());
    }

    /** The CA, followed by its successor once nodes are told to trust it. */
    private List<Signer> signers() {
        requireKey();
        List<X509Certificate> trusted = trusted();
        if (successor().filter(trusted.getFirst()::equals).isPresent()) {
            // Finishes an interrupted call.
            dropPredecessor();
        }
        List<Signer> signers = new ArrayList<>(List.of(signer(trusted.getFirst(), keyFile())));
        successor().filter(trusted::contains).ifPresent(next -> signers.add(signer(next, nextKey())));
        return signers;
    }

    /** Fails if the key is kept on another machine. */
    public void requireKey() {
        if (!Files.exists(keyFile())) {
            String name = purpose == Purpose.NODES ? purpose.title() : purpose.holder();
            throw new SetupException("the key of the " + name + " CA was not found: " + keyFile());
        }
    }

    private static Signer signer(X509Certificate certificate, Path key) {
        return new Signer(certificate, PemFiles.privateKey(key, certificate));
    }

    private Path nextCertificate() {
        return directory.resolve("next.pem");
    }

    /** Has the number of records that precede those of the successor. */
    private Path nextStart() {
        return directory.resolve("next.start");
    }

    private Path nextKey() {
        return directory.resolve("next.key");
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
