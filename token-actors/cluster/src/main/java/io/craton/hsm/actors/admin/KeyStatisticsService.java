package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.view.TokenUsage;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.usage.KeyStatistics;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the key statistics of tokens. Methods block until their deadline. Thread-safe.
 */
public final class KeyStatisticsService {
    private final TokenAdminService tokens;

    KeyStatisticsService(TokenAdminService tokens) {
        this.tokens = tokens;
    }

    /**
     * The statistics of each of the objects, which are empty for one that does not exist.
     *
     * @param withHistory false to leave out the daily counts and recent users
     */
    public Outcome<Map<ObjectHandle, KeyStatistics>> of(
            SlotId slot, List<ObjectHandle> keys, boolean withHistory, long deadlineNanos) {
        Map<ObjectHandle, KeyStatistics> found = new HashMap<>();
        Outcome<Map<ObjectHandle, KeyStatistics>> outcome = Outcome.done(found);
        int step = TokenMessage.ReadStatistics.maxKeys(withHistory);
        for (int from = 0; from < keys.size() && outcome.isDone(); from += step) {
            List<ObjectHandle> some = List.copyOf(keys.subList(from, Math.min(keys.size(), from + step)));
            outcome = tokens.ask(
                            slot, deadlineNanos, replyTo -> new TokenMessage.ReadStatistics(some, withHistory, replyTo))
                    .map(reply -> {
                        reply.keys().forEach(key -> found.put(key.key(), key));
                        return found;
                    });
        }
        return outcome;
    }

    /** At most {@code limit} keys and all users of a token, with their uses since the start of a day in UTC. */
    public Outcome<TokenUsage> busiest(SlotId slot, LocalDate firstDay, int limit, long deadlineNanos) {
        int day = Math.toIntExact(firstDay.toEpochDay());
        return tokens.ask(slot, deadlineNanos, replyTo -> new TokenMessage.ReadBusiest(day, limit, replyTo))
                .map(TokenReply.Busiest::usage);
    }
}
