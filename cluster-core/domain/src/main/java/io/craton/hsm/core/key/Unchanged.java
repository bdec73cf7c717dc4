package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.KeyValidity;
import java.util.Optional;

/** The selected part and its version still have the state, the dates and the stage that the requester has seen. */
public record Unchanged(KeyValidity ofPart, KeyStatus ofVersion, Key.Stage stage) implements Precondition {
    public static Unchanged since(Key seen) {
        Key.Version version = seen.selectedVersion();
        Key.Part part = version.parts().stream()
                .filter(it -> it.handle().equals(seen.selected()))
                .findFirst()
                .orElseGet(version::main);
        return new Unchanged(KeyValidity.of(part.attributes()), version.status(), version.stage());
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return equals(since(key)) ? Optional.empty() : Optional.of(ObjectRefusal.OUTDATED);
    }
}
