package io.craton.hsm.kms.aws;

import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.keys.transfer.DeferredImport;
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
        Key key = rotatable(call, request.keyId()).key();
        AwsError.unsupportedIf(key.constraints().isImportOnly(), "The automatic rotation of an imported key");
        if (key.schedule().isEmpty()) {
            call.keys().namedKeys().scheduleFromNow(key, period);
        } else {
            call.keys().namedKeys().change(key, List.of(), period);
        }
    }

    static void disable(AwsCall call, AwsMessage.OfKey request) {
        call.keys().namedKeys().change(rotatable(call, request.keyId()).key(), List.of(), Duration.ZERO);
    }

    static AwsMessage rotate(AwsCall call, AwsMessage.OfKey request) {
        AwsKey key = rotatable(call, request.keyId());
        if (!DeferredImport.manages(key.key())) {
            call.keys().namedKeys().rotate(key.key());
        } else if (key.key().inStage(Key.Stage.STAGED).isPresent()) {
            call.keys().namedKeys().rotateToStaged(key.key());
        } else {
            throw AwsError.INVALID_STATE.because("First import material with the ImportType NEW_KEY_MATERIAL.");
        }
        return new AwsMessage.OfKey(call.arn(key));
    }

    static AwsMessage status(AwsCall call, AwsMessage.OfKey request) {
        AwsKey key = call.managed(request.keyId());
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
        AwsKey key = call.managed(request.keyId());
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

    private static AwsKey rotatable(AwsCall call, String keyId) {
        AwsKey key = call.managed(keyId).enabled();
        AwsError.unsupportedIf(key.spec() != AwsKeySpec.SYMMETRIC_DEFAULT, "The rotation of an asymmetric or HMAC key");
        return key;
    }
}
