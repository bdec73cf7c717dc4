package io.craton.hsm.auth.oidc;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPRequest;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPResponse;
import io.craton.hsm.core.outbound.BoundedHttp;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;

/**
 * All HTTP traffic to a provider. It refuses addresses that are not {@linkplain OidcSettings#isSafe safe}, even if the
 * provider publishes them. Thread-safe.
 */
public final class ProviderHttp implements HTTPRequestSender, ResourceRetriever, AutoCloseable {
    private final BoundedHttp http;

    public ProviderHttp(Set<X509Certificate> authorities, Duration deadline) {
        this.http = new BoundedHttp(authorities, deadline);
    }

    @Override
    public ReadOnlyHTTPResponse send(ReadOnlyHTTPRequest request) throws IOException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(safe(request.getURI()));
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        String body = request.getBody();
        builder.method(
                request.getMethod().name(),
                body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        HttpResponse<byte[]> answer = http.exchange(builder.build());
        HTTPResponse response = new HTTPResponse(answer.statusCode());
        answer.headers().map().forEach((name, values) -> response.setHeader(name, values.toArray(String[]::new)));
        response.setBody(new String(answer.body(), StandardCharsets.UTF_8));
        return response;
    }

    /** The document at {@code address}. */
    public String get(URI address) throws IOException {
        HttpResponse<byte[]> answer = http.exchange(HttpRequest.newBuilder(safe(address))
                .header("Accept", "application/json")
                .build());
        if (answer.statusCode() != 200) {
            throw new IOException("status " + answer.statusCode() + " from " + address);
        }
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    @Override
    public Resource retrieveResource(URL url) throws IOException {
        try {
            return new Resource(get(url.toURI()), "application/json");
        } catch (URISyntaxException e) {
            throw new IOException("invalid JWKS address", e);
        }
    }

    private static URI safe(URI address) throws IOException {
        if (!OidcSettings.isSafe(address)) {
            throw new IOException("the provider published an address that is not https: " + address);
        }
        return address;
    }

    @Override
    public void close() {
        http.close();
    }
}
