package io.craton.hsm.core.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXParameters;
import java.security.cert.X509CRL;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads certificate revocation lists (RFC 5280, section 5) from files in DER or PEM, and applies them to every certificate in a
 * path.
 */
public final class RevocationList {
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN (X509 CRL|PKCS7)-----");

    private RevocationList() {}

    /**
     * Reads a list without checking its signature or validity period.
     *
     * @throws IOException if the file is unreadable or larger than {@link #MAX_BYTES}
     * @throws CRLException if it contains no list
     */
    public static X509CRL read(Path file) throws IOException, CRLException, CertificateException {
        return readAll(file).getFirst();
    }

    /** Reads a file with several lists, one for each authority. The result has at least one. */
    public static List<X509CRL> readAll(Path file) throws IOException, CRLException, CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509CRL> lists = new ArrayList<>();
        for (byte[] der : PemBlocks.read(file, BEGIN, MAX_BYTES)) {
            factory.generateCRLs(new ByteArrayInputStream(der)).forEach(it -> lists.add((X509CRL) it));
        }
        if (lists.isEmpty()) {
            throw new CRLException("no revocation list: " + file.getFileName());
        }
        return List.copyOf(lists);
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
