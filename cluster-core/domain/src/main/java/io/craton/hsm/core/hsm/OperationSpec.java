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
 */
public record OperationSpec(
        Mechanism mechanism, MechanismParameters parameters, ObjectHandle key, Optional<Login> login, Intent intent) {
    /** The handle that stands for no key. */
    public static final ObjectHandle NO_KEY = new ObjectHandle(0);

    /**
     * The context-specific login for a key with CKA_ALWAYS_AUTHENTICATE.
     *
     * @param use the application's number for this use, as in {@link HsmRequest.LoginForUse}
     * @param parameters the mechanism parameters as the application sent them; the login is bound to them
     */
    public record Login(long use, Octets parameters) {}

    /** What the data of an operation is, as far as the rules of its key depend on that. */
    public enum Intent {
        PLAIN,
        /**
         * A key that the caller holds. Among the {@linkplain io.craton.hsm.core.lifecycle.VersionConstraints#permitted
         * permitted operations}, encrypting it needs wrapping, and decrypting it unwrapping.
         */
        WRAPS_DATA,
        /**
         * The key's own certificate or certificate request, which the node has written. A key that awaits its activation
         * may sign that (SP 800-57 part 1, section 7.1).
         */
        PROVES_POSSESSION
    }

    public OperationSpec(Mechanism mechanism, MechanismParameters parameters, ObjectHandle key) {
        this(mechanism, parameters, key, Optional.empty());
    }

    public OperationSpec(Mechanism mechanism, MechanismParameters parameters, ObjectHandle key, Optional<Login> login) {
        this(mechanism, parameters, key, login, Intent.PLAIN);
    }

    /** The operation that the constraints of the key must permit. */
    public Operation constrainedAs(Operation operation) {
        boolean isKeyWrap = mechanism.algorithm() == Algorithm.AES_KW || mechanism.algorithm() == Algorithm.AES_KWP;
        if (!(intent == Intent.WRAPS_DATA || isKeyWrap)
                || (operation != Operation.ENCRYPT && operation != Operation.DECRYPT)) {
            return operation;
        }
        return operation == Operation.ENCRYPT ? Operation.WRAP : Operation.UNWRAP;
    }
}
