package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.PartGrants;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.rules.DueScan;
import io.craton.hsm.core.key.rules.KeyDecision;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.KeyViews;
import io.craton.hsm.core.key.rules.ObjectDecisions;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.leader.ReadSet;
import io.craton.hsm.core.leader.Revocations;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.token.ContextLogins;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.TokenState.Identity;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the replies to a token's read requests. Owned by the token actor, which has confirmed its leadership; not
 * thread-safe.
 */
final class TokenReader {
    private static final Logger LOG = LoggerFactory.getLogger(TokenReader.class);

    /** A reply that must wait if it reveals a revocation. */
    record Read(TokenReply reply, ReadSet readSet) {}

    private final long term;
    private final ObjectVault vault;
    private final Revocations revocations;
    private final Supplier<KeyClock> clock;
    private final boolean erasesAtOnce;

    TokenReader(long term, ObjectVault vault, Revocations revocations, Supplier<KeyClock> clock, boolean erasesAtOnce) {
        this.erasesAtOnce = erasesAtOnce;
        this.term = term;
        this.vault = vault;
        this.revocations = revocations;
        this.clock = clock;
    }

    TokenReply view(TokenState state, Optional<ApplicationId> application) {
        return new TokenReply.Viewed(viewOf(state, application.map(ApplicationId::owner)));
    }

    TokenView viewOf(TokenState state) {
        return viewOf(state, Optional.empty());
    }

    private TokenView viewOf(TokenState state, Optional<OwnerId> owner) {
        Optional<Identity> identity = state.identity();
        return new TokenView(
                state.slot(),
                identity.isPresent(),
                identity.map(Identity::label).orElse(""),
                identity.map(Identity::serial).orElse(""),
                identity.flatMap(Identity::userPin).isPresent(),
                standing(state, Role.USER, owner),
                standing(state, Role.SECURITY_OFFICER, owner),
                state.sessionCount(),
                state.readWriteSessionCount(),
                TokenLimits.MAX_SESSIONS,
                Math.max(TokenLimits.MIN_PIN_BYTES, state.minPinBytes()),
                TokenLimits.MAX_PIN_BYTES,
                state.stamp(),
                state.device(),
                erasesAtOnce
                        ? new TokenPolicy(
                                state.policy().keyPolicy(), state.policy().exemptions(), 0)
                        : state.policy(),
                state.deletion().isPresent());
    }

    /** The object's attributes, if there is one and the application may see it. */
    private Optional<Attributes> seenBy(ApplicationId application, ObjectHandle handle, TokenState state) {
        boolean asUser = isUser(state, application);
        return state.object(handle)
                .filter(object -> visible(object, asUser))
                .flatMap(object -> vault.attributes(object, state));
    }

    /** For one owner, or for everyone. A revoked PIN counts as locked. */
    private static PinStanding standing(TokenState state, Role role, Optional<OwnerId> owner) {
        if (owner.isEmpty()) {
            return state.identity()
                    .flatMap(it -> it.pin(role))
                    .map(pin -> standing(pin, pin.triesLeft()))
                    .orElse(PinStanding.CLEAR);
        }
        return state.pin(role, owner.get())
                .map(pin -> standing(pin, pin.triesLeftTo(owner.get())))
                .orElseGet(
                        () -> state.applicationPin(owner.get()).isPresent() ? PinStanding.LOCKED : PinStanding.CLEAR);
    }

    private static PinStanding standing(PinRecord pin, int triesLeft) {
        return switch (triesLeft) {
            case 0 -> PinStanding.LOCKED;
            case 1 -> PinStanding.FINAL_TRY;
            default -> pin.tries() > 0 ? PinStanding.COUNT_LOW : PinStanding.CLEAR;
        };
    }

    TokenReply session(TokenState state, TokenMessage.ReadSession it) {
        return state.hasSession(it.application(), it.session())
                ? facts(state, it.application(), it.session())
                : new TokenReply.Refusal(Fault.SESSION_HANDLE_INVALID);
    }

    private TokenReply.SessionFacts facts(TokenState state, ApplicationId application, SessionHandle session) {
        return new TokenReply.SessionFacts(
                state.isReadWrite(application, session), state.login(application), term, state.stamp());
    }

