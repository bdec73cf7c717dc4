package io.craton.hsm.crypto.custody;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.crypto.memory.Secrets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A key that is loaded into a backend of the module. It adds no lock, copy or allocation to a signature. */
class SoftwareKey implements OpenKey {

    private final CryptoModule module;
    private final UsableKey key;

    SoftwareKey(CryptoModule module, UsableKey key) {
        this.module = module;
        this.key = key;
    }

    @Override
    public KeyType type() {
        return key.type();
    }

    @Override
    public Outcome<byte[]> sign(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return module.sign(key, mechanism, parameters, data, offset, length);
    }

    @Override
    public Outcome<Outcome.Unit> verify(
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] data,
            int offset,
            int length,
            byte[] signature) {
        return module.verify(key, mechanism, parameters, data, offset, length, signature);
    }

    @Override
    public Outcome<byte[]> signRecoverably(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return module.signRecoverably(key, mechanism, parameters, data, offset, length);
    }

    @Override
    public Outcome<byte[]> recover(
            Mechanism mechanism, MechanismParameters parameters, byte[] signature, int offset, int length) {
        return module.recover(key, mechanism, parameters, signature, offset, length);
    }

    @Override
    public Outcome<byte[]> encrypt(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return module.encrypt(key, mechanism, parameters, data, offset, length);
    }

    @Override
    public Outcome<byte[]> decrypt(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return module.decrypt(key, mechanism, parameters, data, offset, length);
    }

    @Override
    public Outcome<PartialOperation> begin(Operation operation, Mechanism mechanism, MechanismParameters parameters) {
        return module.begin(operation, mechanism, parameters, key);
    }

    @Override
    public Outcome<PartialOperation> beginTwoPasses(
            Mechanism mechanism, MechanismParameters parameters, long passBytes) {
        return module.beginTwoPasses(mechanism, parameters, key, passBytes);
    }

    @Override
    public Outcome<byte[]> wrap(Mechanism mechanism, MechanismParameters parameters, KeyMaterial other) {
        return module.wrap(key, mechanism, parameters, other.content());
    }

    @Override
    public Outcome<KeyMaterial> unwrap(Mechanism mechanism, MechanismParameters parameters, byte[] wrapped) {
        return module.unwrap(key, mechanism, parameters, wrapped).map(KeyMaterial.InMemory::new);
    }

    @Override
    public Outcome<KeyMaterial> unwrap(
            Mechanism mechanism, MechanismParameters parameters, byte[] wrapped, Attributes wanted) {
        return unwrap(mechanism, parameters, wrapped).flatMap(value -> {
            if (mechanism != Mechanism.AES_CBC || !(value instanceof KeyMaterial.InMemory)) {
                return Outcome.done(value);
            }
            try (value) {
                return value.content().withBytes(padded -> withoutZeros(padded, wanted));
            }
        });
    }

    /** Removes nothing but padding, because a key that a caller could shorten could be guessed piece by piece. */
    private Outcome<KeyMaterial> withoutZeros(byte[] padded, Attributes wanted) {
        long bytes = wanted.keyType().orElseThrow().isSecret()
                ? wanted.number(AttributeType.VALUE_LEN).orElse((long) padded.length)
                : sequenceBytes(padded);
        boolean fits = bytes > 0 && bytes <= padded.length && padded.length - bytes < Mechanism.AES_BLOCK_BYTES;
        int padding = 0;
        for (int i = fits ? (int) bytes : padded.length; i < padded.length; i++) {
            padding |= padded[i];
        }
        if (!fits || padding != 0) {
            return Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
        }
        byte[] value = Arrays.copyOf(padded, (int) bytes);
        try {
            return Outcome.done(new KeyMaterial.InMemory(module.secrets().take(value)));
        } catch (SecretMemoryException e) {
            Secrets.wipe(value);
            return Outcome.refused(Fault.DEVICE_MEMORY);
        }
    }

    /** The length that the header of a PKCS#8 encoding states, including itself. The import checks the rest. */
    private static int sequenceBytes(byte[] der) {
        int first = der.length < Mechanism.AES_BLOCK_BYTES ? 0 : Byte.toUnsignedInt(der[1]);
        return switch (first) {
            case 0x81 -> 3 + Byte.toUnsignedInt(der[2]);
            case 0x82 -> 4 + (Byte.toUnsignedInt(der[2]) << Byte.SIZE) + Byte.toUnsignedInt(der[3]);
            default -> 2 + first;
        };
    }

    @Override
    public Outcome<KeyMaterial> derive(
            Mechanism mechanism, MechanismParameters parameters, List<KeyMaterial> others, int bytes) {
        List<Secret> values = others.stream().map(KeyMaterial::content).toList();
        return module.derive(key, mechanism, parameters, values, bytes).map(KeyMaterial.InMemory::new);
    }

    @Override
    public Outcome<KeyBlock> deriveKeyBlock(
            Mechanism mechanism, MechanismParameters.TlsKeys parameters, List<Integer> keyBytes) {
        return module.derive(key, mechanism, parameters, 0).flatMap(block -> {
            try (block) {
                return block.withBytes(bytes -> split(bytes, keyBytes, 2 * parameters.ivBytes()));
            }
        });
    }

    private Outcome<KeyBlock> split(byte[] block, List<Integer> keyBytes, int vectorBytes) {
        List<KeyMaterial> keys = new ArrayList<>();
        int from = 0;
        try {
            for (int bytes : keyBytes) {
                keys.add(
                        new KeyMaterial.InMemory(module.secrets().take(Arrays.copyOfRange(block, from, from + bytes))));
                from += bytes;
            }
        } catch (SecretMemoryException e) {
            keys.forEach(KeyMaterial::close);
            return Outcome.refused(Fault.DEVICE_MEMORY);
        }
        return Outcome.done(new KeyBlock(keys, Arrays.copyOfRange(block, block.length - vectorBytes, block.length)));
    }

    @Override
    public Outcome<Encapsulated> encapsulate(Mechanism mechanism, MechanismParameters parameters, int bytes) {
        return module.encapsulate(key, mechanism, parameters, bytes)
                .map(made -> new Encapsulated(new KeyMaterial.InMemory(made.secret()), made.ciphertext()));
    }

    @Override
    public Outcome<KeyMaterial> decapsulate(
            Mechanism mechanism, MechanismParameters parameters, byte[] ciphertext, int bytes) {
        return module.decapsulate(key, mechanism, parameters, ciphertext, bytes).map(KeyMaterial.InMemory::new);
    }

    @Override
    public void close() {
        key.close();
    }
}
