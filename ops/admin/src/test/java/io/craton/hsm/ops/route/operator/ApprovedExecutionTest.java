package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.ops.route.Fixture.assertRefused;
import static io.craton.hsm.ops.route.Fixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.TestPki;
import io.craton.hsm.auth.approval.ApprovalCommand;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.approval.ApprovalState;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeRequests;
import io.craton.hsm.auth.approval.InMemoryApprovalState;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInLimits;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.approvals.ApprovalExecutor;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.TestSignInService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.LocalOperators;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last approval executes a change. Two nodes share the approval and sign-in state. */
@Tag("full")
class ApprovedExecutionTest {
    private static final Operator ANNE = operator("certificate", "anne", Role.OPERATOR);
    private static final Operator LENA = operator("ldap", "lena", Role.OPERATOR);
    private static final Operator BOB = operator("certificate", "bob", Role.OPERATOR, Role.APPROVER);
    private static final Operator CAROL = operator("certificate", "carol", Role.OPERATOR, Role.APPROVER);
    private static final String SOURCE = "192.0.2.1";

    private static List<X509Certificate> certificate;

    record Drain(Boolean draining) implements AuditedRequest {}

    record Drained(String on) {}

    private final LocalOperators operators = new LocalOperators();
    private final InMemoryApprovalState approvals = new InMemoryApprovalState();
    private final List<String> executed = new CopyOnWriteArrayList<>();

    private final List<Long> assessedUntil = new CopyOnWriteArrayList<>();

    private volatile Optional<String> certificateGroup = Optional.of("operators");
    private volatile UnaryOperator<String> storedText = UnaryOperator.identity();
    private volatile Supplier<Optional<ProblemKind>> duringExecution = Optional::empty;
    private volatile ChangeSummary summary = ChangeSummary.of("Drain node n3").basedOn(1);
    private int requests;

    private final Node n1 = new Node("n1", SecondFactorPolicy.NONE);
    private final Node n2 = new Node("n2", SecondFactorPolicy.NONE);

    @BeforeAll
    static void issueCertificate(@TempDir Path directory) throws Exception {
        certificate = List.of(new TestPki(directory, "operators").issue("/CN=anne", "client"));
    }

    @AfterEach
    void stopNodes() {
        n1.close();
        n2.close();
    }

    @Test
    void executesAsTheRequesterAndNamesTheApprovers() {
        String id = n1.submit(ANNE);
        assertThat(n1.approve(BOB, id).state()).isEqualTo(ApprovalEntry.State.PENDING);
        assertThat(executed).isEmpty();

        ApprovalEntry entry = n1.approveAndWait(CAROL, id);

        assertThat(entry.state()).isEqualTo(ApprovalEntry.State.EXECUTED);
        assertThat(entry.response()).isEqualTo("{\"on\":\"n1\"}");
        assertThat(entry.failure()).isNull();
        assertThat(executed).containsExactly("n1: anne drains n3");
        assertThat(n1.trail.entries).singleElement().satisfies(record -> {
            assertThat(record.actor())
                    .isEqualTo(new Actor.Person(
                            "certificate:anne", SOURCE, new Authentication("approval", "serial:1000", "")));
            assertThat(record.result()).isEqualTo(AuditEntry.SUCCESS);
            assertThat(record.act())
                    .isEqualTo(AuditAction.of(
                            "node.drain",
                            AuditAction.detail("node", "n3"),
                            AuditAction.detail("draining", true),
                            AuditAction.detail("approval", id),
                            AuditAction.detail("approvedBy", List.of(BOB.id(), CAROL.id()))));
        });
    }

    /** Finding the tokens of a request takes time, and the deadline of the request itself has long passed. */
    @Test
    void assessesTheApprovedChangeWithANewDeadline() {
        String id = n1.submit(ANNE);
        long approved = System.nanoTime();

        approveOnN2(id);

        assertThat(assessedUntil.getLast() - approved).isPositive();
    }

