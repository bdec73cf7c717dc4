package io.craton.hsm.ops.jmx;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import io.craton.hsm.ops.route.OperatorInterface;
import io.craton.hsm.ops.route.Route;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import org.jspecify.annotations.Nullable;

/**
 * The operations of {@code craton:type=Cluster}. Each one calls a route of the administration API, which checks the
 * permission, handles approvals and writes the audit record. The parameters are the route's path variables, followed by
 * the fields of its request. Thread-safe.
 */
final class ClusterOperations {
    /** {@link CallGuard} logs the arguments, so an operation that carries a secret must not be listed. */
    static final Map<String, AdminOperation> EXPOSED = Map.of(
            "transferLeadership", AdminOperation.GROUP_TRANSFER_LEADERSHIP,
            "drain", AdminOperation.NODE_DRAIN,
            "addNode", AdminOperation.NODE_ADD,
            "removeNode", AdminOperation.NODE_REMOVE);

    private record Parameter(String name, Class<?> type) {}

    private final SortedMap<String, Route<?, ?>> routes = new TreeMap<>();
    private final RouteCaller api;

    ClusterOperations(List<Route<?, ?>> apiRoutes, OperatorTrail trail) {
        EXPOSED.forEach((name, operation) -> apiRoutes.stream()
                .filter(route -> route.operation() == operation)
                .forEach(route -> routes.put(name, route)));
        this.api = new RouteCaller(List.copyOf(routes.values()), trail, OperatorInterface.JMX);
    }

    boolean contains(String name) {
        return routes.containsKey(name);
    }

    MBeanOperationInfo[] info() {
        return routes.entrySet().stream()
                .map(it -> info(it.getKey(), it.getValue()))
                .toArray(MBeanOperationInfo[]::new);
    }

    private static MBeanOperationInfo info(String name, Route<?, ?> route) {
        MBeanParameterInfo[] signature = parameters(route).stream()
                .map(it -> new MBeanParameterInfo(it.name(), MetricBean.typeName(it.type()), it.name()))
                .toArray(MBeanParameterInfo[]::new);
        String result = route.response() == Empty.class ? "void" : String.class.getName();
        return new MBeanOperationInfo(name, route.operation().title(), signature, result, MBeanOperationInfo.ACTION);
    }

    private static List<Parameter> parameters(Route<?, ?> route) {
        return Stream.concat(
                        route.operation().variables().stream().map(name -> new Parameter(name, String.class)),
                        Stream.of(route.request().getRecordComponents())
                                .map(it -> new Parameter(it.getName(), it.getType())))
                .toList();
    }

    /**
     * Executes an operation. Exceptions carry the API's message and are JDK classes, which every client can load.
     *
     * @return the API's description of what happens next; null if it has none
     * @throws SecurityException if the caller lacks the permission
     * @throws IllegalArgumentException if an argument is invalid
     * @throws IllegalStateException if the operation failed or is waiting for approval
     */
    @Nullable
    String invoke(RouteCaller.Caller caller, String name, List<?> arguments) {
        Route<?, ?> route = routes.get(name);
        if (route == null) {
            throw new IllegalArgumentException("no such operation");
        }
        List<Parameter> parameters = parameters(route);
        Map<String, String> path = new HashMap<>();
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (arguments.size() != parameters.size()) {
            throw wrongArguments(name, parameters);
        }
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            Object argument = arguments.get(i);
            if (!parameter.type().isInstance(argument)) {
                throw wrongArguments(name, parameters);
            }
            if (i < route.operation().variables().size()) {
                path.put(parameter.name(), String.valueOf(argument));
            } else {
                body.putPOJO(parameter.name(), argument);
            }
        }
        byte[] json = body.toString().getBytes(StandardCharsets.UTF_8);
        return switch (api.ask(caller, route.operation(), path, Map.of(), json)) {
            case Reply.Answered(JsonNode value) -> value.path("words").textValue();
            case Reply.Refused refused -> throw exception(refused);
        };
    }

    private static IllegalArgumentException wrongArguments(String name, List<Parameter> parameters) {
        return new IllegalArgumentException(parameters.stream()
                .map(it -> MetricBean.typeName(it.type()) + " " + it.name())
                .collect(Collectors.joining(", ", "wrong arguments: expected " + name + "(", ")")));
    }

    private static RuntimeException exception(Reply.Refused refused) {
        String message = refused.detail() + " (request " + refused.requestId() + ")";
        int status = refused.status();
        if (status == ProblemKind.NOT_ALLOWED.httpStatus()) {
            return new SecurityException(message);
        }
        return status == ProblemKind.MALFORMED_REQUEST.httpStatus() || status == ProblemKind.NOT_FOUND.httpStatus()
                ? new IllegalArgumentException(message)
                : new IllegalStateException(message);
    }
}
