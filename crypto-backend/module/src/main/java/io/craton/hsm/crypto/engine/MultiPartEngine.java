package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/** The engine of a multi-part operation. {@link GuardedOperation} enforces the call order. */
interface MultiPartEngine {
    byte[] NOTHING = {};

    Outcome<byte[]> update(byte[] data, int offset, int length) throws GeneralSecurityException;

    default Outcome<byte[]> finish() throws GeneralSecurityException {
        return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
    }

    default Outcome<Outcome.Unit> finishVerify(byte[] signature) throws GeneralSecurityException {
        return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
    }

    /** See {@link PartialOperation#bufferBytesAfter}. */
    default long bufferBytesAfter(int inputBytes) {
        return 0;
    }

    /** Wipes any buffered input. */
    default void discard() {}

    /** Computes a signature or MAC with an engine that is already started. */
    record Signing(Engine.MultiPartSigning engine) implements MultiPartEngine {
        @Override
        public Outcome<byte[]> update(byte[] data, int offset, int length) throws GeneralSecurityException {
            engine.update(data, offset, length);
            return Outcome.done(NOTHING);
        }

        @Override
        public Outcome<byte[]> finish() throws GeneralSecurityException {
            return engine.finish();
        }
    }

    /** Verifies a signature or MAC with an engine that is already started. */
    record Verifying(Engine.MultiPartVerifying engine) implements MultiPartEngine {
        @Override
        public Outcome<byte[]> update(byte[] data, int offset, int length) throws GeneralSecurityException {
            engine.update(data, offset, length);
            return Outcome.done(NOTHING);
        }

        @Override
        public Outcome<Outcome.Unit> finishVerify(byte[] signed) throws GeneralSecurityException {
            return engine.finish(signed);
        }
    }

    record Digesting(MessageDigest digest) implements MultiPartEngine {
        @Override
        public Outcome<byte[]> update(byte[] data, int offset, int length) {
            digest.update(data, offset, length);
            return Outcome.done(NOTHING);
        }

        @Override
        public Outcome<byte[]> finish() {
            return Outcome.done(digest.digest());
        }

        @Override
        public void discard() {
            digest.reset();
        }
    }

    /** A cipher that returns output as input arrives. */
    final class Streaming implements MultiPartEngine {
        private final Engine.Streaming engine;
        private final MechanismParameters parameters;
        private final Cipher cipher;
        private long fed;

        Streaming(Engine.Streaming engine, MechanismParameters parameters) throws GeneralSecurityException {
            this.engine = engine;
            this.parameters = parameters;
            this.cipher = engine.start(parameters);
        }

        @Override
        public Outcome<byte[]> update(byte[] data, int offset, int length) {
            fed += length;
            Fault refusal = engine.refusal(parameters, fed, false);
            return refusal == null
                    ? Outcome.done(orNothing(cipher.update(data, offset, length)))
                    : Outcome.refused(refusal);
        }

        private static byte[] orNothing(byte @Nullable [] output) {
            return output == null ? NOTHING : output;
        }

        @Override
        public Outcome<byte[]> finish() throws GeneralSecurityException {
            Fault refusal = engine.refusal(parameters, fed, true);
            if (refusal != null) {
                return Outcome.refused(refusal);
            }
            try {
                return Outcome.done(cipher.doFinal());
            } catch (BadPaddingException e) {
                return Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
            }
        }
    }

    /**
     * Buffers input, up to a limit, for algorithms that need all of it first, such as authenticated decryption or
     * ML-DSA.
     */
    final class Buffering implements MultiPartEngine {
        private static final int START_BYTES = 4096;

        private final Engine engine;
        private final MechanismParameters parameters;
        private final int maxBytes;
        private byte[] buffer = NOTHING;
        private int used;

        Buffering(Engine engine, MechanismParameters parameters, int maxBytes) {
            this.engine = engine;
            this.parameters = parameters;
            this.maxBytes = maxBytes;
        }

        @Override
        public long bufferBytesAfter(int inputBytes) {
            long needed = (long) used + inputBytes;
            return needed <= buffer.length || needed > maxBytes
                    ? buffer.length
                    : Math.max(Math.max(START_BYTES, needed), Math.min(maxBytes, 2L * buffer.length));
        }

        @Override
        public Outcome<byte[]> update(byte[] data, int offset, int length) {
            if (length > maxBytes - used) {
                return Outcome.refused(Fault.DATA_LEN_RANGE);
            }
            if (used + length > buffer.length) {
                byte[] larger = Arrays.copyOf(buffer, (int) bufferBytesAfter(length));
                Secrets.wipe(buffer);
                buffer = larger;
            }
            System.arraycopy(data, offset, buffer, used, length);
            used += length;
            return Outcome.done(NOTHING);
        }

        @Override
        public Outcome<byte[]> finish() throws GeneralSecurityException {
            return switch (engine) {
                case Engine.Ciphering cipher -> cipher.run(parameters, buffer, 0, used);
                case Engine.Signing signing -> signing.sign(parameters, buffer, 0, used);
                default -> MultiPartEngine.super.finish();
            };
        }

        @Override
        public Outcome<Outcome.Unit> finishVerify(byte[] signature) throws GeneralSecurityException {
            return engine instanceof Engine.Verifying verifying
                    ? verifying.verify(parameters, buffer, 0, used, signature)
                    : MultiPartEngine.super.finishVerify(signature);
        }

        @Override
        public void discard() {
            Secrets.wipe(buffer);
            buffer = NOTHING;
            used = 0;
        }
    }
}