    @Test
    void doesNotExecuteAChangeWhoseSubjectHasChangedSinceItWasRequested() {
        String id = n1.submit(ANNE);
        assertThat(n1.approve(BOB, id).description()).isEqualTo("Drain node n3");
        summary = ChangeSummary.of("Drain node n3").basedOn(2);

        assertThat(n1.approveAndWait(CAROL, id).failure()).contains("needs a new approval");
        assertThat(n1.show(id).state()).isEqualTo(ApprovalEntry.State.OUTDATED);
        assertThat(n1.show(id).words()).startsWith("Not executed.").doesNotContain("To execute it");
        String next = n1.submit(ANNE);
        assertThat(next).isNotEqualTo(id);
        assertThat(n2.show(id).state()).isEqualTo(ApprovalEntry.State.OUTDATED);
        assertThat(n2.show(id).words()).contains(next);
        assertThat(n2.show(next).state()).isEqualTo(ApprovalEntry.State.PENDING);
        assertThat(executed).isEmpty();
    }

    /** Backups and audit exports concern the node that received the request. */
    @Test
    void executesOnTheNodeThatReceivedTheRequestWhereverItIsApproved() {
        String id = n1.submit(ANNE);
        approveOnN2(id);

        assertThat(executed).containsExactly("n1: anne drains n3");
        assertThat(n2.show(id).state()).isEqualTo(ApprovalEntry.State.EXECUTED);
    }

    @Test
    void aRequesterWhoRepeatsTheRequestGetsTheResultAndNoSecondExecution() {
        String id = n1.submit(ANNE);
        approveOnN2(id);

        for (Node node : List.of(n1, n2)) {
            RouteResult<?> repeated = node.drain(ANNE, "n3");
            assertRefused(repeated, 409, null);
            assertThat(Fixture.reason(repeated)).contains(id, "Executed at");
        }
        assertThat(executed).hasSize(1);
        assertThat(approvals.current().all()).containsOnlyKeys(id);
    }

    @Test
    void executesOnceWhileOtherNodesApproversAndTheRequesterCompete() {
        String id = n1.submit(ANNE);
        assertThat(n2.submit(ANNE)).isEqualTo(id);
        List<RouteResult<?>> competitors = new CopyOnWriteArrayList<>();
        duringExecution = () -> {
            competitors.add(n2.vote(AdminOperation.APPROVAL_APPROVE, BOB, id, System.nanoTime()));
            competitors.add(n1.drain(ANNE, "n3"));
            n1.service.executor().poll();
            n2.service.executor().poll();
            return Optional.empty();
        };

        var _ = n1.service.approve(id, BOB.id());
        var _ = n2.service.approve(id, CAROL.id());
        n1.service.executor().poll();
        n2.service.executor().poll();

        assertThat(executed).hasSize(1);
        assertThat(competitors).hasSize(2).allSatisfy(result -> assertRefused(result, 409, null));
    }

    @Test
    void neverRetriesAChangeThatCrashedHalfway() {
        String id = n1.submit(ANNE);
        duringExecution = () -> {
            throw new IllegalStateException("crash");
        };
        approveOnN2(id);

        assertThat(n2.show(id).state()).isEqualTo(ApprovalEntry.State.STARTED);
        assertRefused(n2.drain(ANNE, "n3"), 409, null);
        n1.service.executor().poll();
        assertThat(executed).hasSize(1);
    }

    @Test
    void leavesTheChangeToTheRequesterIfTheirNodeHasStopped() {
        String id = n1.submit(ANNE);
        n1.close();
        n2.approve(BOB, id);

        ApprovalEntry entry = n2.approve(CAROL, id);

        assertThat(entry.state()).isEqualTo(ApprovalEntry.State.APPROVED);
        assertThat(entry.failure()).isNotNull();
        assertThat(executed).isEmpty();
        assertThat(value(n2.drain(ANNE, "n3"), Drained.class).on()).isEqualTo("n2");
    }

