package io.craton.hsm.core.tls;

import io.craton.hsm.core.time.TimeOfDay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS material whose files can be replaced at any time. Each access checks the files, at most once a second. Changed
 * files are loaded once they are the same in two consecutive checks, so that a key and its certificate can be replaced
 * one after the other. Invalid files are reported once and retried every 30 seconds, while the previous material stays
 * in use. Thread-safe.
 */
public final class RenewableTls {
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    /** Receives the result of loading changed files, on the thread that accessed the material. */
    public interface Listener {
        void renewed(TlsUse use, TlsMaterial material);

        /** @param reason one line that names the file; the same reason is reported only once */
        void refused(TlsUse use, String reason);
    }

    /** Decides whether the holder of a valid certificate is the node that was dialled. */
    public interface ServerCheck {
        boolean accepts(String host, int port, NodeCredential shown);
    }

    /** The reason why the current files are not used. */
    public record Refusal(Instant at, String reason) {}

    /** @param refusal present while the files on disk differ from those in use */
    public record Status(TlsUse use, TlsMaterial material, Instant loaded, Optional<Refusal> refusal) {}

    /** Identifies a version of a file by its metadata. */
    private record Version(String attributes) {
        static List<Version> of(TlsFiles files) {
            return Stream.concat(
                            Stream.of(files.authorities(), files.certificate(), files.privateKey()),
                            files.revocationLists().stream())
                    .filter(Objects::nonNull)
                    .map(Version::of)
                    .toList();
        }

        private static Version of(Path file) {
            try {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                return new Version(found.lastModifiedTime() + " " + found.size() + " " + found.fileKey());
            } catch (IOException e) {
                return new Version("none");
            }
        }
    }

    private final TlsUse use;
    private final TlsFiles files;
    private final Listener listener;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final NodeProfile profile;
    private final X509ExtendedKeyManager keys = new CurrentKeyManager(_ -> current());
    private final X509ExtendedTrustManager trust = new CurrentTrustManager(this::current, (_, _, _) -> true);

    private volatile Predicate<X509Certificate> enrolled = _ -> false;
    private volatile Consumer<X509Certificate> accepted = _ -> {};
    /** Null unless certificates are {@linkplain #issueOwnCertificates issued}. */
    private volatile @Nullable Consumer<X509Certificate> onIssue;

    private volatile MemberKeys memberKeys = MemberKeys.NONE;

    /** Guarded by this, like the fields below. */
    private TlsMaterial material;

    private Instant loaded;

    /** The versions of the files that were last loaded or refused. */
    private List<Version> tried;

    private List<Version> seen;
    private long checkedNanos;
    private long triedNanos;
    private @Nullable Refusal refusal;

    RenewableTls(TlsUse use, TlsFiles files, Listener listener, InstantSource clock, LongSupplier nanos) {
        this.use = use;
        this.files = files;
        this.listener = listener;
        this.clock = clock;
        this.nanos = nanos;
        this.profile = new NodeProfile(use, nanos);
        this.tried = Version.of(files);
        this.seen = tried;
        this.checkedNanos = nanos.getAsLong();
        this.triedNanos = checkedNanos;
        this.loaded = clock.instant();
        this.material = TlsMaterial.read(use, files, clock, profile, this::withClients);
    }

    /** @throws TlsFilesException if the files cannot be used; see {@link TlsMaterial} */
    public static RenewableTls open(TlsUse use, TlsFiles files, Listener listener) {
        return new RenewableTls(use, files, listener, TimeOfDay.CLOCK, System::nanoTime);
    }

    /**
     * For a listener: from now on presents short-lived certificates with keys of their own, if the certificate in the
     * files may issue them. Any other certificate is presented as it is.
     *
     * @param issued gets each of them before it is used; must not block
     * @throws TlsFilesException if the key cannot sign them
     */
    public synchronized void issueOwnCertificates(Consumer<X509Certificate> issued) {
        onIssue = issued;
        material = fresh(material);
    }

    private TlsMaterial fresh(TlsMaterial present) {
        Consumer<X509Certificate> report = onIssue;
        if (report == null) {
            return present;
        }
        TlsMaterial next = present.withFreshCertificate(use, clock.instant());
        if (next != present) {
            report.accept(next.certificate());
        }
        return next;
    }

    /** Except for {@link TlsUse#NODE}: also accepts these client certificates, which need not have a CA. */
    public void alsoTrust(Predicate<X509Certificate> clients) {
        enrolled = clients;
    }

    /** For {@link TlsUse#NODE}: the keys that the cluster has recorded, as far as this node knows. Never blocks. */
    public MemberKeys memberKeys() {
        return memberKeys;
    }

    /** Only for {@link TlsUse#NODE}. */
    public NodeProfile profile() {
        return profile;
    }

    /** Takes effect with the next message on every connection between nodes. */
    public void adopt(MemberKeys recorded) {
        memberKeys = recorded;
    }

    /** Except for {@link TlsUse#NODE}: reports each client certificate that a handshake accepts. Must not block. */
    public void onClient(Consumer<X509Certificate> listener) {
        accepted = listener;
    }

    private X509ExtendedTrustManager withClients(X509ExtendedTrustManager authorities) {
        return use == TlsUse.NODE
                ? profile.enforcedBy(authorities)
                : new EnrolledClients(use, authorities, it -> enrolled.test(it), it -> accepted.accept(it));
    }

    /** The latest valid material. */
    public synchronized TlsMaterial current() {
        long now = nanos.getAsLong();
        if (now - checkedNanos >= CHECK_INTERVAL.toNanos()) {
            checkedNanos = now;
            check(now);
            material = fresh(material);
        }
        return material;
    }

    private void check(long now) {
        List<Version> present = Version.of(files);
        boolean isSettled = present.equals(seen);
        seen = present;
        boolean isDue = refusal != null && now - triedNanos >= RETRY_INTERVAL.toNanos();
        if (isSettled && (isDue || !present.equals(tried))) {
            tried = present;
            triedNanos = now;
            load();
        }
    }

    private void load() {
        Instant now = clock.instant();
        try {
            material = fresh(TlsMaterial.read(use, files, clock, profile, this::withClients));
            loaded = now;
            refusal = null;
            listener.renewed(use, material);
        } catch (TlsFilesException e) {
            String reason = String.valueOf(e.getMessage());
            boolean isKnown = refusal != null && refusal.reason().equals(reason);
            refusal = new Refusal(now, reason);
            if (!isKnown) {
                listener.refused(use, reason);
            }
        }
    }

    /** The context for a new connection. */
    public SSLContext context() {
        return current().context();
    }

    /**
     * As {@link #context}. If the node {@linkplain #issueOwnCertificates issues its certificates}, it also issues one with an
     * RSA key, as soon as a client asks for that.
     */
    public SSLContext contextWithRsa() {
        return current().contextWithRsa(use, Objects.requireNonNullElse(onIssue, _ -> {}));
    }

    /** For libraries that never replace their context: presents the latest certificate in each handshake. */
    public X509ExtendedKeyManager keyManager() {
        return keys;
    }

    /** For libraries that never replace their context: trusts the latest CAs in each handshake. */
    public X509ExtendedTrustManager trustManager() {
        return trust;
    }

    /** Like {@link #trustManager()}, and also checks which node has answered a connection of an {@code SSLEngine}. */
    public X509ExtendedTrustManager trustManager(ServerCheck servers) {
        return new CurrentTrustManager(this::current, servers);
    }

    public synchronized Status status() {
        TlsMaterial present = current();
        return new Status(use, present, loaded, Optional.ofNullable(refusal));
    }
}
