package io.craton.hsm.core.tls;

import io.craton.hsm.core.x509.LocalIssuer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** TLS material that was read completely and checked for consistency. Thread-safe. */
public final class TlsMaterial {
    /** Tolerance for a clock that is behind the clock of the machine that issued the certificate. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private static final AtomicLong COUNT = new AtomicLong();

    private final List<X509Certificate> chain;
    private final List<X509Certificate> authorities;
    private final PrivateKey key;
    /** Null if the certificate of the files is presented as it is. */
    private final @Nullable SelfIssued issued;

    private final NodeProfile profile;
    private final X509ExtendedTrustManager trust;
    private final SSLContext context;
    private final String alias = "tls-" + COUNT.incrementAndGet();

    /** Both are made when they are first needed, because an RSA key would delay every start. Guarded by this. */
    private @Nullable SSLContext contextWithRsa;

    private @Nullable TlsMaterial rsa;

    private TlsMaterial(
            TlsFiles files,
            List<X509Certificate> chain,
            PrivateKey key,
            List<X509Certificate> authorities,
            InstantSource clock,
            NodeProfile profile,
            UnaryOperator<X509ExtendedTrustManager> extend) {
        this.chain = chain;
        this.authorities = List.copyOf(authorities);
        this.key = key;
        this.issued = null;
        this.profile = profile;
        try {
            this.trust = extend.apply(new DatedTrust(this.authorities, revocationLists(files), clock));
            this.context = newContext(_ -> this);
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsFilesException(
                    "cannot use the certificates in " + files.authorities() + ", or their revocation lists", e);
        }
    }

    private TlsMaterial(TlsMaterial files, SelfIssued issued) throws GeneralSecurityException {
        this.chain = files.chain;
        this.authorities = files.authorities;
        this.key = files.key;
        this.issued = issued;
        this.profile = files.profile;
        this.trust = files.trust;
        this.context = newContext(_ -> this);
    }

    private SSLContext newContext(Function<List<String>, TlsMaterial> byKeyTypes) throws GeneralSecurityException {
        SSLContext created = SSLContext.getInstance("TLSv1.3");
        created.init(new KeyManager[] {new CurrentKeyManager(byKeyTypes)}, new TrustManager[] {trust}, null);
        return created;
    }

    /** This material with a new {@link SelfIssued} certificate if it needs one, and otherwise this instance. */
    TlsMaterial withFreshCertificate(TlsUse use, Instant now) {
        if (issued == null ? !SelfIssued.isIssuer(chain.getFirst()) : !issued.isDue(now)) {
            return this;
        }
        return withCertificate(false, use, now);
    }

    private TlsMaterial withCertificate(boolean isRsa, TlsUse use, Instant now) {
        try {
            KeyPair keys = isRsa ? LocalIssuer.newRsaKeyPair() : LocalIssuer.newKeyPair();
            return new TlsMaterial(this, SelfIssued.by(chain, key, keys, use, now));
        } catch (GeneralSecurityException e) {
            throw new TlsFilesException("cannot issue a certificate with the node's key: " + e.getMessage(), e);
        }
    }

    /**
     * Reads the files.
     *
     * @throws TlsFilesException if a file is unreadable or malformed, a certificate is outside its validity period, the
     *     key does not match the certificate, or a node certificate is not issued by one of the CAs
     */
    static TlsMaterial read(
            TlsUse use,
            TlsFiles files,
            InstantSource clock,
            NodeProfile profile,
            UnaryOperator<X509ExtendedTrustManager> extend) {
        Instant now = clock.instant();
        Path trusted = files.authorities();
        List<X509Certificate> authorities = trusted == null ? List.of() : PemFiles.certificates(trusted);
        List<X509Certificate> chain = PemFiles.certificates(files.certificate());
        checkTimes(files.certificate(), chain, now);
        if (use == TlsUse.NODE) {
            checkTimes(Objects.requireNonNull(trusted, "nodes need a CA"), authorities, now);
            checkIssuer(files, chain, authorities, now);
        }
        return new TlsMaterial(
                files,
                chain,
                PemFiles.privateKey(files.privateKey(), chain.getFirst()),
                authorities,
                clock,
                profile,
                it -> extend.apply(SelfIssued.refusedBy(it, use)));
    }

