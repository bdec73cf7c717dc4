package io.craton.hsm.kms.azure;

import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import java.time.Duration;
import java.time.Period;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rotation policy of a key: the token's schedule, and the lifetime of later versions. Durations are in ISO 8601. */
record RotationPolicy(
        @Nullable String id,
        @Nullable List<LifetimeAction> lifetimeActions,
        @Nullable Lifetime attributes) {
    private static final String ROTATE = "Rotate";
    private static final String NOTIFY = "Notify";
    private static final Pattern PERIOD = Pattern.compile("P(?=\\d)(\\d{1,4}Y)?(\\d{1,4}M)?(\\d{1,4}D)?");
    private static final long MAX_DAYS = TimeUnit.MILLISECONDS.toDays(RotationSchedule.MAX_MILLIS);

    record LifetimeAction(
            @Nullable Trigger trigger, @Nullable Action action) {
        boolean is(String type) {
            return type.equalsIgnoreCase(AzureCall.require("action", action).type());
        }
    }

    record Trigger(
            @Nullable String timeAfterCreate, @Nullable String timeBeforeExpiry) {}

    record Action(@Nullable String type) {}

    record Lifetime(@Nullable String expiryTime) {}

    static RotationPolicy get(AzureCall call) {
        return of(call, call.live());
    }

    private static RotationPolicy of(AzureCall call, Key key) {
        Duration every = NamedKeys.periodOf(key);
        Duration lifetime = Duration.ofMillis(key.constraints().versionLifetimeMillis());
        String id = call.url(key) + "/rotationpolicy";
        RotationPolicy given = AzureCall.note(
                        AzureNote.ROTATION_POLICY, call.details(key.current()), RotationPolicy.class)
                .orElse(null);
        if (given != null && given.amountsTo(every, lifetime)) {
            return new RotationPolicy(
                    id, given.actions(), Objects.requireNonNullElse(given.attributes, new Lifetime(null)));
        }
        return new RotationPolicy(
                id,
                every.isZero()
                        ? List.of()
                        : List.of(new LifetimeAction(new Trigger(text(every), null), new Action(ROTATE))),
                new Lifetime(lifetime.isZero() ? null : text(lifetime)));
    }

    static RotationPolicy set(AzureCall call) {
        RotationPolicy policy = call.body(RotationPolicy.class);
        int lifetime = policy.lifetimeDays();
        Duration every = Duration.ofDays(policy.intervalDays(lifetime));
        KeyEdit expiry = new KeyEdit.VersionLifetime(Duration.ofDays(lifetime).toMillis());
        RotationPolicy given = new RotationPolicy(null, policy.actions(), policy.attributes);
        List<KeyEdit> edits =
                List.of(expiry, AzureCall.noting(AzureNote.ROTATION_POLICY, given), new KeyEdit.RotationPeriod(every));
        return of(call, call.change(call.target(ItemCondition.Is.LIVE), new KeyChange.Edit(edits, false)));
    }

    /** False after another interface has changed the schedule or the lifetime. */
    private boolean amountsTo(Duration every, Duration lifetime) {
        try {
            return Duration.ofDays(lifetimeDays()).equals(lifetime)
                    && Duration.ofDays(intervalDays(lifetimeDays())).equals(every);
        } catch (Refusal _) {
            return false;
        }
    }

    private int lifetimeDays() {
        return attributes == null ? 0 : days("expiryTime", attributes.expiryTime());
    }

    private List<LifetimeAction> actions() {
        return Objects.requireNonNullElse(lifetimeActions, List.of());
    }

    /** Zero for no rotation. Notify has no effect, as in a vault whose events nobody has subscribed to. */
    private int intervalDays(int lifetime) {
        List<LifetimeAction> rotations =
                actions().stream().filter(it -> !it.is(NOTIFY)).toList();
        if (rotations.isEmpty()) {
            return 0;
        }
        if (rotations.size() > 1 || !rotations.getFirst().is(ROTATE)) {
            throw Refusal.malformed("A policy can have one action of the type Rotate, and others of the type Notify.");
        }
        Trigger trigger = AzureCall.require("trigger", rotations.getFirst().trigger());
        int after = days("timeAfterCreate", trigger.timeAfterCreate());
        int before = days("timeBeforeExpiry", trigger.timeBeforeExpiry());
        int interval = after > 0 ? after : lifetime - before;
        if ((after > 0) == (before > 0) || interval < 1 || (lifetime > 0 && interval >= lifetime)) {
            throw Refusal.malformed(
                    "A trigger needs either timeAfterCreate, or timeBeforeExpiry with an expiryTime. Both must be shorter than the expiryTime.");
        }
        return interval;
    }

    /** Zero if the field is missing. A schedule has a fixed interval, so a month has 30 days and a year 365. */
    private static int days(String field, @Nullable String text) {
        if (text == null) {
            return 0;
        }
        Period period = PERIOD.matcher(text).matches() ? Period.parse(text) : Period.ZERO;
        int days = period.getYears() * 365 + period.getMonths() * 30 + period.getDays();
        if (days < 1 || days > MAX_DAYS) {
            throw Refusal.malformed(
                    "The field " + field + " must be between one day and ten years, such as P90D or P1Y6M.");
        }
        return days;
    }

    /** Other interfaces can schedule hours. */
    private static String text(Duration duration) {
        return duration.equals(Duration.ofDays(duration.toDays()))
                ? "P" + duration.toDays() + "D"
                : duration.toString();
    }
}
