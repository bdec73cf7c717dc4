package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Maps a form to one API request, made as the signed-in operator.
 *
 * @param path the path that the form posts to
 * @param endpoint its path parameters have the same names as those of {@code path}
 * @param next the page to go to, which may contain the same path parameters
 * @param done the success message; empty to show the API's message instead
 * @param fields turns the form into the fields of the request, as JSON
 */
public record Change<Q extends Record, R extends Record>(
        String path, Endpoint<Q, R> endpoint, String next, String done, Function<Form, byte[]> fields) {
    private static final Set<Class<?>> PLAIN = Set.of(Boolean.class, Integer.class, Long.class);

    /** Sends the form fields that have the names of the components of the endpoint's request. They may be secret. */
    public static <Q extends Record, R extends Record> Change<Q, R> of(
            String path, Endpoint<Q, R> endpoint, String next, String done) {
        List<RecordComponent> components = List.of(endpoint.request().getRecordComponents());
        List<String> names = components.stream().map(RecordComponent::getName).toList();
        List<String> plain = components.stream()
                .filter(component -> PLAIN.contains(component.getType()))
                .map(RecordComponent::getName)
                .toList();
        return new Change<>(path, endpoint, next, done, form -> form.json(names, plain));
    }

    /** Sends the request that {@code build} returns instead. Not for secrets, which it cannot wipe. */
    public Change<Q, R> withRequest(Function<Form, Q> build) {
        return new Change<>(path, endpoint, next, done, form -> RouteCaller.json(build.apply(form)));
    }

    public FormResult make(RouteCaller api, SignedInRequest request, Map<String, String> parameters) {
        return result(ask(api, request, parameters), parameters);
    }

    /** Makes the request, with the PIN of its token if the operator has opened it. */
    public Reply<R> ask(RouteCaller api, SignedInRequest request, Map<String, String> parameters) {
        if (request.form().hasMistypedSecret()) {
            return new Reply.Refused<>(400, "Nothing was changed", "The two entries differ. Enter both again.", "");
        }
        RouteCaller.Caller caller = request.callerIn(parameters.getOrDefault("slot", ""));
        return api.submit(caller, endpoint, parameters, fields.apply(request.form()));
    }

    public FormResult result(Reply<?> reply, Map<String, String> parameters) {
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
