package io.craton.hsm.core.leader;

import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import java.util.List;

/** The objects that an event contains. */
public final class WrittenObjects {
    private WrittenObjects() {}

    public static List<StoredObject> of(TokenEvent event) {
        return switch (event) {
            case TokenEvent.ObjectsCreated it -> it.objects();
            case TokenEvent.ObjectChanged it -> List.of(it.object());
            case TokenEvent.KeyEvent it -> it.written();
            case TokenEvent.Resealed it -> it.objects();
            case TokenEvent.Restoring(var _, RestoreStep.Add it) -> it.part().objects();
            case TokenEvent other -> List.of();
        };
    }

    public static long bytesOf(TokenEvent event) {
        return of(event).stream().mapToLong(StoredObject::bytes).sum();
    }
}
