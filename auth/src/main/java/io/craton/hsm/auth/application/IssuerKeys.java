package io.craton.hsm.auth.application;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.craton.hsm.auth.oidc.OidcSettings;
import io.craton.hsm.auth.oidc.ProviderHttp;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.tls.CertificatesPem;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The public keys of one {@link JwtIssuer}, which are fetched when they are needed. Thread-safe. */
public final class IssuerKeys {
    /** Keys of this age are fetched again in the background. */
    static final Duration REFRESH_AFTER = Duration.ofMinutes(5);

    /** How long keys outlast an outage of their issuer. */
    static final Duration MAX_AGE = Duration.ofHours(1);

    /** Anyone can cause a fetch, by naming an unknown key. */
    static final Duration MIN_INTERVAL = Duration.ofSeconds(10);

    /** A JWT without a key ID is verified with each key. */
    static final int MAX_KEYS = 100;

    private static final int MIN_RSA_BITS = 2_048;

    /** For each of the two requests of a fetch. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private record Fetched(List<JWK> keys, Instant at) {}

    private final JwtIssuer issuer;
    private final InstantSource clock;
    private final Consumer<String> warnings;
    private final Duration timeout;
    private volatile Fetched known;

    /** Guarded by this, like {@link #fetch}. */
    private Instant tried = Instant.EPOCH;

    private CompletableFuture<Boolean> fetch = CompletableFuture.completedFuture(false);

    IssuerKeys(JwtIssuer issuer, InstantSource clock, Consumer<String> warnings) {
        this(issuer, clock, warnings, TIMEOUT);
    }

    IssuerKeys(JwtIssuer issuer, InstantSource clock, Consumer<String> warnings, Duration timeout) {
        this.timeout = timeout;
        this.warnings = warnings;
        this.issuer = issuer;
        this.clock = clock;
        this.known = new Fetched(issuer.jwks().isEmpty() ? List.of() : parse(issuer.jwks()), Instant.EPOCH);
    }

    /**
     * Checks what an operator has entered, without a request to the issuer.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    public static void check(JwtIssuer issuer) {
        if (!issuer.jwks().isEmpty()) {
            requireUsableKeys(issuer.jwks());
        } else if (!OidcSettings.isSafe(URI.create(issuer.jwksUrl().isEmpty() ? issuer.issuer() : issuer.jwksUrl()))) {
            throw new IllegalArgumentException(
                    "keys are fetched only over https; give a JWKS URL with https, or the keys themselves");
        }
        CertificatesPem.requireValid(issuer.authorities());
    }

    /** Whether no key can sign for both. That is known only of stored keys. */
    static boolean areDisjoint(JwtIssuer one, JwtIssuer other) {
        return !one.jwks().isEmpty() && !other.jwks().isEmpty() && Collections.disjoint(values(one), values(other));
    }

    /** The modulus or the first coordinate of each key, as a number, which has only one form. */
    private static List<BigInteger> values(JwtIssuer issuer) {
        return parse(issuer.jwks()).stream()
                .map(key -> switch (key) {
                    case RSAKey rsa -> rsa.getModulus();
                    case OctetKeyPair edwards -> edwards.getX();
                    default -> key.toECKey().getX();
                })
                .map(Base64URL::decodeToBigInteger)
                .toList();
    }

    private static void requireUsableKeys(String jwks) {
        parse(jwks);
    }

    private static List<JWK> parse(String jwks) {
        List<JWK> keys;
        try {
            keys = JWKSet.parse(jwks).getKeys();
        } catch (ParseException | RuntimeException e) {
            throw new IllegalArgumentException("the keys are not a JWKS document (RFC 7517)", e);
        }
        if (keys.stream().anyMatch(JWK::isPrivate)) {
            throw new IllegalArgumentException("the JWKS document must contain only public keys");
        }
        List<JWK> usable = keys.stream()
                .filter(key -> key instanceof ECKey
                        || (key instanceof OctetKeyPair pair && pair.getCurve().equals(Curve.Ed25519))
                        || (key instanceof RSAKey rsa
                                && rsa.getModulus().decodeToBigInteger().bitLength() >= MIN_RSA_BITS))
                .toList();
        if (usable.isEmpty() || usable.size() > MAX_KEYS) {
            throw new IllegalArgumentException("the JWKS document must have 1 to " + MAX_KEYS
                    + " keys of the types EC, Ed25519 or RSA with at least " + MIN_RSA_BITS + " bits");
        }
        return usable;
    }

    /**
     * The keys that may have signed a JWT with this header. Waits for the issuer only if there are none.
     *
     * @return empty if the issuer's keys are unavailable
     */
    Optional<List<JWK>> candidates(JWSHeader header) {
        JWKMatcher matcher = JWKMatcher.forJWSHeader(header);
        if (!issuer.jwks().isEmpty()) {
            return Optional.of(known.keys().stream().filter(matcher::matches).toList());
        }
        Optional<List<JWK>> cached = recent(matcher).filter(keys -> !keys.isEmpty());
        if (cached.isEmpty()) {
            var _ = refresh().join();
            return recent(matcher);
        }
        if (isOlder(known.at(), REFRESH_AFTER)) {
            var _ = refresh();
        }
        return cached;
    }

    private Optional<List<JWK>> recent(JWKMatcher matcher) {
        return Optional.of(known)
                .filter(it -> !isOlder(it.at(), MAX_AGE))
                .map(it -> it.keys().stream().filter(matcher::matches).toList());
    }

    /** The clock may have been set back. */
    private boolean isOlder(Instant time, Duration age) {
        return Duration.between(time, clock.instant()).abs().compareTo(age) >= 0;
    }

    private synchronized CompletableFuture<Boolean> refresh() {
        if (fetch.isDone() && isOlder(tried, MIN_INTERVAL)) {
            tried = clock.instant();
            fetch = CompletableFuture.supplyAsync(this::fetch, Thread::startVirtualThread)
                    .completeOnTimeout(false, 2 * timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        return fetch;
    }

    private boolean fetch() {
        try (ProviderHttp http = new ProviderHttp(Set.copyOf(CertificatesPem.read(issuer.authorities())), timeout)) {
            String url = issuer.jwksUrl().isEmpty() ? discover(http) : issuer.jwksUrl();
            known = new Fetched(parse(http.get(URI.create(url))), clock.instant());
            return true;
        } catch (IOException | ParseException | RuntimeException e) {
            warnings.accept("cannot fetch the keys of the JWT issuer " + issuer.name() + ": "
                    + Printable.shortened(String.valueOf(e.getMessage())));
            return false;
        }
    }

    /** OpenID Connect Discovery 1.0, sections 4.1 and 4.3. */
    private String discover(ProviderHttp http) throws IOException, ParseException {
        Map<String, Object> metadata = JSONObjectUtils.parse(
                http.get(URI.create(issuer.issuer().replaceAll("/$", "") + "/.well-known/openid-configuration")));
        if (issuer.issuer().equals(metadata.get("issuer")) && metadata.get("jwks_uri") instanceof String url) {
            return url;
        }
        throw new IOException("its discovery document names another issuer, or has no jwks_uri");
    }
}
