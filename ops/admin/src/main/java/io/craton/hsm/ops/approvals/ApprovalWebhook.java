package io.craton.hsm.ops.approvals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.outbound.BoundedHttp;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts each new request to an address, as JSON. The field {@code text} is for chat programs. A request that cannot be
 * posted is logged, and still waits for approvers. Thread-safe.
 */
public final class ApprovalWebhook implements Consumer<StoredRequest>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApprovalWebhook.class);
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    /** Before each attempt. */
    private static final List<Duration> PAUSES = List.of(Duration.ZERO, Duration.ofSeconds(2), Duration.ofSeconds(20));

    private final URI url;
    private final String cluster;
    private final BoundedHttp http;

    /** Has room for all requests that can be open. */
    private final ExecutorService sender = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(ApprovalLimits.MAX_REQUESTS + ApprovalLimits.MAX_ACCESS_REQUESTS),
            Thread.ofPlatform().daemon().name("craton-approval-webhook").factory(),
            (_, _) -> LOG.warn("a request for approval was not posted, because too many others wait for the webhook"));

    /** @param authorities the CAs trusted for the address; if empty, those of the Java platform */
    public ApprovalWebhook(URI url, Set<X509Certificate> authorities, String cluster) {
        this.url = url;
        this.cluster = cluster;
        this.http = new BoundedHttp(authorities, DEADLINE);
    }

    @Override
    public void accept(StoredRequest stored) {
        sender.execute(() -> deliver(stored));
    }

    private void deliver(StoredRequest stored) {
        HttpRequest request = HttpRequest.newBuilder(url)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(message(stored).toString()))
                .build();
        String failure = "";
        for (Duration pause : PAUSES) {
            try {
                Thread.sleep(pause);
                int status = http.exchange(request).statusCode();
                if (status / 100 == 2) {
                    return;
                }
                failure = "HTTP status " + status;
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
        LOG.warn("cannot post request {} for approval to {}: {}", stored.id(), BoundedHttp.origin(url), failure);
    }

    /** Chat programs would turn angle brackets in a name into a link or a mention. */
    private ObjectNode message(StoredRequest stored) {
        ChangeRequest request = stored.request();
        String text = stored.description() + "? Requested by "
                + Wording.operator(request.requester().toString()) + " in cluster " + cluster
                + ". Review it with: craton-admin approval show " + stored.id();
        return ApiJson.MAPPER
                .createObjectNode()
                .put("text", text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"))
                .put("cluster", cluster)
                .put("approval", stored.id())
                .put("operation", request.operation())
                .put("requester", request.requester().toString())
                .put("description", stored.description())
                .put("needed", request.needed())
                .put("until", Instant.ofEpochMilli(request.untilMillis()).toString());
    }

    @Override
    public void close() {
        sender.shutdownNow();
        http.close();
    }
}
