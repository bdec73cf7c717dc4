package io.craton.hsm.kubernetes;

import static io.craton.hsm.kubernetes.ListeningToken.ask;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jwt.SignedJWT;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kubernetes.wire.ExternalJWTSignerGrpc;
import io.craton.hsm.kubernetes.wire.PluginMessages.HealthQuery;
import io.craton.hsm.kubernetes.wire.SignerMessages.SignerQuery;
import io.craton.hsm.kubernetes.wire.SignerMessages.TokenSignature;
import io.craton.hsm.kubernetes.wire.SignerMessages.UnsignedToken;
import io.craton.hsm.kubernetes.wire.SignerMessages.VerificationKey;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

abstract class TokenSignerCases {
    private static final UnsignedToken CLAIMS =
            UnsignedToken.newBuilder().setClaims("e30").build();

    @AutoClose
    private static ListeningToken token;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        token = new ListeningToken(directory);
    }

    @ParameterizedTest
    @CsvSource({"ec-p-256, ES256", "ec-p-384, ES384", "ec-p-521, ES512", "rsa-2048, RS256"})
    void signsWithEachAlgorithmOfKubernetes(String type, String algorithm) throws Exception {
        token.generate(type, type);

        assertThat(verified(signer(type)).getAlgorithm().getName()).isEqualTo(algorithm);
    }

    @Test
    void publishesStagedAndPreviousVersionsButNoCompromisedOnes() throws Exception {
        Key key = token.generate("issuer", "ec-p-256");
        TokenSigner signer = signer("issuer");
        String first = verified(signer).getKeyID();

        key = token.keys().rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.ALWAYS);
        Set<String> announced = published(signer).keySet();
        assertThat(verified(signer).getKeyID()).isEqualTo(first);

        key = token.keys().rotation().complete(key, Overlap.of(Duration.ZERO), false);
        String second = verified(signer).getKeyID();
        assertThat(published(signer).keySet()).isEqualTo(announced).containsExactlyInAnyOrder(first, second);

        token.keys().states().set(key.selecting(key.version(1).orElseThrow()), KeyState.COMPROMISED, "test");
        assertThat(published(signer)).containsOnlyKeys(second);

        token.keys().states().setHold(key, KeyHold.APPLICATION, true);
        assertThatThrownBy(() -> verified(signer)).hasMessageContaining("disabled");
        assertThatThrownBy(() -> published(signer)).hasMessageStartingWith("FAILED_PRECONDITION");
    }

    @Test
    void namesTheRightKeyAfterItWasReplaced() throws Exception {
        Key key = token.generate("reissued", "ec-p-256");
        TokenSigner signer = signer("reissued");
        String before = verified(signer).getKeyID();

        token.keys().destroy(key, true);
        token.generate("reissued", "ec-p-256");

        assertThat(verified(signer).getKeyID()).isNotEqualTo(before);
    }

    @Test
    void refusesOtherKeysAndOtherMessages() {
        token.generate("edwards", "ed25519");
        UnsignedToken twoParts = UnsignedToken.newBuilder().setClaims("e30.e30").build();

        assertThatThrownBy(() -> verified(signer("edwards"))).hasMessageContaining("must be P-256");
        assertThatThrownBy(() -> ask(signer("edwards")::sign, twoParts)).hasMessageContaining("Base64url");
    }

    @Test
    void worksInApprovedModeAsDoesThePlugin(@TempDir Path other) throws Exception {
        try (ListeningToken approved = new ListeningToken(other, new KmsFixture(InMemoryNode.inApprovedMode()))) {
            for (String type : List.of("ec-p-256", "rsa-2048")) {
                approved.generate(type, type);
                verified(new TokenSigner(approved.granted(type, "sign")));
            }
            assertThat(indicatorOf(new TokenSigner(approved.granted("ec-p-256", "sign"))))
                    .isEqualTo("true");
            token.generate("standard", "ec-p-256");
            assertThat(indicatorOf(signer("standard"))).isEqualTo("false");
            approved.generate("aes", "aes-256");
            KmsPlugin plugin = new KmsPlugin(approved.granted("aes", "encrypt,decrypt"), System::nanoTime);

            assertThat(ask(plugin::status, HealthQuery.getDefaultInstance()).getHealthz())
                    .isEqualTo("ok");
        }
    }

    private static String indicatorOf(TokenSigner signer) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(signer)
                .intercept(new IndicatorRelay())
                .build()
                .start();
        ManagedChannel channel = ManagedChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            AtomicReference<Metadata> trailers = new AtomicReference<>();
            var _ = ExternalJWTSignerGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(Duration.ofMinutes(1))
                    .withInterceptors(MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers))
                    .sign(UnsignedToken.newBuilder().setClaims("e30").build());
            return String.valueOf(trailers.get().get(IndicatorRelay.INDICATOR));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static TokenSigner signer(String key) {
        return new TokenSigner(token.granted(key, "sign"));
    }

    private static Map<String, ByteString> published(TokenSigner signer) {
        return ask(signer::fetchKeys, SignerQuery.getDefaultInstance()).getKeysList().stream()
                .collect(Collectors.toMap(VerificationKey::getKeyId, VerificationKey::getInfo));
    }

    /** Has a token signed, and verifies it with another library and the published key that it names. */
    private static JWSHeader verified(TokenSigner signer) throws Exception {
        TokenSignature parts = ask(signer::sign, CLAIMS);
        SignedJWT jwt = SignedJWT.parse(parts.getHeader() + "." + CLAIMS.getClaims() + "." + parts.getSignature());
        JWSHeader header = jwt.getHeader();
        PublicKey key = KeyFactory.getInstance(header.getAlgorithm().equals(JWSAlgorithm.RS256) ? "RSA" : "EC")
                .generatePublic(new X509EncodedKeySpec(
                        requireNonNull(published(signer).get(header.getKeyID())).toByteArray()));
        assertThat(jwt.verify(new DefaultJWSVerifierFactory().createJWSVerifier(header, key)))
                .isTrue();
        return header;
    }
}