    @Test
    void showsTheApproverARefusalAndDoesNotRetryByItself() {
        String id = n1.submit(ANNE);
        duringExecution = () -> Optional.of(ProblemKind.CONFLICT);
        n1.approve(BOB, id);

        assertThat(n1.approveAndWait(CAROL, id).failure()).isEqualTo("Quorum would be lost.");

        duringExecution = Optional::empty;
        assertThat(n1.approve(BOB, id).state()).isEqualTo(ApprovalEntry.State.APPROVED);
        n1.service.executor().poll();
        assertThat(executed).hasSize(1);
        assertThat(value(n1.drain(ANNE, "n3"), Drained.class).on()).isEqualTo("n1");
        assertThat(n1.show(id).failure()).isNull();
    }

    /** A repeated request can read the state before the last approval and register after the execution. */
    @Test
    void aLateRegistrationKeepsTheResultAndCausesNoSecondAttempt() {
        String id = n1.submit(ANNE);
        ApprovalService.StoredRequest pending = n1.service.find(id).orElseThrow();
        duringExecution = () -> Optional.of(ProblemKind.CONFLICT);
        approveOnN2(id);

        n1.service.executor().register(pending, _ -> {
            executed.add("second attempt");
            return new ApprovalExecutor.Result.Succeeded("{}");
        });
        n1.service.executor().poll();

        assertThat(executed).hasSize(1);
        assertThat(n1.show(id).failure()).isEqualTo("Quorum would be lost.");
    }

    @Test
    void denyingAnApprovedRequestDoesNotAttemptItAsTheRequester() {
        String id = n1.submit(ANNE);
        n1.service.close(); // Stops polling, so that the denial comes before the execution.
        var _ = n2.service.approve(id, BOB.id());
        var _ = n2.service.approve(id, CAROL.id());

        n1.vote(AdminOperation.APPROVAL_DENY, CAROL, id, System.nanoTime());

        assertThat(n1.show(id).state()).isEqualTo(ApprovalEntry.State.DENIED);
        assertThat(n1.trail.entries).isEmpty();
    }

    @Test
    void doesNotExecuteADeniedRequest() {
        String id = n1.submit(ANNE);
        n2.approve(BOB, id);
        n2.vote(AdminOperation.APPROVAL_DENY, CAROL, id, System.nanoTime());
        n1.service.executor().poll();

        assertThat(executed).isEmpty();
    }

    @Test
    void doesNotExecuteForARequesterWhoLostTheRole() {
        String id = n1.submit(ANNE);
        certificateGroup = Optional.of("viewers");

        assertNotExecuted(id);
        assertThat(n1.trail.entries).singleElement().satisfies(record -> {
            assertThat(record.result()).isEqualTo("NOT_ALLOWED");
            assertThat(record.act().details()).contains(AuditAction.detail("approval", id));
        });
    }

    @Test
    void doesNotExecuteForARevokedCertificateEvenWithAnActiveSignIn() {
        signIn(ANNE, System.currentTimeMillis());
        String id = n1.submit(ANNE);
        certificateGroup = Optional.empty();

        assertNotExecuted(id);
    }

    @Test
    void doesNotExecuteWithAnotherOperatorsCertificate() {
        assertNotExecuted(n1.submit(operator("certificate", "mallory", Role.OPERATOR)));
    }

    @Test
    void doesNotExecuteForALockedRequester() {
        String id = n1.submit(ANNE);
        for (int i = 0; i < SignInLimits.MAX_NAME_FAILURES; i++) {
            operators.submit(new SignInCommand.CountAttempt(
                    System.currentTimeMillis() + i * SignInLimits.MAX_BACK_OFF_MILLIS, Optional.of(ANNE.id()), SOURCE));
        }

        assertNotExecuted(id);
    }

