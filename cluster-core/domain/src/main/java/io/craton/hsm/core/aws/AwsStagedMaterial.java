package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Precondition;
import java.util.Optional;

/** Requires that this later version still waits for its rotation. */
public record AwsStagedMaterial(int version) implements Precondition {
    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return key.inStage(Key.Stage.STAGED)
                        .filter(it -> it.number() == version)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(AwsRefusal.OVERTAKEN);
    }
}
