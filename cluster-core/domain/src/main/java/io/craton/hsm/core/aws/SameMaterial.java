package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Precondition;
import java.util.List;
import java.util.Optional;

/**
 * Requires that no material was imported or deleted since the key was read.
 *
 * @param withValue the main parts of its versions that have a value
 */
public record SameMaterial(List<ObjectHandle> withValue) implements Precondition {
    public static SameMaterial as(Key key) {
        return new SameMaterial(key.versions().stream()
                .filter(Key.Version::hasValue)
                .map(Key.Version::handle)
                .toList());
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return equals(as(key)) ? Optional.empty() : Optional.of(AwsRefusal.OVERTAKEN);
    }
}
