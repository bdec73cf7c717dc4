package io.craton.hsm.formats.certificate;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.ClientProfile.ClientFile;
import io.craton.hsm.core.tls.EnrolledClients;
import io.craton.hsm.core.x509.LocalIssuer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A new client certificate of an application, in the files that its product reads. Closing it wipes them.
 *
 * @param files by name; the certificate comes first
 */
public record ApplicationCertificate(String fingerprint, SequencedMap<String, byte[]> files) implements AutoCloseable {
    public static final int DEFAULT_DAYS = 365;

    /**
     * @param requested the application's own key; null to generate one
     * @param password of a PKCS#12 file; the caller wipes it
     * @throws IllegalArgumentException with a message for the operator
     */
    public static ApplicationCertificate issue(
            String name, ClientProfile profile, @Nullable PublicKey requested, @Nullable Integer days, char[] password)
            throws IOException, GeneralSecurityException {
        Duration lifetime = SelfSigned.lifetime(days == null ? DEFAULT_DAYS : days);
        // The cluster trusts the fingerprint, so any key can sign the certificate for a request.
        KeyPair own = switch (profile.key()) {
            case EC -> LocalIssuer.newKeyPair();
            case RSA -> LocalIssuer.newRsaKeyPair();
        };
        KeyPair keys = requested == null ? own : new KeyPair(requested, own.getPrivate());
        byte[] certificate = SelfSigned.certificate(EnrolledClients.APPLICATION_ISSUER, subject(name), keys, lifetime);
        byte[] pem = SelfSigned.pem("CERTIFICATE", certificate);
        byte[] key = SelfSigned.pem("PRIVATE KEY", own.getPrivate().getEncoded());
        SequencedMap<String, byte[]> files = new LinkedHashMap<>();
        for (ClientFile file : layout(profile, requested == null)) {
            files.put(
                    file.name(),
                    switch (file.content()) {
                        case CERTIFICATE -> pem;
                        case KEY -> key;
                        case KEY_AND_CERTIFICATE ->
                            ByteBuffer.allocate(key.length + pem.length)
                                    .put(key)
                                    .put(pem)
                                    .array();
                        case PKCS12 -> SelfSigned.pkcs12(name, keys, certificate, password);
                        case AUTHORITIES, SETTINGS -> throw new IllegalStateException("not a credential");
                    });
        }
        return new ApplicationCertificate(Sha256.hex(certificate), files);
    }

    /** The files of a product that contain its credential. The certificate comes first. */
    public static List<ClientFile> layout(ClientProfile profile, boolean withKey) {
        return profile.files().stream()
                .filter(it -> switch (it.content()) {
                    case CERTIFICATE -> true;
                    case KEY, KEY_AND_CERTIFICATE, PKCS12 -> withKey;
                    case AUTHORITIES, SETTINGS -> false;
                })
                .toList();
    }

    /** Whether the product reads its key from a PKCS#12 file. */
    public static boolean needsPassword(ClientProfile profile) {
        return profile.files().stream().anyMatch(it -> it.content() == ClientProfile.Content.PKCS12);
    }

    public static X500Principal subject(String name) {
        return new X500Principal("CN=" + Rdn.escapeValue(name));
    }

    @Override
    public void close() {
        files.values().forEach(it -> Arrays.fill(it, (byte) 0));
    }
}
