package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyPairAttributes.Wanted;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import java.util.Optional;

/**
 * The template rules for HSS, XMSS and XMSS^MT keys (PKCS#11 3.2, sections 6.65 and 6.66). A second copy of a private
 * key would reuse its one-time keys, so such a key can only be generated, and only as a token object that never leaves.
 */
final class StatefulKeyRules {

    private StatefulKeyRules() {}

    /** The parameters of HSS are in the template of the private key, those of XMSS in that of the public key. */
    static Outcome<Wanted> wanted(KeyType keyType, Attributes publicKey, Attributes privateKey) {
        if (!privateKey.flag(AttributeType.TOKEN)
                || !privateKey.flag(AttributeType.SENSITIVE)
                || privateKey.flag(AttributeType.EXTRACTABLE)
                || privateKey.flag(AttributeType.COPYABLE)) {
            return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        }
        return StatefulScheme.of(keyType == KeyType.HSS ? privateKey : publicKey)
                .filter(StatefulScheme::isSupported)
                .<Outcome<Wanted>>map(scheme -> Outcome.done(new Wanted.Stateful(scheme)))
                .orElseGet(() -> Outcome.refused(Fault.PARAMETER_SET_NOT_SUPPORTED));
    }

    /** The fault for a template of C_CreateObject, or empty if it is that of a valid public key. */
    static Optional<Fault> refusal(KeyType keyType, Attributes given) {
        if (!given.objectClass().equals(Optional.of(ObjectClass.PUBLIC_KEY))) {
            return Optional.of(Fault.TEMPLATE_INCONSISTENT);
        }
        if (keyType != KeyType.HSS && StatefulScheme.of(given).isEmpty()) {
            return Optional.of(Fault.PARAMETER_SET_NOT_SUPPORTED);
        }
        Optional<Long> set = given.number(AttributeType.PARAMETER_SET);
        boolean isValid = given.bytes(AttributeType.VALUE)
                .flatMap(value -> StatefulPublicKey.parse(keyType, value))
                .filter(key -> key.facts().number(AttributeType.PARAMETER_SET).equals(set))
                .isPresent();
        return isValid ? Optional.empty() : Optional.of(Fault.ATTRIBUTE_VALUE_INVALID);
    }
}