    private static void checkTimes(Path file, List<X509Certificate> certificates, Instant now) {
        for (X509Certificate certificate : certificates) {
            Instant begin = certificate.getNotBefore().toInstant();
            Instant end = certificate.getNotAfter().toInstant();
            if (now.plus(CLOCK_SKEW).isBefore(begin)) {
                throw new TlsFilesException("a certificate in " + file + " is not valid before " + begin);
            }
            if (now.isAfter(end)) {
                throw new TlsFilesException("a certificate in " + file + " expired at " + end);
            }
        }
    }

    /** The later of {@code now} and the latest start of validity of any certificate. */
    private static Instant latestBegin(List<X509Certificate> chain, List<X509Certificate> authorities, Instant now) {
        return Stream.concat(chain.stream(), authorities.stream())
                .map(certificate -> certificate.getNotBefore().toInstant())
                .filter(now::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(now);
    }

    private static void checkIssuer(
            TlsFiles files, List<X509Certificate> chain, List<X509Certificate> authorities, Instant now) {
        try {
            PKIXParameters parameters = new PKIXParameters(authorities.stream()
                    .map(authority -> new TrustAnchor(authority, null))
                    .collect(Collectors.toUnmodifiableSet()));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(latestBegin(chain, authorities, now)));
            // The file may end with the CA certificate itself.
            List<X509Certificate> path = Stream.concat(
                            chain.stream().limit(1),
                            chain.stream().skip(1).filter(certificate -> !authorities.contains(certificate)))
                    .toList();
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
        } catch (GeneralSecurityException e) {
            throw new TlsFilesException(files.certificate() + " is not signed by any CA in " + files.authorities(), e);
        }
    }

    private static List<X509CRL> revocationLists(TlsFiles files) throws GeneralSecurityException, IOException {
        List<X509CRL> lists = new ArrayList<>();
        for (Path file : files.revocationLists()) {
            lists.addAll(RevocationList.readAll(file));
        }
        return List.copyOf(lists);
    }

    /** The context for incoming and outgoing connections. Its sessions cannot be resumed with other material. */
    public SSLContext context() {
        return context;
    }

    /** See {@link RenewableTls#contextWithRsa}. */
    synchronized SSLContext contextWithRsa(TlsUse use, Consumer<X509Certificate> onIssue) {
        if (issued == null) {
            return context;
        }
        if (contextWithRsa == null) {
            Instant begin = issued.issued();
            try {
                contextWithRsa = newContext(types -> types.contains("RSA") ? rsa(use, begin, onIssue) : this);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot set up TLS", e);
            }
        }
        return contextWithRsa;
    }

    /** It has the dates of this certificate, and is replaced with it. */
    private synchronized TlsMaterial rsa(TlsUse use, Instant begin, Consumer<X509Certificate> onIssue) {
        if (rsa == null) {
            TlsMaterial made = withCertificate(true, use, begin);
            onIssue.accept(made.certificate());
            rsa = made;
        }
        return rsa;
    }

    /** The CAs that it trusts. */
    public List<X509Certificate> authorities() {
        return authorities;
    }

    /** The certificate that is presented to peers. */
    public X509Certificate certificate() {
        return (issued == null ? chain : issued.chain()).getFirst();
    }

    List<X509Certificate> chain() {
        return profile.marked(issued == null ? chain : issued.chain(), authorities);
    }

    PrivateKey key() {
        return issued == null ? key : issued.key();
    }

    X509ExtendedTrustManager trust() {
        return trust;
    }

    String alias() {
        return alias;
    }
}
