package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KdfField;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.util.Iterator;
import java.util.List;

/**
 * CKM_SP800_108_COUNTER_KDF (SP 800-108, section 4.1). Each block is a MAC over caller-defined fields, one of which is
 * a counter.
 */
final class CounterKdf implements Engine.Combining {
    private static final int CMAC_BYTES = 16;

    private final Backends backends;
    private final UsableKey key;

    CounterKdf(Backends backends, UsableKey key) {
        this.backends = backends;
        this.key = key;
    }

    @Override
    public Outcome<byte[]> derive(MechanismParameters parameters, List<Secret> others, int bytes)
            throws GeneralSecurityException {
        MechanismParameters.CounterKdf kdf = (MechanismParameters.CounterKdf) parameters;
        if (kdf.hash() == null && key.type() != KeyType.AES) {
            return Outcome.refused(Fault.KEY_TYPE_INCONSISTENT);
        }
        int blockBytes = kdf.hash() == null ? CMAC_BYTES : kdf.hash().bytes();
        int wanted = bytes == 0 ? blockBytes : bytes;
        int blocks = (wanted + blockBytes - 1) / blockBytes;
        if (blocks >>> counterBits(kdf) != 0) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        Macs.Code prf = kdf.hash() == null
                ? new AesCmac(backends.first(Mechanism.AES_CMAC), key)
                : new Hmac(backends, key, kdf.hash());
        byte[] derived = new byte[wanted];
        for (int block = 1, done = 0; done < wanted; block++, done += blockBytes) {
            prf.start(MechanismParameters.None.NONE);
            feed(prf, kdf.fields(), others.iterator(), block, new long[] {wanted, (long) blocks * blockBytes});
            byte[] output = prf.finish();
            System.arraycopy(output, 0, derived, done, Math.min(blockBytes, wanted - done));
            Secrets.wipe(output);
        }
        return Outcome.done(derived);
    }

    /** Capped at 31 so that the shift distance does not wrap. No key needs that many blocks. */
    private static int counterBits(MechanismParameters.CounterKdf kdf) {
        for (KdfField field : kdf.fields()) {
            if (field instanceof KdfField.Counter(boolean _, int bits)) {
                return Math.min(bits, Integer.SIZE - 1);
            }
        }
        throw new IllegalArgumentException("the KDF parameters have no counter field");
    }

    /** @param lengths the length of the key and the total length of all blocks, in bytes */
    private static void feed(Macs.Code prf, List<KdfField> fields, Iterator<Secret> others, int block, long[] lengths)
            throws GeneralSecurityException {
        for (KdfField field : fields) {
            byte[] value = switch (field) {
                case KdfField.Counter(boolean littleEndian, int bits) -> number(block, littleEndian, bits);
                case KdfField.Length(boolean ofBlocks, boolean littleEndian, int bits) ->
                    number(lengths[ofBlocks ? 1 : 0] * Byte.SIZE, littleEndian, bits);
                case KdfField.Bytes(Octets bytes) -> bytes.toByteArray();
                case KdfField.Key _ -> others.next().withBytes(byte[]::clone);
            };
            prf.update(value, 0, value.length);
            Secrets.wipe(value);
        }
    }

    private static byte[] number(long number, boolean littleEndian, int bits) {
        byte[] bytes = new byte[bits / Byte.SIZE];
        for (int i = 0; i < bytes.length; i++) {
            bytes[littleEndian ? i : bytes.length - 1 - i] = (byte) (number >>> (Byte.SIZE * i));
        }
        return bytes;
    }
}
