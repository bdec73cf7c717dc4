package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.separation.UseEffects;
import java.util.List;

/** A reason why a key refuses operations. A refusal names the first that applies, and screens show them all. */
public enum Stop {
    DISABLED(KeyRule.KEY_DISABLED),
    BELOW_MINIMUM_VERSION(KeyRule.BELOW_MINIMUM_VERSION),
    SOFT_DELETED(KeyRule.KEY_DISABLED),
    COMPROMISED(KeyRule.KEY_COMPROMISED),
    DEACTIVATED(KeyRule.KEY_DEACTIVATED),
    ENDED(KeyRule.KEY_DEACTIVATED),
    PRE_ACTIVE(KeyRule.KEY_PRE_ACTIVE),
    SUSPENDED(KeyRule.KEY_SUSPENDED),
    DELETION_SCHEDULED(KeyRule.KEY_AWAITS_DELETION),
    BELOW_ENCRYPTION_VERSION(KeyRule.BELOW_MINIMUM_VERSION),
    NOT_YET_VALID(KeyRule.KEY_OUTSIDE_PERIOD),
    EXPIRED(KeyRule.KEY_OUTSIDE_PERIOD),
    BEFORE_PROCESS_START(KeyRule.KEY_OUTSIDE_PERIOD);

    static final List<Stop> ALL = List.of(values());

    private final KeyRule rule;

    Stop(KeyRule rule) {
        this.rule = rule;
    }

    KeyRule rule() {
        return rule;
    }

    boolean appliesTo(KeyValidity key, long millis) {
        VersionConstraints constraints = key.constraints();
        return switch (this) {
            case DISABLED -> key.recorded() == KeyState.DISABLED;
            case BELOW_MINIMUM_VERSION -> constraints.minimum().isOutOfUse();
            case SOFT_DELETED -> constraints.isDeletedAt(millis);
            case COMPROMISED -> key.recorded() == KeyState.COMPROMISED;
            case DEACTIVATED -> key.recorded() == KeyState.DEACTIVATED;
            case ENDED -> millis >= key.endMillis();
            case PRE_ACTIVE -> millis < key.startMillis();
            case SUSPENDED -> key.recorded() == KeyState.SUSPENDED;
            case DELETION_SCHEDULED -> constraints.awaitsDeletion();
            case BELOW_ENCRYPTION_VERSION -> constraints.minimum() == VersionConstraints.Minimum.BELOW_ENCRYPTION;
            case NOT_YET_VALID -> millis < constraints.notBeforeMillis();
            case EXPIRED -> millis >= constraints.expiresMillis();
            case BEFORE_PROCESS_START -> millis < constraints.processStartMillis();
        };
    }

    public boolean refuses(Operation operation) {
        boolean readsOldData = KeyState.RESTRICTED.permits(operation);
        return switch (this) {
            case DISABLED, BELOW_MINIMUM_VERSION, SOFT_DELETED, PRE_ACTIVE -> true;
            case BEFORE_PROCESS_START -> readsOldData;
            case COMPROMISED,
                    DEACTIVATED,
                    ENDED,
                    SUSPENDED,
                    DELETION_SCHEDULED,
                    BELOW_ENCRYPTION_VERSION,
                    NOT_YET_VALID,
                    EXPIRED -> !readsOldData;
        };
    }

    /**
     * Whether it refuses a use for the further operations that the use amounts to. A stop that is meant to last keeps the uses
     * that are the only way to read existing data, unless they sign with every key.
     */
    boolean refuses(Attributes key, UseEffects effects) {
        return (this == SUSPENDED || this == DELETION_SCHEDULED || this == BEFORE_PROCESS_START)
                ? effects.needPermission(key).stream().anyMatch(this::refuses)
                : effects.alwaysInclude(Operation.SIGN) && refuses(Operation.SIGN);
    }
}
