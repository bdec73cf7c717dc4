package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.Key;
import java.security.ProviderException;
import org.jspecify.annotations.Nullable;

/**
 * A key that stays in a device. The module applies its policy, checks the input and hashes as for its own keys, and leaves
 * the step that needs the key to the device. Thread-safe.
 */
public abstract class ExternalKey implements Key {

    private static final long serialVersionUID = 1;

    /** A device gets its input and additional data in one piece, which must fit into one message between nodes. */
    public static final int MAX_INPUT_BYTES = 960 * 1024;

    /** The device has refused, or cannot be used. The message is for operators, and holds no secret. */
    public static final class Failure extends ProviderException {
        private static final long serialVersionUID = 1;

        private final Fault fault;

        public Failure(Fault fault, String reason) {
            super(reason);
            this.fault = fault;
        }

        public Fault fault() {
            return fault;
        }
    }

    /**
     * The mechanism of the device that does the private step of {@code mechanism}.
     *
     * @throws Failure if it has none
     */
    protected abstract Mechanism primitive(Mechanism mechanism, Operation operation);

    /**
     * Signs, encrypts or decrypts, or derives the shared secret of ECDH from the peer's point.
     *
     * @throws Failure if there is no result
     */
    protected abstract byte[] run(
            Operation operation, Mechanism primitive, MechanismParameters parameters, byte[] input);

    /** What the primitive of a signature mechanism takes for a digest. */
    public static byte[] signatureInput(Mechanism mechanism, byte[] digest) {
        return Secrets.concatenation(Hashed.prefix(mechanism), digest);
    }

    @Override
    public String getAlgorithm() {
        return "external";
    }

    @Override
    public @Nullable String getFormat() {
        return null;
    }

    @Override
    public byte @Nullable [] getEncoded() {
        return null;
    }
}
