package io.craton.hsm.core.hsm;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import java.util.Optional;

/**
 * The mechanism, parameters and key of an operation.
 *
 * @param key {@link #NO_KEY} for a digest
 * @param login present if the user entered the PIN for this use
 */
public record OperationSpec(
        Mechanism mechanism, MechanismParameters parameters, ObjectHandle key, Optional<Login> login) {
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
}
