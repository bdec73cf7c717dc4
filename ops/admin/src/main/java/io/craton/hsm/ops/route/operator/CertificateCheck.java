package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.ProviderCheck;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RevocationList;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.config.NodeConfiguration.Operators;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;

/**
 * Checks that certificate sign-in can work: every revocation list must exist and be current, and no certificate
 * authority may have expired.
 */
final class CertificateCheck implements ProviderCheck {
    private final Operators operators;
    private final Clock clock;

    CertificateCheck(Operators operators, Clock clock) {
        this.operators = operators;
        this.clock = clock;
    }

    @Override
    public Result check() {
        try {
            return check(clock.instant());
        } catch (IOException | GeneralSecurityException | TlsFilesException e) {
            return new Result(false, "Cannot read a certificate or revocation list: " + e.getMessage() + ".");
        }
    }

    private Result check(Instant now) throws IOException, GeneralSecurityException {
        Instant until = Instant.MAX;
        for (X509Certificate authority : PemFiles.certificates(operators.authorities())) {
            Instant end = authority.getNotAfter().toInstant();
            if (end.isBefore(now)) {
                return new Result(
                        false, "The authority " + authority.getSubjectX500Principal() + " expired at " + end + ".");
            }
            until = end.isBefore(until) ? end : until;
        }
        if (operators.revocationLists().isEmpty()) {
            return new Result(true, "Authorities are valid until " + until + "; revocation is not checked.");
        }
        int revoked = 0;
        for (Path file : operators.revocationLists()) {
            X509CRL list = RevocationList.read(file);
            Instant end = list.getNextUpdate() == null
                    ? Instant.MIN
                    : list.getNextUpdate().toInstant();
            if (end.isBefore(now)) {
                return new Result(
                        false,
                        "The revocation list " + file.getFileName()
                                + " is out of date. Certificate sign-in fails until it is renewed.");
            }
            until = end.isBefore(until) ? end : until;
            revoked += list.getRevokedCertificates() == null
                    ? 0
                    : list.getRevokedCertificates().size();
        }
        return new Result(
                true,
                "Authorities and revocation lists are valid until " + until + "; certificates revoked: " + revoked
                        + ".");
    }
}
