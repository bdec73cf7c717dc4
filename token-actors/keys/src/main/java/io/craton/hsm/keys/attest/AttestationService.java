package io.craton.hsm.keys.attest;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Sealer;
import io.craton.hsm.formats.statement.AttestationException;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.formats.statement.AttestationKeys.Key;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.formats.statement.StatementVerifier;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * Manages the attestation key and signs statements. The key signs only certificates that this class has built, and its
 * own request. Each statement names its type, so that none can pass for another. Thread-safe; methods block, and throw a {@link Refusal}.
 */
public final class AttestationService {

    /** Longer than a failover takes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private static final Duration CHECKPOINT_POLL = Duration.ofMillis(200);
    private static final Duration SELF_SIGNED_LIFETIME = Duration.ofDays(3_653);

    /** The facts about this node and its cluster that every statement contains. */
    public record Issuer(String cluster, String node, String version, InstantSource time) {}

    /**
     * @param pem the statement, followed by its chain without the root CA
     * @param sha256 of the statement's DER
     */
    public record Statement(String pem, String sha256) {}

    private final AttestationStore state;
    private final CryptoModule crypto;
    private final AttestationSigner signer;
    private final Issuer issuer;

    public AttestationService(AttestationStore state, CryptoModule crypto, ClusterKey clusterKey, Issuer issuer) {

        this.state = state;
        this.crypto = crypto;
        this.signer = new AttestationSigner(crypto, clusterKey);
        this.issuer = issuer;
    }

    public AttestationKeys keys() {
        return state.read(TIMEOUT);
    }

    /** The PEM chain of the active key, or an empty text. For polling: it costs no message while nothing changes. */
    public String followChain(Duration timeout) {
        return state.follow(timeout).chain();
    }

