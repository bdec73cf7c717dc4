package io.craton.hsm.ops.setup.pki;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.core.x509.LocalIssuer;
import io.craton.hsm.ops.setup.files.SetupException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** The key of a CA, which signs certificates and revocation lists (RFC 5280). */
final class Signer {
    /** Everything is valid from this long ago, so that a machine whose clock is behind accepts it. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** The tags of a GeneralName (section 4.2.1.6). */
    private static final int DNS_NAME = 0x82;

    private static final int IP_ADDRESS = 0x87;

    private final X509Certificate certificate;
    private final PrivateKey key;

    Signer(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** @param levels how many issuers there may be below the new CA */
    static X509Certificate selfSigned(String name, int levels, KeyPair keys, Instant now, Instant end) {
        X500Principal subject = new Subject(name, List.of()).encoded();
        List<Octets> extensions = List.of(
                Extensions.subjectKey(keys.getPublic().getEncoded()),
                Extensions.authority(levels),
                Extensions.SIGNS_CERTIFICATES_AND_LISTS);
        try {
            return Pem.certificate(
                    issuer(subject, now, end).sign(subject, keys.getPublic(), extensions, keys.getPrivate()));
        } catch (GeneralSecurityException e) {
            throw new SetupException("cannot create the certificate of " + name + ": " + e.getMessage(), e);
        }
    }

    /**
     * A certificate for a TLS client. If it has {@code hosts}, it is also valid for a TLS server.
     *
     * @param renewsItself whether its holder may issue certificates for these hosts, if this CA allows subordinates
     */
    X509Certificate issue(
            Subject subject, List<String> hosts, boolean renewsItself, PublicKey publicKey, Instant now, Instant end) {
        boolean isIssuer = renewsItself && certificate.getBasicConstraints() > 0;
        List<Octets> extensions = new ArrayList<>(List.of(
                Extensions.subjectKey(publicKey.getEncoded()),
                isIssuer ? Extensions.AUTHORITY : Extensions.END_ENTITY,
                isIssuer ? Extensions.SIGNS_DATA_AND_CERTIFICATES : Extensions.SIGNS_DATA));
        extensions.addAll(authorityKey());
        if (hosts.isEmpty()) {
            extensions.add(Extensions.purposes(false, Extensions.CLIENT_AUTH));
        } else {
            extensions.add(Extensions.purposes(false, Extensions.SERVER_AUTH, Extensions.CLIENT_AUTH));
            byte[][] names = hosts.stream().map(Signer::alternativeName).toArray(byte[][]::new);
            extensions.add(Extensions.of(Extensions.SUBJECT_ALT_NAME, false, Der.element(Der.SEQUENCE, names)));
        }
        if (isIssuer) {
            // Not critical, because small TLS libraries would refuse the chain. The others enforce it anyway.
            extensions.add(Extensions.of(Extensions.NAME_CONSTRAINTS, false, onlyFor(hosts)));
        }
        try {
            return Pem.certificate(issuer(certificate.getSubjectX500Principal(), now, end)
                    .sign(subject.encoded(), publicKey, extensions, key));
        } catch (GeneralSecurityException e) {
            throw new SetupException("cannot create the certificate of " + subject.name() + ": " + e.getMessage(), e);
        }
    }

    private static LocalIssuer issuer(X500Principal name, Instant now, Instant end) {
        return new LocalIssuer(CertificateWriter.serial(RANDOM::nextBytes), name, now.minus(CLOCK_SKEW), end);
    }

    private static byte[] alternativeName(String host) {
        return address(host)
                .map(address -> Der.element(IP_ADDRESS, address))
                .orElseGet(() -> Der.element(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Empty for a host name. The JDK would also take a name such as 1.2 for an address. */
    private static Optional<byte[]> address(String host) {
        try {
            return host.matches("\\d+(\\.\\d+){3}|.*:.*")
                    ? Optional.of(InetAddress.ofLiteral(host).getAddress())
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** A kind of name that is not listed would be unrestricted (section 4.2.1.10). */
    private static byte[] onlyFor(List<String> hosts) {
        byte[] permitted = Der.element(
                Der.CONTEXT_0,
                hosts.stream()
                        .map(host -> address(host)
                                .map(Signer::only)
                                .orElseGet(() -> Der.element(Der.SEQUENCE, alternativeName(host))))
                        .toArray(byte[][]::new));
        byte[] allAddresses = Der.element(Der.CONTEXT_1, addresses(new byte[2 * 4]), addresses(new byte[2 * 16]));
        return hosts.stream().anyMatch(host -> address(host).isPresent())
                ? Der.element(Der.SEQUENCE, permitted)
                : Der.element(Der.SEQUENCE, permitted, allAddresses);
    }

    private static byte[] only(byte[] address) {
        byte[] range = Arrays.copyOf(address, 2 * address.length);
        Arrays.fill(range, address.length, range.length, (byte) 0xff);
        return addresses(range);
    }

    /** @param range an address and its mask */
    private static byte[] addresses(byte[] range) {
        return Der.element(Der.SEQUENCE, Der.element(IP_ADDRESS, range));
    }

    /** A list, in DER, of those of the {@code records} that are revoked. It is valid as long as the CA (section 5.1). */
    byte[] revocationList(List<Issued> records, BigInteger number, Instant now) {
        byte[][] revoked = records.stream()
                .filter(each -> each.revoked() != null)
                .map(each -> Der.element(
                        Der.SEQUENCE,
                        Der.unsigned(each.serial().toByteArray()),
                        CertificateWriter.time(
                                Objects.requireNonNull(each.revoked()).minus(CLOCK_SKEW))))
                .toArray(byte[][]::new);
        List<Octets> extensions = new ArrayList<>(authorityKey());
        extensions.add(Extensions.of(Extensions.CRL_NUMBER, false, Der.unsigned(number.toByteArray())));
        byte[] version2 = Der.unsigned(new byte[] {1});
        try {
            return LocalIssuer.signed(
                    Der.element(
                            Der.SEQUENCE,
                            version2,
                            LocalIssuer.algorithm(key).toByteArray(),
                            certificate.getSubjectX500Principal().getEncoded(),
                            CertificateWriter.time(now.minus(CLOCK_SKEW)),
                            CertificateWriter.time(expires()),
                            revoked.length == 0 ? new byte[0] : Der.element(Der.SEQUENCE, revoked),
                            Der.element(Der.CONTEXT_0, Der.sequence(extensions))),
                    key);
        } catch (GeneralSecurityException e) {
            throw new SetupException("cannot create a revocation list: " + e.getMessage(), e);
        }
    }

    Instant expires() {
        return certificate.getNotAfter().toInstant();
    }

    /** None if the CA was made elsewhere, and has no key identifier. */
    private List<Octets> authorityKey() {
        byte[] extension = certificate.getExtensionValue(Extensions.SUBJECT_KEY_ID);
        try {
            return extension == null
                    ? List.of()
                    : List.of(Extensions.authorityKey(new Der.Reader(extension)
                            .enter(Der.OCTET_STRING)
                            .enter(Der.OCTET_STRING)
                            .rest()));
        } catch (Der.MalformedException e) {
            throw new SetupException("the key identifier of the CA is malformed", e);
        }
    }
}
