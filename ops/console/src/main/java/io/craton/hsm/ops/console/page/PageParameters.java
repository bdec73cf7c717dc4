package io.craton.hsm.ops.console.page;

import io.javalin.http.Context;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The parameters of a page request.
 *
 * @param path the path parameters by name
 * @param query the first value of each query parameter
 * @param part whether only a fragment is requested, as htmx does for the next entries of a list and for search as you
 *     type
 */
public record PageParameters(Map<String, String> path, Map<String, String> query, boolean part) {
    /** The query parameter of a page that follows the audit log. */
    public static final String FOLLOW = "follow";

    public static PageParameters of(Context context) {
        return new PageParameters(
                context.pathParamMap(),
                context.queryParamMap().entrySet().stream()
                        .filter(entry -> !entry.getValue().isEmpty())
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().getFirst())),
                isPart(context));
    }

    public static boolean isPart(Context context) {
        return context.header("HX-Request") != null;
    }

    /** Whether this is an automatic poll by a page in follow mode. */
    public static boolean isPolling(Context context) {
        return isPart(context) && context.queryParam(FOLLOW) != null;
    }

    /** How a path of the API names the token in a slot of the console's URLs. */
    public static String tokenIn(String slot) {
        return "slot:" + slot;
    }

    /** Returns a path parameter. */
    public String pathParam(String name) {
        String value = path.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the page has no parameter " + name);
        }
        return value;
    }

    /** Returns a query parameter, unless it is absent or empty. */
    public Optional<String> queryParam(String name) {
        return Optional.ofNullable(query.get(name)).filter(value -> !value.isEmpty());
    }
}
