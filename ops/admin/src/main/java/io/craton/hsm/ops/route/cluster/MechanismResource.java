package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.MechanismView;
import io.craton.hsm.ops.api.cluster.MechanismView.Entry;
import io.craton.hsm.ops.api.cluster.MechanismView.Use;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Lists the mechanisms with their usage statistics. */
public final class MechanismResource {
    private final NodeAccess node;

    public MechanismResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(
                ClusterApi.MECHANISMS,
                _ -> MechanismResource.view(node.serving().admin().lastKnown())));
    }

    public static MechanismView view(List<NodeAnswer> answers) {
        List<OperationUse> all = answers.stream()
                .flatMap(answer -> answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)
                        ? node.operations().stream()
                        : Stream.empty())
                .toList();
        return new MechanismView(
                OperationUse.BOUNDS_MICROS,
                Arrays.stream(Mechanism.values()).map(it -> entry(it, all)).toList());
    }

    private static Entry entry(Mechanism mechanism, List<OperationUse> all) {
        List<Use> uses = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            List<OperationUse> matching = all.stream()
                    .filter(use -> use.mechanism() == mechanism && use.operation() == operation)
                    .toList();
            if (!matching.isEmpty()) {
                uses.add(use(operation, matching));
            }
        }
        return new Entry(
                mechanism.name(),
                Arrays.stream(Operation.values())
                        .filter(mechanism::does)
                        .map(MechanismResource::word)
                        .toList(),
                mechanism.keyType().map(MechanismResource::word).orElse(null),
                mechanism.backends(),
                uses);
    }

    private static Use use(Operation operation, List<OperationUse> matching) {
        List<Long> buckets = new ArrayList<>();
        for (int i = 0; i < OperationUse.BUCKETS; i++) {
            int bucket = i;
            buckets.add(matching.stream()
                    .mapToLong(use -> use.buckets().get(bucket))
                    .sum());
        }
        return new Use(
                word(operation),
                matching.stream().mapToLong(OperationUse::done).sum(),
                matching.stream().mapToLong(OperationUse::refused).sum(),
                Quantiles.micros(buckets, 0.5),
                Quantiles.micros(buckets, 0.99),
                buckets);
    }

    /** The name of a constant in the API and in metrics, for example {@code key-pair}. */
    public static String word(Enum<?> constant) {
        return ApiJson.text(constant.name());
    }
}
