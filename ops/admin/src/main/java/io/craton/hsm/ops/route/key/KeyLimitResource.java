package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.keys.lifecycle.KeyLimitChanges;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.KeyLimitView;
import io.craton.hsm.ops.api.key.LimitRemoval;
import io.craton.hsm.ops.api.key.LimitRequest;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows, sets and removes the usage limits of keys. */
final class KeyLimitResource {
    private final KeyRoutes routes;

    KeyLimitResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.SHOW_LIMITS, KeyLimitResource::show),
                routes.planned(KeyApi.SET_LIMIT, call -> plan(call, setting(call.request()))),
                routes.planned(KeyApi.REMOVE_LIMIT, call -> plan(call, removal(call.request()))));
    }

    private static KeyLimitView show(KeyCall<Empty> call) {
        TokenObject key = call.keys().object(call.key().selected());
        LimitStatus status = call.keys().limits().status(key);
        KeyLimits limits = status.limits();
        boolean isStateful = limits.oneTimeKeys() > 0;
        return new KeyLimitView(
                KeyWording.handle(key.handle()),
                LocalDate.ofEpochDay(status.day()).toString(),
                limits.limits().stream().map(limit -> entry(limit, status)).toList(),
                Stream.of(LimitedOperation.values())
                        .filter(it ->
                                !it.isGroup() && it.isPermittedBy(key.attributes()) && !limits.count(it) && !isStateful)
                        .map(LimitedOperation::label)
                        .toList(),
                isStateful
                        ? new KeyLimitView.OneTimeKeys(
                                Long.toString(limits.oneTimeKeys()),
                                Long.toString(status.oneTimeKeysUsed()),
                                Long.toString(status.oneTimeKeysLeft()),
                                status.isIndexLost())
                        : null);
    }

    private static KeyLimitView.LimitEntry entry(Limit limit, LimitStatus status) {
        return new KeyLimitView.LimitEntry(
                limit.operation().label(),
                limit.isDaily() ? KeyLimitView.DAILY : KeyLimitView.TOTAL,
                limit.max(),
                status.used(limit),
                status.reserved(limit),
                status.left(limit),
                status.count(limit.operation()).isBlocked());
    }

    /** The description has no counts, which change while the request waits. */
    private static Plan<KeyChanged> plan(KeyCall<?> call, LimitChange change) {
        Key key = call.key();
        TokenObject part = selectedPart(key);
        LimitStatus status = call.keys().limits().status(part);
        KeyLimitChanges.check(part, status, change);
        String after = words(change.applyTo(status.limits()));
        String name = call.keys().inWords(key);
        return new Plan<>(
                token -> "Change the usage limits of " + part.inWords() + " in " + token + " from "
                        + words(status.limits()) + " to " + after
                        + (change instanceof LimitChange.SetLimits set ? counts(set, status) : ""),
                part.handle(),
                () -> {
                    Key changed = call.keys().limits().send(KeyTarget.of(key), new KeyChange.SetLimits(change));
                    return KeyRecords.changed(
                            changed,
                            "The usage limits of " + name + " are now: " + words(limitsOf(changed)) + ".",
                            KeyRecords.otherActiveVersions(changed));
                });
    }

    static TokenObject selectedPart(Key key) {
        return TokenObject.of(selected(key));
    }

    private static Key.Part selected(Key key) {
        return key.selectedVersion().parts().stream()
                .filter(it -> it.handle().equals(key.selected()))
                .findFirst()
                .orElseThrow();
    }

    private static KeyLimits limitsOf(Key key) {
        return selected(key).limits().map(LimitStatus::limits).orElse(KeyLimits.NONE);
    }

    static String words(KeyLimits limits) {
        return limits.isEmpty() ? "none" : limits.text();
    }

    private static String counts(LimitChange.SetLimits change, LimitStatus status) {
        String operation = change.operation().label();
        return change.used()
                        .map(used -> "; set the total count of " + operation + " to " + used)
                        .orElse("")
                + change.usedToday()
                        .map(used -> "; set today's count of " + operation + " to " + used)
                        .orElse("")
                + (status.count(change.operation()).isBlocked() ? "; unblock it after a restore" : "");
    }

    private static LimitChange setting(LimitRequest request) {
        if (Stream.of(request.total(), request.perDay(), request.used(), request.usedToday())
                .allMatch(Objects::isNull)) {
            throw Refusal.malformed("Give a total limit, a daily limit or a count.");
        }
        try {
            return new LimitChange.SetLimits(
                    LimitRequest.operationNamed(request.operation()),
                    Optional.ofNullable(request.total()),
                    Optional.ofNullable(request.perDay()),
                    Optional.ofNullable(request.used()),
                    Optional.ofNullable(request.usedToday()));
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("Limits and counts must be between 0 and " + Limit.MAX + ".");
        }
    }

    private static LimitChange removal(LimitRemoval request) {
        boolean total = !KeyLimitView.DAILY.equals(request.period());
        boolean daily = !KeyLimitView.TOTAL.equals(request.period());
        if (request.period() != null && total && daily) {
            throw Refusal.malformed("The period must be total or day.");
        }
        return new LimitChange.RemoveLimits(LimitRequest.operationNamed(request.operation()), total, daily);
    }
}
