package io.craton.hsm.ops.setup.pki;

import io.craton.hsm.core.tls.RevocationList;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.time.Instant;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;

/**
 * The first revocation list in a file.
 *
 * @param number grows with every list of a CA and of its successors
 */
public record RevocationListFile(BigInteger number, Instant expires) {

    public static RevocationListFile read(Path file) {
        try {
            X509CRL list = RevocationList.read(file);
            byte[] number = list.getExtensionValue(Extension.cRLNumber.getId());
            if (number == null || list.getNextUpdate() == null) {
                throw new SetupException("the revocation list in " + file + " has no number or no expiry date");
            }
            return new RevocationListFile(
                    ASN1Integer.getInstance(ASN1OctetString.getInstance(number).getOctets())
                            .getValue(),
                    list.getNextUpdate().toInstant());
        } catch (IOException | GeneralSecurityException e) {
            throw new SetupException("cannot read a revocation list from " + file, e);
        }
    }

    public boolean isOlderThan(RevocationListFile other) {
        return number.compareTo(other.number) < 0;
    }
}
