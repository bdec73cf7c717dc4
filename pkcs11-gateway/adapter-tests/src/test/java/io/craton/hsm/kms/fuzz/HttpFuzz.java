package io.craton.hsm.kms.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.kms.KmsResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Sends arbitrary requests to the adapters that take JSON. An input is a line {@code METHOD TARGET}, optionally with
 * further words {@code HEADER=VALUE}, and then the body. Each must be answered in JSON, and none with a server error.
 */
final class HttpFuzz {
    private static final ObjectMapper JSON = new ObjectMapper();

    private HttpFuzz() {}

    /** @param prefix of every target */
    static void send(String prefix, byte[] input) {
        String[] parts = new String(input, StandardCharsets.ISO_8859_1).split("\n", 2);
        String[] words = parts[0].split(" ", -1);
        if (words.length < 2) {
            return;
        }
        Map<String, String> headers = new HashMap<>(Map.of("content-type", "application/json"));
        for (int i = 2; i < words.length; i++) {
            String[] header = words[i].split("=", 2);
            headers.put(header[0], header[header.length - 1]);
        }
        byte[] body = (parts.length > 1 ? parts[1] : "").getBytes(StandardCharsets.ISO_8859_1);
        KmsResponse response = FuzzedToken.send(words[0], prefix + words[1], headers, body);
        // A client can choose the status of Vault's health check.
        if (!parts[0].contains("health")) {
            assertThat(response.status()).isLessThan(500);
        }
        try {
            JSON.readTree(response.body());
        } catch (IOException e) {
            throw new AssertionError("the response is not JSON", e);
        }
    }
}
