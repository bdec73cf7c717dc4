package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * After {@code bin/craton operator-certificate --revoke}, every administration port rejects the certificate: on new connections, and on
 * connections, sessions and streams that were opened before. Each test first shows that the certificate was accepted.
 */
@Tag("cluster")
@Timeout(240)
@Tag("full")
class RevokedOperatorIT {
    private static final String NODE = "n2";
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Pattern FORM_TOKEN = Pattern.compile("name=\"form-token\" value=\"([^\"]+)\"");

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared();
    }

    private static String newOperator(String port) {
        String name = "revoked-" + port;
        cluster.makeOperator(name, "auditors");
        return name;
    }

    private static void revoke(String operator) {
        cluster.craton("operator-certificate", "--revoke", operator);
    }

    @Test
    void theApiRejectsTheCertificateAndItsSession() {
        String operator = newOperator("api");
        try (ApiClient open = ApiClient.operator(cluster.home(), NODE, operator);
                ApiClient later = ApiClient.operator(cluster.home(), NODE, operator);
                ApiClient other = ApiClient.demo(cluster.home(), NODE)) {
            String bearer = "Bearer "
                    + open.post("/api/v1/sign-in/certificate", "{}")
                            .at("/token")
                            .asText();
            assertThat(open.get("/api/v1/operator").status()).isEqualTo(200);
            assertThat(open.get("/api/v1/operator", "Authorization", bearer).status())
                    .isEqualTo(200);

            revoke(operator);

            assertThat(open.get("/api/v1/operator").status()).isEqualTo(401);
            assertThat(open.get("/api/v1/operator", "Authorization", bearer).status())
                    .isEqualTo(401);
            assertThat(later.get("/api/v1/operator").status()).isEqualTo(401);
            assertThat(later.post("/api/v1/sign-in/certificate", "{}").status()).isEqualTo(401);
            assertThat(other.get("/api/v1/operator").status()).isEqualTo(200);
        }
    }

    @Test
    void theConsoleRejectsTheCertificateAndEndsItsSessionAndEventStream() throws Exception {
        String operator = newOperator("console");
        try (HttpClient open = browser(operator);
                HttpClient later = browser(operator)) {
            assertThat(signIn(open).statusCode()).isEqualTo(303);
            assertThat(get(open, "/").statusCode()).isEqualTo(200);
            HttpResponse<InputStream> events = open.send(console("/events").build(), BodyHandlers.ofInputStream());
            try (InputStream stream = events.body()) {
                assertThat(events.statusCode()).isEqualTo(200);

                revoke(operator);

                // Returns when the node ends the stream.
                stream.transferTo(OutputStream.nullOutputStream());
            }
            assertThat(get(open, "/").headers().firstValue("Location")).contains("/sign-in");
            assertThat(signIn(later).body()).contains("Sign-in failed");
            assertThat(get(later, "/").headers().firstValue("Location")).contains("/sign-in");
        }
    }

    /** It has its own source address, so that its failed sign-in does not count against other tests. */
    private static HttpClient browser(String operator) throws IOException {
        return ApiClient.builder(cluster.home(), operator)
                .cookieHandler(new CookieManager())
                .localAddress(InetAddress.getByName("127.0.0.77"))
                .build();
    }

    private static HttpRequest.Builder console(String path) {
        return HttpRequest.newBuilder(URI.create(TestCluster.consoleUrl(cluster.home(), NODE) + path))
                .timeout(DEADLINE);
    }

    private static HttpResponse<String> get(HttpClient browser, String path) throws Exception {
        return browser.send(console(path).build(), BodyHandlers.ofString());
    }

    private static HttpResponse<String> signIn(HttpClient browser) throws Exception {
        Matcher token = FORM_TOKEN.matcher(get(browser, "/sign-in").body());
        assertThat(token.find()).as("the sign-in page has a form").isTrue();
        return browser.send(
                console("/sign-in/certificate")
                        .header("Origin", TestCluster.consoleUrl(cluster.home(), NODE))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString("form-token=" + token.group(1)))
                        .build(),
                BodyHandlers.ofString());
    }

    @Test
    void jmxRejectsTheCertificateOnOpenAndNewConnections() throws IOException {
        String operator = newOperator("jmx");
        try (JmxProcess client = new JmxProcess(cluster.home(), NODE, operator)) {
            assertThat(client.read()).isEqualTo(JmxProcess.ACCEPTED);

            revoke(operator);

            assertThat(client.read()).contains("SecurityException", "not signed in");
            assertThat(client.connect()).contains("SecurityException", "not signed in");
        }
    }
}
