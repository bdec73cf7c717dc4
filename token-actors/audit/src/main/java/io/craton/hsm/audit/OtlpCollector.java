package io.craton.hsm.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.outbound.BoundedHttp;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.formats.record.OtlpLogs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An OpenTelemetry log collector (OTLP over HTTP, as JSON). Unacknowledged records are resent.
 *
 * @param node the node whose log is sent
 * @param url for example {@code https://collector.example:4318/v1/logs}
 * @param authorities the CAs trusted for the collector
 * @param timeout for each request
 */
public record OtlpCollector(String node, URI url, Set<X509Certificate> authorities, Duration timeout)
        implements Destination {
    /** The maximum number of records per request. */
    static final int BATCH = 500;

    private static final Logger LOG = LoggerFactory.getLogger(OtlpCollector.class);
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final ObjectMapper JSON = new ObjectMapper();

    public OtlpCollector {
        authorities = Set.copyOf(authorities);
    }

    public OtlpCollector(String node, URI url, Set<X509Certificate> authorities) {
        this(node, url, authorities, DEADLINE);
    }

    @Override
    public String name() {
        return "open-telemetry";
    }

    @Override
    public String address() {
        return BoundedHttp.origin(url);
    }

    @Override
    public int repeated() {
        return BATCH;
    }

    @Override
    public Destination.Connection connect() {
        return new Open(node, url, new BoundedHttp(authorities, timeout));
    }

    private static final class Open implements Destination.Connection {
        private final String node;
        private final URI url;
        private final BoundedHttp http;
        private OtlpLogs waiting;

        Open(String node, URI url, BoundedHttp http) {
            this.node = node;
            this.url = url;
            this.http = http;
            this.waiting = new OtlpLogs(node);
        }

        @Override
        public void send(ChainLink link, byte[] line) throws IOException {
            waiting.add(AuditRecord.parse(line)
                    .orElseThrow(() -> new IOException("record " + link.sequence() + " was changed")));
            if (waiting.size() >= BATCH) {
                flush();
            }
        }

        @Override
        public void send(Checkpoint.Signed checkpoint) {
            waiting.addCheckpoint(checkpoint.text(), TimeOfDay.CLOCK.instant());
        }

        @Override
        public void flush() throws IOException {
            if (waiting.size() == 0) {
                return;
            }
            HttpResponse<byte[]> answer = http.exchange(HttpRequest.newBuilder(url)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(waiting.text()))
                    .build());
            if (answer.statusCode() != 200) {
                throw new IOException("HTTP status " + answer.statusCode());
            }
            warnOfRejected(answer.body());
            waiting = new OtlpLogs(node);
        }

        /** The protocol forbids resending rejected records. */
        private void warnOfRejected(byte[] body) throws IOException {
            JsonNode rejected = JSON.readTree(body).path("partialSuccess");
            if (rejected.path("rejectedLogRecords").asLong() > 0) {
                LOG.warn(
                        "{} rejected {} records of the audit log: {}",
                        BoundedHttp.origin(url),
                        rejected.path("rejectedLogRecords").asLong(),
                        rejected.path("errorMessage").asText());
            }
        }

        @Override
        public void close() {
            http.close();
        }
    }
}