    @Test
    void aCertificateThatNeedsACodeIsNotEnoughWithoutASignIn() {
        try (Node strict = new Node("n3", SecondFactorPolicy.DEFAULT)) {
            String id = strict.submit(ANNE);
            strict.approve(BOB, id);

            assertThat(strict.approveAndWait(CAROL, id).failure()).contains("signed out");
            assertThat(executed).isEmpty();
        }
    }

    @Test
    void executesForADirectoryUserWhoIsStillSignedIn() {
        signIn(LENA, System.currentTimeMillis());
        approveOnN2(n1.submit(LENA));

        assertThat(executed).containsExactly("n1: lena drains n3");
    }

    @Test
    void aNewSignInDoesNotReviveARequestOfAnEndedSession() {
        signIn(LENA, System.currentTimeMillis());
        String id = n1.submit(LENA);
        operators.submit(new SignInCommand.EndSessionsOf(LENA.id()));
        signIn(LENA, System.currentTimeMillis() + 1);

        assertNotExecuted(id);
    }

    @Test
    void doesNotExecuteIfTheRequesterCannotBeChecked() {
        String id = n1.submit(ANNE);
        operators.away = true;

        assertNotExecuted(id);
    }

    @Test
    void doesNotExecuteIfTheAuditLogIsNotWritable() {
        String id = n1.submit(ANNE);
        n1.trail.writable = false;

        assertNotExecuted(id);
    }

    @Test
    void doesNotExecuteIfApproversSawATamperedText() {
        String id = n1.submit(ANNE);
        storedText = text -> text.replace("n3", "n4");

        assertNotExecuted(id);
    }

    @Test
    void aPathValueCannotDisguiseTheRequest() {
        String node = "n3/drain {\"draining\":false}";
        String id = ((RouteResult.Pending<?>) n1.drain(ANNE, node)).approval().approval();
        approveOnN2(id);

        assertThat(n2.show(id).request())
                .isEqualTo("PUT /api/v1/nodes/n3%2Fdrain+%7B%22draining%22%3Afalse%7D/drain {\"draining\":true}");
        assertThat(executed).containsExactly("n1: anne drains " + node);
    }

    private void approveOnN2(String id) {
        n2.approve(BOB, id);
        n2.approve(CAROL, id);
        n1.service.executor().poll();
    }

    /** The approval stays valid for a requester who can still authenticate. */
    private void assertNotExecuted(String id) {
        approveOnN2(id);
        assertThat(executed).isEmpty();
        assertThat(n1.show(id).state()).isEqualTo(ApprovalEntry.State.APPROVED);
        assertThat(n1.show(id).failure()).isNotNull();
    }

    private void signIn(Operator operator, long atMillis) {
        try (SessionToken token = SessionToken.random(new SecureRandom())) {
            operators.submit(new SignInCommand.OpenSession(
                    atMillis, token.hash(), operator, SOURCE, Optional.empty(), SessionTimeouts.DEFAULT));
        }
    }

    private static Operator operator(String provider, String name, Role... roles) {
        return new Operator(new OperatorId(provider, name), Set.of(roles), SecondFactorUse.NOT_REQUIRED);
    }

    /** Accepts Anne's certificate as long as it has a group. */
    private final class Certificates implements Authenticator<ClientCertificate> {
        @Override
        public String provider() {
            return CertificateProvider.NAME;
        }

        @Override
        public Identification identify(ClientCertificate shown) {
            return certificateGroup
                    .<Identification>map(group -> new Identification.Identified(Identity.of(ANNE.id(), Set.of(group))))
                    .orElseGet(() -> Identification.refused(SignInRefusal.Reason.CERTIFICATE_REFUSED, "revoked"));
        }
    }

    /** The shared state, with {@link #storedText} applied to every request that is read. */
    private final class TamperedState implements ApprovalState {
        @Override
        public CommandResult<ApprovalEvent, ApprovalCommand.Fault> submit(ApprovalCommand command) {
            return approvals.submit(command);
        }

