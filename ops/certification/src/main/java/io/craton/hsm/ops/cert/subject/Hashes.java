package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.crypto.engine.UsableKey;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/** Hashes and MACs. */
public record Hashes(PlainModule module) {
    private static final int ROUNDS = 1000;

    /** The limit for one call: 1 GiB. */
    private static final long MAX_MESSAGE_BYTES = 1L << 30;

    private static final int SHAKE_MESSAGE_BYTES = 16;
    private static final int GMAC_IV_BYTES = 12;
    private static final int GMAC_TAG_BITS = 128;

    public byte[] digest(Hash hash, byte[] message) {
        Mechanism mechanism = Names.mechanism(Algorithm.DIGEST, hash, Kind.NONE);
        return Answers.of(module.module().digest(mechanism, message, 0, message.length), mechanism);
    }

    /**
     * The inner loop of the Monte Carlo tests. SHA-1 and SHA-2 hash the last three values together; SHA-3 hashes only
     * the last.
     *
     * @param messageBytes the length to which each message is truncated or zero-padded; 0 leaves it unchanged
     */
    public byte[] chain(Hash hash, byte[] seed, int messageBytes) {
        boolean takesThree = !hash.standardName().startsWith("SHA3");
        byte[][] values = {seed, seed, seed};
        for (int i = 0; i < ROUNDS; i++) {
            byte[] message = takesThree ? joined(values) : values[2];
            byte[] next = digest(hash, messageBytes == 0 ? message : Arrays.copyOf(message, messageBytes));
            values = new byte[][] {values[1], values[2], next};
        }
        return values[2];
    }

    /** Returns {@code bytes} bytes of SHAKE128 or SHAKE256 output. */
    public byte[] shake(int strength, byte[] message, int bytes) {
        return Answers.of(module.examined().shake(strength, message, bytes), "SHAKE" + strength);
    }

    /** @param nextBytes the length of the next output, which is derived from {@code value} */
    public record Extended(byte[] value, int nextBytes) {}

    /**
     * The inner loop of the SHAKE Monte Carlo tests. The first 16 bytes of each output are the next message, and its
     * last two bytes determine the next length.
     */
    public Extended chainShake(int strength, Extended from, int minBytes, int maxBytes) {
        Extended output = from;
        for (int i = 0; i < ROUNDS; i++) {
            byte[] value = shake(strength, Arrays.copyOf(output.value, SHAKE_MESSAGE_BYTES), output.nextBytes);
            int last = Byte.toUnsignedInt(value[value.length - 2]) << Byte.SIZE
                    | Byte.toUnsignedInt(value[value.length - 1]);
            output = new Extended(value, minBytes + last % (maxBytes - minBytes + 1));
        }
        return output;
    }

    /** Hashes, in one call, a large message that consists of {@code content} repeated. */
    public byte[] digestRepeated(Hash hash, byte[] content, long messageBytes) {
        if (messageBytes > MAX_MESSAGE_BYTES) {
            throw new NotOfferedException("a message of " + messageBytes + " bytes in one call");
        }
        byte[] message;
        try {
            message = new byte[(int) messageBytes];
        } catch (OutOfMemoryError e) {
            throw new NotOfferedException("a message of " + messageBytes + " bytes with this heap (java -Xmx)");
        }
        for (int i = 0; i < message.length; i += content.length) {
            System.arraycopy(content, 0, message, i, Math.min(content.length, message.length - i));
        }
        return digest(hash, message);
    }

    /** HMAC, truncated to {@code macBytes}. */
    public byte[] hmac(Hash hash, byte[] key, byte[] message, int macBytes) {
        Mechanism mechanism = Names.mechanism(Algorithm.HMAC, hash, Kind.MAC_LENGTH);
        return mac(KeyType.GENERIC_SECRET, key, mechanism, new MechanismParameters.MacLength(macBytes), message);
    }

    public byte[] cmac(byte[] key, byte[] message, int macBytes) {
        MechanismParameters length = new MechanismParameters.MacLength(macBytes);
        return mac(KeyType.AES, key, Mechanism.AES_CMAC_GENERAL, length, message);
    }

    public boolean isCmac(byte[] key, byte[] message, byte[] mac) {
        MechanismParameters length = new MechanismParameters.MacLength(mac.length);
        return isMac(key, Mechanism.AES_CMAC_GENERAL, length, message, mac);
    }

    /** Uses the AES-GMAC mechanism if it supports the lengths, otherwise the equivalent AES-GCM with no plaintext. */
    public byte[] gmac(byte[] key, byte[] iv, byte[] message, int tagBits) {
        return isGmac(iv, tagBits)
                ? mac(KeyType.AES, key, Mechanism.AES_GMAC, iv(iv), message)
                : new Ciphers(module).encrypt(key, Mechanism.AES_GCM, gcm(iv, message, tagBits), new byte[0]);
    }

    public boolean isGmac(byte[] key, byte[] iv, byte[] message, byte[] tag) {
        int tagBits = tag.length * Byte.SIZE;
        return isGmac(iv, tagBits)
                ? isMac(key, Mechanism.AES_GMAC, iv(iv), message, tag)
                : new Ciphers(module)
                        .decrypt(key, Mechanism.AES_GCM, gcm(iv, message, tagBits), tag)
                        .isPresent();
    }

    private static boolean isGmac(byte[] iv, int tagBits) {
        return iv.length == GMAC_IV_BYTES && tagBits == GMAC_TAG_BITS;
    }

    private static MechanismParameters iv(byte[] iv) {
        return new MechanismParameters.Iv(Octets.copyOf(iv));
    }

    private static MechanismParameters gcm(byte[] iv, byte[] message, int tagBits) {
        return new MechanismParameters.Gcm(Octets.copyOf(iv), Octets.copyOf(message), tagBits);
    }

    private byte[] mac(KeyType type, byte[] key, Mechanism mechanism, MechanismParameters parameters, byte[] message) {
        try (UsableKey usable = module.secretKey(type, key)) {
            return Answers.of(
                    module.module().sign(usable, mechanism, parameters, message, 0, message.length), mechanism);
        }
    }

    private boolean isMac(byte[] key, Mechanism mechanism, MechanismParameters parameters, byte[] message, byte[] mac) {
        try (UsableKey usable = module.secretKey(KeyType.AES, key)) {
            return Answers.unlessInvalid(
                            module.module().verify(usable, mechanism, parameters, message, 0, message.length, mac),
                            mechanism)
                    .isPresent();
        }
    }

    /** Concatenates the parts. */
    public static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