    /** The reply to an attach request. The session may have been closed in the same write. */
    TokenReply attached(TokenState state, TokenMessage.AttachSession it, Decision<TokenEvent> decision) {
        if (decision instanceof Decision.Refused<TokenEvent> refused) {
            return new TokenReply.Refusal(refused);
        }
        return state.application(it.application())
                .filter(application -> application.sessions().containsKey(it.session()))
                .<TokenReply>map(application -> new TokenReply.Attached(
                        facts(state, it.application(), it.session()),
                        it.wantsAll() ? List.copyOf(application.sessions().keySet()) : List.of(),
                        state.device()))
                .orElseGet(() -> new TokenReply.Refusal(Fault.SESSION_HANDLE_INVALID));
    }

    /**
     * The reply to a reservation of encryptions. Logs a warning when a key's last block is handed out.
     *
     * @param state includes the reservation
     */
    TokenReply reserved(TokenState state, Decision<TokenEvent> decision) {
        return switch (decision) {
            case Decision.Refused<TokenEvent> refused -> new TokenReply.Refusal(refused);
            case Decision.Accepted<TokenEvent>(List<TokenEvent> events, var _)
            when events.getFirst() instanceof TokenEvent.EncryptionsReserved it
                    && it.key().equals(EncryptionLedger.ANY_KEY) ->
                state.encryptions()
                        .exhaustedKeys(TokenLimits.MAX_ENCRYPTIONS)
                        .<TokenReply>map(exhausted -> new TokenReply.ReservedForAnyKey(it.count(), exhausted))
                        .orElseGet(() -> new TokenReply.Refusal(Fault.KEY_EXHAUSTED));
            case Decision.Accepted<TokenEvent>(List<TokenEvent> events, var _)
            when events.getFirst() instanceof TokenEvent.EncryptionsReserved it -> {
                if (state.encryptions().isExhausted(it.key(), TokenLimits.MAX_ENCRYPTIONS)) {
                    LOG.warn("{}: a key is about to reach its limit of AES-GCM encryptions", state.name());
                }
                yield new TokenReply.Reserved(it.count());
            }
            case Decision<TokenEvent> other -> throw new IllegalStateException("nothing was reserved: " + other);
        };
    }

    /** Finds only shared objects. An object with an owner needs {@link #findGranted}. */
    Read find(TokenState state, TokenMessage.FindObjects it) {
        ReadSet readSet = ReadSet.of(vault.keys(state), it.wanted());
        return new Read(find(readSet.keys(), it, false, object -> Owner.isShared(object.attributes())), readSet);
    }

    Read findGranted(TokenState state, TokenMessage.FindGranted it) {
        AccessPolicy policy = Requester.policyOf(it.grants());
        ReadSet readSet = ReadSet.of(vault.keys(state), it.search().wanted());
        TokenKeys keys = readSet.keys();
        TokenReply reply = find(
                keys,
                it.search(),
                it.showsRetired(),
                object -> PartGrants.maySearch(
                                policy,
                                state.slot(),
                                object.attributes(),
                                it.search().wanted())
                        && PartGrants.isVisible(
                                policy,
                                state.slot(),
                                object.attributes(),
                                () -> keys.holdersOf(object.handle()).stream()
                                        .flatMap(key -> seenBy(it.search().application(), key, state).stream())
                                        .toList()));
        return new Read(reply, readSet);
    }

    private TokenReply find(
            TokenKeys keys, TokenMessage.FindObjects it, boolean showsRetired, Predicate<Key.Part> isGranted) {
        TokenState state = keys.state();
        if (!state.hasSession(it.application(), it.session())) {
            return new TokenReply.Refusal(Fault.SESSION_HANDLE_INVALID);
        }
        long now = clock().millis();

        Predicate<ObjectHandle> isOffered =
                object -> now < keys.hiddenFromMillis(object) && !keys.isLeftOutOfList(object, it.wanted());
        boolean asUser = isUser(state, it.application());
        return SearchStep.take(
                keys,
                it.wanted(),
                it.after(),
                Math.max(1, it.limit()),
                (object, attributes) -> visible(object, asUser)
                        && (showsRetired || isOffered.test(object.handle()))
                        && isGranted.test(new Key.Part(object.handle(), attributes)));
    }

