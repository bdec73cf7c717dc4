package io.craton.hsm.ops.console.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Maps a form to one API request, made as the signed-in operator.
 *
 * @param path the path that the form posts to
 * @param operation the API route; its path parameters have the same names as those of {@code path}
 * @param next the page to go to, which may contain the same path parameters
 * @param done the success message; empty to show the API's message instead
 * @param body turns the form into the JSON body of the request
 */
public record Change(String path, AdminOperation operation, String next, String done, Function<Form, byte[]> body) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<Class<?>> PLAIN = Set.of(Boolean.class, Integer.class, Long.class);

    /** A change without a body. */
    public static Change of(String path, AdminOperation operation, String next, String done) {
        return new Change(path, operation, next, done, form -> form.json(List.of(), List.of()));
    }

    /** Sends the form fields that have the names of the components of the endpoint's request. They may be secret. */
    public static Change of(String path, Endpoint<?, ?> endpoint, String next, String done) {
        List<RecordComponent> fields = List.of(endpoint.request().getRecordComponents());
        return of(path, endpoint.operation(), next, done)
                .with(
                        fields.stream().map(RecordComponent::getName).toList(),
                        fields.stream()
                                .filter(field -> PLAIN.contains(field.getType()))
                                .map(RecordComponent::getName)
                                .toList());
    }

    /** Reads a response of the API as its record. */
    public static <R extends Record> R read(Endpoint<?, R> endpoint, JsonNode response) {
        return ApiJson.MAPPER.convertValue(response, endpoint.response());
    }

    /** Sends these form fields as strings. They may be secret. */
    public Change with(String... fields) {
        return with(List.of(fields), List.of());
    }

    /** Sends these form fields, as described at {@link Form#json}. They may be secret. */
    public Change with(List<String> fields, List<String> plain) {
        return new Change(path, operation, next, done, form -> form.json(fields, plain));
    }

    /** Sends the maps, lists or JSON nodes that {@code build} returns. Not for secrets, which it cannot wipe. */
    public Change withBody(Function<Form, Object> build) {
        return new Change(path, operation, next, done, form -> json(build.apply(form)));
    }

    /** Encodes a request body that contains no secrets. */
    public static byte[] json(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public FormResult make(RouteCaller api, SignedInRequest request, Map<String, String> parameters) {
        return result(ask(api, request, parameters), parameters);
    }

    /** Makes the request, with the PIN of its token if the operator has opened it. */
    public Reply ask(RouteCaller api, SignedInRequest request, Map<String, String> parameters) {
        if (request.form().hasMistypedSecret()) {
            return new Reply.Refused(400, "Nothing was changed", "The two entries differ. Enter both again.", "");
        }
        return api.ask(
                request.callerIn(parameters.getOrDefault("slot", "")),
                operation,
                parameters,
                Map.of(),
                body.apply(request.form()));
    }

    public FormResult result(Reply reply, Map<String, String> parameters) {
        return FormResult.of(reply, done, nextPage(parameters));
    }

    String nextPage(Map<String, String> parameters) {
        String target = next;
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            target = target.replace("{" + parameter.getKey() + "}", PercentEncoding.encode(parameter.getValue()));
        }
        return target;
    }
}
