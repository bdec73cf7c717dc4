package io.craton.hsm.ops.backup;

import io.craton.hsm.core.outbound.BoundedHttp;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.core.tls.TrustedTls;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/** Requests to the storage or to a service with credentials for it, with the configured CAs and time limit. */
final class S3Http implements AutoCloseable {
    private final BoundedHttp http;
    private final Optional<String> proxyAuthorization;

    /**
     * @param environment names the proxy; empty for a direct connection
     * @param maxBytes of a response
     */
    S3Http(URI server, BackupSettings.S3 settings, Map<String, String> environment, int maxBytes) throws IOException {
        Optional<S3Proxy> proxy = S3Proxy.to(server, environment);
        SSLContext tls = tls(settings);
        this.proxyAuthorization = proxy.flatMap(S3Proxy::authorization);
        this.http = proxy.map(it -> BoundedHttp.through(it.address(), tls, settings.timeout(), maxBytes))
                .orElseGet(() -> BoundedHttp.direct(tls, settings.timeout(), maxBytes));
    }

    private static SSLContext tls(BackupSettings.S3 settings) throws IOException {
        try {
            return TrustedTls.of(
                    Set.copyOf(
                            settings.authorities().map(PemFiles::certificates).orElse(List.of())),
                    ModuleRandom.secure());
        } catch (TlsFilesException e) {
            throw new IOException("cannot read the certificate authorities: " + e.getMessage(), e);
        }
    }

    /** @param request for the server of this object */
    HttpResponse<byte[]> exchange(HttpRequest.Builder request) throws IOException {
        proxyAuthorization.ifPresent(value -> request.setHeader("Proxy-Authorization", value));
        return http.exchange(request.build());
    }

    @Override
    public void close() {
        http.close();
    }
}
