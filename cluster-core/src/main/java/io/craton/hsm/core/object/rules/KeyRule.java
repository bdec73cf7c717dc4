package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;

/**
 * A rule that protects the value of a key, and the fault of a call that violates it. Several rules share a fault, so the logs name the rule.
 * docs/concepts/key-policy.md describes each one. Rules are never persisted.
 */
public enum KeyRule implements Reason.WithFault {
    // Rules of KeyPolicy.STRICT.
    WRAPPING_KEY_HAS_OTHER_USES(Fault.KEY_NOT_WRAPPABLE),
    WRAPPING_KEY_NOT_TRUSTED(Fault.KEY_NOT_WRAPPABLE),
    WRAPPING_KEY_EXTRACTABLE(Fault.KEY_NOT_WRAPPABLE),
    WEAK_WRAP_MECHANISM(Fault.KEY_NOT_WRAPPABLE),
    WEAK_UNWRAP_MECHANISM(Fault.MECHANISM_INVALID),
    UNWRAPPED_KEY_READABLE(Fault.TEMPLATE_INCONSISTENT),
    KEY_GAINS_USE(Fault.ATTRIBUTE_READ_ONLY),
    WRAPPING_KEY_HIDES_USE(Fault.ATTRIBUTE_READ_ONLY),
    TRUSTED_KEY_HIDES_EXTRACTABLE(Fault.ATTRIBUTE_READ_ONLY),
    COMBINED_KEY_EXTRACTABLE(Fault.TEMPLATE_INCONSISTENT),

    // Rules from which a token can have an Exemption.
    SHA1_SIGNATURE(Fault.MECHANISM_INVALID),
    SHA1_HASH_SIGNED(Fault.DATA_INVALID),
    WEAK_RSA_KEY(Fault.KEY_SIZE_RANGE),
    SUPPLIED_HASH(Fault.MECHANISM_INVALID),

    // Rules of key states.
    KEY_PRE_ACTIVE(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_SUSPENDED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_DEACTIVATED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_COMPROMISED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_DISABLED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_OUTSIDE_PERIOD(Fault.KEY_FUNCTION_NOT_PERMITTED),
    BELOW_MINIMUM_VERSION(Fault.KEY_FUNCTION_NOT_PERMITTED),
    OPERATION_NOT_PERMITTED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    WRAPPED_KEY_NOT_ACTIVE(Fault.KEY_NOT_WRAPPABLE),
    INACTIVE_KEY_GAINS_USE(Fault.ATTRIBUTE_READ_ONLY),
    KEY_DATES_EXTENDED(Fault.ATTRIBUTE_READ_ONLY),

    // Rules of both policies.
    WRAPPED_OBJECT_NOT_SECRET(Fault.KEY_NOT_WRAPPABLE),
    KEY_NOT_EXTRACTABLE(Fault.KEY_UNEXTRACTABLE),
    KEY_ALWAYS_AUTHENTICATES(Fault.KEY_NOT_WRAPPABLE),
    KEY_HAS_USAGE_LIMITS(Fault.KEY_NOT_WRAPPABLE),
    KEY_NEEDS_TRUSTED_WRAPPING_KEY(Fault.KEY_NOT_WRAPPABLE),
    /** PKCS#11 3.2, section 5.18.3, prescribes this fault. */
    WRAP_TEMPLATE_MISMATCH(Fault.KEY_HANDLE_INVALID),
    DERIVED_KEY_IS_PART_OF_SECRET(Fault.KEY_FUNCTION_NOT_PERMITTED),
    HASH_REVEALS_KEY(Fault.KEY_FUNCTION_NOT_PERMITTED),
    SECRET_KEY_AS_CMAC_INPUT(Fault.KEY_FUNCTION_NOT_PERMITTED),
    ORIGINAL_HAS_USAGE_LIMITS(Fault.KEY_FUNCTION_NOT_PERMITTED),
    LIMITED_KEY_AS_INPUT(Fault.KEY_FUNCTION_NOT_PERMITTED),
    DERIVED_KEY_LESS_PROTECTED(Fault.TEMPLATE_INCONSISTENT),
    ONLY_SO_SETS_TRUSTED(Fault.ATTRIBUTE_READ_ONLY),
    ONLY_SO_CHANGES_TRUSTED(Fault.ACTION_PROHIBITED);

    private final Fault fault;

    KeyRule(Fault fault) {
        this.fault = fault;
    }

    @Override
    public Fault fault() {
        return fault;
    }

    /** The name in logs and in the documentation, such as {@code key-gains-use}. */
    public String label() {
        return wireName();
    }
}
