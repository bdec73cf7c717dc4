package io.craton.hsm.crypto.key;

import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import java.util.Optional;

/**
 * An imported key. The caller must close the material.
 *
 * @param facts the public attributes in canonical form, including derived ones
 * @param material PKCS#8 for a private key, the raw bytes for a secret key, empty for a public key
 */
public record KeyImport(Attributes facts, Optional<Secret> material) {
    /** Adds the parameter set to the attributes, for keys whose template did not specify it. */
    public KeyImport with(ParameterSet set) {
        Attributes.Builder more = facts.toBuilder();
        if (set.isCurve()) {
            more.put(AttributeType.EC_PARAMS, set.identifier());
        } else {
            more.put(AttributeType.PARAMETER_SET, set.number());
        }
        return new KeyImport(more.build(), material);
    }
}
