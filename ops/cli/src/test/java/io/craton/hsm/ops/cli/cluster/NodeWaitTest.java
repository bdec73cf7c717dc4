package io.craton.hsm.ops.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.craton.hsm.core.admin.NodeCondition;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.cluster.NodeWait.StatusSource;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeWaitTest {
    private static final String ONE_NODE = """
            {"groups": [{"name": "meta", "leader": "n1",
                         "members": [{"name": "n1", "role": "leader", "leaves": false, "lastContactMillis": 0}]}],
             "nodes": [{"name": "n1", "answers": true, "serving": %s, "draining": false, "recovering": false,
                        "groups": [{"group": "meta", "leader": "n1", "lagEntries": 0}]}]}
            """;
    private static final Duration LONG = Duration.ofHours(1);
    private static final StatusSource DOWN = failing(ExitCode.UNAVAILABLE, "cannot reach any node");

    private final List<String> progress = new ArrayList<>();

    @Test
    void keepsWaitingWhileTheNodeRestartsAndReportsEachReasonOnce() throws Exception {
        Iterator<StatusSource> answers =
                List.of(DOWN, DOWN, status(false), status(false), status(true)).iterator();

        await(NodeCondition.SERVING, LONG, () -> answers.next().read());

        assertThat(progress)
                .containsExactly(
                        "Waiting until n1 is serving: cannot reach any node",
                        "Waiting until n1 is serving: n1 is not serving");
    }

    @Test
    void endsWithTheLastReasonWhenTheTimeIsOver() throws Exception {
        CliException unmet = failure(NodeCondition.DRAINED, Duration.ZERO, status(true));
        assertThat(unmet).hasMessage("n1 is not drained: n1 is not draining");
        assertThat(unmet.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(failure(NodeCondition.SERVING, Duration.ZERO, DOWN).exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
    }

    @Test
    void doesNotWaitForWhatCannotHappen() throws Exception {
        assertThat(failure(NodeCondition.SAFE_TO_STOP, LONG, status(true)))
                .hasMessage("n1 cannot be safe to stop: a cluster of one node stops serving when a node stops");
        assertThat(failure(NodeCondition.SERVING, LONG, failing(ExitCode.DENIED, "not signed in"))
                        .exitCode())
                .isEqualTo(ExitCode.DENIED);
    }

    private CliException failure(NodeCondition condition, Duration timeout, StatusSource source) {
        return catchThrowableOfType(CliException.class, () -> await(condition, timeout, source));
    }

    private void await(NodeCondition condition, Duration timeout, StatusSource source) throws CliException {
        new NodeWait("n1", condition, timeout, Duration.ZERO).await(source, progress::add);
    }

    private static StatusSource status(boolean serving) throws JsonProcessingException {
        ClusterView status = ApiJson.MAPPER.readValue(ONE_NODE.formatted(serving), ClusterView.class);
        return () -> status;
    }

    private static StatusSource failing(int exitCode, String message) {
        return () -> {
            throw new CliException(exitCode, message);
        };
    }
}
