package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.view.TokenUsage;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyStatistics;
import io.craton.hsm.core.usage.RecentKeyUse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers one query about a token's key statistics. Owned by the token actor; not thread-safe. */
final class UsageReader {
    private static final int MAX_BUSIEST = 100;

    /** The histories that one step reads. */
    private static final int STEP = 256;

    private final ObjectVault vault;
    private ObjectHandle reached = FoundObjects.START;
    private List<Map.Entry<ObjectHandle, Long>> busiest = List.of();

    UsageReader(ObjectVault vault) {
        this.vault = vault;
    }

    TokenReply statistics(TokenState state, TokenMessage.ReadStatistics it) {
        return new TokenReply.Statistics(it.keys().stream()
                .limit(TokenMessage.ReadStatistics.maxKeys(it.withHistory()))
                .map(state.usage()::of)
                .map(key -> it.withHistory() ? key : new KeyStatistics(key.key(), key.totals(), RecentKeyUse.NONE))
                .toList());
    }

    /** Empty if another step must follow, which may get a later state. */
    Optional<TokenReply> busiest(TokenState state, TokenMessage.ReadBusiest it) {
        List<Map.Entry<ObjectHandle, Long>> next = state.usage()
                .histories()
                .after(reached)
                .limit(STEP)
                .map(key -> Map.entry(key.getKey(), key.getValue().days().between(it.firstDay(), Integer.MAX_VALUE)))
                .toList();
        busiest = Stream.concat(busiest.stream(), next.stream())
                .filter(key -> key.getValue() > 0)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(Math.clamp(it.limit(), 1, MAX_BUSIEST))
                .toList();
        if (next.size() < STEP) {
            return Optional.of(reply(state, it));
        }
        reached = next.getLast().getKey();
        return Optional.empty();
    }

    private TokenReply reply(TokenState state, TokenMessage.ReadBusiest it) {
        List<TokenUsage.Key> keys = busiest.stream()
                .filter(key -> state.usage().histories().containsKey(key.getKey()))
                .map(key -> key(state, key.getKey(), key.getValue()))
                .toList();
        List<TokenUsage.User> users = state.usage().users().entrySet().stream()
                .map(user ->
                        new TokenUsage.User(user.getKey(), user.getValue().between(it.firstDay(), Integer.MAX_VALUE)))
                .filter(user -> user.uses() > 0)
                .toList();
        return new TokenReply.Busiest(
                new TokenUsage(state.identity().map(TokenState.Identity::label).orElse(""), keys, users));
    }

    private TokenUsage.Key key(TokenState state, ObjectHandle key, long uses) {
        return new TokenUsage.Key(
                key,
                state.outline(key)
                        .flatMap(object -> vault.attributes(object, state))
                        .map(attributes -> ObjectName.of(attributes).label()),
                uses,
                state.usage().of(key).totals().used().orElseThrow().last());
    }
}
