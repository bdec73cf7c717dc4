package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Decides what goes with a deleted object, and for how long it is kept. The callers have checked the rights. Pure. */
public record DeletionDecisions(TokenKeys keys) {
    /** The deletions that one event erases. */
    public static final int MAX_ERASED = 256;

    /**
     * Deletes versions of a key with their copies, and with the aliases that would stand for nothing.
     *
     * @param parts the one that describes the deletion first
     * @param by empty to erase them at once
     */
    Decision<TokenEvent> delete(List<ObjectHandle> parts, Optional<UserAndTime> by) {
        DuplicatedKeys duplicates = keys.state().lifecycles().duplicates();
        return removal(
                Stream.concat(parts.stream(), parts.stream().flatMap(duplicates::copiesOf))
                        .distinct()
                        .toList(),
                by);
    }

    /** As C_DestroyObject. Programs copy a key and destroy it to change its attributes, so a copy takes the place of a lone version. */
    Decision<TokenEvent> deleteObject(ObjectHandle object, UserAndTime by) {
        if (keys.hasSeveralVersions(object)) {
            return delete(List.of(object), Optional.of(by));
        }
        Decision<TokenEvent> removal = removal(List.of(object), Optional.of(by));
        return removal instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result)
                ? new Decision.Accepted<>(
                        Stream.concat(new CopyDecisions(keys).handingOver(object, by), events.stream())
                                .toList(),
                        result)
                : removal;
    }

    private Decision<TokenEvent> removal(List<ObjectHandle> objects, Optional<UserAndTime> by) {
        List<ObjectHandle> all = Stream.concat(
                        objects.stream(), new NameDecisions(keys).aliasesEndingWith(objects).stream())
                .distinct()
                .toList();
        return all.size() > Deletion.MAX_OBJECTS
                ? Decision.refused(KeyRefusal.TOO_LARGE_TO_DESTROY)
                : new Decision.Accepted<>(removing(all, by).toList(), new Result.Objects(all));
    }

    /** The events for exactly these objects. */
    Stream<TokenEvent> removing(List<ObjectHandle> objects, Optional<UserAndTime> by) {
        TokenState state = keys.state();
        long keptMillis = TimeUnit.DAYS.toMillis(state.policy().keepDeletedDays());
        if (by.isEmpty() || keptMillis == 0) {
            return Stream.of(new TokenEvent.PartsDestroyed(objects));
        }
        Deletion deletion = new Deletion(
                objects,
                by.get(),
                by.get().atMillis() + keptMillis,
                objects.stream()
                        .mapToLong(it -> state.outline(it).orElseThrow().bytes())
                        .sum(),
                DeletedKeys.queueFor(
                        state.usage().of(Collections.min(objects)).totals().created(), by.get()));
        List<ObjectHandle> displaced = state.lifecycles()
                .deleted()
                .displacedBy(deletion, state.catalog().salt());
        return Stream.concat(
                Stream.of(new TokenEvent.ObjectsDeleted(deletion)),
                displaced.stream()
                        .gather(Gatherers.windowFixed(MAX_ERASED))
                        .map(it -> new TokenEvent.DeletionsErased(List.copyOf(it), false)));
    }

    /** Erases some of the deletions whose time is up. */
    public static Decision<TokenEvent> eraseDue(TokenState state, KeyClock clock) {
        List<ObjectHandle> due = state.lifecycles()
                .deleted()
                .due(clock.millis())
                .limit(clock.isAgreed() ? MAX_ERASED : 0)
                .toList();
        return due.isEmpty()
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.DeletionsErased(due, true), Result.NOTHING);
    }

    /** The decision of a node that keeps nothing of what is deleted. */
    public static Decision<TokenEvent> erasingAtOnce(Decision<TokenEvent> decision) {
        return decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result)
                ? new Decision.Accepted<>(
                        events.stream()
                                .map(event -> event instanceof TokenEvent.ObjectsDeleted it
                                        ? new TokenEvent.PartsDestroyed(it.destroyed())
                                        : event)
                                .toList(),
                        result)
                : decision;
    }
}
