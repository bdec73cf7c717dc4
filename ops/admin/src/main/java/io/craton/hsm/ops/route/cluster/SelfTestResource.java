package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.Verdict;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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

    /**
     * @param approvedOnly whether the cluster runs in approved mode
     * @param notTested descriptions of the missing self-tests
     */
    record SelfTests(boolean approvedOnly, List<String> notTested, List<NodeTests> nodes) {}

    record NodeTests(String node, boolean answers, List<BackendTests> backends) implements Verdict {
        @Override
        public String failure() {
            return backends.stream()
                    .filter(it -> it.tests().stream().anyMatch(test -> !test.passed()) || !it.usable())
                    .map(it -> it.name() + ": " + it.detail())
                    .collect(Collectors.joining("; "));
        }
    }

    /** @param tested when the tests started, ISO 8601 */
    record BackendTests(
            String name, String version, boolean usable, String detail, String tested, List<KnownAnswer> tests) {}

    /** @param source the document that publishes the expected answer */
    record KnownAnswer(String name, String source, boolean passed, long micros) {}

    private final NodeAccess access;

    public SelfTestResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.SELF_TEST_LIST,
                        Nothing.class,
                        SelfTests.class,
                        _ -> selfTests(ServingNode.admin(access).nodes())),
                new Route<>(AdminOperation.SELF_TEST_RUN, Nothing.class, NodeTests.class, _ -> {
                    access.repeatSelfTests();
                    return tests(access.self());
                }));
    }

    private static SelfTests selfTests(List<NodeAnswer> nodes) {
        boolean isApproved = ClusterView.approvedOnly(nodes);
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
                Instant.ofEpochMilli(backend.testedMillis()).toString(),
                backend.tests().stream()
                        .map(it -> new KnownAnswer(it.name(), it.source(), it.passed(), it.micros()))
                        .toList());
    }
}