    /** Whether a search result has a certificate that time alone will remove from it, so that no node may cache it. */
    boolean expires(TokenState state, List<ObjectHandle> found) {
        TokenKeys keys = vault.keys(state);
        return found.stream()
                .anyMatch(object -> keys.hiddenFromMillis(FoundObjects.handleAt(object)) != Long.MAX_VALUE);
    }

    TokenReply renew(TokenState state, TokenMessage.RenewLease it) {
        long grant = revocations.granted(it.node(), it.heldStamp(), state.stamp());
        return new TokenReply.Renewed(term, state.stamp(), grant, state.policy(), revocations.missedAt(it.heldStamp()));
    }

    KeyClock clock() {
        return clock.get();
    }

    Read keys(TokenState state, TokenMessage.AskAboutKeys it) {
        ReadSet readSet = ReadSet.of(vault.keys(state), it.query());
        KeyQuestion.Answer answer = new KeyViews(readSet.keys(), it.by(), clock()).answer(it.query());
        return new Read(new TokenReply.KeysRead(answer), readSet);
    }

    /** See {@link DueScan#step}. */
    Function<TokenState, Optional<TokenReply>> due(KeyQuestion.ListDue asked) {
        DueScan scan = new DueScan(clock(), asked.after());
        return state ->
                scan.step(vault.keys(state)).map(due -> new TokenReply.KeysRead(new KeyQuestion.DueListed(due)));
    }

    /** Empty unless something is found, and the answer is complete. It comes with the object that was found first. */
    Optional<Read> lookUp(TokenState state, TokenMessage.LookUp it, Requester.InSession by) {
        long nowMillis = clock().millis();
        Read plain = keys(state, it.plain());
        KeyQuestion.Answer answer = ((TokenReply.KeysRead) plain.reply()).answer();
        List<Key> found = keysIn(answer);
        List<Long> marks = found.isEmpty() ? List.of() : plain.readSet().marksForCache();
        if (marks.isEmpty()) {
            return Optional.empty();
        }
        long validMillis = found.stream()
                        .flatMap(key -> key.versions().stream())
                        .mapToLong(version -> version.status().validity().nextDateAfter(nowMillis))
                        .min()
                        .orElseThrow()
                - nowMillis;
        ObjectHandle first = found.getFirst().selected();
        return object(state, by.application(), by.handle(), first, OptionalLong.empty(), TokenReader::isLeasable)
                        instanceof TokenReply.LeasedObject object
                ? Optional.of(new Read(new TokenReply.LookedUp(answer, object, marks, validMillis), plain.readSet()))
                : Optional.empty();
    }

    private static List<Key> keysIn(KeyQuestion.Answer answer) {
        return switch (answer) {
            case KeyQuestion.Found(Key key) -> List.of(key);
            case KeyQuestion.Searched(SearchPage page)
            when page.isLast() -> page.hits().stream().map(SearchPage.Hit::key).toList();
            case KeyQuestion.Answer _ -> List.of();
        };
    }

    /**
     * @param state includes the change, and no later one
     * @param admitted the decision, or the refusal that the node has put in its place
     */
    TokenReply keyChanged(TokenState state, KeyDecision decided, Decision<TokenEvent> admitted) {
        TokenReply plain = TokenReplies.of(admitted);
        TokenReply first = plain instanceof TokenReply.Repeated it ? it.first() : plain;
        if (first instanceof TokenReply.Refusal refusal) {
            return new TokenReply.KeyDone(decided.refusal(vault.keys(state)), Optional.of(refusal));
        }
        List<ObjectHandle> objects = first instanceof TokenReply.Answer(Result.Objects it) ? it.handles() : List.of();
        TokenReply done = new TokenReply.KeyDone(decided.result(vault.keys(state), objects), Optional.empty());
        return plain instanceof TokenReply.Repeated ? new TokenReply.Repeated(done) : done;
    }

    TokenReply lease(TokenState state, TokenMessage.LeaseKeyState it) {
        revocations.granted(it.node(), it.heldStamp(), state.stamp());
        return new TokenReply.LeasedKeyState(
                it.key(),
                vault.keys(state).validityOfSource(it.key()),
                !state.lifecycles().limitsOf(it.key()).limits().isEmpty(),
                term,
                state.stamp(),
                revocations.missedAt(it.heldStamp()));
    }

