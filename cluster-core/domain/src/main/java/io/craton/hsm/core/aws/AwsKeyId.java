package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Precondition;
import java.util.Optional;

/**
 * Requires a key of the KMS API with this ID or name.
 *
 * @param version the one that an ARN names if the key {@linkplain AwsKeySpec#hasArnPerVersion has one for each}, or
 *     {@link #ANY_VERSION}
 */
public record AwsKeyId(String id, int version) implements Precondition {
    public static final int ANY_VERSION = 0;

    public KeyTarget target() {
        return KeyTarget.of(new KeySelector.WithPermanentName(id), this);
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        if (!AwsKeyInfo.isNamed(key, id)) {
            return Optional.of(KeyRefusal.NO_SUCH_KEY);
        }
        AwsKeyInfo info = AwsKeyInfo.of(key).orElse(null);
        if (info == null) {
            return Optional.of(key.main().isKey() ? AwsRefusal.UNKNOWN_TYPE : KeyRefusal.NO_SUCH_KEY);
        }
        boolean hasVersion = version == ANY_VERSION
                || !info.spec().hasArnPerVersion()
                || key.version(version)
                        .filter(it -> it.stage() != Key.Stage.STAGED)
                        .isPresent();
        return hasVersion ? Optional.empty() : Optional.of(AwsRefusal.NO_SUCH_VERSION);
    }

    @Override
    public boolean needsAllVersions() {
        return version > 1;
    }
}
