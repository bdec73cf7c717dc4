package io.craton.hsm.kmip.object;

import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.kmip.ttlv.MaskBit;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Translates between the Cryptographic Usage Mask and the usages that the token enforces. */
final class UsageMask {
    private static final Map<CryptographicUsageMask, Operation> OPERATIONS = Map.ofEntries(
            Map.entry(CryptographicUsageMask.SIGN, Operation.SIGN),
            Map.entry(CryptographicUsageMask.MAC_GENERATE, Operation.SIGN),
            Map.entry(CryptographicUsageMask.VERIFY, Operation.VERIFY),
            Map.entry(CryptographicUsageMask.MAC_VERIFY, Operation.VERIFY),
            Map.entry(CryptographicUsageMask.ENCRYPT, Operation.ENCRYPT),
            Map.entry(CryptographicUsageMask.DECRYPT, Operation.DECRYPT),
            Map.entry(CryptographicUsageMask.WRAP_KEY, Operation.WRAP),
            Map.entry(CryptographicUsageMask.UNWRAP_KEY, Operation.UNWRAP),
            Map.entry(CryptographicUsageMask.DERIVE_KEY, Operation.DERIVE),
            Map.entry(CryptographicUsageMask.KEY_AGREEMENT, Operation.DERIVE));

    private static final int OF_PAIRS = MaskBit.mask(
            CryptographicUsageMask.SIGN, CryptographicUsageMask.VERIFY, CryptographicUsageMask.KEY_AGREEMENT);
    private static final int OF_SECRET_KEYS =
            MaskBit.mask(CryptographicUsageMask.MAC_GENERATE, CryptographicUsageMask.MAC_VERIFY);

    private UsageMask() {}

    static Set<Operation> operations(int mask) {
        return OPERATIONS.entrySet().stream()
                .filter(it -> it.getKey().isIn(mask) || CryptographicUsageMask.UNRESTRICTED.isIn(mask))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
    }

    /**
     * The present usages of a key, in the words of its creator as far as these are still true.
     *
     * @param given the mask with which it was created; 0 for none
     */
    static int of(ManagedObject key, int given) {
        Set<Operation> named = operations(given);
        int lost = bits(it -> named.contains(it) && key.hasUsage(it) && !permits(key, it));
        int kept = lost == 0 ? given : given & ~lost & ~CryptographicUsageMask.UNRESTRICTED.code();
        Set<Operation> shown = operations(kept);
        int others = bits(it -> permits(key, it) && !shown.contains(it));
        return kept | (others & ~(key.objectClass() == ObjectClass.SECRET_KEY ? OF_PAIRS : OF_SECRET_KEYS));
    }

    private static boolean permits(ManagedObject key, Operation operation) {
        return key.permits(operation) && key.constraints().permits(operation);
    }

    private static int bits(Predicate<Operation> which) {
        return OPERATIONS.entrySet().stream()
                .filter(it -> which.test(it.getValue()))
                .mapToInt(it -> it.getKey().code())
                .sum();
    }
}