    /** The object with a lease. */
    TokenReply lease(TokenState state, TokenMessage.LeaseObject it) {
        TokenReply reply = object(state, it, true);
        if (reply instanceof TokenReply.LeasedObject) {
            revocations.granted(it.node(), it.heldStamp(), state.stamp());
        }
        return reply;
    }

    /** The object without a lease. */
    TokenReply object(TokenState state, TokenMessage.LeaseObject it) {
        return object(state, it, false);
    }

    /** A CKA_ALWAYS_AUTHENTICATE key is returned without its material; see {@link #lend}. */
    private static boolean isLeasable(Attributes key) {
        return !key.flag(AttributeType.ALWAYS_AUTHENTICATE);
    }

    private TokenReply object(TokenState state, TokenMessage.LeaseObject it, boolean granted) {
        return object(
                state,
                it.application(),
                it.session(),
                it.object(),
                granted ? OptionalLong.of(it.heldStamp()) : OptionalLong.empty(),
                TokenReader::isLeasable);
    }

    /** The key with its material, if the PIN was given for this use. */
    TokenReply lend(TokenState state, TokenMessage.LendKey it) {
        boolean mayUse = ContextLogins.valid(
                        state, it.application(), it.session(), it.key(), it.use(), TimeOfDay.CLOCK.millis())
                .isPresent();
        return mayUse
                ? object(state, it.application(), it.session(), it.key(), OptionalLong.empty(), _ -> true)
                : new TokenReply.Refusal(Fault.USER_NOT_LOGGED_IN);
    }

    /** @param heldStamp present if the object comes with a lease */
    private TokenReply object(
            TokenState state,
            ApplicationId application,
            SessionHandle session,
            ObjectHandle handle,
            OptionalLong heldStamp,
            Predicate<Attributes> withMaterial) {
        if (!state.hasSession(application, session)) {
            return new TokenReply.Refusal(Fault.SESSION_HANDLE_INVALID);
        }
        Optional<StoredObject> object =
                state.object(handle).filter(found -> visible(found, isUser(state, application)));
        if (object.isEmpty()) {
            return new TokenReply.Refusal(Fault.OBJECT_HANDLE_INVALID);
        }
        TokenKeys keys = vault.keys(state);
        Attributes attributes = keys.effective(
                new Key.Part(handle, vault.attributes(object.get(), state).orElseThrow()));
        return new TokenReply.LeasedObject(
                handle,
                heldStamp.isPresent(),
                object.get().uid(),
                attributes,
                keys.constraintsOf(handle),
                state.lifecycles().states().of(handle).constraints().protectFromDeletion(),
                state.lifecycles().limitHolderOf(handle),
                withMaterial.test(attributes) ? vault.materialForLease(object.get(), state) : Optional.empty(),
                keys.holdersOf(handle),
                state.login(application),
                term,
                state.stamp(),
                heldStamp.isPresent() ? revocations.missedAt(heldStamp.getAsLong()) : List.of());
    }

    /**
     * Decides an attribute change: checks the object rules against the current attributes, then runs the state machine.
     */
    Decision<TokenEvent> changed(TokenState state, TokenMessage.ChangeAttributes it, long nowMillis) {
        Decision<TokenEvent> earlier = TokenMachine.earlier(state, it.cause());
        if (!(earlier instanceof Decision.Accepted<TokenEvent>)) {
            return earlier;
        }
        ApplicationId application = it.cause().request().application();
        Optional<StoredObject> object =
                state.object(it.object()).filter(found -> visible(found, isUser(state, application)));
        if (object.isEmpty()) {
            return Decision.refused(Fault.OBJECT_HANDLE_INVALID);
        }
        Outcome<Attributes> changed = new ObjectDecisions(vault.keys(state), nowMillis)
                .changed(object.get(), it.changes(), state.login(application));
        return switch (changed) {
            case Outcome.Refused<Attributes> refused -> Decision.refused(refused);
            case Outcome.Done<Attributes>(Attributes next) ->
                KeyMachine.decide(
                        state,
                        new TokenCommand.ChangeObject(
                                it.cause(), it.session(), vault.withAttributes(object.get(), next, state)),
                        vault.keys(state).reader());
        };
    }

    private static boolean visible(StoredObject object, boolean asUser) {
        return asUser || !object.isPrivate();
    }

    private static boolean isUser(TokenState state, ApplicationId application) {
        return state.login(application).equals(Optional.of(Role.USER));
    }
}
