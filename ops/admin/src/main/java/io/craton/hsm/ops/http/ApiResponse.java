package io.craton.hsm.ops.http;

import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.route.Route;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * A response of the API. It is encoded only if it is sent over HTTP.
 *
 * @param content the route's response, a {@link Problem} or a pending approval
 */
record ApiResponse(int status, Object content, Map<String, String> headers) {
    ApiResponse with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new ApiResponse(status, content, more);
    }

    String contentType() {
        return switch (content) {
            case Route.Text text -> text.contentType();
            case Problem _ -> Problem.CONTENT_TYPE;
            default -> "application/json";
        };
    }

    byte[] body() {
        return content instanceof Route.Text text
                ? text.text().getBytes(StandardCharsets.UTF_8)
                : RequestJson.write(content);
    }
}
