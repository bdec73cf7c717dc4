package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import java.util.function.Supplier;

/** Whether an operation uses a key itself or one of its {@link MechanismParameters.Subkey subkeys}. */
enum SubkeyUse {
    NONE,
    HMAC_KEY,
    VALUE_AS_HMAC_KEY,
    DERIVED;

    /**
     * @param subject names the key at the start of a sentence
     * @throws Refusal if the context is missing, or would have no effect
     */
    static SubkeyUse of(
            Attributes key, Scheme.Purpose purpose, MechanismChoice choice, Octets context, Supplier<String> subject) {
        boolean isHmac = choice.algorithm() == Algorithm.HMAC;
        boolean isDerived = !isHmac && KeyDerivation.of(key) != KeyDerivation.NONE;
        if (isDerived && context.isEmpty()) {
            throw Refusal.malformed(subject.get() + " is derived, so it needs a \"context\".");
        }
        if (!isDerived && !context.isEmpty()) {
            throw Refusal.malformed(
                    isHmac
                            ? "A \"context\" has no effect on an HMAC. Leave it out."
                            : subject.get() + " is not derived, so a \"context\" would have no effect. Leave it out,"
                                    + " or give it as associated data.");
        }
        if (purpose == Scheme.Purpose.TRUNCATED_MAC && isHmac) {
            // A subkey takes the place of the parameter with the length.
            return NONE;
        }
        if (isHmac && purpose == Scheme.Purpose.MAC_OF_VALUE) {
            return key.keyType().filter(KeyType.AES::equals).isPresent() ? VALUE_AS_HMAC_KEY : NONE;
        }
        if (isHmac) {
            return key.keyType().filter(KeyType::hasHmacKey).isPresent() ? HMAC_KEY : NONE;
        }
        return isDerived ? DERIVED : NONE;
    }

    /** The attributes from which the mechanism follows. */
    Attributes attributes(Attributes key) {
        return switch (this) {
            case NONE, DERIVED -> key;
            case HMAC_KEY -> Attributes.builder().put(KeyType.GENERIC_SECRET).build();
            case VALUE_AS_HMAC_KEY ->
                key.toBuilder().put(KeyType.GENERIC_SECRET).build();
        };
    }

    MechanismParameters parameters(MechanismParameters ofMechanism, Octets context) {
        return switch (this) {
            case NONE -> ofMechanism;
            case HMAC_KEY -> new MechanismParameters.HmacKey();
            case VALUE_AS_HMAC_KEY -> new MechanismParameters.ValueAsHmacKey();
            case DERIVED -> new MechanismParameters.Derived(context, ofMechanism);
        };
    }
}
