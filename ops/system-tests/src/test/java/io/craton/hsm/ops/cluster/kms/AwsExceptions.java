package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.auth.scheme.KmsAuthSchemeProvider;
import software.amazon.awssdk.services.kms.model.DisabledException;
import software.amazon.awssdk.services.kms.model.IncorrectKeyException;
import software.amazon.awssdk.services.kms.model.InvalidCiphertextException;
import software.amazon.awssdk.services.kms.model.KmsException;
import software.amazon.awssdk.services.kms.model.KmsInvalidSignatureException;
import software.amazon.awssdk.services.kms.model.KmsInvalidStateException;
import software.amazon.awssdk.services.kms.model.NotFoundException;

/**
 * Checks the exceptions of AWS's SDKs. The SDKs have no classes for refused credentials and rights, so programs read the
 * error code there.
 *
 * @param prefix of the names that the host's application has a grant for
 */
record AwsExceptions(ProgramHost host, String address, String prefix) {
    private static final SdkBytes DATA = SdkBytes.fromUtf8String("order 1001");

    void assertInBoto3() throws IOException {
        prepareKeys();
        Path script = Repository.resolve("ops/system-tests/src/test/resources/aws-exceptions.py");
        assertThat(host.run(". etc/craton-hsm/aws.env; /usr/bin/python3 " + script + " " + prefix))
                .contains("all raised");
    }

    void assertInJava() throws IOException {
        prepareKeys();
        Properties file = new Properties();
        file.load(new StringReader(Files.readString(host.root().resolve("access.key"))));
        String id = file.getProperty("AWS_ACCESS_KEY_ID");
        String secret = file.getProperty("AWS_SECRET_ACCESS_KEY");
        try (KmsClient kms = client(id, secret, Duration.ZERO);
                KmsClient forger = client(id, "wrong", Duration.ZERO);
                KmsClient stranger = client("A".repeat(id.length()), secret, Duration.ZERO);
                KmsClient late = client(id, secret, Duration.ofMinutes(-10))) {
            assertCode("InvalidSignatureException", "signature", forger::listKeys);
            assertCode("InvalidSignatureException", "Signature expired", late::listKeys);
            assertCode("UnrecognizedClientException", "", stranger::listKeys);
            String key = kms.createKey(it -> it.keySpec("ECC_NIST_P256").keyUsage("SIGN_VERIFY"))
                    .keyMetadata()
                    .arn();
            assertCode("AccessDeniedException", "lifecycle", () -> kms.disableKey(it -> it.keyId(key)));
            assertThatThrownBy(() -> kms.verify(
                            it -> it.keyId(key).message(DATA).signature(DATA).signingAlgorithm("ECDSA_SHA_256")))
                    .isInstanceOf(KmsInvalidSignatureException.class);
            assertKeyErrors(kms, prefix + "-managed");
        }
    }

    private void assertKeyErrors(KmsClient kms, String key) {
        var encrypted = kms.encrypt(it -> it.keyId(key).plaintext(DATA));
        SdkBytes blob = encrypted.ciphertextBlob();
        assertThatThrownBy(() -> kms.decrypt(it -> it.ciphertextBlob(blob).encryptionContext(Map.of("a", "b"))))
                .isInstanceOf(InvalidCiphertextException.class);
        assertThatThrownBy(() -> kms.decrypt(it -> it.ciphertextBlob(blob)
                        .keyId(kms.createKey().keyMetadata().keyId())))
                .isInstanceOf(IncorrectKeyException.class);
        for (String missing : List.of(
                "foreign-" + prefix, prefix + "-destroyed", encrypted.keyId().replace(":kms:", ":kms:other-"))) {
            assertThatThrownBy(() -> kms.encrypt(it -> it.keyId(missing).plaintext(DATA)))
                    .isInstanceOf(NotFoundException.class);
        }
        kms.disableKey(it -> it.keyId(key));
        assertThatThrownBy(() -> kms.decrypt(it -> it.ciphertextBlob(blob))).isInstanceOf(DisabledException.class);
        assertThat(kms.scheduleKeyDeletion(it -> it.keyId(key)).deletionDate())
                .isBetween(
                        Instant.now().plus(Duration.ofDays(29)), Instant.now().plus(Duration.ofDays(31)));
        assertThatThrownBy(() -> kms.decrypt(it -> it.ciphertextBlob(blob)))
                .isInstanceOf(KmsInvalidStateException.class);
    }

    private void prepareKeys() throws IOException {
        String token = host.place(" --token " + TestCluster.TOKEN);
        host.operate("application grant www" + token + " --key " + prefix + "-managed --allow lifecycle,destroy");
        for (String name : List.of(prefix + "-managed", prefix + "-destroyed", "foreign-" + prefix)) {
            host.operate("key generate --type aes --label " + name + token);
        }
        host.operate("key destroy --yes " + prefix + "-destroyed" + token);
    }

    private static void assertCode(String code, String message, Runnable call) {
        assertThatThrownBy(call::run)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        KmsException.class,
                        it -> assertThat(it.awsErrorDetails().errorCode()).isEqualTo(code));
    }

    private KmsClient client(String id, String secret, Duration skew) {
        Clock clock = Clock.offset(Clock.systemUTC(), skew);
        return KmsClient.builder()
                .endpointOverride(URI.create("https://" + address))
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create(id, secret))
                .authSchemeProvider(parameters ->
                        KmsAuthSchemeProvider.defaultProvider().resolveAuthScheme(parameters).stream()
                                .map(it -> it.toBuilder()
                                        .putSignerProperty(HttpSigner.SIGNING_CLOCK, clock)
                                        .build())
                                .toList())
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .tlsTrustManagersProvider(this::trust)
                        .proxyConfiguration(it -> it.useEnvironmentVariablesValues(false)))
                .build();
    }

    /** From the trust store of the guide. */
    private TrustManager[] trust() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(KeyStore.getInstance(host.root().resolve("trust.p12").toFile(), "changeit".toCharArray()));
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }
}
