package io.craton.hsm.ops.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.davidmoten.aws.lw.client.Credentials;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.outbound.BoundedHttp;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Fetches the temporary credentials of a role: for a web identity, of a container, or of an instance (IMDSv2). It knows
 * no address of a metadata service by itself. Messages contain no token and no text from a server.
 */
final class S3Roles {
    /** The limit for a token file and for a response. */
    static final int MAX_BYTES = 64 * 1024;

    private static final String INSTANCE_ROLES = "/latest/meta-data/iam/security-credentials/";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final BackupSettings.S3 settings;
    private final Map<String, String> environment;

    record Temporary(Credentials credentials, Instant expires) {}

    S3Roles(BackupSettings.S3 settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = environment;
    }

    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    Temporary fetch() throws IOException {
        Optional<String> identity = variable("AWS_WEB_IDENTITY_TOKEN_FILE");
        Optional<String> path = variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI");
        Optional<String> url = variable("AWS_CONTAINER_CREDENTIALS_FULL_URI");
        if (identity.isPresent()) {
            return ofWebIdentity(token(identity.get()));
        }
        if (path.isEmpty() && url.isPresent()) {
            return ofContainer(url(url.get(), "AWS_CONTAINER_CREDENTIALS_FULL_URI", BackupSettings::isMetadataUrl));
        }
        URI metadata = settings.metadataUrl()
                .orElseThrow(() -> new IOException("there are no credentials for the bucket: set"
                        + " backup.s3.credentials-file, AWS_ACCESS_KEY_ID or AWS_WEB_IDENTITY_TOKEN_FILE, or"
                        + " backup.s3.metadata-url for the role of a container or an instance"));
        String origin = BoundedHttp.origin(metadata);
        return path.isEmpty()
                ? ofInstance(origin)
                : ofContainer(url(
                        origin + path.get(),
                        "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
                        it -> BoundedHttp.origin(it).equals(origin)));
    }

    /** AssumeRoleWithWebIdentity, which is not signed. */
    private Temporary ofWebIdentity(String token) throws IOException {
        String role = variable("AWS_ROLE_ARN")
                .orElseThrow(() -> new IOException("AWS_WEB_IDENTITY_TOKEN_FILE is set, but AWS_ROLE_ARN is not"));
        String region = settings.region();
        URI sts = url(
                variable("AWS_ENDPOINT_URL_STS")
                        .orElse("https://sts." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "")),
                "AWS_ENDPOINT_URL_STS",
                BackupSettings::isServiceUrl);
        String form = "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleArn=" + URLEncoder.encode(role, UTF_8)
                + "&RoleSessionName="
                + URLEncoder.encode(variable("AWS_ROLE_SESSION_NAME").orElse("craton-hsm"), UTF_8)
                + "&WebIdentityToken=" + URLEncoder.encode(token, UTF_8);
        byte[] response = send(
                sts,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form)),
                environment);
        Optional<AwsXml> fields = AwsXml.parse(response, "AssumeRoleWithWebIdentityResponse")
                .flatMap(it -> it.child("AssumeRoleWithWebIdentityResult"))
                .flatMap(it -> it.child("Credentials"));
        return temporary(name -> fields.flatMap(it -> it.text(name)), "SessionToken", sts);
    }

    private Temporary ofContainer(URI url) throws IOException {
        Optional<String> file = variable("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE");
        Optional<String> token =
                file.isPresent() ? Optional.of(token(file.get())) : variable("AWS_CONTAINER_AUTHORIZATION_TOKEN");
        HttpRequest.Builder request = HttpRequest.newBuilder();
        if (token.isPresent()) {
            request.header("Authorization", printable(token.get(), "the container's authorization token"));
        }
        return ofJson(url, request);
    }

    private Temporary ofInstance(String origin) throws IOException {
        String token = text(
                URI.create(origin + "/latest/api/token"),
                HttpRequest.newBuilder()
                        .header("X-aws-ec2-metadata-token-ttl-seconds", "300")
                        .PUT(HttpRequest.BodyPublishers.noBody()));
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .header("X-aws-ec2-metadata-token", printable(token, "the token from " + origin));
        String role = text(URI.create(origin + INSTANCE_ROLES), request);
        if (!role.matches("[\\w+=,.@-]{1,64}")) {
            throw new IOException(origin + " names no role of this instance");
        }
        return ofJson(URI.create(origin + INSTANCE_ROLES + role), request);
    }

    private Temporary ofJson(URI url, HttpRequest.Builder request) throws IOException {
        byte[] response = send(url, request, Map.of());
        JsonNode fields;
        try {
            fields = JSON.readTree(response);
        } catch (IOException e) {
            // Its message quotes the response.
            throw new IOException(BoundedHttp.origin(url) + " gave no credentials");
        }
        return temporary(name -> Optional.ofNullable(fields.path(name).textValue()), "Token", url);
    }

    private static Temporary temporary(Function<String, Optional<String>> field, String tokenField, URI server)
            throws IOException {
        String origin = BoundedHttp.origin(server);
        Credentials credentials = credentials(
                field.apply("AccessKeyId"), field.apply("SecretAccessKey"), field.apply(tokenField), origin);
        try {
            // Without a date, they are fetched again for each request.
            return new Temporary(
                    credentials, field.apply("Expiration").map(Instant::parse).orElse(Instant.EPOCH));
        } catch (DateTimeParseException e) {
            throw new IOException(origin + " gave credentials with an invalid expiry");
        }
    }

    static Credentials credentials(Optional<String> id, Optional<String> secret, Optional<String> token, String source)
            throws IOException {
        if (id.isEmpty() || secret.isEmpty()) {
            throw new IOException(source + " gave no access key with its secret");
        }
        String key = printable(id.get(), "the access key from " + source);
        return token.isEmpty()
                ? Credentials.of(key, secret.get())
                : Credentials.of(key, secret.get(), printable(token.get(), "the session token from " + source));
    }

    /** The JDK would refuse any other value of a header with a message that quotes it. */
    private static String printable(String value, String what) throws IOException {
        if (!value.matches("[ -~]+")) {
            throw new IOException(what + " is not a line of printable ASCII");
        }
        return value;
    }

    private String text(URI url, HttpRequest.Builder request) throws IOException {
        return new String(send(url, request, Map.of()), UTF_8).strip();
    }

    private byte[] send(URI url, HttpRequest.Builder request, Map<String, String> proxies) throws IOException {
        try (S3Http http = new S3Http(url, settings, proxies, MAX_BYTES)) {
            HttpResponse<byte[]> response = http.exchange(request.copy().uri(url));
            if (response.statusCode() != 200) {
                throw AwsXml.refusal(
                        BoundedHttp.origin(url), response.statusCode(), new String(response.body(), UTF_8));
            }
            return response.body();
        }
    }

    /** The platform replaces the file from time to time, and decides on its mode. */
    private static String token(String file) throws IOException {
        try {
            return TextInput.read(Path.of(file), MAX_BYTES).strip();
        } catch (NoSuchFileException e) {
            // Callers take this type to mean that a backup does not exist.
            throw new IOException("there is no token file " + file, e);
        }
    }

    private static URI url(String text, String variable, Predicate<URI> isAllowed) throws IOException {
        IOException invalid = new IOException(variable + " does not give an address that is safe for credentials");
        try {
            return Optional.of(new URI(text)).filter(isAllowed).orElseThrow(() -> invalid);
        } catch (URISyntaxException e) {
            throw invalid;
        }
    }
}
