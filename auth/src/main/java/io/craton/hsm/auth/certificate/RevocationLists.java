package io.craton.hsm.auth.certificate;

import io.craton.hsm.core.tls.RevocationList;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.X509CRL;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Certificate revocation lists in files. They are read at every use, so a replaced file takes effect at once. If any
 * list is unreadable or has expired, even by a second, the whole set is unusable. The path validation of the JDK alone
 * would accept a list for 15 minutes after it expires.
 */
public final class RevocationLists {
    private final List<Path> files;

    public RevocationLists(List<Path> files) {
        this.files = files;
    }

    /**
     * Returns all lists, and throws unless each is valid at {@code now}. Their signatures are checked during path
     * validation.
     */
    List<X509CRL> inForce(Instant now) throws GeneralSecurityException, IOException {
        List<X509CRL> lists = new ArrayList<>(files.size());
        for (Path file : files) {
            for (X509CRL list : RevocationList.readAll(file)) {
                lists.add(current(list, file, now));
            }
        }
        return lists;
    }

    /** The serial numbers on all lists, whatever their dates, in lower-case hexadecimal without leading zeros. */
    public Set<String> serials() throws GeneralSecurityException, IOException {
        Set<String> serials = new HashSet<>();
        for (Path file : files) {
            for (X509CRL list : RevocationList.readAll(file)) {
                Optional.ofNullable(list.getRevokedCertificates())
                        .ifPresent(entries -> entries.forEach(
                                entry -> serials.add(entry.getSerialNumber().toString(16))));
            }
        }
        return serials;
    }

    private static X509CRL current(X509CRL list, Path file, Instant now) throws CRLException {
        Date next = list.getNextUpdate();
        if (next == null) {
            throw new CRLException("revocation list has no expiry date: " + file.getFileName());
        }
        if (!now.isBefore(next.toInstant())) {
            throw new CRLException("revocation list expired at " + next.toInstant() + ": " + file.getFileName());
        }
        if (now.isBefore(list.getThisUpdate().toInstant())) {
            throw new CRLException("revocation list is not valid yet: " + file.getFileName());
        }
        return list;
    }
}
