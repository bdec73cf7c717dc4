package io.craton.hsm.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.craton.hsm.kms.rpc.v1.Jwk;
import io.craton.hsm.kubernetes.wire.ExternalJWTSignerGrpc;
import io.craton.hsm.kubernetes.wire.SignerMessages.SignerLimits;
import io.craton.hsm.kubernetes.wire.SignerMessages.SignerQuery;
import io.craton.hsm.kubernetes.wire.SignerMessages.TokenSignature;
import io.craton.hsm.kubernetes.wire.SignerMessages.UnsignedToken;
import io.craton.hsm.kubernetes.wire.SignerMessages.VerificationKeys;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Signs service-account tokens with the current version of a key, and publishes its JWK Set. Thread-safe. */
final class TokenSigner extends ExternalJWTSignerGrpc.ExternalJWTSignerImplBase {
    /** The API server trusts a withdrawn version for this long. It asks for unknown ones at once. */
    private static final Duration REFRESH = Duration.ofMinutes(1);

    /** What the API server gives to the tokens of pods by default. Its own flags can shorten that. */
    private static final Duration MAX_TOKEN_LIFE = Duration.ofDays(365);

    /** Enough for one rotation before the request, and one during it. */
    private static final int MAX_ATTEMPTS = 3;

    private static final Pattern CLAIMS = Pattern.compile("[\\w-]+");

    private final RemoteKey key;

    /** The version that made the last signature. With it, a token takes one request. */
    private volatile @Nullable JwtKey expected;

    TokenSigner(RemoteKey key) {
        this.key = key;
    }

    @Override
    public void metadata(SignerQuery query, StreamObserver<SignerLimits> caller) {
        Replies.send(
                "Metadata", caller, SignerLimits.newBuilder().setMaxTokenSeconds(MAX_TOKEN_LIFE.toSeconds())::build);
    }

    @Override
    public void fetchKeys(SignerQuery query, StreamObserver<VerificationKeys> caller) {
        Replies.send("FetchKeys", caller, this::published);
    }

    @Override
    public void sign(UnsignedToken token, StreamObserver<TokenSignature> caller) {
        Replies.send("Sign", caller, () -> signed(token.getClaims()));
    }

    private VerificationKeys published() {
        VerificationKeys.Builder keys = VerificationKeys.newBuilder()
                .setReadTime(Timestamp.newBuilder().setSeconds(Instant.now().getEpochSecond()))
                .setRefreshSeconds(REFRESH.toSeconds());
        for (Jwk jwk : key.jwks().getKeysList()) {
            JwtKey version = JwtKey.of(jwk);
            keys.addKeysBuilder()
                    .setKeyId(version.id())
                    .setInfo(ByteString.copyFrom(version.publicKey().getEncoded()));
        }
        if (keys.getKeysCount() == 0) {
            throw Replies.unusable("The key " + key.name() + " has no version that may verify tokens.");
        }
        return keys.build();
    }

    /** The header names the key before the cluster chooses the version, so every signature is verified. */
    private TokenSignature signed(String claims) {
        if (!CLAIMS.matcher(claims).matches()) {
            throw Replies.invalid("The claims must be in Base64url without padding.");
        }
        JwtKey known = expected;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            JwtKey version = attempt == 0 && known != null
                    ? known
                    : JwtKey.of(key.publicKey(RemoteKey.CURRENT).getJwk());
            String header = version.header();
            ByteString message = ByteString.copyFromUtf8(header + "." + claims);
            byte[] signature = signature(version.algorithm(), message);
            if (version.verifies(message, signature)) {
                expected = version;
                return TokenSignature.newBuilder()
                        .setHeader(header)
                        .setSignature(JwtKey.base64Url(signature))
                        .build();
            }
        }
        throw Replies.unusable("The signatures of " + key.name() + " do not match its public key.");
    }

    private byte[] signature(JwtKey.Algorithm algorithm, ByteString message) {
        try {
            return key.sign(message, algorithm.scheme, algorithm.hash).toByteArray();
        } catch (StatusRuntimeException e) {
            // The name may now belong to a key of another type.
            expected = null;
            throw e;
        }
    }
}
