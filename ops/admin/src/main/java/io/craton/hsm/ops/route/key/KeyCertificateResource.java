package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.x509.AlternativeNames;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.key.Certificates;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Signs certificate requests and self-signed certificates with the keys of a token. */
final class KeyCertificateResource {
    private static final int DEFAULT_DAYS = 365;
    private static final int MAX_DAYS = 36_500;

    private final KeyRoutes routes;

    KeyCertificateResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.signing(KeyApi.CSR, KeyCertificateResource::request),
                routes.signing(KeyApi.SELF_SIGN, KeyCertificateResource::selfSign));
    }

    private static Plan<Certificates.Csr> request(KeyCall<Certificates.CsrRequest> call) {
        Key key = call.key();
        String subject = call.request().subject();
        List<String> names = AlternativeNames.split(call.request().names());
        CertificateSigner signer = new CertificateSigner(call.keys(), key, "certificate request", subject, names);
        return Plan.of(
                key,
                "Sign a certificate request" + words(signer, subject, names),
                () -> new Certificates.Csr(signer.request()));
    }

    private static Plan<Certificates.SelfSigned> selfSign(KeyCall<Certificates.SelfSign> call) {
        Certificates.SelfSign request = call.request();
        int days = Objects.requireNonNullElse(request.days(), DEFAULT_DAYS);
        if (days < 1 || days > MAX_DAYS) {
            throw Refusal.malformed("The lifetime must be between 1 and " + MAX_DAYS + " days.");
        }
        boolean isAuthority = KeyCall.isSet(request.authority());
        Key key = call.key();
        List<String> names = AlternativeNames.split(request.names());
        CertificateSigner signer = new CertificateSigner(call.keys(), key, "certificate", request.subject(), names);
        boolean force = KeyCall.isSet(request.force());
        if (!force) {
            signer.requireRenewal(Duration.ofDays(days), isAuthority);
        }
        return new Plan<>(
                token -> "Issue a self-signed " + (isAuthority ? "CA " : "") + "certificate of "
                        + Wording.count(days, "day") + words(signer, request.subject(), names) + " in " + token
                        + (key.selectedVersion().certificates().isEmpty()
                                ? ""
                                : "; this replaces its certificate" + (force ? " by force" : "")),
                key.selected(),
                () -> {
                    CertificateSigner.Stored stored = signer.selfSign(Duration.ofDays(days), isAuthority, force);
                    return new Certificates.SelfSigned(stored.pem(), KeyWording.handle(stored.handle()));
                });
    }

    private static String words(CertificateSigner signer, String subject, List<String> names) {
        return " for " + Wording.quote(subject) + (names.isEmpty() ? "" : " (" + String.join(", ", names) + ")")
                + " with " + signer.key().inWords();
    }
}
