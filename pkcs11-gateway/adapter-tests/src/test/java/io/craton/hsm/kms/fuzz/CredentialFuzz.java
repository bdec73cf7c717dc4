package io.craton.hsm.kms.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.craton.hsm.auth.application.AccessKeys;
import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.RegistryAuthenticator;
import io.craton.hsm.auth.application.SignInTokens;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.ClusterTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Fuzzes API tokens, JWTs and sign-in tokens with the node's authenticator. The first byte says what the rest is: the
 * token, the content of a sign-in token, or a JWT's header and claims in two lines, with a wrong or a valid signature.
 * Only the last may be accepted.
 */
public final class CredentialFuzz {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1_000_000));
    private static final ECKey ISSUER_KEY;
    private static final X509TrustManager CLIENTS;
    private static final AllowList APPLICATIONS;

    static {
        try {
            ISSUER_KEY = new ECKeyGenerator(Curve.P_256).keyID("k").generate();
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init((KeyStore) null);
            CLIENTS = (X509TrustManager) trust.getTrustManagers()[0];
        } catch (JOSEException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        List<Credential> credentials = List.of(
                new Credential.Generated(
                        SecretKind.API_TOKEN, "0".repeat(16), Octets.wrap(new byte[32]), Long.MAX_VALUE),
                new Credential.Jwt("ci", Map.of("sub", "web*")),
                new Credential.Jwt("ci", Map.of("/k8s/namespace", "shop")));
        var author = new RegisteredApplication.Author("anne", 0);
        APPLICATIONS = new AllowList(new ApplicationRegistry(
                1,
                List.of(new RegisteredApplication(
                        "web",
                        1,
                        "",
                        Set.of(ApplicationInterface.NATIVE),
                        credentials,
                        List.of(),
                        AccessPolicy.UNRESTRICTED,
                        ResourceLimits.DEFAULT,
                        false,
                        author)),
                List.of(new JwtIssuer("ci", "https://ci", "craton", "", new JWKSet(ISSUER_KEY).toString(), ""))));
    }

    private CredentialFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > 0) {
            int form = Math.floorMod(input[0], 4);
            boolean isAccepted = isAccepted(token(form, Arrays.copyOfRange(input, 1, input.length)));
            assertThat(isAccepted && form != 3).as("a forgery is accepted").isFalse();
        }
    }

    static String token(int form, byte[] content) {
        String text = new String(content, ISO_8859_1);
        String[] lines = text.split("\n", 2);
        String unsigned =
                base64(lines[0].getBytes(ISO_8859_1)) + "." + base64(lines[lines.length - 1].getBytes(ISO_8859_1));
        return switch (form) {
            case 0 -> text;
            case 1 -> "craton_signin_" + base64(content);
            case 2 -> unsigned + "." + signature("another text");
            default -> unsigned + "." + signature(unsigned);
        };
    }

    /** Every MAC is valid, so that the fuzzer reaches the content. A new authenticator has no failures to throttle. */
    static boolean isAccepted(String token) {
        RegistryAuthenticator authenticator = new RegistryAuthenticator(
                AdmissionControl.fixed(APPLICATIONS),
                new SignInTokens(_ -> new byte[32], (_, _) -> true),
                new AccessKeys((_, _) -> Octets.EMPTY, (_, _) -> Optional.empty()),
                CLIENTS,
                _ -> {},
                ClusterTime.of(CLOCK));
        try {
            authenticator.authenticate(new Proof.Bearer(token), ApplicationInterface.NATIVE, "127.0.0.1");
            return true;
        } catch (Refusal refusal) {
            assertThat(refusal.kind()).isEqualTo(ProblemKind.NOT_SIGNED_IN);
            return false;
        }
    }

    private static String signature(String text) {
        try {
            return new ECDSASigner(ISSUER_KEY)
                    .sign(new JWSHeader(JWSAlgorithm.ES256), text.getBytes(ISO_8859_1))
                    .toString();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
