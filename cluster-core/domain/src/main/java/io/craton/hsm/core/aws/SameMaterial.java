package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Precondition;
import java.util.Optional;

/**
 * Requires that no material was imported or deleted since the key was read.
 *
 * @param newest the main part of its newest version, or its placeholder
 */
public record SameMaterial(ObjectHandle newest) implements Precondition {
    public static SameMaterial as(Key key) {
        return new SameMaterial(key.versions().getLast().handle());
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return equals(as(key)) ? Optional.empty() : Optional.of(AwsRefusal.OVERTAKEN);
    }

    @Override
    public boolean needsAllVersions() {
        return false;
    }
}
