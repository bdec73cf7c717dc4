package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsKeyInfo;
import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.aws.AwsMaterial;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.aws.PendingImport;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A key in the terms of the KMS API.
 *
 * @param id the permanent name of the key, or else its present one
 * @param usages not empty; only other interfaces make keys with several
 * @param version the one that an ARN names, or {@link KeyOperations#CURRENT}
 */
record AwsKey(String id, Key key, AwsKeySpec spec, List<Usage> usages, int version) {
    enum Origin {
        AWS_KMS,
        EXTERNAL
    }

    private static final Pattern MULTI_REGION_ID = Pattern.compile("mrk-\\p{XDigit}{32}$");

    /** Empty for secrets, aliases, and keys that AWS KMS does not have. */
    static Optional<AwsKey> of(Key key) {
        return AwsKeyInfo.of(key)
                .map(it ->
                        new AwsKey(it.id(), key, it.spec(), Usage.of(it.spec(), it.purposes()), KeyOperations.CURRENT));
    }

    /** Refuses the key as the token's leader would. */
    static Key checked(Key key, List<Precondition> preconditions) {
        for (Precondition each : preconditions) {
            each.refusal(key).ifPresent(reason -> {
                throw Refusal.of(reason.fault()).because(reason);
            });
        }
        return key;
    }

    boolean hasArnPerVersion() {
        return spec.hasArnPerVersion();
    }

    /** Every key works in all regions. As at AWS, the ID shows whether it was created as such a key. */
    static boolean isMultiRegion(String id) {
        return MULTI_REGION_ID.matcher(id).find();
    }

    /** 64 hexadecimal digits. Null, which responses omit, unless it is a symmetric encryption key. */
    @Nullable
    String materialId(int number) {
        return hasArnPerVersion() ? null : new AwsMaterial(key.uid(), number).id();
    }

    /** The ValidTo of an import. The version then counts as deleted, until it is imported again. */
    long validToMillis() {
        return origin() == Origin.EXTERNAL ? chosen().constraints().deletionMillis() : VersionConstraints.NEVER;
    }

    boolean isExpired(KeyService keys) {
        return validToMillis() <= keys.time().millis();
    }

    /** Empty if the key has no such version, or if that is staged. */
    Optional<AwsKey> inVersion(int number) {
        return key.version(number)
                .filter(it -> it.stage() != Key.Stage.STAGED)
                .map(it -> new AwsKey(
                        id, key, AwsKeySpec.of(it.main().attributes()).orElse(spec), usages, number));
    }

    Key.Version chosen() {
        return key.version(version).orElseGet(key::current);
    }

    /** The versions to try for a signature, MAC or ciphertext that names none. */
    List<Integer> candidates(Operation operation) {
        return version == KeyOperations.CURRENT ? KeyOperations.candidates(key, operation) : List.of(version);
    }

    Availability availability(KeyService keys) {
        return version == KeyOperations.CURRENT ? keys.availability(key) : keys.availability(chosen());
    }

    Usage usage() {
        return usages.getFirst();
    }

    boolean isPendingImport() {
        return !key.current().hasValue();
    }

    Origin origin() {
        return chosen().main().isGenerated() ? Origin.AWS_KMS : Origin.EXTERNAL;
    }

    /** AWS has no state for a key that only decrypts. "Disabled" is kept for what EnableKey or its like can undo. */
    String state(Availability now) {
        if (now.has(Obstacle.PENDING_DELETION)) {
            return "PendingDeletion";
        }
        if (isPendingImport() || (now.has(Obstacle.SOFT_DELETED) && PendingImport.isOriginOf(key))) {
            return "PendingImport";
        }
        if (now.isEnabled()) {
            return "Enabled";
        }
        return now.obstacles().stream().anyMatch(Obstacle::isHold) ? "Disabled" : "Unavailable";
    }

    /** Null, which responses omit, if the key does not have the usage. */
    @Nullable
    List<AwsAlgorithm> algorithms(Usage usage) {
        return usages.contains(usage)
                ? AwsAlgorithm.of(spec).stream().filter(it -> it.usage == usage).toList()
                : null;
    }

    /** The state is left to the token, which records the attempt. */
    AwsKey usedFor(Usage usage, AwsAlgorithm algorithm) {
        if (algorithm.usage != usage
                || !usages.contains(usage)
                || !AwsAlgorithm.of(spec).contains(algorithm)) {
            throw AwsError.INVALID_KEY_USAGE.because(
                    "A key of the type " + spec + " with the usage " + usage() + " cannot be used for " + usage
                            + " with " + algorithm + ". Its algorithms are " + algorithms(usage()) + ".");
        }
        return withMaterial();
    }

    AwsKey withMaterial() {
        if (isPendingImport()) {
            throw AwsError.of(AwsRefusal.PENDING_IMPORT);
        }
        return this;
    }

    AwsKey notDeleted() {
        if (key.isSoftDeleted()) {
            throw AwsError.of(AwsRefusal.PENDING_DELETION);
        }
        return this;
    }

    AwsKey enabled() {
        if (notDeleted().withMaterial().chosen().state() == KeyState.DISABLED) {
            throw AwsError.of(AwsRefusal.DISABLED);
        }
        return this;
    }

    /** 0 if the token does not know. */
    static long createdSeconds(Key.Version version) {
        return AwsMessage.seconds(
                version.totals().created().map(UserAndTime::atMillis).orElse(0L));
    }

    static @Nullable Long deletionSeconds(Key key) {
        return key.deletion().map(it -> AwsMessage.seconds(it.dueMillis())).orElse(null);
    }
}
