package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.BackendTests;
import io.craton.hsm.ops.api.cluster.ClusterApi.KnownAnswer;
import io.craton.hsm.ops.api.cluster.ClusterApi.NodeTests;
import io.craton.hsm.ops.api.cluster.ClusterApi.SelfTests;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the latest cryptographic self-test results and runs the tests again. */
public final class SelfTestResource {
    /** What the listed self-tests do not cover. */
    private static final List<String> NOT_TESTED = List.of(
            "the integrity of the program files after startup",
            "algorithms that are tested at their first use, and have not been used yet");

    private static final List<String> NOT_TESTED_IN_STANDARD_MODE = List.of(
            "the random number generator of AWS-LC (no additional health tests)",
            "PBKDF2 and HKDF of the key hierarchy");

    private final NodeAccess access;

    public SelfTestResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(
                        ClusterApi.SELF_TESTS,
                        _ -> selfTests(access.serving().admin().nodes())),
                Route.of(ClusterApi.RUN_SELF_TESTS, _ -> {
                    access.local().status().repeatSelfTests();
                    return tests(access.local().status().describe());
                }));
    }

    private static SelfTests selfTests(List<NodeAnswer> nodes) {
        boolean isApproved = ClusterViews.approvedOnly(nodes);
        return new SelfTests(
                isApproved,
                isApproved
                        ? NOT_TESTED
                        : Stream.concat(NOT_TESTED_IN_STANDARD_MODE.stream(), NOT_TESTED.stream())
                                .toList(),
                nodes.stream().map(SelfTestResource::tests).toList());
    }

    private static NodeTests tests(NodeAnswer answer) {
        return switch (answer) {
            case NodeAnswer.Silent(String name, Optional<Instant> _) -> new NodeTests(name, false, List.of());
            case NodeAnswer.Described(NodeDescription node, Instant _) -> tests(node);
        };
    }

    private static NodeTests tests(NodeDescription node) {
        return new NodeTests(
                node.node(),
                true,
                node.backends().stream().map(SelfTestResource::tests).toList());
    }

    private static BackendTests tests(NodeDescription.Backend backend) {
        return new BackendTests(
                backend.name(),
                backend.version(),
                backend.usable(),
                backend.detail(),
                Instant.ofEpochMilli(backend.testedMillis()),
                backend.tests().stream()
                        .map(it -> new KnownAnswer(it.name(), it.source(), it.passed(), it.micros()))
                        .toList());
    }
}
