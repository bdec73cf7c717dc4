package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.outbound.BoundedHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;

/** Posts each checkpoint, as a signed note, to an external HTTP endpoint. Thread-safe. */
public final class CheckpointReceiver implements CheckpointPublisher.Target {
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final URI url;
    private final BoundedHttp http;

    /** @param authorities the CAs trusted for the endpoint */
    public CheckpointReceiver(URI url, Set<X509Certificate> authorities) {
        this(url, authorities, DEADLINE);
    }

    CheckpointReceiver(URI url, Set<X509Certificate> authorities, Duration timeout) {
        this.url = url;
        this.http = new BoundedHttp(authorities, timeout);
    }

    @Override
    public void put(Checkpoint.Signed checkpoint) throws IOException {
        int status = http.exchange(HttpRequest.newBuilder(url)
                        .header("Content-Type", "text/plain; charset=utf-8")
                        .POST(HttpRequest.BodyPublishers.ofString(checkpoint.text()))
                        .build())
                .statusCode();
        if (status / 100 != 2) {
            throw new IOException("HTTP status " + status);
        }
    }

    @Override
    public String address() {
        return BoundedHttp.origin(url);
    }

    @Override
    public void close() {
        http.close();
    }
}
