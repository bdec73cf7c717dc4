package io.craton.hsm.ops.route.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.FakeNode;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class FollowersTest {
    @Test
    void refusesRequestsThatWouldWaitBeyondTheLimit() {
        RouteCaller api =
                new RouteCaller(new AuditQueryResource(new FakeNode()).routes(), new MemoryTrail().operators());
        var auditor = new RouteCaller.Caller(
                new Operator(new OperatorId("ldap", "anne"), Set.of(Role.AUDITOR), SecondFactorUse.NOT_REQUIRED),
                "192.0.2.1");
        var request = new AuditApi.FollowRequest(null, null, null, null, null, null, null);
        Queue<Reply<?>> replies = new ConcurrentLinkedQueue<>();

        for (int i = 0; i <= AuditQueryResource.MAX_FOLLOWERS; i++) {
            Thread.startVirtualThread(() -> replies.add(api.call(auditor, AuditApi.FOLLOW, request)));
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> !replies.isEmpty());
        assertThat(replies.peek())
                .isInstanceOfSatisfying(
                        Reply.Refused.class, it -> assertThat(it.detail()).contains("already wait for audit records"));
    }
}
