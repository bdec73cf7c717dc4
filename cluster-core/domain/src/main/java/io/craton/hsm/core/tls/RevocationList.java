package io.craton.hsm.core.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXParameters;
import java.security.cert.X509CRL;
import java.util.List;

/**
 * Reads certificate revocation lists (RFC 5280, section 5) from DER files, and applies them to every certificate in a
 * path.
 */
public final class RevocationList {
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    private RevocationList() {}

    /**
     * Reads a list without checking its signature or validity period.
     *
     * @throws CRLException if the file is larger than {@link #MAX_BYTES} or contains no list
     */
    public static X509CRL read(Path file) throws IOException, CRLException, CertificateException {
        return readAll(file).getFirst();
    }

    /** Reads a file with several lists, one for each authority. The result has at least one. */
    public static List<X509CRL> readAll(Path file) throws IOException, CRLException, CertificateException {
        byte[] der;
        try (InputStream in = Files.newInputStream(file)) {
            der = in.readNBytes(MAX_BYTES + 1);
        }
        if (der.length > MAX_BYTES) {
            throw new CRLException("revocation list over " + MAX_BYTES + " bytes: " + file.getFileName());
        }
        List<X509CRL> lists =
                CertificateFactory.getInstance("X.509").generateCRLs(new ByteArrayInputStream(der)).stream()
                        .map(X509CRL.class::cast)
                        .toList();
        if (lists.isEmpty()) {
            throw new CRLException("no revocation list: " + file.getFileName());
        }
        return lists;
    }

    /**
     * Checks revocation against these lists only. A certificate that no current list covers is refused. A {@link
     * java.security.cert.PKIXRevocationChecker} is not used, because it would fetch more lists from URLs in the
     * certificate.
     */
    public static void require(PKIXParameters parameters, List<X509CRL> lists) throws GeneralSecurityException {
        parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(lists)));
        parameters.setRevocationEnabled(true);
    }
}
