package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.DeletedToken;
import io.craton.hsm.actors.view.PreviousVersionUse;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.actors.view.TokenDetails.ApplicationPinStatus;
import io.craton.hsm.actors.view.TokenDetails.OwnerStatus;
import io.craton.hsm.actors.view.TokenDetails.PinStatus;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.limit.KeyName;
import io.craton.hsm.core.limit.LimitWarnings;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.TokenState.Identity;
import io.craton.hsm.core.token.UnattendedState;
import io.craton.hsm.core.usage.UsageReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Answers operators' queries about a token. Owned by the token actor, which has confirmed its leadership; not
 * thread-safe.
 */
final class TokenAdministration {
    /** Maximum entries per reply, which must fit in one message between nodes. */
    static final int MAX_PAGE = 1_000;

    private final TokenLeader leader;
    private final ObjectVault vault;
    private final TokenReader reader;
    private final PinBackOff backOff;
    private final int maxFailedLogins;
    private final RecentLateUses lateUses = new RecentLateUses();

    TokenAdministration(
            TokenLeader leader, ObjectVault vault, TokenReader reader, PinBackOff backOff, int maxFailedLogins) {
        this.leader = leader;
        this.maxFailedLogins = maxFailedLogins;
        this.backOff = backOff;
        this.vault = vault;
        this.reader = reader;
    }

    TokenReply answer(TokenState current, TokenMessage.Administrative<?> message) {
        TokenState state = shown(current);
        return switch (message) {
            case TokenMessage.DescribeToken _ -> new TokenReply.Described(describe(state));
            case TokenMessage.ReadLedger it ->
                new TokenReply.LedgerRead(current.lifecycles().devices().page(it.device(), it.after()));
            case TokenMessage.InspectToken _ -> new TokenReply.Inspected(inspect(state, deleted(current)));
            case TokenMessage.ListApplications it -> applications(state, it);
            case TokenMessage.ListSessions it -> sessions(state, it);
            case TokenMessage.ReadStatistics it -> new UsageReader(vault).statistics(state, it);
            case TokenMessage.ReadBusiest _ -> throw new IllegalArgumentException("answered in steps");
        };
    }

    void written(TokenEvent event, TokenState now) {
        if (event instanceof TokenEvent.UsesReported(UsageReport report)) {
            lateUses.add(vault.keys(now), report);
        }
    }

    /** See {@link UsageReader#busiest}. */
    Function<TokenState, Optional<TokenReply>> busiest(TokenMessage.ReadBusiest it) {
        UsageReader usage = new UsageReader(vault);
        return state -> usage.busiest(shown(state), it);
    }

    /** The objects of an unfinished restore must not be counted or listed. */
    private static TokenState shown(TokenState state) {
        return state.identity().isPresent() ? state : TokenState.blank(state.slot());
    }

    private static Optional<DeletedToken> deleted(TokenState state) {
        return state.occupant()
                .flatMap(token -> token.deletion()
                        .map(it -> new DeletedToken(
                                token.label(),
                                token.serial(),
                                state.objects().size(),
                                state.counts().keys(),
                                it)));
    }

    private TokenDetails inspect(TokenState state, Optional<DeletedToken> deleted) {

        return new TokenDetails(
                describe(state),
                state.counts().keys(),
                status(state, Role.USER),
                status(state, Role.SECURITY_OFFICER),
                LimitWarnings.of(state.lifecycles().limits(), key -> name(state, key)),
                lateUses.at(vault.keys(state), reader.clock().millis()).stream()
                        .map(it -> new PreviousVersionUse(
                                name(state, it.version()),
                                it.last().user().name(),
                                it.end().atMillis(),
                                it.end().isPostponable()))
                        .toList(),
                state.unattended().isPresent(),
                state.unattended().stream()
                        .flatMap(it -> it.pins().entrySet().stream())
                        .map(own -> status(own.getKey(), own.getValue()))
                        .toList(),
                deleted);
    }

