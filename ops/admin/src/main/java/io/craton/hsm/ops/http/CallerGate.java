package io.craton.hsm.ops.http;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SignInRefusal;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Authenticates the caller of a request. Thread-safe. */
@FunctionalInterface
public interface CallerGate {
    /**
     * @param chain the client's certificates from the TLS handshake; empty if it presented none
     * @param authorization the header of that name; must not be logged
     */
    Decision identify(List<X509Certificate> chain, Optional<String> authorization);

    sealed interface Decision {
        record Known(Operator operator) implements Decision {}

        /** The credentials were refused. */
        record Refused(SignInRefusal refusal) implements Decision {}

        /** The caller presented no credentials. */
        enum Anonymous implements Decision {
            ANONYMOUS
        }
    }
}