    public Instant now() {
        return issuer.time().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    public String cluster() {
        return issuer.cluster();
    }

    /** A certificate request in PEM for the next key, which is generated unless one is waiting already. */
    public String request(X500Principal subject) {
        Key fresh = signer.generate();
        Key next = state.update(
                        TIMEOUT,
                        keys -> keys.pending().isPresent()
                                ? keys
                                : new AttestationKeys(keys.active(), keys.chain(), Optional.of(fresh)))
                .pending()
                .orElseThrow();
        byte[] toBeSigned = CertificateWriter.request(
                subject, next.publicKey().toByteArray(), StatementFormat.issuerExtensions(next.publicKey()));
        return PemText.of("CERTIFICATE REQUEST", signer.sign(next, toBeSigned));
    }

    /** Returns the key that a chain certifies, if a statement under this chain would be valid. Changes nothing. */
    public Key check(List<X509Certificate> chain) {
        AttestationKeys keys = state.read(TIMEOUT);
        Octets certified = Octets.wrap(chain.getFirst().getPublicKey().getEncoded());
        Key key = Stream.concat(keys.pending().stream(), keys.active().stream())
                .filter(it -> it.publicKey().equals(certified))
                .findFirst()
                .orElseThrow(() -> AttestationSigner.failure(
                        "the first certificate is not for the key of 'craton-admin attest csr'"));
        if (chain.size() > StatementVerifier.MAX_CHAIN
                || CertificatesPem.write(chain).length() > AttestationKeys.MAX_CHAIN_CHARS) {
            throw AttestationSigner.failure("the chain must not exceed " + StatementVerifier.MAX_CHAIN
                    + " certificates or " + AttestationKeys.MAX_CHAIN_CHARS + " characters");
        }
        for (int i = 0; i < chain.size(); i++) {
            if (!StatementVerifier.isIssuedBy(chain.get(i), chain.get(Math.min(i + 1, chain.size() - 1)))) {
                throw AttestationSigner.failure(
                        "each certificate must be followed by that of its issuer, up to and including the root CA");
            }
        }
        String trial = PemText.of("CERTIFICATE", issue(key, chain.getFirst(), key.publicKey(), "{}"));
        try {
            StatementVerifier.verify(
                    CertificatesPem.read(trial + CertificatesPem.write(chain)), List.of(chain.getLast()), now());
        } catch (AttestationException e) {
            throw AttestationSigner.failure(String.valueOf(e.getMessage()));
        }
        return key;
    }

    /** Installs a chain. If it is for the waiting key, that key replaces the active one. */
    public void certify(List<X509Certificate> chain) {
        Octets certified = check(chain).publicKey();
        String pem = CertificatesPem.write(chain);
        // The key is looked up again, because it may have been sealed again or replaced meanwhile.
        Predicate<Optional<Key>> isCertified = key -> key.map(Key::publicKey).equals(Optional.of(certified));
        AttestationKeys after = state.update(TIMEOUT, keys -> {
            if (isCertified.test(keys.pending())) {
                return new AttestationKeys(keys.pending(), pem, Optional.empty());
            }
            return isCertified.test(keys.active()) ? new AttestationKeys(keys.active(), pem, keys.pending()) : keys;
        });
        if (!isCertified.test(after.active())) {
            throw AttestationSigner.failure("another operator has just replaced the attestation key");
        }
    }

    /** Replaces both keys with a new one that certifies itself. */
    public void selfSign(X500Principal subject) {
        Key key = signer.generate();
        Instant now = now();
        byte[] toBeSigned = new CertificateWriter(
                        serial(),
                        CertificateWriter.ECDSA_WITH_SHA256,
                        subject,
                        now.minus(StatementFormat.CLOCK_SKEW),
                        now.plus(SELF_SIGNED_LIFETIME))
                .toBeSigned(subject, key.publicKey().toByteArray(), StatementFormat.issuerExtensions(key.publicKey()));
        String chain = PemText.of("CERTIFICATE", signer.sign(key, toBeSigned));
        state.update(TIMEOUT, _ -> new AttestationKeys(Optional.of(key), chain, Optional.empty()));
    }

    /** The event that seals both keys under the active cluster key; none if they already are. */
    public static List<AttestationKeys.Replaced> reseal(AttestationKeys keys, Sealer sealer) {
        return AttestationSigner.reseal(keys, sealer);
    }

    /**
     * Signs the digest of a document, and returns the statement in PEM.
     *
     * @param type a constant such as {@code ceremony-transcript}; never the input of an operator
     */
    public String signDocument(String type, byte[] document) {
        ObjectNode claims = JsonNodeFactory.instance.objectNode();
        claims.putObject("document").put("sha256", Sha256.hex(document));
        return sign(type, Optional.empty(), claims).pem();
    }

    /**
     * Signs a statement with the common claims and {@code more}.
     *
     * @param publicKey the key that the statement is about; without one, it contains the attestation key
     */
    public Statement sign(String type, Optional<Octets> publicKey, ObjectNode more) {
        AttestationKeys keys = state.read(TIMEOUT);
        Key key = keys.active()
                .orElseThrow(
                        () -> AttestationSigner.failure(
                                "the cluster has no attestation key; a security officer sets it up with 'craton-admin attest certify'"));
        List<X509Certificate> chain = CertificatesPem.read(keys.chain());
        if (now().isAfter(expiry(chain))) {
            throw AttestationSigner.failure(
                    "the certificate of the attestation key has expired; renew it with 'craton-admin attest csr'");
        }
        ObjectNode claims = commonClaims(type).setAll(more);
        byte[] statement = issue(key, chain.getFirst(), publicKey.orElse(key.publicKey()), claims.toString());
        return new Statement(
                PemText.of("CERTIFICATE", statement)
                        + CertificatesPem.write(chain.subList(0, Math.max(1, chain.size() - 1))),
                Sha256.hex(statement));
    }

    /** When the first certificate of a chain expires. */
    public static Instant expiry(List<X509Certificate> chain) {
        return chain.stream()
                .map(it -> it.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private ObjectNode commonClaims(String type) {
        ObjectNode claims = JsonNodeFactory.instance
                .objectNode()
                .put("format", StatementFormat.VERSION)
                .put("type", type)
                .put("time", now().toString());
        claims.putObject("cluster")
                .put("name", issuer.cluster())
                .put("node", issuer.node())
                .put("softwareVersion", issuer.version())
                .put("approvedMode", crypto.isInApprovedMode());
        return claims.put("auditCheckpoint", checkpoint().text());
    }

    /** Waits for the first signed checkpoint, which a new cluster has a few seconds after its start. */
    private Checkpoint.Signed checkpoint() {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        Checkpoint.Signed best = mostSigned(state.auditTree(TIMEOUT));
        while (best.signatures().isEmpty()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw AttestationSigner.failure(
                        "the audit log has no signed checkpoint yet; try again in a few seconds");
            }
            LockSupport.parkNanos(CHECKPOINT_POLL.toNanos());
            best = mostSigned(state.auditTree(TIMEOUT));
        }
        return best;
    }

    /** The latest checkpoint, unless nodes are still signing it. */
    private static Checkpoint.Signed mostSigned(AuditTree tree) {
        return tree.checkpoint().signatures().size()
                        >= tree.signed().signatures().size()
                ? tree.checkpoint()
                : tree.signed();
    }

    private byte[] issue(Key key, X509Certificate certificate, Octets publicKey, String claims) {
        return signer.sign(key, StatementFormat.toBeSigned(certificate, serial(), now(), publicKey, claims));
    }

    private BigInteger serial() {
        return CertificateWriter.serial(crypto::random);
    }
}