    /** A PIN without failures gets the present limit with its next attempt. */
    private PinRecord limited(PinRecord pin) {
        return pin.triesByOwner().isEmpty() ? pin.withLimit(maxFailedLogins) : pin;
    }

    private ApplicationPinStatus status(OwnerId owner, UnattendedState.ApplicationPin own) {
        return new ApplicationPinStatus(
                owner,
                own.application(),
                own.pin().isEmpty(),
                own.pin().map(pin -> pin.triesOf(owner)).orElse(0),
                own.pin().map(pin -> limited(pin).triesLeftTo(owner)).orElse(0));
    }

    private KeyName name(TokenState state, ObjectHandle key) {
        Optional<StoredObject> object = state.object(key);
        return new KeyName(
                key,
                object.flatMap(it -> vault.attributes(it, state))
                        .map(attributes -> ObjectName.of(attributes).label())
                        .orElse(""),
                object.map(StoredObject::isPrivate).orElse(true));
    }

    private PinStatus status(TokenState state, Role role) {
        long now = System.nanoTime();
        return state.identity()
                .flatMap(identity -> identity.pin(role))
                .map(pin -> new PinStatus(
                        limited(pin).triesLeft(),
                        pin.triesByOwner().keySet().stream()
                                .map(owner -> new OwnerStatus(
                                        owner,
                                        pin.triesOf(owner),
                                        pin.triesLeftTo(owner),
                                        backOff.of(role, owner, pin, now).toMillis()))
                                .toList()))
                .orElseGet(() -> new PinStatus(TokenLimits.MAX_PIN_TRIES, List.of()));
    }

    private TokenDescription describe(TokenState state) {
        Optional<Identity> identity = state.identity();
        return new TokenDescription(
                reader.viewOf(state),
                state.objects().size(),
                state.counts().privateObjects(),
                state.applications().size(),
                (int) state.applications().values().stream()
                        .filter(app -> app.login().isPresent())
                        .count(),
                identity.flatMap(Identity::userPin).map(PinRecord::tries).orElse(0),
                identity.map(Identity::soPin).map(PinRecord::tries).orElse(0),
                state.blockingSessionCount(),
                leader.refusedRequests(),
                state.unattended().isPresent());
    }

    private static TokenReply applications(TokenState state, TokenMessage.ListApplications it) {
        int limit = Math.clamp(it.limit(), 1, MAX_PAGE);
        List<ApplicationView> found = state.applications().entrySet().stream()
                .filter(app -> it.after().isEmpty()
                        || app.getKey().compareTo(it.after().get()) > 0)
                .limit(limit + 1L)
                .map(app -> view(app.getKey(), app.getValue()))
                .toList();
        return new TokenReply.Applications(found.subList(0, Math.min(limit, found.size())), found.size() <= limit);
    }

    private static ApplicationView view(ApplicationId id, ApplicationState app) {
        return new ApplicationView(
                id,
                app.login(),
                // A residency name starts with the node's name, followed by a slash.
                app.nodes().stream().map(run -> run.split("/", 2)[0]).distinct().toList(),
                app.sessions().size(),
                (int) app.sessions().values().stream()
                        .filter(readWrite -> readWrite)
                        .count());
    }

    private static TokenReply sessions(TokenState state, TokenMessage.ListSessions it) {
        int limit = Math.clamp(it.limit(), 1, MAX_PAGE);
        List<SessionEntry> found = state.applications().entrySet().stream()
                .filter(app -> it.application().isEmpty()
                        || app.getKey().equals(it.application().get()))
                .flatMap(app -> app.getValue().sessions().entrySet().stream()
                        .map((Map.Entry<SessionHandle, Boolean> session) ->
                                new SessionEntry(session.getKey(), app.getKey(), session.getValue())))
                .filter(entry -> entry.session().compareTo(it.after()) > 0)
                .sorted(Comparator.comparing(SessionEntry::session))
                .limit(limit + 1L)
                .toList();
        return new TokenReply.Sessions(found.subList(0, Math.min(limit, found.size())), found.size() <= limit);
    }
}
