package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.lifecycle.KeyState;
import java.util.Optional;

/** What an operation of the KMS API requires of the state or the origin of its key. */
public enum AwsRequirement implements Precondition {
    NOT_DELETED(AwsRefusal.PENDING_DELETION),
    /** Also a key whose deletion waits, after a restore, until it is scheduled again. */
    DELETABLE(AwsRefusal.PENDING_DELETION),
    DELETED(AwsRefusal.NOT_PENDING_DELETION),
    WITH_MATERIAL(AwsRefusal.PENDING_IMPORT),
    NOT_DISABLED(AwsRefusal.DISABLED),
    /** EnableKey must not succeed if it has nothing to lift. The token itself refuses it for an operator's hold. */
    NOT_DISABLED_ELSEWHERE(AwsRefusal.DISABLED_ELSEWHERE),
    SYMMETRIC(AwsRefusal.NOT_SYMMETRIC),
    NOT_IMPORT_ONLY(AwsRefusal.IMPORT_ONLY),
    EXTERNAL(AwsRefusal.NOT_EXTERNAL),
    NOT_EXTERNAL(AwsRefusal.EXTERNAL),
    NOT_SCHEDULED(AwsRefusal.SCHEDULED);

    private final AwsRefusal otherwise;

    AwsRequirement(AwsRefusal otherwise) {
        this.otherwise = otherwise;
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return isMetBy(key) ? Optional.empty() : Optional.of(otherwise);
    }

    private boolean isMetBy(Key key) {
        return switch (this) {
            case NOT_DELETED -> !key.isSoftDeleted();
            case DELETABLE ->
                !key.isSoftDeleted()
                        || key.deletion().filter(ScheduledDeletion::isHeld).isPresent();
            case DELETED -> key.isSoftDeleted();
            case WITH_MATERIAL -> key.current().hasValue();
            case NOT_DISABLED -> key.state() != KeyState.DISABLED;
            case NOT_DISABLED_ELSEWHERE -> key.state() != KeyState.DISABLED || key.isDisabled();
            case SYMMETRIC ->
                AwsKeyInfo.of(key)
                        .filter(it -> it.spec() == AwsKeySpec.SYMMETRIC_DEFAULT)
                        .isPresent();
            case NOT_IMPORT_ONLY -> !key.constraints().isImportOnly();
            case EXTERNAL -> PendingImport.isOriginOf(key);
            case NOT_EXTERNAL -> !PendingImport.isOriginOf(key);
            case NOT_SCHEDULED -> key.schedule().isEmpty();
        };
    }

    @Override
    public boolean needsAllVersions() {
        return false;
    }
}
