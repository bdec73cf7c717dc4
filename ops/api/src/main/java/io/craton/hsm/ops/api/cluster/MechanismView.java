package io.craton.hsm.ops.api.cluster;

import java.util.List;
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
    public record Entry(
            String name, List<String> operations, @Nullable String keyType, List<String> backends, List<Use> uses) {}

    /** Statistics of one operation, summed over all nodes since each of them started. */
    public record Use(
            String operation, long done, long refused, double p50Micros, double p99Micros, List<Long> buckets) {}
}
