package io.craton.hsm.ops.jmx;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.OperatorInterface;
import io.craton.hsm.ops.route.Route;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
    static final Map<String, Endpoint<?, ?>> EXPOSED = Map.of(
            "transferLeadership", NodeApi.TRANSFER_LEADERSHIP,
            "drain", NodeApi.DRAIN,
            "addNode", NodeApi.ADD,
            "removeNode", NodeApi.REMOVE);

    private record Parameter(String name, Class<?> type) {}

    private final SortedMap<String, Endpoint<?, ?>> endpoints = new TreeMap<>();
    private final RouteCaller api;

    ClusterOperations(List<Route<?, ?>> apiRoutes, OperatorTrail trail) {
        List<Route<?, ?>> exposed = new ArrayList<>();
        EXPOSED.forEach((name, endpoint) -> apiRoutes.stream()
                .filter(route -> route.operation() == endpoint.operation())
                .forEach(route -> {
                    exposed.add(route);
                    endpoints.put(name, endpoint);
                }));
        this.api = new RouteCaller(exposed, trail, OperatorInterface.JMX);
    }

    boolean contains(String name) {
        return endpoints.containsKey(name);
    }

    MBeanOperationInfo[] info() {
        return endpoints.entrySet().stream()
                .map(it -> info(it.getKey(), it.getValue()))
                .toArray(MBeanOperationInfo[]::new);
    }

    private static MBeanOperationInfo info(String name, Endpoint<?, ?> endpoint) {
        MBeanParameterInfo[] signature = parameters(endpoint).stream()
                .map(it -> new MBeanParameterInfo(it.name(), MetricBean.typeName(it.type()), it.name()))
                .toArray(MBeanParameterInfo[]::new);
        String result = endpoint.response() == Empty.class ? "void" : String.class.getName();
        return new MBeanOperationInfo(name, endpoint.operation().title(), signature, result, MBeanOperationInfo.ACTION);
    }

    private static List<Parameter> parameters(Endpoint<?, ?> endpoint) {
        return Stream.concat(
                        endpoint.operation().variables().stream().map(name -> new Parameter(name, String.class)),
                        Stream.of(endpoint.request().getRecordComponents())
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
        Endpoint<?, ?> endpoint = endpoints.get(name);
        if (endpoint == null) {
            throw new IllegalArgumentException("no such operation");
        }
        List<Parameter> parameters = parameters(endpoint);
        if (arguments.size() != parameters.size()) {
            throw wrongArguments(name, parameters);
        }
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 0; i < parameters.size(); i++) {
            if (!parameters.get(i).type().isInstance(arguments.get(i))) {
                throw wrongArguments(name, parameters);
            }
            values.put(parameters.get(i).name(), arguments.get(i));
        }
        return switch (call(caller, endpoint, values)) {
            case Reply.Answered<?>(Object value) -> value instanceof HasMessage message ? message.words() : null;
            case Reply.Unanswered<?> refused -> throw exception(refused);
        };
    }

    private <Q extends Record> Reply<?> call(
            RouteCaller.Caller caller, Endpoint<Q, ?> endpoint, Map<String, Object> values) {
        Object[] path =
                endpoint.operation().variables().stream().map(values::remove).toArray();
        return api.call(caller, endpoint, ApiJson.MAPPER.convertValue(values, endpoint.request()), path);
    }

    private static IllegalArgumentException wrongArguments(String name, List<Parameter> parameters) {
        return new IllegalArgumentException(parameters.stream()
                .map(it -> MetricBean.typeName(it.type()) + " " + it.name())
                .collect(Collectors.joining(", ", "wrong arguments: expected " + name + "(", ")")));
    }

    private static RuntimeException exception(Reply.Unanswered<?> refused) {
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
