package io.craton.hsm.core.hsm;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import java.util.Optional;

/**
 * The mechanism, parameters and key of an operation.
 *
 * @param key {@link #NO_KEY} for a digest
 * @param login present if the user entered the PIN for this use
 * @param wrapsData whether an encryption or decryption is that of a key which the caller holds. Among the {@linkplain
 *     io.craton.hsm.core.lifecycle.VersionConstraints#permitted permitted operations}, it then needs wrapping or unwrapping.
 */
public record OperationSpec(
        Mechanism mechanism,
        MechanismParameters parameters,
        ObjectHandle key,
        Optional<Login> login,
        boolean wrapsData) {
    /** The handle that stands for no key. */
    public static final ObjectHandle NO_KEY = new ObjectHandle(0);

    /**
     * The context-specific login for a key with CKA_ALWAYS_AUTHENTICATE.
     *
     * @param use the application's number for this use, as in {@link HsmRequest.LoginForUse}
     * @param parameters the mechanism parameters as the application sent them; the login is bound to them
     */
    public record Login(long use, Octets parameters) {}

    public OperationSpec(Mechanism mechanism, MechanismParameters parameters, ObjectHandle key) {
        this(mechanism, parameters, key, Optional.empty());
    }

    public OperationSpec(Mechanism mechanism, MechanismParameters parameters, ObjectHandle key, Optional<Login> login) {
        this(mechanism, parameters, key, login, false);
    }

    /** The operation that the constraints of the key must permit. */
    public Operation constrainedAs(Operation operation) {
        boolean isKeyWrap = mechanism.algorithm() == Algorithm.AES_KW || mechanism.algorithm() == Algorithm.AES_KWP;
        if (!(wrapsData || isKeyWrap) || (operation != Operation.ENCRYPT && operation != Operation.DECRYPT)) {
            return operation;
        }
        return operation == Operation.ENCRYPT ? Operation.WRAP : Operation.UNWRAP;
    }
}
