package io.craton.hsm.ops.backup;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Signed requests to one bucket, for the duration of one operation. The credentials and the certificate authorities
 * can be replaced while the node runs, and no thread remains in between. Each request has
 * a time limit and a bounded response. Messages contain neither credentials nor free text from the server.
 */
final class S3Connection implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 2 * BackupStore.MAX_READ_BYTES;
    private static final int ATTEMPTS = 3;
    private static final long RETRY_MILLIS = 500;

    /** The JDK's client sets these itself. */
    private static final Set<String> RESTRICTED_HEADERS = Set.of("host", "content-length");

    private final BackupSettings.S3 settings;
    private final S3CredentialSource credentials;
    private final S3Http http;

    /** @param environment the variables that name a proxy */
    S3Connection(BackupSettings.S3 settings, S3CredentialSource credentials, Map<String, String> environment)
            throws IOException {
        this.settings = settings;
        this.credentials = credentials;
        this.http = new S3Http(URI.create(settings.bucketUrl()), settings, environment, MAX_RESPONSE_BYTES);
    }

    /** For one request, because temporary credentials can expire during an operation. */
    private Client client() throws IOException {
        return Client.s3()
                .region(settings.region())
                .credentials(credentials.get())
                .baseUrlFactory((_, _) -> settings.bucketUrl())
                .httpClient((url, method, headers, body, _, _) -> exchange(url, method, headers, body))
                .clock(TimeOfDay.CLOCK::millis)
                .retryMaxAttempts(ATTEMPTS)
                .retryInitialInterval(RETRY_MILLIS, TimeUnit.MILLISECONDS)
                .retryException(_ -> !Thread.currentThread().isInterrupted())
                .build();
    }

    Request bucket() throws IOException {
        return client().url(settings.bucketUrl());
    }

    Request object(BackupName name) throws IOException {
        return client().url(settings.bucketUrl() + settings.prefix() + name);
    }

    /** Returns the response if it is a success, or has one of the {@code tolerated} statuses. */
    Response send(Request request, Integer... tolerated) throws IOException {
        Response response;
        try {
            response = request.response();
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (cause instanceof RuntimeException && cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new IOException(
                    "no usable response from " + settings.bucketUrl() + ": "
                            + Objects.requireNonNullElse(cause.getCause(), cause),
                    e);
        }
        if (!response.isOk() && !List.of(tolerated).contains(response.statusCode())) {
            throw refusal(response);
        }
        return response;
    }

    IOException refusal(Response response) {
        return AwsXml.refusal(settings.bucketUrl(), response.statusCode(), response.contentUtf8());
    }

    private ResponseInputStream exchange(URL url, String method, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url.toString()))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body == null ? new byte[0] : body));
        headers.forEach((name, value) -> {
            if (!RESTRICTED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                request.header(name, value);
            }
        });
        HttpResponse<byte[]> response = http.exchange(request);
        // The library reads a body only if it finds this header, in this spelling.
        Map<String, List<String>> received = new HashMap<>(response.headers().map());
        received.remove("content-length");
        received.put("Content-Length", List.of(String.valueOf(response.body().length)));
        InputStream content = new ByteArrayInputStream(response.body());
        return new ResponseInputStream(content, response.statusCode(), received, content);
    }

    @Override
    public void close() {
        http.close();
    }
}
