package io.craton.hsm.ops.http;

import io.craton.hsm.auth.Authenticator.Identification;
import io.craton.hsm.auth.Credentials;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.SignInCount;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Authenticates operators by client certificate. The certificate's groups must map to a role. Operators who also need a
 * one-time code are refused and must sign in. The certificate is checked on every request, so a revocation also affects
 * open connections. Thread-safe.
 */
public final class CertificateGate implements CallerGate {
    private final Supplier<CertificateProvider> providers;
    private final Supplier<Optional<OperatorSignInService>> signIns;
    private final SignInCount.Tally tally = new SignInCount.Tally();

    /** @param signIns knows who has enrolled a second factor; used only if certificates can require one */
    public CertificateGate(CertificateProvider provider, Supplier<Optional<OperatorSignInService>> signIns) {
        this(() -> provider, signIns);
    }

    /** @param providers supplies the provider with the roles that are in force */
    public CertificateGate(Supplier<CertificateProvider> providers, Supplier<Optional<OperatorSignInService>> signIns) {
        this.providers = providers;
        this.signIns = signIns;
    }

    @Override
    public Decision identify(List<X509Certificate> chain, Optional<String> authorization) {
        Decision decision = switch (judge(chain)) {
            case Decision.Known(Operator operator) -> withoutCode(operator);
            case Decision.Refused refused -> refused;
            case Decision.Anonymous anonymous -> anonymous;
        };
        switch (decision) {
            case Decision.Known _ -> tally.accept();
            case Decision.Refused _ -> tally.fail();
            case Decision.Anonymous _ -> {
                // Requests without a certificate are not counted.
            }
        }
        return decision;
    }

    /** The number of requests with accepted and refused certificates. */
    public SignInCount count() {
        return tally.count(CertificateProvider.NAME);
    }

    /** Identifies the certificate's holder without checking whether a second factor is required. */
    public Decision judge(List<X509Certificate> chain) {
        if (chain.isEmpty()) {
            return Decision.Anonymous.ANONYMOUS;
        }
        CertificateProvider provider = providers.get();
        return switch (provider.authenticator().identify(new Credentials.ClientCertificate(chain))) {
            case Identification.Refused(SignInRefusal refusal) -> new Decision.Refused(refusal);
            case Identification.Identified(Identity identity) -> withRoles(provider.operator(identity));
        };
    }

    private static Decision withRoles(Operator operator) {
        return operator.roles().isEmpty()
                ? new Decision.Refused(
                        new SignInRefusal(Reason.NO_ROLE, operator.id().toString()))
                : new Decision.Known(operator);
    }

    private Decision withoutCode(Operator operator) {
        CertificateProvider provider = providers.get();
        if (provider.policy().equals(SecondFactorPolicy.NONE)) {
            return new Decision.Known(operator);
        }
        boolean required = provider.policy().requires(operator.roles());
        Optional<OperatorSignInService> open = signIns.get();
        if (!required && open.isEmpty()) {
            return new Decision.Refused(
                    new SignInRefusal(Reason.PROVIDER_UNAVAILABLE, "this node is starting or rejoining the cluster"));
        }
        try {
            boolean needsCode = required || open.orElseThrow().hasSecondFactor(operator.id());
            return needsCode
                    ? new Decision.Refused(
                            new SignInRefusal(Reason.NO_SECOND_FACTOR, operator.id() + ": a one-time code is required"))
                    : new Decision.Known(operator);
        } catch (OperatorStateUnavailableException e) {
            return new Decision.Refused(new SignInRefusal(Reason.PROVIDER_UNAVAILABLE, String.valueOf(e.getMessage())));
        }
    }
}
