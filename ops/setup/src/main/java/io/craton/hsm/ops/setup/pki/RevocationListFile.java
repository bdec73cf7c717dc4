package io.craton.hsm.ops.setup.pki;

import io.craton.hsm.core.tls.RevocationList;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.time.Instant;

/**
 * The first revocation list in a file.
 *
 * @param number grows with every list of a CA and of its successors
 */
public record RevocationListFile(BigInteger number, Instant expires) {

    public static RevocationListFile read(Path file) {
        try {
            X509CRL list = RevocationList.read(file);
            byte[] number = list.getExtensionValue(Extensions.CRL_NUMBER);
            if (number == null || list.getNextUpdate() == null) {
                throw new SetupException("the revocation list in " + file + " has no number or no expiry date");
            }
            return new RevocationListFile(
                    new BigInteger(
                            1, new Der.Reader(number).enter(Der.OCTET_STRING).unsigned()),
                    list.getNextUpdate().toInstant());
        } catch (IOException | GeneralSecurityException | Der.MalformedException e) {
            throw new SetupException("cannot read a revocation list from " + file, e);
        }
    }

    public boolean isOlderThan(RevocationListFile other) {
        return number.compareTo(other.number) < 0;
    }
}
