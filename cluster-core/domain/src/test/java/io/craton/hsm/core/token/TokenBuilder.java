package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.StoredToken;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;

/** Builds token states by executing commands, each with its own request. */
public final class TokenBuilder {
    public static final SlotId SLOT = new SlotId(2);
    public static final ApplicationId APP = application(1);
    public static final ApplicationId OTHER = application(2);
    public static final WrappedSecret PIN = new WrappedSecret(Octets.ofHex("5a17"), 600_000, Octets.ofHex("b10b"));
    public static final WrappedSecret NEW_PIN = new WrappedSecret(Octets.ofHex("5a18"), 600_000, Octets.ofHex("b10c"));
    public static final UserAndTime BY = new UserAndTime(new KeyUser("web", false), 1_000);
    public static final Octets LOGIN_KEY = Octets.ofHex("10c1");

    public static final Octets INPUT = Octets.wrap(new byte[32]);

    private final StoredToken stored = new StoredToken();
    private long sequence;
    private TokenState state = TokenState.blank(SLOT);

    public static ApplicationId application(int number) {
        byte[] id = new byte[ApplicationId.BYTES];
        id[0] = (byte) number;
        return new ApplicationId(Octets.wrap(id));
    }

    public static Cause cause(ApplicationId application, long sequence) {
        return new Cause(new RequestId(application, sequence), 0);
    }

    public static NewObject newObject(boolean isPrivate) {
        return new NewObject(
                Octets.wrap(new byte[16]),
                isPrivate,
                Octets.ofHex("a0"),
                Optional.of(new SealedMaterial(Octets.ofHex("5ea1ed"))));
    }

    /** An initialised token whose user PIN is set. */
    public static TokenBuilder ready() {
        TokenBuilder life = new TokenBuilder().initialized();
        life.evolve(new TokenEvent.PinSet(life.next(APP), Role.USER, PIN));
        return life;
    }

    public TokenState state() {
        return state;
    }

    public TokenState restarted() {
        state = stored.saved(state);
        return stored.restarted(state);
    }

    public void claimObjects(int count) {
        state = stored.claiming(state, count);
    }

    public Cause next(ApplicationId application) {
        return cause(application, ++sequence);
    }

    public TokenBuilder evolve(TokenEvent event) {
        state = TokenMachine.evolve(state, event);
        // Decisions about keys then read a mix of stored records and later changes.
        state = event instanceof TokenEvent.KeyEvent ? stored.saved(state) : state;
        return this;
    }

    /** Executes {@code command}, which must be accepted. */
    public Result done(TokenCommand command) {
        if (KeyMachine.decide(state, command, ObjectReader.NONE)
                instanceof Decision.Accepted<TokenEvent>(var events, Result result)) {
            events.forEach(this::evolve);
            return result;
        }
        throw new AssertionError(command + " gave " + KeyMachine.decide(state, command, ObjectReader.NONE));
    }

    public TokenBuilder initialized() {
        done(new TokenCommand.InitializeToken(next(APP), true, "label", "0123456789abcdef", PIN));
        return this;
    }

    public SessionHandle open(ApplicationId application, boolean readWrite) {
        return done(new TokenCommand.OpenSession(next(application), readWrite, "node1"))
                        instanceof Result.Session(SessionHandle handle)
                ? handle
                : new SessionHandle(0);
    }

    public TokenBuilder unattended() {
        return changed(new UnattendedChange.Enabled(Octets.ofHex("da7a")));
    }

    /** An operator's change after the right user PIN. */
    public TokenBuilder changed(UnattendedChange change) {
        Cause operator = next(application(99));
        done(new TokenCommand.ChangeUnattended(operator, "0123456789abcdef", change));
        done(new TokenCommand.EvictApplication(operator.request().application(), operator.request()));
        return this;
    }

    public TokenBuilder withSession(boolean readWrite) {
        open(APP, readWrite);
        return this;
    }

    public TokenBuilder loggedIn(Role role) {
        done(new TokenCommand.LogIn(next(APP), SessionHandle.of(SLOT, 1), role, LOGIN_KEY));
        return this;
    }

    /** The PIN was given for one use of the private object. */
    public TokenBuilder withContextLogin(long use) {
        done(new TokenCommand.LogInForUse(next(APP), SessionHandle.of(SLOT, 1), PRIVATE_OBJECT, use, 0));
        return this;
    }

    /** Another application's public object and private object, the 1st and 2nd of the token. */
    public TokenBuilder withObjects() {
        SessionHandle session = open(OTHER, true);
        done(new TokenCommand.LogIn(next(OTHER), session, Role.USER, LOGIN_KEY));
        done(new TokenCommand.CreateObjects(next(OTHER), session, List.of(newObject(false), newObject(true)), BY));
        done(new TokenCommand.LogOut(next(OTHER), session));
        done(new TokenCommand.CloseSession(next(OTHER), session));
        return this;
    }

    /** Two further owners have used all attempts. */
    public TokenBuilder locked(Role role) {
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES; i++) {
            evolve(new TokenEvent.PinTryCounted(
                    next(application(8 + i / TokenLimits.MAX_PIN_TRIES_OF_OWNER)),
                    role,
                    TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        }
        return this;
    }

    /** The owner has used all its attempts at the user PIN, but other owners have not. */
    public TokenBuilder lockedFor(ApplicationId application) {
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES_OF_OWNER; i++) {
            evolve(new TokenEvent.PinTryCounted(next(application), Role.USER, TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        }
        return this;
    }

    public static final ObjectHandle PUBLIC_OBJECT = ObjectHandle.ofToken(1);
    public static final ObjectHandle PRIVATE_OBJECT = ObjectHandle.ofToken(2);
}
