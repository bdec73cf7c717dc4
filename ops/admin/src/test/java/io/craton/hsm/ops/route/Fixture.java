package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.audit.AuditedHsm;
import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.audit.RecordNames;
import io.craton.hsm.audit.Recorder;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.approval.InMemoryApprovalState;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.PasswordVerifier;
import io.craton.hsm.crypto.custody.SoftwareCustodian;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.operators.MemorySettings;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** API resources backed by in-memory tokens. */
public final class Fixture extends FakeNode implements AutoCloseable {
    /** By request. Hashing them again and again would take two thirds of the time of AuthorityTest. */
    private static final Map<String, PasswordVerifier> VERIFIERS = new ConcurrentHashMap<>();

    public final InMemoryNode node = InMemoryNode.blank();
    public final HsmService hsm = node.service();
    public final FakeAdmin admin = new FakeAdmin(node);

    /** What {@link #call} offers to tokens. */
    public TokenCredential credential = TokenCredential.WithoutPin.ROLE;

    public String operator = "anne";

    /** The role of that operator. */
    public Role role = Role.CRYPTO_OFFICER;

    public final MemorySettings store = new MemorySettings();

    private final OperatorSettingsService.Following following = settings.follow(store);

    public Fixture() {
        adminService = admin;
        served = hsm;
        approvals = new ApprovalService(
                new InMemoryApprovalState(),
                new MemoryTrail().operators(),
                Clock.systemUTC(),
                ApprovalService.Runs.ALONE,
                whole -> VERIFIERS.computeIfAbsent(new String(whole), _ -> ApprovalService.verifierOf(whole)),
                _ -> {});
        InMemoryNode.Internals it = node.internals();
        tokenBackups = new TokenBackups(
                it.tokens(),
                it.crypto(),
                new SoftwareCustodian(it.crypto()),
                it.key(),
                "test",
                "1",
                PinWrap.MIN_ITERATIONS);
        self = new NodeDescription(
                "n1",
                "1",
                new NodeDescription.Levels(2, 2),
                1,
                true,
                false,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Audits what the routes do on tokens from now on. */
    public void auditIn(MemoryTrail trail) {
        served = new AuditedHsm(
                hsm, new Recorder(trail, Clock.systemUTC(), KeyUseAuditMode.BATCHED, new RecordNames(_ -> "", true)));
    }

    /**
     * Calls the route in {@code routes} that matches {@code method} and {@code path}. Variables are name-value pairs.
     */
    public RouteResult<?> call(
            List<Route<?, ?>> routes, String method, String path, Record request, String... variables) {
        Route<?, ?> route = routes.stream()
                .filter(each ->
                        each.method().name().equals(method) && each.path().equals(path))
                .findFirst()
                .orElseThrow();
        assertThat(request).isInstanceOf(route.request());
        return handle(route, request, variables);
    }

    @SuppressWarnings("unchecked")
    private <Q extends Record, R> RouteResult<R> handle(Route<?, ?> route, Q request, String... variables) {
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < variables.length; i += 2) {
            parameters.put(variables[i], variables[i + 1]);
        }
        try (RequestLogin login = new RequestLogin(credential)) {
            return ((Route<Q, R>) route).handle(call(parameters, request).with(login));
        }
    }

    private <Q> ApiCall<Q> call(Map<String, String> parameters, Q request) {
        Operator caller =
                new Operator(new OperatorId("certificate", operator), Set.of(role), SecondFactorUse.NOT_REQUIRED);
        long deadlineNanos = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        return new ApiCall<>("0123", "192.0.2.1", List.of(), Optional.of(caller), parameters, request, deadlineNanos);
    }

    /** A login to the token in slot 0 that lasts until it is closed, like that of a slow request. */
    public RequestLogin logIn(String pin) {
        try (TokenCredential offered = userPin(pin)) {
            RequestLogin login = new RequestLogin(offered);
            var _ = login.keys(this, call(Map.of(), new Empty()), new SlotId(0));
            return login;
        }
    }

    public static TokenCredential userPin(String text) {
        return new TokenCredential.UserPin(pin(text).utf8());
    }

    public static <T> T value(RouteResult<?> answer, Class<T> type) {
        return switch (answer) {
            case RouteResult.Value<?>(Object value) -> type.cast(value);
            case RouteResult.Refused<?>(Problem problem) -> throw new AssertionError("refused: " + problem);
            case RouteResult.Pending<?>(PendingApproval approval) -> throw new AssertionError("not done: " + approval);
            case RouteResult.Approved<?> approved -> value(approved.answer(), type);
        };
    }

    public static void assertRefused(RouteResult<?> answer, int status, @Nullable String fault) {
        assertThat(answer).isInstanceOfSatisfying(RouteResult.Refused.class, refused -> {
            assertThat(refused.problem().status()).isEqualTo(status);
            assertThat(refused.problem().fault()).isEqualTo(fault);
        });
    }

    /** The reason for the refusal. */
    public static String reason(RouteResult<?> answer) {
        assertThat(answer).isInstanceOf(RouteResult.Refused.class);
        return ((RouteResult.Refused<?>) answer).problem().detail();
    }

    public static Pin pin(String text) {
        return new Pin(text.toCharArray());
    }

    @Override
    public void close() {
        approvals.close();
        credential.close();
        following.close();
    }
}