        @Override
        public ChangeRequests current() {
            var all = approvals.current().all();
            for (Map.Entry<String, ChangeRequest> entry : all.entrySet()) {
                ChangeRequest it = entry.getValue();
                all = all.plus(
                        entry.getKey(),
                        new ChangeRequest(
                                it.requester(),
                                it.operation(),
                                storedText.apply(it.text()),
                                it.subject(),
                                it.needed(),
                                it.askedMillis(),
                                it.approvals(),
                                it.progress()));
            }
            return approvals.current().with(all);
        }
    }

    /** A node on which draining requires two approvals. */
    private final class Node implements AutoCloseable {
        final MemoryTrail trail = new MemoryTrail();
        final ApprovalService service = new ApprovalService(new TamperedState(), trail.operators(), Clock.systemUTC());

        private final FakeNode access;
        private final OperatorSignInService signIn;
        private final Route<Drain, Drained> drain;

        Node(String name, SecondFactorPolicy policy) {
            RoleMapping roles =
                    RoleMapping.of(Map.of("operators", Set.of(Role.OPERATOR), "viewers", Set.of(Role.VIEWER)));
            signIn = TestSignInService.of(operators, new CertificateProvider(new Certificates(), roles, policy));
            access = new FakeNode(signIn, service);
            drain = new ApprovalGate(access.with(ApprovalRules.NONE.with(Effect.STOP, 2)))
                    .before(Route.of(new Endpoint<>(AdminOperation.NODE_DRAIN, Drain.class, Drained.class), call -> {
                                executed.add(
                                        name + ": " + call.caller().id().name() + " drains " + call.parameter("node"));
                                duringExecution.get().ifPresent(kind -> {
                                    throw new Refusal(kind, "Quorum would be lost.");
                                });
                                return new Drained(name);
                            })
                            .describedBy(_ -> summary)
                            .assessedBy(call -> {
                                assessedUntil.add(call.deadlineNanos());
                                return Impact.of(AdminOperation.NODE_DRAIN);
                            }));
        }

        RouteResult<?> drain(Operator operator, String node) {
            return call(drain, operator, new Drain(true), Map.of("node", node), System.nanoTime());
        }

        String submit(Operator operator) {
            return ((RouteResult.Pending<?>) drain(operator, "n3")).approval().approval();
        }

        ApprovalEntry approve(Operator operator, String id) {
            return value(vote(AdminOperation.APPROVAL_APPROVE, operator, id, System.nanoTime()), ApprovalEntry.class);
        }

        /** Also waits if this node's background thread happens to execute the change. */
        ApprovalEntry approveAndWait(Operator operator, String id) {
            long deadline = System.nanoTime() + ApprovalService.RETRY_WINDOW.toNanos();
            return value(vote(AdminOperation.APPROVAL_APPROVE, operator, id, deadline), ApprovalEntry.class);
        }

        ApprovalEntry show(String id) {
            return value(vote(AdminOperation.APPROVAL_SHOW, ANNE, id, System.nanoTime()), ApprovalEntry.class);
        }

        RouteResult<?> vote(AdminOperation operation, Operator operator, String id, long deadlineNanos) {
            Route<?, ?> route = new ApprovalResource(access)
                    .routes().stream()
                            .filter(each -> each.operation() == operation)
                            .findFirst()
                            .orElseThrow();
            return call(route, operator, new Empty(), Map.of("approval", id), deadlineNanos);
        }

        private <Q extends Record> RouteResult<?> call(
                Route<Q, ?> route,
                Operator operator,
                Record request,
                Map<String, String> parameters,
                long deadlineNanos) {
            return route.handle(new ApiCall<>(
                    "%016x".formatted(++requests),
                    SOURCE,
                    certificate,
                    Optional.of(operator),
                    parameters,
                    route.request().cast(request),
                    deadlineNanos));
        }

        @Override
        public void close() {
            service.close();
            signIn.close();
        }
    }
}
