package io.craton.hsm.ops.rest;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.cluster.Health;
import io.craton.hsm.ops.keyring.unseal.UnsealService;
import io.craton.hsm.ops.route.Access;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Text;
import io.craton.hsm.ops.route.cluster.UnsealResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes of a sealed node. It cannot check who a caller is, so they show nothing that needs a sign-in. */
public final class SealedApi {
    private static final String METRICS = """
            # HELP craton_node_sealed Whether this node waits for a passphrase, shares or its device.
            # TYPE craton_node_sealed gauge
            craton_node_sealed 1.0
            # HELP craton_node_serving Whether this node serves applications.
            # TYPE craton_node_serving gauge
            craton_node_serving 0.0
            """;

    private SealedApi() {}

    /** @param waitingFor what the node waits for, in one line */
    public static List<Route<?, ?>> healthRoutes(Supplier<String> waitingFor) {
        return Stream.of(AdminOperation.values())
                .filter(operation -> operation.path().startsWith(Api.HEALTH))
                .<Route<?, ?>>map(operation -> Route.of(Health.endpoint(operation), _ -> {
                    boolean ok =
                            operation == AdminOperation.HEALTH_LIVE || operation == AdminOperation.HEALTH_SAFE_TO_STOP;
                    return new Health(ok, "sealed: " + waitingFor.get());
                }))
                .toList();
    }

    public static List<Route<?, ?>> routes(UnsealService service, Supplier<String> waitingFor) {
        List<Route<?, ?>> routes = new ArrayList<>(healthRoutes(waitingFor));
        routes.addAll(UnsealResource.routes(() -> Optional.of(service)));
        routes.add(Route.ofText(
                AdminOperation.METRICS_READ,
                Access.Open.OPEN,
                () -> new Text("text/plain; version=0.0.4; charset=utf-8", METRICS)));
        return List.copyOf(routes);
    }
}
