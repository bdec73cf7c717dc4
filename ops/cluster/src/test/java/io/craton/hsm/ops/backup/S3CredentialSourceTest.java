package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.craton.hsm.ops.backup.HttpMock.Reply;
import io.craton.hsm.ops.backup.HttpMock.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class S3CredentialSourceTest {
    private static final Instant EXPIRY = Instant.parse("2126-01-01T00:00:00Z");
    private static final String JSON = """
            {"AccessKeyId":"ASIAROLE","SecretAccessKey":"s3cret","Token":"session","Expiration":"%s"}""".formatted(EXPIRY);
    private static final String XML = """
            <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
              <AssumeRoleWithWebIdentityResult><Credentials>
                <SessionToken>session</SessionToken><SecretAccessKey>s3cret</SecretAccessKey>
                <Expiration>%s</Expiration><AccessKeyId>ASIAROLE</AccessKeyId>
              </Credentials></AssumeRoleWithWebIdentityResult>
            </AssumeRoleWithWebIdentityResponse>""".formatted(EXPIRY);

    @AutoClose
    private final HttpMock s3 = HttpMock.plain(_ -> Reply.ok(HttpMock.EMPTY_BUCKET));

    @TempDir
    private Path directory;

    S3CredentialSourceTest() throws IOException {}

    private Request listWith(Optional<HttpMock> metadata, Map<String, String> environment) throws IOException {
        assertThat(new S3Store(s3.bucket(metadata.map(HttpMock::url)), environment).list("prod"))
                .isEmpty();
        return s3.requests().getLast();
    }

    private static void assertSignedByTheRole(Request request) {
        assertThat(request.header("Authorization")).contains("Credential=ASIAROLE/");
        assertThat(request.header("X-Amz-Security-Token")).isEqualTo("session");
    }

    private Map<String, String> webIdentity(HttpMock sts, String token) throws IOException {
        return Map.of(
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                Files.writeString(directory.resolve("token"), token + "\n").toString(),
                "AWS_ROLE_ARN",
                "arn:aws:iam::123456789012:role/a+b",
                "AWS_ENDPOINT_URL_STS",
                sts.url().toString());
    }

    @Test
    void anAccessKeyInTheEnvironmentComesBeforeARole() throws IOException {
        try (HttpMock metadata = HttpMock.plain(_ -> Reply.ok(JSON))) {
            assertThat(listWith(Optional.of(metadata), HttpMock.ACCESS_KEY).header("Authorization"))
                    .contains("Credential=AKIAFIXED/");
            assertThat(metadata.requests()).isEmpty();
        }
    }

    @Test
    void exchangesAWebIdentityForCredentials() throws IOException {
        try (HttpMock sts = HttpMock.withTls(_ -> Reply.ok(XML))) {
            assertSignedByTheRole(listWith(Optional.empty(), webIdentity(sts, "a.b.c")));
            assertThat(sts.requests().getFirst().fields())
                    .containsEntry("Action", "AssumeRoleWithWebIdentity")
                    .containsEntry("RoleArn", "arn:aws:iam::123456789012:role/a+b")
                    .containsEntry("RoleSessionName", "craton-hsm")
                    .containsEntry("WebIdentityToken", "a.b.c");
        }
    }

    @Test
    void renewsCredentialsBeforeTheyExpireWithTheCurrentToken() throws IOException {
        AtomicReference<Instant> now = new AtomicReference<>(
                EXPIRY.minus(S3CredentialSource.RENEWAL_MARGIN).minusSeconds(1));
        try (HttpMock sts = HttpMock.plain(_ -> Reply.ok(XML))) {
            var source = new S3CredentialSource(s3.bucket(Optional.empty()), webIdentity(sts, "first"), now::get);
            source.get();
            source.get();
            Files.writeString(directory.resolve("token"), "second");
            now.set(EXPIRY.minus(S3CredentialSource.RENEWAL_MARGIN));
            source.get();

            assertThat(sts.requests())
                    .extracting(it -> it.fields().get("WebIdentityToken"))
                    .containsExactly("first", "second");
        }
    }

    @Test
    void aRefusedIdentityDoesNotFallBackToTheRoleOfTheInstance() throws IOException {
        String error = "<ErrorResponse><Error><Code>InvalidIdentityToken</Code><Message>a.b.c</Message></Error>";
        try (HttpMock sts = HttpMock.plain(_ -> new Reply(400, error));
                HttpMock metadata = HttpMock.plain(_ -> Reply.ok(JSON))) {
            assertThatIOException()
                    .isThrownBy(() -> listWith(Optional.of(metadata), webIdentity(sts, "a.b.c")))
                    .withMessage(sts.url() + " returned status 400 (InvalidIdentityToken)");
            assertThat(metadata.requests()).isEmpty();
        }
    }

    @Test
    void takesTheRoleOfAContainerWithItsToken() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "pod-token\n");
        try (HttpMock agent = HttpMock.plain(request ->
                request.header("Authorization").equals("pod-token") ? Reply.ok(JSON) : new Reply(401, "no"))) {
            assertSignedByTheRole(listWith(
                    Optional.empty(),
                    Map.of(
                            "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                            agent.url() + "/v1/credentials",
                            "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                            token.toString())));
        }
    }

    @Test
    void takesTheRoleOfATaskFromTheConfiguredService() throws IOException {
        try (HttpMock agent = HttpMock.plain(_ -> Reply.ok(JSON))) {
            assertSignedByTheRole(
                    listWith(Optional.of(agent), Map.of("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "/v2/task")));
            assertThat(agent.requests()).extracting(Request::path).containsExactly("/v2/task");
        }
    }

    @Test
    void takesTheRoleOfAnInstanceWithASessionToken() throws IOException {
        try (HttpMock metadata = HttpMock.plain(S3CredentialSourceTest::answerAsInstance)) {
            assertSignedByTheRole(listWith(Optional.of(metadata), Map.of()));
        }
    }

    private static Reply answerAsInstance(Request request) {
        boolean hasSession = request.header("X-aws-ec2-metadata-token").equals("imds");
        return switch (request.method() + " " + request.path()) {
            case "PUT /latest/api/token" ->
                request.header("X-aws-ec2-metadata-token-ttl-seconds").isEmpty()
                        ? new Reply(400, "no")
                        : Reply.ok("imds");
            case "GET /latest/meta-data/iam/security-credentials/" ->
                hasSession ? Reply.ok("hsm-role\n") : new Reply(401, "no");
            case "GET /latest/meta-data/iam/security-credentials/hsm-role" ->
                hasSession ? Reply.ok(JSON) : new Reply(401, "no");
            default -> new Reply(404, "no");
        };
    }

    @Test
    void namesTheSettingsIfNoSourceIsSetUp() {
        assertThatIOException()
                .isThrownBy(() -> listWith(Optional.empty(), Map.of()))
                .withMessageContainingAll("credentials-file", "AWS_ACCESS_KEY_ID", "metadata-url");
        assertThat(s3.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3cret",
                "{\"AccessKeyId\":\"a\",\"Token\":\"s3cret\"}",
                "{\"AccessKeyId\":\"a\",\"SecretAccessKey\":\"b\",\"Token\":\"s3cret\\n\"}",
                "{\"AccessKeyId\":\"a\",\"SecretAccessKey\":\"b\",\"Expiration\":\"s3cret\"}"
            })
    void refusesAMalformedResponseWithoutQuotingIt(String response) throws IOException {
        try (HttpMock agent = HttpMock.plain(_ -> Reply.ok(response))) {
            assertThatIOException()
                    .isThrownBy(() -> listWith(
                            Optional.empty(),
                            Map.of(
                                    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                                    agent.url().toString())))
                    .withMessageNotContaining("s3cret")
                    .withNoCause();
        }
    }

    @Test
    void refusesAResponseThatIsTooLarge() throws IOException {
        try (HttpMock agent = HttpMock.plain(_ -> Reply.ok(JSON + " ".repeat(S3Roles.MAX_BYTES)))) {
            assertThatIOException()
                    .isThrownBy(() -> listWith(
                            Optional.empty(),
                            Map.of(
                                    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                                    agent.url().toString())));
        }
    }
}
