package io.craton.hsm.ops.route.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mechanism catalogue with usage statistics.
 *
 * @param boundsMicros the upper bounds of the latency buckets; a final bucket counts slower operations
 */
public record MechanismView(List<Long> boundsMicros, List<Entry> mechanisms) {
    /**
     * @param name the PKCS#11 name without its prefix
     * @param keyType absent if the mechanism uses no key
     * @param backends the backends that implement it, in order of preference
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String name, List<String> operations, @Nullable String keyType, List<String> backends, List<Use> uses) {}

    /** Statistics of one operation, summed over all nodes since each of them started. */
    public record Use(
            String operation, long done, long refused, double p50Micros, double p99Micros, List<Long> buckets) {}

    public static MechanismView of(List<NodeAnswer> answers) {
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
                        .map(MechanismView::word)
                        .toList(),
                mechanism.keyType().map(MechanismView::word).orElse(null),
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
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
