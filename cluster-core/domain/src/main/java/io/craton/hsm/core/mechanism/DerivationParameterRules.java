package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import java.util.List;

/** The limits of the parameters of key derivations and of CKM_RSA_AES_KEY_WRAP. */
final class DerivationParameterRules {

    /** The maximum size of an attribute. */
    private static final int MAX_DATA_BYTES = 64 * 1024;

    /** More fields than any protocol uses. */
    private static final int MAX_FIELDS = 32;

    /** SP 800-108, section 4.1: r is at most 32. */
    private static final int MAX_COUNTER_BITS = 32;

    /** Takes a few seconds of one core for each block of output. */
    private static final int MAX_ITERATIONS = 5_000_000;

    private static final int MAX_SALT_BYTES = 4096;

    private DerivationParameterRules() {}

    static boolean fit(Kind kind, MechanismParameters parameters) {
        return switch (parameters) {
            case MechanismParameters.RsaAes(int bits, MechanismParameters.Oaep oaep) ->
                kind == Kind.RSA_AES && (bits == 128 || bits == 192 || bits == 256) && isData(oaep.label());
            case MechanismParameters.Data(Octets data) ->
                isData(data) && (kind == Kind.DATA || kind == Kind.BLOCKS && isBlocks(data));
            case MechanismParameters.IvAndData(Octets iv, Octets data) ->
                kind == Kind.IV_AND_BLOCKS
                        && iv.length() == Mechanism.AES_BLOCK_BYTES
                        && isData(data)
                        && isBlocks(data);
            case MechanismParameters.OtherKey _ -> kind == Kind.OTHER_KEY;
            case MechanismParameters.FirstBit(int bit) -> kind == Kind.FIRST_BIT && bit >= 0;
            case MechanismParameters.CounterKdf(Hash _, List<KdfField> fields) ->
                kind == Kind.COUNTER_KDF && areFields(fields);
            case MechanismParameters.Password(Hash _, Octets salt, int iterations) ->
                kind == Kind.PASSWORD
                        && salt.length() <= MAX_SALT_BYTES
                        && iterations >= 1
                        && iterations <= MAX_ITERATIONS;
            default -> false;
        };
    }

    private static boolean isData(Octets data) {
        return data.length() <= MAX_DATA_BYTES;
    }

    private static boolean isBlocks(Octets data) {
        return !data.isEmpty() && data.length() % Mechanism.AES_BLOCK_BYTES == 0;
    }

    /** Exactly one counter, at most one length, and a bounded size (PKCS#11 3.2, section 6.42, counter mode). */
    private static boolean areFields(List<KdfField> fields) {
        int counters = 0;
        int lengths = 0;
        long bytes = 0;
        for (KdfField field : fields) {
            switch (field) {
                case KdfField.Counter(boolean _, int bits) -> counters += isWidth(bits, MAX_COUNTER_BITS) ? 1 : 2;
                case KdfField.Length(boolean _, boolean _, int bits) -> lengths += isWidth(bits, Long.SIZE) ? 1 : 2;
                case KdfField.Bytes(Octets value) -> bytes += value.length();
                case KdfField.Key _ -> {}
            }
        }
        return fields.size() <= MAX_FIELDS && counters == 1 && lengths <= 1 && bytes <= MAX_DATA_BYTES;
    }

    private static boolean isWidth(int bits, int max) {
        return bits >= Byte.SIZE && bits <= max && bits % Byte.SIZE == 0;
    }
}
