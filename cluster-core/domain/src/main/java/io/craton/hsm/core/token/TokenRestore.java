package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.token.TokenState.Initialization;
import java.util.List;
import java.util.Optional;

/**
 * Restores a token backup into an empty slot in several commits. The slot has no identity until the last one, so no
 * session can be opened and no object is visible. After a crash the slot is still empty, and whatever initialises it
 * next drops the objects. Every step can be repeated.
 */
public final class TokenRestore {
    private TokenRestore() {}

    /**
     * The result of a {@link RestoreStep.Begin} is the handle that follows the reserved ones. Refused:
     * ACTION_PROHIBITED if the slot has a token, another restore has begun or a key is in a device,
     * DEVICE_MEMORY if the token is too large.
     *
     * @param following the result of the first step; it differs if that step was overtaken and then repeated
     */
    public static Decision<TokenEvent> decide(TokenState state, TokenEvent.Restoring event, ObjectHandle following) {
        boolean isOurs = state.initialization()
                .filter(it -> it.request().equals(event.by()))
                .isPresent();
        boolean isCurrent = isOurs && following.equals(after(state.objectCounter()));
        if (state.occupant().isPresent()) {
            return isOurs && event.step() instanceof RestoreStep.Finish
                    ? Decision.unchanged()
                    : Decision.refused(Fault.ACTION_PROHIBITED);
        }
        if (!isCurrent && !(event.step() instanceof RestoreStep.Begin)) {
            return Decision.refused(Fault.ACTION_PROHIBITED);
        }
        return switch (event.step()) {
            case RestoreStep.Begin(int handles) ->
                new Decision.Accepted<>(
                        isOurs ? List.of() : List.of(event),
                        new Result.Objects(List.of(after(state.objectCounter() + (isOurs ? 0 : handles)))));
            case RestoreStep.Add(TokenPart part)
            when part.objects().stream().anyMatch(it -> it.deviceEntry().isPresent()) ->
                Decision.refused(Fault.ACTION_PROHIBITED);
            case RestoreStep.Add(TokenPart part) ->
                fits(part.addedTo(state), part)
                        ? Decision.accepted(event, Result.NOTHING)
                        : Decision.refused(Fault.DEVICE_MEMORY);
            case RestoreStep.Finish _, RestoreStep.Cancel _ -> Decision.accepted(event, Result.NOTHING);
        };
    }

    private static ObjectHandle after(long counter) {
        return ObjectHandle.ofToken(counter + 1);
    }

    /** A forged backup must not take a token beyond its limits. */
    private static boolean fits(TokenState next, TokenPart part) {
        KeyLifecycles keys = next.lifecycles();
        return next.objects().size() <= TokenLimits.MAX_OBJECTS
                && keys.states().destroyed().size() <= KeyStates.MAX_DESTROYED
                && keys.duplicates().copied().size() <= RestoreStep.MAX_HANDLES
                && keys.limits().keys().size() <= LimitLedger.MAX_KEYS
                && part.handles()
                        .allMatch(handle ->
                                !handle.isSessionObject() && handle.compareTo(after(next.objectCounter())) < 0);
    }

    static TokenState evolve(TokenState state, TokenEvent.Restoring event) {
        return switch (event.step()) {
            case RestoreStep.Begin(int handles) -> begun(TokenRecovery.blanked(state), event.by(), handles);
            case RestoreStep.Add(TokenPart part) -> part.addedTo(state);
            case RestoreStep.Finish(TokenState.Identity identity) ->
                state.with(identity).restamped();
            case RestoreStep.Cancel() -> TokenRecovery.blanked(state);
        };
    }

    private static TokenState begun(TokenState blank, RequestId by, int handles) {
        return TokenState.withoutObjects(
                blank.slot(),
                blank.identity(),
                blank.applications(),
                blank.loginKey(),
                blank.stamp(),
                blank.sessionCounter(),
                blank.objectCounter() + handles,
                Optional.of(new Initialization(by, Optional.empty())),
                blank.encryptions(),
                blank.usage(),
                blank.lifecycles());
    }
}
