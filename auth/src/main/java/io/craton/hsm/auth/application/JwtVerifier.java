package io.craton.hsm.auth.application;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.craton.hsm.auth.JwtTimes;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Verifies JWTs as RFC 8725 recommends. Keys and addresses in a JWT's header are never used. Thread-safe. */
final class JwtVerifier {
    /** Between the clocks of an issuer and this node. */
    static final Duration SKEW = Duration.ofSeconds(60);

    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512,
            JWSAlgorithm.EdDSA,
            JWSAlgorithm.Ed25519);

    /** Other types, such as logout tokens, have other purposes. */
    private static final Set<String> TYPES = Set.of("jwt", "jose", "at+jwt", "application/at+jwt");

    /** What precedes an Ed25519 key in its SubjectPublicKeyInfo (RFC 8410, section 4). */
    private static final String ED25519_PREFIX = "302a300506032b6570032100";

    private final InstantSource clock;
    private final Consumer<String> warnings;
    private final Map<JwtIssuer, IssuerKeys> keys = new ConcurrentHashMap<>();

    JwtVerifier(InstantSource clock, Consumer<String> warnings) {
        this.warnings = warnings;
        this.clock = clock;
    }

    /**
     * @param issuers all that the cluster has
     * @param limited runs the check of a signature, which is the expensive step
     * @throws Refusal UNAVAILABLE if an issuer's keys are
     */
    VerifiedJwt verify(String token, List<JwtIssuer> issuers, Predicate<BooleanSupplier> limited) throws InvalidProof {
        SignedJWT jwt;
        JWTClaimsSet claims;
        try {
            jwt = SignedJWT.parse(token);
            claims = jwt.getJWTClaimsSet();
        } catch (ParseException | RuntimeException _) {
            throw new InvalidProof("the token is neither an API token, a sign-in token nor a signed JWT");
        }
        checkHeader(jwt);
        Instant expires = checkTimes(jwt);
        List<JwtIssuer> named = issuers.stream()
                .filter(it -> it.issuer().equals(claims.getIssuer())
                        && claims.getAudience().contains(it.audience()))
                .toList();
        if (named.isEmpty()) {
            throw new InvalidProof("no JWT issuer has the issuer and the audience of the JWT");
        }
        if (keys.size() > issuers.size()) {
            keys.keySet().retainAll(issuers);
        }
        return new VerifiedJwt(signers(jwt, named, limited), claims.getClaims(), expires);
    }

    private static void checkHeader(SignedJWT jwt) throws InvalidProof {
        if (!ALGORITHMS.contains(jwt.getHeader().getAlgorithm())) {
            throw new InvalidProof("the algorithm of the JWT is not allowed");
        }
        if (jwt.getHeader().getType() != null
                && !TYPES.contains(jwt.getHeader().getType().getType().toLowerCase(Locale.ROOT))) {
            throw new InvalidProof("the type of the JWT is not allowed");
        }
    }

    private Instant checkTimes(SignedJWT jwt) throws InvalidProof {
        JwtTimes times = JwtTimes.of(jwt).orElseThrow(() -> new InvalidProof("a time in the JWT is out of range"));
        Instant now = clock.instant();
        if (times.hasExpired(now, SKEW)) {
            throw new InvalidProof("the JWT has expired");
        }
        if (times.isNotValidYet(now, SKEW)) {
            throw new InvalidProof("the JWT is not valid yet");
        }
        return times.expires().orElseThrow(() -> new InvalidProof("the JWT has no expiry"));
    }

    /** Kubernetes clusters often have the same {@code iss}, so only the signature tells them apart. */
    private List<String> signers(SignedJWT jwt, List<JwtIssuer> named, Predicate<BooleanSupplier> limited)
            throws InvalidProof {
        List<String> signers = new ArrayList<>();
        boolean isAnyUnavailable = false;
        for (JwtIssuer issuer : named) {
            Optional<List<JWK>> candidates = keys.computeIfAbsent(issuer, it -> new IssuerKeys(it, clock, warnings))
                    .candidates(jwt.getHeader());
            isAnyUnavailable |= candidates.isEmpty();
            if (candidates.orElse(List.of()).stream().anyMatch(key -> limited.test(() -> isSignedBy(jwt, key)))) {
                signers.add(issuer.name());
            }
        }
        if (signers.isEmpty() && isAnyUnavailable) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE, "This node cannot fetch the keys of the JWT's issuer. Its log says why.");
        }
        if (signers.isEmpty()) {
            throw new InvalidProof("no key of the issuer " + named.getFirst().name() + " has signed the JWT");
        }
        return signers;
    }

    private static boolean isSignedBy(SignedJWT jwt, JWK key) {
        try {
            return switch (key) {
                case OctetKeyPair edwards -> isSignedByEd25519(jwt, edwards);
                case RSAKey rsa -> jwt.verify(new RSASSAVerifier(rsa));
                default -> jwt.verify(new ECDSAVerifier(key.toECKey()));
            };
        } catch (JOSEException | GeneralSecurityException e) {
            return false;
        }
    }

    /** The verifier of Nimbus needs a further library. Like it, this refuses all critical header parameters. */
    private static boolean isSignedByEd25519(SignedJWT jwt, OctetKeyPair key) throws GeneralSecurityException {
        byte[] info = HexFormat.of().parseHex(ED25519_PREFIX + HexFormat.of().formatHex(key.getDecodedX()));
        Signature verifier = Signature.getInstance("Ed25519");
        verifier.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(info)));
        verifier.update(jwt.getSigningInput());
        return jwt.getHeader().getCriticalParams() == null
                && verifier.verify(jwt.getSignature().decode());
    }
}
