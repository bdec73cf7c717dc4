package io.craton.hsm.auth.signin;

import io.craton.hsm.auth.Authenticator.Identification;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.UserDirectory;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInLimits;
import io.craton.hsm.auth.state.SignInSession;
import io.craton.hsm.auth.state.SignInState;
import io.craton.hsm.core.Octets;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks signed-in operators against their directory again. Their sessions get their current groups, or end if they
 * could no longer sign in. Every node does this, and the replicated time of the last answer keeps them from repeating
 * each other's work. Without an answer, a session lasts for {@link SignInLimits#MAX_UNCONFIRMED_MILLIS}. Thread-safe.
 */
public final class DirectorySessions {
    /** The age of an answer at which the directory is asked again. */
    public static final Duration CONFIRM_AFTER = Duration.ofMinutes(2);

    /** Unanswered questions in a row that end a round. Each takes seconds, but one may be the fault of a single entry. */
    static final int MAX_FAILURES = 3;

    /** Learns what a round has found. */
    public interface Listener {
        void ended(OperatorId operator, SignInRefusal why);

        void unanswered(OperatorId operator, SignInRefusal why);
    }

    private final OperatorState state;
    private final AccessRules rules;
    private final Clock clock;
    private final Listener listener;

    public DirectorySessions(OperatorState state, AccessRules rules, Clock clock, Listener listener) {
        this.state = state;
        this.rules = rules;
        this.clock = clock;
        this.listener = listener;
    }

    /** Asks about each operator who is due. Blocks. */
    public void confirm(UserDirectory directory) {
        SignInState now = state.current();
        int room = now.roomForGroups();
        int failures = 0;
        for (Map.Entry<OperatorId, Map<Octets, SignInSession>> own :
                live(now, directory).entrySet()) {
            long askedMillis = clock.millis();
            Collection<SignInSession> sessions = own.getValue().values();
            if (failures == MAX_FAILURES || sessions.stream().noneMatch(it -> isDue(it, askedMillis))) {
                continue;
            }
            OperatorId operator = own.getKey();
            Set<Octets> tokens = own.getValue().keySet();
            switch (admitted(operator, directory.lookUp(operator.name()))) {
                case Identification.Refused(var why)
                when why.reason() == Reason.PROVIDER_UNAVAILABLE -> {
                    failures++;
                    listener.unanswered(operator, why);
                }
                case Identification.Refused(var why) -> {
                    failures = 0;
                    if (submit(new SignInCommand.EndDirectorySessions(tokens))) {
                        listener.ended(operator, why);
                    }
                }
                case Identification.Identified(Identity identity) -> {
                    failures = 0;
                    room += sessions.stream()
                            .mapToInt(it -> it.operator().groups().digests().size())
                            .sum();
                    Membership groups =
                            Membership.of(rules.revision(), identity.groups(), mapping(operator), room / tokens.size());
                    room -= groups.digests().size() * tokens.size();
                    var _ = submit(new SignInCommand.ConfirmGroups(askedMillis, tokens, groups));
                }
            }
        }
    }

    private static boolean isDue(SignInSession session, long atMillis) {
        return atMillis - session.confirmedMillis() >= CONFIRM_AFTER.toMillis();
    }

    /** Only sessions that still work, so that an answer revives none. */
    private Map<OperatorId, Map<Octets, SignInSession>> live(SignInState now, UserDirectory directory) {
        long atMillis = clock.millis();
        Map<OperatorId, Map<Octets, SignInSession>> live = new TreeMap<>();
        now.sessions()
                .forEach((token, stored) -> Optional.of(stored)
                        .filter(it -> it.operator().id().provider().equals(directory.provider()))
                        .flatMap(it -> rules.apply(it, atMillis))
                        .ifPresent(it -> live.computeIfAbsent(it.operator().id(), _ -> new HashMap<>())
                                .put(token, it)));
        return live;
    }

    private Identification admitted(OperatorId operator, Identification found) {
        if (!(found instanceof Identification.Identified(Identity identity))) {
            return found;
        }
        if (!identity.id().equals(operator)) {
            return Identification.refused(
                    Reason.UNKNOWN_NAME,
                    "the name is now written " + identity.id().name());
        }
        return mapping(operator).rolesOf(identity).isEmpty()
                ? new Identification.Refused(SignInRefusal.noRole(identity))
                : found;
    }

    private RoleMapping mapping(OperatorId operator) {
        return rules.mapping(operator.provider());
    }

    /** Returns false if another node was faster. */
    private boolean submit(SignInCommand command) {
        return switch (state.submit(command)) {
            case CommandResult.Accepted(var events) -> !events.isEmpty();
            case CommandResult.Refused(var fault) ->
                throw new IllegalStateException("the answer of a directory is never refused: " + fault);
        };
    }
}
