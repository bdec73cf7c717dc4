package io.craton.hsm.ops.http;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Authenticates callers by a sign-in token from any node ({@code Authorization: Bearer}, RFC 6750, section 2.1).
 * Callers without a token go to the {@link CertificateGate}. A sign-in that started with a certificate is valid only
 * together with that operator's certificate, which is checked on every request. Thread-safe.
 */
public final class SessionGate implements CallerGate {
    private static final String SCHEME = "Bearer ";

    private final Supplier<Optional<OperatorSignInService>> signIns;
    private final CertificateGate certificates;

    public SessionGate(Supplier<Optional<OperatorSignInService>> signIns, CertificateGate certificates) {
        this.signIns = signIns;
        this.certificates = certificates;
    }

    @Override
    public Decision identify(List<X509Certificate> chain, Optional<String> authorization) {
        if (authorization.isEmpty()) {
            return certificates.identify(chain, authorization);
        }
        Optional<SessionToken> token = authorization
                .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                .flatMap(header ->
                        SessionToken.parse(header.substring(SCHEME.length()).strip()));
        if (token.isEmpty()) {
            return new Decision.Refused(
                    new SignInRefusal(Reason.MALFORMED, "the Authorization header has no sign-in token"));
        }
        try (SessionToken presented = token.get()) {
            return use(chain, presented);
        }
    }

    /** Identifies the token's holder and resets the idle timeout of the sign-in. */
    public Decision use(List<X509Certificate> chain, SessionToken token) {
        return decide(chain, token, OperatorSignInService::operator);
    }

    /** Like {@link #use}, but does not reset the idle timeout. */
    public Decision look(List<X509Certificate> chain, SessionToken token) {
        return decide(chain, token, OperatorSignInService::look);
    }

    /** Identifies the caller by the client certificate alone. */
    public Decision judge(List<X509Certificate> chain) {
        return certificates.judge(chain);
    }

    private Decision decide(
            List<X509Certificate> chain,
            SessionToken token,
            BiFunction<OperatorSignInService, SessionToken, Optional<Operator>> ask) {
        Optional<OperatorSignInService> open = signIns.get();
        if (open.isEmpty()) {
            return new Decision.Refused(
                    new SignInRefusal(Reason.PROVIDER_UNAVAILABLE, "this node is starting or rejoining the cluster"));
        }
        try {
            return ask.apply(open.get(), token)
                    .map(operator -> withCertificate(chain, operator))
                    .orElseGet(() -> new Decision.Refused(new SignInRefusal(
                            Reason.WRONG_CREDENTIALS, "the sign-in token is unknown or has expired")));
        } catch (OperatorStateUnavailableException e) {
            return new Decision.Refused(new SignInRefusal(Reason.PROVIDER_UNAVAILABLE, String.valueOf(e.getMessage())));
        }
    }

    private Decision withCertificate(List<X509Certificate> chain, Operator operator) {
        if (!operator.id().provider().equals(CertificateProvider.NAME)) {
            return new Decision.Known(operator);
        }
        return switch (certificates.judge(chain)) {
            case Decision.Known(Operator holder) ->
                holder.id().equals(operator.id())
                        ? new Decision.Known(operator)
                        : new Decision.Refused(new SignInRefusal(
                                Reason.CERTIFICATE_REFUSED, holder.id() + " used another operator's sign-in"));
            case Decision.Refused refused -> refused;
            case Decision.Anonymous _ ->
                new Decision.Refused(
                        new SignInRefusal(Reason.CERTIFICATE_REFUSED, operator.id() + " presented no certificate"));
        };
    }
}
