package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.repeat.RepeatRefusal;
import io.craton.hsm.core.usage.KeyUser;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations that rotate symmetric encryption keys. Only their ciphertexts name a version. */
final class Rotations {
    private static final int MIN_DAYS = 90;
    private static final int DEFAULT_DAYS = 365;
    private static final int MAX_DAYS = 2_560;

    record Enable(@Required String keyId, @Nullable Integer rotationPeriodInDays) implements AwsMessage {}

    enum Included {
        ALL_KEY_MATERIAL,
        ROTATIONS_ONLY
    }

    record Query(
            @Required String keyId,
            @Nullable Included includeKeyMaterial,
            @Nullable Integer limit,
            @Nullable String marker)
            implements Page.Wanted {}

    private record Status(
            String keyId,
            boolean keyRotationEnabled,
            @Nullable Long rotationPeriodInDays,
            @Nullable Long nextRotationDate)
            implements AwsMessage {}

    private record Entry(
            String keyId,
            @Nullable String keyMaterialId,
            String keyMaterialState,
            @Nullable Long rotationDate,
            @Nullable String rotationType)
            implements AwsMessage {}

    private record Listed(List<Entry> rotations, @Nullable String nextMarker, boolean truncated)
            implements AwsMessage {}

    private Rotations() {}

    static void enable(AwsCall call, Enable request) {
        int days = Objects.requireNonNullElse(request.rotationPeriodInDays(), DEFAULT_DAYS);
        Duration period = Duration.ofDays(AwsMessage.inRange("RotationPeriodInDays", days, MIN_DAYS, MAX_DAYS));
        long millis = period.toMillis();
        // A new schedule counts from now, however old the key is.
        KeyChange first = new KeyChange.SetSchedule(millis, RotationSchedule.LONGEST_OVERLAP.toMillis(), false, millis);
        rotatable(call, request.keyId())
                .provided(AwsRequirement.NOT_IMPORT_ONLY)
                .change(new KeyChange.Either(
                        AwsRequirement.NOT_SCHEDULED,
                        first,
                        new KeyChange.Edit(List.of(new KeyEdit.RotationPeriod(period)), false)));
    }

    static void disable(AwsCall call, AwsMessage.OfKey request) {
        rotatable(call, request.keyId()).edit(new KeyEdit.RotationPeriod(Duration.ZERO));
    }

    /** Only the token knows whether the key gets a generated value, or the one that was imported for it. */
    static AwsMessage rotate(AwsCall call, AwsMessage.OfKey request) {
        ManagedKey key = rotatable(call, request.keyId());
        AwsKey rotated;
        try {
            rotated = key.provided(AwsRequirement.NOT_EXTERNAL)
                    .changedBy(it -> call.keys().rotation().rotate(it, VersionOptions.NEXT));
        } catch (Refusal refusal) {
            // A repetition is recognised before its preconditions, and the first attempt may have promoted.
            if (!refusal.is(AwsRefusal.EXTERNAL) && !refusal.is(RepeatRefusal.SEVERAL_CHANGES)) {
                throw refusal;
            }
            rotated = promote(call, key);
        }
        return new AwsMessage.OfKey(call.arn(rotated));
    }

    private static AwsKey promote(AwsCall call, ManagedKey key) {
        try {
            return key.provided(AwsRequirement.EXTERNAL).changedBy(call.keys().rotation()::promote);
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NOT_STAGED) ? AwsError.of(AwsRefusal.EXTERNAL) : refusal;
        }
    }

    static AwsMessage status(AwsCall call, AwsMessage.OfKey request) {
        AwsKey key = call.managed(request.keyId()).read();
        return key.key()
                .schedule()
                .filter(_ -> !key.key().isSoftDeleted())
                .map(it -> new Status(
                        call.arn(key),
                        true,
                        Math.ceilDiv(it.everyMillis(), Duration.ofDays(1).toMillis()),
                        AwsMessage.seconds(it.dueMillis())))
                .orElseGet(() -> new Status(call.arn(key), false, null, null));
    }

    static AwsMessage list(AwsCall call, Query request) {
        AwsKey key = call.managed(request.keyId()).read();
        List<Entry> rotations = key.key().versions().stream()
                .filter(it -> isRotation(it) || request.includeKeyMaterial() == Included.ALL_KEY_MATERIAL)
                .map(it -> entry(call, key, it))
                .toList();
        Page<Entry> page = Page.of(rotations, request);
        return new Listed(page.items(), page.next(), page.isTruncated());
    }

    private static boolean isRotation(Key.Version version) {
        return version.number() > 1 && version.stage() != Key.Stage.STAGED;
    }

    private static Entry entry(AwsCall call, AwsKey key, Key.Version version) {
        boolean isRotation = isRotation(version);
        boolean isAutomatic = version.creator().equals(Optional.of(KeyUser.of(Caller.NODE)));
        return new Entry(
                call.arn(key),
                key.materialId(version.number()),
                switch (version.stage()) {
                    case CURRENT -> "CURRENT";
                    case PREVIOUS -> "NON_CURRENT";
                    case STAGED -> "PENDING_ROTATION";
                },
                isRotation ? AwsKey.createdSeconds(version) : null,
                isRotation ? (isAutomatic ? "AUTOMATIC" : "ON_DEMAND") : null);
    }

    private static ManagedKey rotatable(AwsCall call, String keyId) {
        return call.managed(keyId)
                .provided(
                        AwsRequirement.NOT_DELETED,
                        AwsRequirement.WITH_MATERIAL,
                        AwsRequirement.NOT_DISABLED,
                        AwsRequirement.SYMMETRIC);
    }
}
