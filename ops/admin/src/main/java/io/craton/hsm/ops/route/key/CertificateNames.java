package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.x509.AlternativeNames;
import io.craton.hsm.core.x509.InvalidNameException;
import io.craton.hsm.core.x509.SubjectName;
import io.craton.hsm.ops.route.RouteResult;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Parses the names that operators give to certificates. */
public final class CertificateNames {
    private CertificateNames() {}

    /** @param text a distinguished name (RFC 4514) */
    public static RouteResult<X500Principal> subject(String text) {
        try {
            return RouteResult.of(SubjectName.parse(text));
        } catch (InvalidNameException e) {
            return refused(e);
        }
    }

    static List<String> split(@Nullable String names) {
        return AlternativeNames.split(names);
    }

    /** The extension with these DNS names, IP addresses, email addresses and URIs; none if there are no names. */
    static RouteResult<List<Octets>> alternatives(List<String> names) {
        try {
            return RouteResult.of(AlternativeNames.extensions(names));
        } catch (InvalidNameException e) {
            return refused(e);
        }
    }

    private static <R> RouteResult<R> refused(InvalidNameException cause) {
        return RouteResult.refused(
                cause.isTooLarge() ? ProblemKind.TOO_LARGE : ProblemKind.MALFORMED_REQUEST,
                String.valueOf(cause.getMessage()));
    }
}
