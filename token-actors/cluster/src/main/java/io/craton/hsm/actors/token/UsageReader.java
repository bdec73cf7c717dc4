package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.view.TokenUsage;
import io.craton.hsm.core.audit.ObjectName;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyHistory;
import io.craton.hsm.core.usage.KeyStatistics;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Answers queries about a token's key statistics. Owned by the token actor; not thread-safe. */
final class UsageReader {
    private static final int MAX_BUSIEST = 100;

    private final ObjectVault vault;

    UsageReader(ObjectVault vault) {
        this.vault = vault;
    }

    TokenReply statistics(TokenState state, TokenMessage.ReadStatistics it) {
        return new TokenReply.Statistics(it.keys().stream()
                .limit(TokenMessage.ReadStatistics.maxKeys(it.withHistory()))
                .map(state.usage()::of)
                .map(key -> it.withHistory() ? key : new KeyStatistics(key.key(), key.totals(), KeyHistory.NONE))
                .toList());
    }

    TokenReply busiest(TokenState state, TokenMessage.ReadBusiest it) {
        List<TokenUsage.Key> keys = state.usage().histories().entrySet().stream()
                .map(key -> Map.entry(key.getKey(), key.getValue().days().between(it.firstDay(), Integer.MAX_VALUE)))
                .filter(key -> key.getValue() > 0)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(Math.clamp(it.limit(), 1, MAX_BUSIEST))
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
                state.object(key)
                        .flatMap(object -> vault.attributes(object, state))
                        .map(attributes -> ObjectName.of(attributes).label()),
                uses,
                state.usage().of(key).totals().used().orElseThrow().last());
    }
}
