package io.craton.hsm.core.aws;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Optional;

/**
 * What a key is in the KMS API.
 *
 * @param id the permanent name of the key, or else its present one
 * @param purposes not empty; only other interfaces make keys with several
 */
public record AwsKeyInfo(String id, AwsKeySpec spec, List<KeyPurpose> purposes) {
    /** Empty for secrets, aliases, and keys that AWS KMS does not have. */
    public static Optional<AwsKeyInfo> of(Key key) {
        Attributes main = key.main().attributes();
        String id = key.permanentName().orElseGet(key::name);
        return AwsKeySpec.of(main)
                .filter(_ -> key.main().isKey() && !id.isEmpty())
                .map(spec -> new AwsKeyInfo(
                        id,
                        spec,
                        spec.purposes.stream()
                                .filter(it -> it.isAllowedBy(main))
                                .toList()))
                .filter(it -> !it.purposes.isEmpty());
    }

    /** Whether a key or alias has this name now, or as its permanent name. The label of a single version is no name. */
    public static boolean isNamed(Key object, String name) {
        return object.permanentName().equals(Optional.of(name)) || object.name().equals(name);
    }

    /** Whether an alias may move from the other key to this one. */
    public boolean canReplace(AwsKeyInfo other) {
        return purposes.contains(other.purposes.getFirst())
                && spec.spec.type().isSecret() == other.spec.spec.type().isSecret();
    }
}
