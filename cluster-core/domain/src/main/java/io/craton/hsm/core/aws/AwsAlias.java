package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Precondition;
import java.util.Optional;

/** Requires the alias with this name, and not a key that has it. */
public record AwsAlias(String name) implements Precondition {
    public KeyTarget target() {
        return KeyTarget.of(new KeySelector.WithPermanentName(name), this);
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        if (!AwsKeyInfo.isNamed(key, name)) {
            return Optional.of(AwsRefusal.NO_SUCH_ALIAS);
        }
        return key.main().aliasOf().isPresent() ? Optional.empty() : Optional.of(AwsRefusal.NOT_AN_ALIAS);
    }

    @Override
    public boolean needsAllVersions() {
        return false;
    }
}
