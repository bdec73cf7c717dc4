package io.craton.hsm.core.aws;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.object.Attributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a key, or the placeholder of its import, is in the KMS API.
 *
 * @param id the permanent name of the key, or else its present one
 * @param purposes not empty; only other interfaces make keys with several
 */
public record AwsKeyInfo(String id, AwsKeySpec spec, List<KeyPurpose> purposes) {
    /** Empty for secrets, aliases, and keys that AWS KMS does not have. */
    public static Optional<AwsKeyInfo> of(Key key) {
        Attributes main = key.main().attributes();
        return key.main().isKey()
                ? AwsKeySpec.of(main)
                        .flatMap(spec -> of(
                                key.permanentName().orElseGet(key::name), spec, purpose -> purpose.isAllowedBy(main)))
                : PendingImport.of(key)
                        .flatMap(it ->
                                AwsKeySpec.of(it.spec()).flatMap(spec -> of(it.name(), spec, it.purposes()::contains)));
    }

    private static Optional<AwsKeyInfo> of(String id, AwsKeySpec spec, Predicate<KeyPurpose> isAllowed) {
        List<KeyPurpose> purposes = new ArrayList<>(spec.purposes);
        purposes.removeIf(isAllowed.negate());
        return purposes.isEmpty() || id.isEmpty() ? Optional.empty() : Optional.of(new AwsKeyInfo(id, spec, purposes));
    }

    /** Whether a key or alias has this name now, or as its permanent name. The label of a single version is no name. */
    public static boolean isNamed(Key object, String name) {
        return object.permanentName().equals(Optional.of(name))
                || (object.name().equals(name) && PendingImport.of(object).isEmpty());
    }

    /** Whether an alias may move from the other key to this one. */
    public boolean canReplace(AwsKeyInfo other) {
        return purposes.contains(other.purposes.getFirst())
                && spec.spec.type().isSecret() == other.spec.spec.type().isSecret();
    }
}
