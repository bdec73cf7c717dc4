package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Rotates keys, and manages their rotation schedules. Periods are a number with the unit d, h, m or s. */
public final class RotationResource {

    /**
     * @param overlap how long the current version stays active; default: that of the schedule, or 7d
     * @param stage whether the new version waits for {@code key.complete-rotation}; default: only if it could not
     *     replace the current one yet
     */
    record RotateRequest(@Nullable String overlap, @Nullable Boolean stage) implements Route.OnRecord {}

    /** @param force even if the staged version lacks the certificate, trust, grants or limits of the current one */
    record CompleteRequest(
            @Nullable String overlap, @Nullable Boolean force) implements Route.OnRecord {}

    /**
     * @param first the time until the first rotation; default: one interval
     * @param stage whether every new version waits for {@code key.complete-rotation}
     */
    record ScheduleRequest(
            String every,
            @Nullable String overlap,
            @Nullable String first,
            @Nullable Boolean stage) implements Route.OnRecord {}

    /**
     * @param newest the handle of the newest version
     * @param newestStage {@code staged} or {@code current}
     */
    record RotationResult(int slot, String newest, int version, String newestStage, String words)
            implements Route.ResultOnRecord {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    public RotationResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.KEY_VERSIONS,
                        Route.Nothing.class,
                        VersionList.class,
                        call -> withKey(call, key -> RouteResult.of(VersionList.of(key.whole())))),
                change(AdminOperation.KEY_ROTATE, RotateRequest.class, RotatedKey::rotate),
                change(AdminOperation.KEY_ROTATION_COMPLETE, CompleteRequest.class, RotatedKey::complete),
                change(AdminOperation.KEY_ROTATION_SET, ScheduleRequest.class, RotatedKey::schedule),
                change(AdminOperation.KEY_ROTATION_REMOVE, Route.Nothing.class, (key, _) -> key.unschedule()));
    }

    private <Q extends Record> Route<Q, RotationResult> change(
            AdminOperation operation, Class<Q> request, BiFunction<RotatedKey, Q, RouteResult<RotatedKey.Step>> step) {
        return new Route<>(
                        operation,
                        request,
                        RotationResult.class,
                        call -> withKey(
                                call,
                                key -> asUser(key)
                                        .then(_ -> step.apply(key, call.request()))
                                        .then(it -> it.action().get())))
                .describedBy(call -> withKey(
                        call,
                        key -> asUser(key)
                                .then(_ -> step.apply(key, call.request()))
                                .then(it -> TokenWords.describe(
                                        node,
                                        key.access().slot(),
                                        call,
                                        token -> it.words() + " in " + token.name()))));
    }

    /** The token asks for the PIN only if a part of the key is private. */
    private static RouteResult<Boolean> asUser(RotatedKey key) {
        return key.access().session().login().equals(Optional.of(io.craton.hsm.core.id.Role.USER))
                ? RouteResult.of(true)
                : new RouteResult.Refused<>(Problem.of(Fault.USER_NOT_LOGGED_IN));
    }

    private <R> RouteResult<R> withKey(ApiCall<?> call, Function<RotatedKey, RouteResult<R>> next) {
        return TokenAccess.withKey(
                node,
                sessions,
                call,
                (access, key) ->
                        access.key(key.object()).then(found -> next.apply(new RotatedKey(node, access, key, found))));
    }
}
