package io.craton.hsm.core.key.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.leader.OutdatedKeys;
import io.craton.hsm.core.leader.ReadSet;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Checks that a change revokes every lookup that a node may have cached, and whose answer it alters. */
final class CachedLookups {
    /** Tests that fill a token would take minutes. */
    static final int MAX_OBJECTS = 8;

    private CachedLookups() {}

    static void assertRevokedIfAltered(
            TokenState before,
            Decision.Accepted<TokenEvent> change,
            TokenState after,
            List<KeyQuestion> lookups,
            BiFunction<TokenKeys, KeyQuestion, KeyQuestion.Answer> ask) {
        TokenKeys earlier = new TokenKeys(before, new PlainObjects(before));
        List<TokenEvent> events = ((Decision.Accepted<TokenEvent>) OutdatedKeys.completed(earlier, change)).events();
        if (events.stream().anyMatch(CachedLookups::mayBeOutOfDate)) {
            return;
        }
        List<Long> revoked = events.stream()
                .flatMap(CachedLookups::marked)
                .flatMap(object -> Stream.of(before, after).flatMap(it -> ReadSet.marksOf(object, it)))
                .toList();
        for (KeyQuestion lookup : lookups) {
            ReadSet readSet = ReadSet.of(earlier, lookup);
            KeyQuestion.Answer cached = ask.apply(readSet.keys(), lookup);
            if (isCached(cached)
                    && !readSet.marksForCache().isEmpty()
                    && !cached.equals(ask.apply(new TokenKeys(after, new PlainObjects(after)), lookup))) {
                assertThat(readSet.marksForCache())
                        .as("the marks of %s before %s", lookup, events)
                        .containsAnyElementsOf(revoked.isEmpty() ? List.of(0L) : revoked);
            }
        }
    }

    private static boolean isCached(KeyQuestion.Answer answer) {
        return answer instanceof KeyQuestion.Found
                || (answer instanceof KeyQuestion.Searched it
                        && !it.page().hits().isEmpty());
    }

    /** Counts, and whether a key has copies. */
    private static boolean mayBeOutOfDate(TokenEvent event) {
        return event instanceof TokenEvent.Duplicated
                || (event instanceof TokenEvent.LimitsChanged it && it.revoked().isEmpty());
    }

    private static Stream<ObjectHandle> marked(TokenEvent event) {
        return switch (event) {
            case TokenEvent.KeysOutdated it -> it.objects().stream();
            case TokenEvent.KeyEvent it -> it.revoked().stream();
            case TokenEvent.ObjectChanged it -> Stream.of(it.object().handle());
            case TokenEvent.ObjectDestroyed it -> Stream.of(it.object());
            case TokenEvent _ -> Stream.empty();
        };
    }
}
