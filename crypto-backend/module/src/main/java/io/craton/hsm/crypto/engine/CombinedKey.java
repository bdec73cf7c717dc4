package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.Secrets;
import java.util.Arrays;
import java.util.List;

/**
 * Derives a key by combining a key with data or with another key (PKCS#11 3.2, section 6.43). Unlike the standard, this
 * never truncates the base key: a derived key with a single unknown byte would reveal that byte to an attacker who
 * tries all 256 values.
 */
final class CombinedKey implements Engine.Combining {
    private final Mechanism mechanism;
    private final UsableKey key;

    CombinedKey(Mechanism mechanism, UsableKey key) {
        this.mechanism = mechanism;
        this.key = key;
    }

    @Override
    public Outcome<byte[]> derive(MechanismParameters parameters, List<Secret> others, int bytes) {
        byte[] value = key.key().getEncoded();
        try {
            return switch (parameters) {
                case MechanismParameters.OtherKey _ ->
                    untruncated(others.getFirst().withBytes(other -> concatenate(value, other)), bytes);
                case MechanismParameters.Data(Octets data) -> with(value, data.toByteArray(), bytes);
                case MechanismParameters.FirstBit(int bit) -> part(value, bit, bytes);
                default -> throw new IllegalArgumentException("unsupported parameters for " + mechanism);
            };
        } finally {
            Secrets.wipe(value);
        }
    }

    private Outcome<byte[]> with(byte[] value, byte[] data, int bytes) {
        return switch (mechanism) {
            case CONCATENATE_BASE_AND_DATA -> untruncated(concatenate(value, data), bytes);
            case CONCATENATE_DATA_AND_BASE -> untruncated(concatenate(data, value), bytes);
            default ->
                data.length < value.length
                        ? Outcome.refused(Fault.KEY_SIZE_RANGE)
                        : untruncated(xor(value, data), bytes);
        };
    }

    private static Outcome<byte[]> untruncated(byte[] derived, int bytes) {
        if (bytes == 0 || bytes == derived.length) {
            return Outcome.done(derived);
        }
        Secrets.wipe(derived);
        return Outcome.refused(Fault.KEY_SIZE_RANGE);
    }

    private static byte[] concatenate(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    private static byte[] xor(byte[] value, byte[] data) {
        byte[] xor = new byte[value.length];
        for (int i = 0; i < xor.length; i++) {
            xor[i] = (byte) (value[i] ^ data[i]);
        }
        return xor;
    }

    /**
     * Extracts bits starting at {@code firstBit}, wrapping around at the end. Never called for keys whose value is
     * secret.
     */
    private static Outcome<byte[]> part(byte[] value, int firstBit, int bytes) {
        if (bytes == 0 || bytes > value.length) {
            return Outcome.refused(bytes == 0 ? Fault.TEMPLATE_INCOMPLETE : Fault.KEY_SIZE_RANGE);
        }
        if (firstBit >= value.length * Byte.SIZE) {
            return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
        }
        byte[] part = new byte[bytes];
        int shift = firstBit % Byte.SIZE;
        for (int i = 0; i < bytes; i++) {
            int at = firstBit / Byte.SIZE + i;
            int pair = (value[at % value.length] & 0xff) << Byte.SIZE | value[(at + 1) % value.length] & 0xff;
            part[i] = (byte) (pair >>> (Byte.SIZE - shift));
        }
        return Outcome.done(part);
    }
}
