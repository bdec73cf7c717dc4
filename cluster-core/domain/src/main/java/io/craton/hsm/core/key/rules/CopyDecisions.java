package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Links new copies to their originals. Pure. */
record CopyDecisions(TokenKeys keys) {
    /** The new objects as they are stored. */
    List<StoredObject> unlinked(List<StoredObject> objects, List<Key.Part> created) {
        return objects.stream()
                .map(object -> created.stream()
                        .filter(it -> it.handle().equals(object.handle())
                                && KeyCopies.source(it.attributes()).isPresent())
                        .findFirst()
                        .map(it -> keys.reader().withAttributes(object, KeyCopies.unlinked(it.attributes())))
                        .orElse(object))
                .toList();
    }

    /** The creation with the links of the copies among its objects. A copy of a copy starts with the restrictions of that. */
    Decision<TokenEvent> linked(Decision<TokenEvent> creation, List<Key.Part> created) {
        List<TokenEvent> events = new ArrayList<>();
        for (Key.Part copy : created) {
            ObjectHandle source = KeyCopies.source(copy.attributes()).orElse(null);
            if (source == null) {
                continue;
            }
            if (!keys.state().objects().containsKey(source)) {
                return Decision.refused(KeyRefusal.NO_SUCH_KEY);
            }
            if (keys.familyOf(source).skip(DuplicatedKeys.MAX_COPIES).findAny().isPresent()) {
                return Decision.refused(KeyRefusal.TOO_MANY_COPIES);
            }
            Optional<ObjectHandle> original = keys.originalOf(source);
            events.add(new TokenEvent.CopyLinked(
                    copy.handle(),
                    original.orElse(source),
                    original.map(_ -> source).stream().toList()));
        }
        return creation.followedBy(events.stream());
    }

    /** The events that let the oldest copy of a key take its place. The key itself becomes a copy of that. */
    Stream<TokenEvent> handingOver(ObjectHandle original, UserAndTime by) {
        long endMillis = keys.validityWithoutHolds(original).endMillis();
        return keys.state()
                .lifecycles()
                .duplicates()
                .copiesOf(original)
                .limit(1)
                .flatMap(heir -> {
                    StateChange end = new StateChange(
                            KeyState.DEACTIVATED,
                            "The end of its original",
                            new UserAndTime(by.user(), Math.clamp(endMillis, 0, UsageLimits.MAX_MILLIS)));
                    return Stream.<TokenEvent>concat(
                            Stream.of(
                                    new TokenEvent.OriginalReplaced(original),
                                    new TokenEvent.CopyLinked(original, heir, List.of())),
                            endMillis == Long.MAX_VALUE
                                    ? Stream.empty()
                                    : Stream.of(new TokenEvent.KeyStatesChanged(
                                            List.of(heir), end, StateChange.Effect.SCHEDULED_END)));
                });
    }
}
