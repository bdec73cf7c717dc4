package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.election.ElectionTimeouts;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;

class RatisConfigurationTest {
    @Test
    void retriesAFollowerBeforeAHeartbeatIsDue() {
        RaftSettings settings = RaftSettings.alone(Path.of("unused"));
        RetryPolicy policy = RetryPolicy.parse(
                RaftServerConfigKeys.Log.Appender.retryPolicy(RatisConfiguration.properties(settings)), "retries");

        Stream<Long> pauses = Stream.generate(
                () -> policy.handleAttemptFailure(() -> 30).getSleepTime().toLong(TimeUnit.MILLISECONDS));

        assertThat(pauses.limit(100))
                .anyMatch(it -> it < ElectionTimeouts.of(settings).heartbeatMillis());
    }
}
