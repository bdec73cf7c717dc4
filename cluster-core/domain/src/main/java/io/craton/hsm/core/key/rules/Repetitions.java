package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.repeat.ClientChange.Position;
import io.craton.hsm.core.repeat.RememberedRequest;
import io.craton.hsm.core.repeat.RememberedRequest.KeyLeft;
import io.craton.hsm.core.repeat.RepeatRefusal;
import io.craton.hsm.core.repeat.RequestLedger;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognises the repetition of a client's request, and remembers a new one. Pure. */
record Repetitions(KeyAccess access, ClientChange change, KeyClock clock) {
    /** The request that the change repeats; empty if the change is to be decided. */
    Outcome<Optional<RememberedRequest>> earlier() {
        Optional<RememberedRequest> sameId = ledger().find(salt(), change.id(), keptFromMillis());
        RememberedRequest first = sameId.filter(
                        it -> it.signature().content().equals(change.signature().content()))
                .orElse(null);
        if (change.position() == Position.FURTHER) {
            // Nothing says which further changes another attempt has made.
            return first == null
                            || first.signature().attempt() == change.signature().attempt()
                    ? Outcome.done(Optional.empty())
                    : Outcome.refused(RepeatRefusal.SEVERAL_CHANGES);
        }
        if (first != null) {
            return repeated(first);
        }
        if (sameId.isPresent() && !change.isReusable()) {
            return Outcome.refused(RepeatRefusal.IDEMPOTENCY_KEY_REUSED);
        }
        return sameId.isPresent() || ledger().hasRoom(salt(), change.caller(), keptFromMillis())
                ? Outcome.done(Optional.empty())
                : Outcome.refused(RepeatRefusal.TOO_MANY_REMEMBERED);
    }

    private Outcome<Optional<RememberedRequest>> repeated(RememberedRequest first) {
        if (!first.signature().kind().equals(change.signature().kind())) {
            return Outcome.refused(RepeatRefusal.SEVERAL_CHANGES);
        }
        return first.key().stream().allMatch(it -> access.sees(it.selected()) && access.sees(it.current()))
                ? Outcome.done(Optional.of(first))
                : Outcome.refused(RepeatRefusal.FIRST_RESULT_GONE);
    }

    /**
     * The decision, with the event that remembers it in the same commit.
     *
     * @param target empty if the answer is about the new objects
     */
    Decision<TokenEvent> remembered(Decision<TokenEvent> decision, Optional<ObjectHandle> target) {
        if (change.position() != Position.FIRST
                || !(decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result))) {
            return decision;
        }
        TokenEvent event = new TokenEvent.RequestRemembered(
                change.caller(),
                change.id(),
                change.signature(),
                Math.max(0, clock.millis()),
                keptFromMillis(),
                target,
                KeyTransaction.objectsOf(result).stream()
                        .limit(TokenLimits.MAX_OBJECTS_AT_ONCE)
                        .toList());
        return new Decision.Accepted<>(
                Stream.concat(events.stream(), Stream.of(event)).toList(), result);
    }

    /** Nothing expires by a clock that may be wrong. */
    private long keptFromMillis() {
        return clock.isAgreed() ? Math.max(0, clock.millis() - RequestLedger.REMEMBERED.toMillis()) : 0;
    }

    private RequestLedger ledger() {
        return access.keys().state().lifecycles().requests();
    }

    private Salt salt() {
        return access.keys().state().catalog().salt();
    }

    /** The key without its later versions, and with the current version of that time. All else is as it is now. */
    static Optional<Key> asLeft(KeyLeft left, KeyViews views) {
        return views.key(left.selected()).flatMap(now -> {
            // Only the selected and the current version of a view have all their attributes.
            Optional<Key> around =
                    left.current().equals(now.current().handle()) ? Optional.of(now) : views.key(left.current());
            return around.flatMap(it -> it.versions().stream()
                            .filter(version -> version.handle().equals(left.current()))
                            .findFirst())
                    .map(current -> new Key(
                            now.id(),
                            now.versions().stream()
                                    .filter(it -> it.handle().compareTo(left.newest()) <= 0)
                                    .map(it -> restaged(it, current, now.current()))
                                    .toList(),
                            now.selected(),
                            now.schedule(),
                            now.deletion()));
        });
    }

    private static Key.Version restaged(Key.Version version, Key.Version then, Key.Version now) {
        if (then.handle().equals(now.handle())) {
            return version;
        }
        if (version.handle().equals(then.handle())) {
            // The label of the current version is the name of the key.
            List<Key.Part> named = then.parts().stream()
                    .map(part -> part.label().isEmpty()
                            ? part
                            : part.with(part.attributes().toBuilder()
                                    .put(
                                            AttributeType.LABEL,
                                            Octets.wrap(now.label().getBytes(StandardCharsets.UTF_8)))
                                    .build()))
                    .toList();
            return inStage(then.with(named), Key.Stage.CURRENT);
        }
        return version.number() > then.number()
                ? inStage(version, Key.Stage.STAGED)
                : inStage(version, Key.Stage.PREVIOUS);
    }

    private static Key.Version inStage(Key.Version it, Key.Stage stage) {
        return new Key.Version(
                it.number(),
                stage,
                it.content(),
                it.sinceMillis(),
                it.parts(),
                it.state(),
                it.status(),
                it.totals(),
                it.hasCopies(),
                it.isInBackup(),
                it.dependencies());
    }
}
