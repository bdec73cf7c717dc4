package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.key.StateRequest;
import io.craton.hsm.ops.api.token.TokenApi.CreateRequest;
import io.craton.hsm.ops.route.key.KeyRoutes;
import io.craton.hsm.ops.route.token.TokenResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Changes that the cluster does not answer. */
class UnknownOutcomeTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Operator OLGA = new Operator(
            new OperatorId("certificate", "olga"),
            Set.of(Role.SECURITY_OFFICER),
            Operator.SecondFactorUse.NOT_REQUIRED);

    private final MemoryTrail trail = new MemoryTrail();
    private final LateOutcomes late = new LateOutcomes(Duration.ZERO);
    private final List<String> recorded = new CopyOnWriteArrayList<>();

    @SuppressWarnings("unchecked")
    private <Q extends Record> Problem refusal(List<Route<?, ?>> routes, AdminOperation operation, Q request) {
        Route<Q, ?> route = (Route<Q, ?>) routes.stream()
                .filter(each -> each.operation() == operation)
                .findFirst()
                .orElseThrow();
        ApiCall<Q> call = new ApiCall<>(
                "0123",
                "192.0.2.1",
                List.of(),
                Optional.of(OLGA),
                Map.of(),
                request,
                System.nanoTime() + PATIENCE.toNanos());
        return ((RouteResult.Refused<?>)
                        new RouteAudit(trail.operators()).handle(UnknownOutcome.reportedBy(route), call))
                .problem();
    }

    private static CreateRequest newToken() {
        return new CreateRequest(
                "late",
                new Pin("officer-pin".toCharArray()),
                new Pin("user-pin-1".toCharArray()),
                null,
                null,
                null,
                null);
    }

    @Test
    void aTokenThatIsCreatedDespiteATimeoutIsRecordedAsUnknownAndThenAsCreated() {
        try (Fixture fixture = new Fixture()) {
            fixture.admin.allSlotsAnswer = true;
            fixture.admin.losesAnswers = true;

            Problem problem = refusal(new TokenResource(fixture).routes(), AdminOperation.TOKEN_CREATE, newToken());

            assertThat(problem.type()).endsWith(":outcome-unknown");
            assertThat(problem.detail()).contains("may have been made", "request 0123");
            await().atMost(PATIENCE).until(() -> trail.entries.size() == 2);
            assertThat(trail.entries)
                    .extracting(AuditEntry::result)
                    .containsExactly(AuditEntry.UNKNOWN, AuditEntry.SUCCESS);
            assertThat(trail.entries).extracting(AuditEntry::request).containsOnly("0123");
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void canTellAfterwardsWhetherAKeyWasSuspended() {
        try (KeyFixture keys = new KeyFixture()) {
            Map<String, String> path = Map.of("slot", "0", "key", keys.generate("aes", "stopped"));
            var route = (Route<StateRequest, ?>) KeyRoutes.all(keys.node()).stream()
                    .filter(each -> each.operation() == AdminOperation.KEY_SUSPEND)
                    .findFirst()
                    .orElseThrow();
            UnknownOutcome unknown = new UnknownOutcome();

            var _ = unknown.during(() -> route.handle(new ApiCall<>(
                    "0123",
                    "192.0.2.1",
                    List.of(),
                    Optional.of(OLGA),
                    path,
                    new StateRequest("test", false),
                    System.nanoTime() + PATIENCE.toNanos())));

            await().atMost(PATIENCE)
                    .until(() -> unknown.check().orElseThrow().isMade().orElse(false));
        }
    }

    @Test
    void aNodeThatIsStartingKnowsThatItChangedNothing() {
        assertThat(refusal(new TokenResource(new FakeNode()).routes(), AdminOperation.TOKEN_CREATE, newToken())
                        .kind())
                .isEqualTo("UNAVAILABLE");
        assertThat(trail.entries).extracting(AuditEntry::result).containsExactly("UNAVAILABLE");
    }

    @Test
    void waitsForAChangeThatASlowLeaderStillCommits() {
        AtomicInteger checks = new AtomicInteger();

        late.follow("1", () -> Optional.of(checks.incrementAndGet() > 10), recorded::add);

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(recorded).containsExactly(AuditEntry.SUCCESS));
    }

    @Test
    void recordsAChangeThatIsStillMissingAfterTheOutage() {
        AtomicInteger checks = new AtomicInteger();

        late.follow("1", () -> checks.incrementAndGet() < 100 ? Optional.empty() : Optional.of(false), recorded::add);

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(recorded).containsExactly(LateOutcomes.NOT_MADE));
        assertThat(checks).hasValueGreaterThan(100);
    }

    @Test
    void followsALimitedNumberOfChanges() {
        CompletableFuture<Optional<Boolean>> answer = new CompletableFuture<>();
        for (int i = 0; i < LateOutcomes.MAX_FOLLOWED; i++) {
            assertThat(late.follow("1", answer::join, recorded::add)).isTrue();
        }
        assertThat(late.follow("1", answer::join, recorded::add)).isFalse();

        answer.complete(Optional.of(true));
        await().atMost(PATIENCE).until(() -> late.follow("1", answer::join, recorded::add));
    }
}
