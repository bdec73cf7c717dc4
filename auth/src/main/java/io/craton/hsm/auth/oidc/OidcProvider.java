package io.craton.hsm.auth.oidc;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetBasedJWKSource;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.craton.hsm.auth.ProviderCheck;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The metadata and signing keys of a provider (OpenID Connect Discovery 1.0). They are fetched on first use and cached.
 * While the provider is unavailable the cache stays in use, but keys for at most {@link OidcSettings.Timing#outage}. An
 * unknown key triggers a new fetch of the keys, at most twice in 30 seconds. Thread-safe.
 */
public final class OidcProvider implements ProviderCheck, AutoCloseable {
    /**
     * Only asymmetric algorithms: anyone who knows the client secret could forge a MAC, and {@code none} is not a
     * signature.
     */
    static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private static final Duration METADATA_AGE = Duration.ofHours(1);
    private static final Duration FETCH_INTERVAL = Duration.ofSeconds(30);

    private final OidcSettings settings;
    private final ProviderHttp http;
    private final Clock clock;
    /** Fair, so that a caller waits for at most one fetch. Guards the fields below. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private @Nullable Published published;
    private @Nullable IOException failure;
    private long failedNanos;

    /** @param askedAt time of the last attempt to fetch the metadata */
    private record Published(OIDCProviderMetadata metadata, JWKSource<SecurityContext> keys, Instant askedAt) {}

    /** Fetches nothing yet, because an unreachable provider must not prevent a node from starting. */
    public OidcProvider(OidcSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.http = new ProviderHttp(settings.authorities(), settings.timing().answer());
    }

    OidcSettings settings() {
        return settings;
    }

    Instant now() {
        return clock.instant();
    }

    ProviderHttp http() {
        return http;
    }

    ClientID clientId() {
        return new ClientID(settings.client().id());
    }

    /** The SDK takes the secret as a string, which cannot be wiped; it lives as long as one request. */
    ClientAuthentication clientAuthentication() {
        return new ClientSecretBasic(
                clientId(),
                settings.client().secret().withBytes(bytes -> new Secret(new String(bytes, StandardCharsets.UTF_8))));
    }

    OIDCProviderMetadata metadata() throws IOException {
        return published().metadata();
    }

    JWSKeySelector<SecurityContext> keySelector() throws IOException {
        return new JWSVerificationKeySelector<>(ALGORITHMS, published().keys());
    }

    /** Callers that have waited for a fetch share its failure, instead of each making an attempt in turn. */
    private Published published() throws IOException {
        long arrivedNanos = System.nanoTime();
        lock.lock();
        try {
            if (published == null && failure != null && failedNanos - arrivedNanos > 0) {
                throw new IOException(failure.getMessage(), failure);
            }
            return refreshed();
        } finally {
            lock.unlock();
        }
    }

    private Published refreshed() throws IOException {
        Instant now = clock.instant();
        Published known = published;
        if (known != null && now.isBefore(known.askedAt().plus(METADATA_AGE))) {
            return known;
        }
        try {
            published = fetch(now, Optional.ofNullable(known));
        } catch (IOException e) {
            if (known == null) {
                failure = e;
                failedNanos = System.nanoTime();
                throw e;
            }
            published = new Published(
                    known.metadata(), known.keys(), now.minus(METADATA_AGE).plus(FETCH_INTERVAL));
        }
        return published;
    }

    /** Keeps the key source and its cache if the URL of the keys has not changed. */
    private Published fetch(Instant now, Optional<Published> known) throws IOException {
        String issuer = settings.issuer().toString();
        URI address = URI.create(issuer.replaceAll("/$", "") + "/.well-known/openid-configuration");
        try {
            OIDCProviderMetadata metadata = OIDCProviderMetadata.parse(http.get(address));
            if (!metadata.getIssuer().getValue().equals(issuer)) {
                throw new IOException("the provider's issuer is " + metadata.getIssuer() + ", not " + issuer);
            }
            JWKSource<SecurityContext> keys = known.filter(
                            before -> before.metadata().getJWKSetURI().equals(metadata.getJWKSetURI()))
                    .map(Published::keys)
                    .orElseGet(() -> source(metadata.getJWKSetURI()));
            return new Published(metadata, keys, now);
        } catch (ParseException e) {
            throw new IOException("cannot parse the provider's discovery document", e);
        }
    }

    private JWKSource<SecurityContext> source(URI address) {
        try {
            JWKSourceBuilder<SecurityContext> builder = JWKSourceBuilder.<SecurityContext>create(address.toURL(), http)
                    .cache(
                            settings.timing().keyAge().toMillis(),
                            settings.timing().answer().toMillis() + 1)
                    .refreshAheadCache(false)
                    .rateLimited(Math.min(
                            FETCH_INTERVAL.toMillis(),
                            settings.timing().keyAge().toMillis() / 2));
            JWKSource<SecurityContext> built = settings.timing().outage().isZero()
                    ? builder.outageTolerant(false).build()
                    : builder.outageTolerant(settings.timing().outage().toMillis())
                            .build();
            return new JWKSetBasedJWKSource<>(
                    new Timed(((JWKSetBasedJWKSource<SecurityContext>) built).getJWKSetSource(), clock));
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("invalid JWKS address: " + address, e);
        }
    }

    /** Ages the cached keys by a given clock, instead of that of the machine. */
    private record Timed(JWKSetSource<SecurityContext> cache, Clock clock) implements JWKSetSource<SecurityContext> {
        @Override
        public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator refresh, long machineMillis, SecurityContext context)
                throws KeySourceException {
            return cache.getJWKSet(refresh, clock.millis(), context);
        }

        @Override
        public void close() throws IOException {
            cache.close();
        }
    }

    /** Fetches the metadata and the keys, bypassing the cache. */
    @Override
    public ProviderCheck.Result check() {
        try {
            OIDCProviderMetadata metadata =
                    fetch(clock.instant(), Optional.empty()).metadata();
            int keys = JWKSet.parse(http.get(metadata.getJWKSetURI())).getKeys().size();
            return keys == 0
                    ? new ProviderCheck.Result(false, metadata.getIssuer() + " answers, but publishes no signing key.")
                    : new ProviderCheck.Result(
                            true, metadata.getIssuer() + " answers; it signs with " + keys + " keys.");
        } catch (IOException | java.text.ParseException e) {
            return new ProviderCheck.Result(false, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        http.close();
    }

    static String describe(@Nullable ErrorObject error) {
        return error == null ? "an error without a code" : error.getCode() + ": " + error.getDescription();
    }
}
