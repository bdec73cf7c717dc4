package io.craton.hsm.kms.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.rpc.v1.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Calls the native API with requests in JSON. Protobuf's own library encodes gRPC requests and reads all responses, so
 * every call also checks the adapter's encodings against it.
 */
public record NativeClient(KmsFixture fixture, Encoding encoding, String credential, String token) {
    private static final Map<String, RestRoute> ROUTES = RpcMethod.all().stream()
            .collect(Collectors.toMap(it -> it.descriptor().getName(), RestRoute::of));

    public enum Encoding {
        GRPC,
        REST
    }

    /**
     * @param problem the last part of the type; empty for a success
     * @param json empty for a problem
     */
    public record Result(KmsResponse response, String problem, String detail, JsonNode json) {
        /** @param path of a member of a successful response, such as {@code jwk/kid} */
        public JsonNode at(String path) {
            assertThat(problem).as(detail).isEmpty();
            return path.isEmpty() ? json : json.requiredAt("/" + path);
        }

        public String text(String path) {
            return at(path).asText();
        }

        public byte[] bytes(String path) {
            return Base64.getDecoder().decode(text(path));
        }
    }

    public static NativeClient owner(KmsFixture fixture, Encoding encoding) {
        return new NativeClient(fixture, encoding, KmsFixture.OWNER, KmsFixture.TOKEN);
    }

    /** @param members of the request except the token, in single quotes; arrays among the arguments become Base64 */
    public Result call(String method, String members, Object... arguments) {
        ObjectNode request = object("{" + members + "}", arguments).put("token", token);
        RestRoute route = requireNonNull(ROUTES.get(method));
        if (encoding == Encoding.GRPC) {
            return send(
                    method,
                    GrpcFrames.of(parse(request.toString(), route.method().prototype())));
        }
        String path = route.template().replace("=**", "");
        for (String variable : route.variables()) {
            path = path.replace("{" + variable + "}", escaped(request.remove(variable)));
        }
        String query = request.propertyStream()
                .map(it -> it.getKey() + "=" + escaped(it.getValue()))
                .collect(Collectors.joining("&"));
        return route.hasBody() ? send(route, path, Json.write(request)) : send(route, path + "?" + query, new byte[0]);
    }

    /** Sends a body as it is. A REST route gets the name "key". */
    public Result send(String method, byte[] body) {
        RestRoute route = requireNonNull(ROUTES.get(method));
        return send(
                route,
                encoding == Encoding.GRPC
                        ? "/craton.kms.v1.Kms/" + method
                        : route.template().replace("{token}", token).replaceAll("\\{name.*}", "key"),
                body);
    }

    private Result send(RestRoute route, String target, byte[] body) {
        boolean isGrpc = encoding == Encoding.GRPC;
        Map<String, String> headers = Map.of(
                "authorization",
                "Bearer " + credential,
                "content-type",
                isGrpc ? "application/grpc" : "application/json");
        KmsResponse response = fixture.send(KmsFixture.request(isGrpc ? "POST" : route.verb(), target, headers, body));
        Message type =
                DynamicMessage.getDefaultInstance(route.method().descriptor().getOutputType());
        try {
            return isGrpc ? ofGrpc(response, type) : ofRest(response, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Result ofGrpc(KmsResponse response, Message type) throws IOException {
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.headers()).containsEntry("content-type", "application/grpc");
        if (requireNonNull(response.trailers().get("grpc-status")).equals("0")) {
            return done(response, type.getParserForType().parseFrom(GrpcFrames.single(response.body())));
        }
        assertThat(response.body()).isEmpty();
        return refused(
                response,
                requireNonNull(response.trailers().get("craton-problem")),
                URLDecoder.decode(
                        requireNonNull(response.trailers().get("grpc-message")).replace("+", "%2B"), UTF_8));
    }

    private static Result ofRest(KmsResponse response, Message type) throws IOException {
        String body = new String(response.body(), UTF_8);
        if (response.status() == 200) {
            Result result = done(response, parse(body, type));
            assertThat(Json.readObject(response.body())).contains((ObjectNode) result.json());
            return result;
        }
        Problem problem = (Problem) parse(body, Problem.getDefaultInstance());
        assertThat(response.headers()).containsEntry("content-type", "application/problem+json");
        assertThat(problem.getStatus()).isEqualTo(response.status());
        return refused(response, problem.getType(), problem.getDetail());
    }

    private static Result done(KmsResponse response, Message message) throws IOException {
        String json = JsonFormat.printer().alwaysPrintFieldsWithNoPresence().print(message);
        return new Result(response, "", "", Json.read(json.getBytes(UTF_8)).orElseThrow());
    }

    private static Result refused(KmsResponse response, String type, String detail) {
        return new Result(response, type.substring(type.lastIndexOf(':') + 1), detail, object("{}"));
    }

    private static Message parse(String json, Message prototype) {
        try {
            Message.Builder message = prototype.newBuilderForType();
            JsonFormat.parser().merge(json, message);
            return message.build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** JSON in single quotes. Arrays among the arguments become Base64. */
    public static ObjectNode object(String template, Object... arguments) {
        Object[] texts = arguments.clone();
        for (int i = 0; i < texts.length; i++) {
            texts[i] = texts[i] instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : texts[i];
        }
        return Json.readObject(template.replace('\'', '"').formatted(texts).getBytes(UTF_8))
                .orElseThrow();
    }

    private static String escaped(JsonNode value) {
        return URLEncoder.encode(value.asText(), UTF_8).replace("+", "%20");
    }
}
