package io.craton.hsm.core.token;

import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.limit.LimitEvent;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Moves a token's session counter to a random place after every restore or recovery. The counter in a backup is out of
 * date, and client libraries build IVs from session handles, so counting on from there would repeat IVs.
 *
 * <p>A restored token thus shares no handle with a token that was never restored and has opened fewer than {@link
 * #FIRST_START} sessions. Two restored tokens with n sessions each share one with a probability below n / 2^36.
 *
 * @param epoch the number of restores and recoveries of the token's Raft group
 * @param random uniformly distributed
 */
public record SessionNumbering(long epoch, LongSupplier random) {
    static final long FIRST_START = 1L << 33;

    /** Leaves 2^35 sessions until the next restore. */
    static final long LAST_START = SessionHandle.MAX_COUNTER - (1L << 35);

    /** Decides the opening of a session. If the token has not recorded the current epoch, it is renumbered first. */
    public Decision<TokenEvent> open(TokenState state, Function<TokenState, Decision<TokenEvent>> decide) {
        if (state.lifecycles().limits().epoch() == epoch) {
            return decide.apply(state);
        }
        TokenEvent began = new TokenEvent.LimitsChanged(new LimitEvent.EpochBegan(epoch));
        TokenEvent renumbered = renumbered();
        Decision<TokenEvent> decision = decide.apply(TokenMachine.evolve(state, renumbered));
        return decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result)
                        && !events.isEmpty()
                ? new Decision.Accepted<>(
                        Stream.concat(Stream.of(began, renumbered), events.stream())
                                .toList(),
                        result)
                : decision;
    }

    /** Adds the renumbering to any other decision that records a new epoch, or that ends the restore of the token. */
    public Decision<TokenEvent> completed(Decision<TokenEvent> decision) {
        boolean isDue = false;
        if (decision instanceof Decision.Accepted<TokenEvent> accepted) {
            for (TokenEvent event : accepted.events()) {
                isDue = switch (event) {
                    case TokenEvent.LimitsChanged(LimitEvent.EpochBegan _),
                            TokenEvent.Restoring(var _, RestoreStep.Finish _) -> true;
                    case TokenEvent.SessionsRenumbered _ -> false;
                    case TokenEvent _ -> isDue;
                };
            }
        }
        return isDue ? decision.followedBy(Stream.of(renumbered())) : decision;
    }

    private TokenEvent renumbered() {
        return new TokenEvent.SessionsRenumbered(
                FIRST_START + Math.floorMod(random.getAsLong(), LAST_START - FIRST_START));
    }
}
