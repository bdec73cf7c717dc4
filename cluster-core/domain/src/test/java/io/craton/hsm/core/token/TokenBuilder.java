package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.StoredToken;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;

/** Builds token states by executing commands, each with its own request. */
final class TokenBuilder {
    static final SlotId SLOT = new SlotId(2);
    static final ApplicationId APP = application(1);
    static final ApplicationId OTHER = application(2);
    static final WrappedSecret PIN = new WrappedSecret(Octets.ofHex("5a17"), 600_000, Octets.ofHex("b10b"));
    static final WrappedSecret NEW_PIN = new WrappedSecret(Octets.ofHex("5a18"), 600_000, Octets.ofHex("b10c"));
    static final UserAndTime BY = new UserAndTime(new KeyUser("web", false), 1_000);
    static final Octets LOGIN_KEY = Octets.ofHex("10c1");

    static final Octets INPUT = Octets.wrap(new byte[32]);

    private final StoredToken stored = new StoredToken();
    private long sequence;
    private TokenState state = TokenState.blank(SLOT);

    static ApplicationId application(int number) {
        byte[] id = new byte[ApplicationId.BYTES];
        id[0] = (byte) number;
        return new ApplicationId(Octets.wrap(id));
    }

    static Cause cause(ApplicationId application, long sequence) {
        return new Cause(new RequestId(application, sequence), 0);
    }

    static NewObject newObject(boolean isPrivate) {
        return new NewObject(
                Octets.wrap(new byte[16]),
                isPrivate,
                Octets.ofHex("a0"),
                Optional.of(new SealedMaterial(Octets.ofHex("5ea1ed"))));
    }

    /** An initialised token whose user PIN is set. */
    static TokenBuilder ready() {
        TokenBuilder life = new TokenBuilder().initialized();
        life.evolve(new TokenEvent.PinSet(life.next(APP), Role.USER, PIN));
        return life;
    }

    TokenState state() {
        return state;
    }

    TokenState restarted() {
        state = stored.saved(state);
        return stored.restarted(state);
    }

    void claimObjects(int count) {
        state = stored.claiming(state, count);
    }

    Cause next(ApplicationId application) {
        return cause(application, ++sequence);
    }

    TokenBuilder evolve(TokenEvent event) {
        state = TokenMachine.evolve(state, event);
        // Decisions about keys then read a mix of stored records and later changes.
        state = event instanceof TokenEvent.KeyEvent ? stored.saved(state) : state;
        return this;
    }

    /** Executes {@code command}, which must be accepted. */
    Result done(TokenCommand command) {
        if (TokenMachine.decide(state, command) instanceof Decision.Accepted<TokenEvent>(var events, Result result)) {
            events.forEach(this::evolve);
            return result;
        }
        throw new AssertionError(command + " gave " + TokenMachine.decide(state, command));
    }

    TokenBuilder initialized() {
        done(new TokenCommand.InitializeToken(next(APP), true, "label", "0123456789abcdef", PIN));
        return this;
    }

    SessionHandle open(ApplicationId application, boolean readWrite) {
        return done(new TokenCommand.OpenSession(next(application), readWrite, "node1"))
                        instanceof Result.Session(SessionHandle handle)
                ? handle
                : new SessionHandle(0);
    }

    TokenBuilder unattended() {
        return changed(new UnattendedChange.Enabled(Octets.ofHex("da7a")));
    }

    /** An operator's change after the right user PIN. */
    TokenBuilder changed(UnattendedChange change) {
        Cause operator = next(application(99));
        done(new TokenCommand.ChangeUnattended(operator, "0123456789abcdef", change));
        done(new TokenCommand.EvictApplication(operator.request().application(), operator.request()));
        return this;
    }

    TokenBuilder withSession(boolean readWrite) {
        open(APP, readWrite);
        return this;
    }

    TokenBuilder loggedIn(Role role) {
        done(new TokenCommand.LogIn(next(APP), SessionHandle.of(SLOT, 1), role, LOGIN_KEY));
        return this;
    }

    /** The PIN was given for one use of the private object. */
    TokenBuilder withContextLogin(long use) {
        done(new TokenCommand.LogInForUse(next(APP), SessionHandle.of(SLOT, 1), PRIVATE_OBJECT, use, 0));
        return this;
    }

    /** Another application's public object and private object, the 1st and 2nd of the token. */
    TokenBuilder withObjects() {
        SessionHandle session = open(OTHER, true);
        done(new TokenCommand.LogIn(next(OTHER), session, Role.USER, LOGIN_KEY));
        done(new TokenCommand.CreateObjects(next(OTHER), session, List.of(newObject(false), newObject(true)), BY));
        done(new TokenCommand.LogOut(next(OTHER), session));
        done(new TokenCommand.CloseSession(next(OTHER), session));
        return this;
    }

    /** Two further owners have used all attempts. */
    TokenBuilder locked(Role role) {
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES; i++) {
            evolve(new TokenEvent.PinTryCounted(
                    next(application(8 + i / TokenLimits.MAX_PIN_TRIES_OF_OWNER)),
                    role,
                    TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        }
        return this;
    }

    /** The owner has used all its attempts at the user PIN, but other owners have not. */
    TokenBuilder lockedFor(ApplicationId application) {
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES_OF_OWNER; i++) {
            evolve(new TokenEvent.PinTryCounted(next(application), Role.USER, TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        }
        return this;
    }

    static final ObjectHandle PUBLIC_OBJECT = ObjectHandle.ofToken(1);
    static final ObjectHandle PRIVATE_OBJECT = ObjectHandle.ofToken(2);
}
