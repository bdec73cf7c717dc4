package io.craton.hsm.core.token;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.LOGIN_KEY;
import static io.craton.hsm.core.token.TokenBuilder.NEW_PIN;
import static io.craton.hsm.core.token.TokenBuilder.OTHER;
import static io.craton.hsm.core.token.TokenBuilder.PRIVATE_OBJECT;
import static io.craton.hsm.core.token.TokenBuilder.PUBLIC_OBJECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.key.rules.PlainObjects;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every command in every kind of state. The golden file is the table; a change of it is a change of behaviour. */
final class TokenMachineTableTest {
    private static final SessionHandle FIRST = SessionHandle.of(TokenBuilder.SLOT, 1);
    private static final long FRESH = 1_000;
    private static final KeyClock CLOCK = new KeyClock(1_000, true, 0);

    private static Map<String, TokenState> states() {
        Map<String, TokenState> states = new LinkedHashMap<>();
        states.put("blank", new TokenBuilder().state());
        states.put("initialised, no user PIN", new TokenBuilder().initialized().state());
        states.put(
                "no user PIN, read-write session",
                new TokenBuilder().initialized().withSession(true).state());
        states.put("ready", TokenBuilder.ready().state());
        states.put("read-only session", readyWith(false).withObjects().state());
        states.put("read-write session", readyWith(true).withObjects().state());
        states.put(
                "both kinds of session",
                readyWith(true).withSession(false).withObjects().state());
        states.put(
                "user in, read-only session",
                readyWith(false).withObjects().loggedIn(Role.USER).state());
        states.put(
                "user in, read-write session",
                readyWith(true).withObjects().loggedIn(Role.USER).state());
        states.put(
                "user in, key unlocked",
                readyWith(false)
                        .withObjects()
                        .loggedIn(Role.USER)
                        .withContextLogin(1)
                        .state());
        states.put(
                "user in, user PIN locked",
                readyWith(false)
                        .withObjects()
                        .loggedIn(Role.USER)
                        .locked(Role.USER)
                        .state());
        states.put(
                "SO in",
                readyWith(true).withObjects().loggedIn(Role.SECURITY_OFFICER).state());
        states.put(
                "user PIN locked",
                readyWith(true).withObjects().locked(Role.USER).state());
        states.put(
                "SO PIN locked",
                readyWith(true).withObjects().locked(Role.SECURITY_OFFICER).state());
        states.put(
                "no session, user PIN refused to this owner",
                TokenBuilder.ready().lockedFor(APP).state());
        states.put(
                "no session, SO PIN locked",
                TokenBuilder.ready().locked(Role.SECURITY_OFFICER).state());
        states.put(
                "unattended, read-write session",
                readyWith(true).withObjects().unattended().state());
        return states;
    }

    private static TokenBuilder readyWith(boolean readWrite) {
        return TokenBuilder.ready().withSession(readWrite);
    }

    private static Map<String, TokenCommand> commands() {
        Cause mine = TokenBuilder.cause(APP, FRESH);
        Map<String, TokenCommand> commands = new LinkedHashMap<>();
        commands.put(
                "InitializeToken", new TokenCommand.InitializeToken(mine, false, "new", "0123456789abcdef", NEW_PIN));
        commands.put(
                "InitializeToken(blank)",
                new TokenCommand.InitializeToken(mine, true, "new", "0123456789abcdef", NEW_PIN));
        commands.put(
                "CountPinTry(init)",
                new TokenCommand.CountPinTry(mine, new PinUse.ForInitialization(), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        commands.put(
                "CountPinTry(user)",
                new TokenCommand.CountPinTry(
                        mine, new PinUse.ForLogin(FIRST, Role.USER), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        commands.put(
                "CountPinTry(SO)",
                new TokenCommand.CountPinTry(
                        mine, new PinUse.ForLogin(FIRST, Role.SECURITY_OFFICER), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        commands.put(
                "CountPinTry(change)",
                new TokenCommand.CountPinTry(
                        mine, new PinUse.ForChange(FIRST, Role.USER), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        commands.put("FailPinTry", new TokenCommand.FailPinTry(mine));
        commands.put("LogIn(user)", new TokenCommand.LogIn(mine, FIRST, Role.USER, LOGIN_KEY));
        commands.put("LogIn(SO)", new TokenCommand.LogIn(mine, FIRST, Role.SECURITY_OFFICER, LOGIN_KEY));
        commands.put(
                "CountPinTry(use)",
                new TokenCommand.CountPinTry(mine, new PinUse.ForUse(FIRST), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        commands.put("LogInForUse", new TokenCommand.LogInForUse(mine, FIRST, PRIVATE_OBJECT, 1, 0));
        commands.put("SpendLogin", new TokenCommand.SpendLogin(APP, FIRST, PRIVATE_OBJECT, 1, TokenBuilder.INPUT, 0));
        commands.put("LogInWithoutPin", new TokenCommand.LogInWithoutPin(mine, FIRST, LOGIN_KEY));
        commands.put(
                "ChangeUnattended",
                new TokenCommand.ChangeUnattended(mine, "0123456789abcdef", new UnattendedChange.Enabled(LOGIN_KEY)));
        commands.put(
                "RestrictUnattended",
                new TokenCommand.RestrictUnattended(
                        new UnattendedChange.PinRevoked(APP.owner(), "app"), mine.request()));
        commands.put("LogOut", new TokenCommand.LogOut(mine, FIRST));
        commands.put("SetUserPin", new TokenCommand.SetUserPin(mine, FIRST, NEW_PIN));
        commands.put("ChangePin", new TokenCommand.ChangePin(mine, FIRST, Role.USER, NEW_PIN));
        commands.put("OpenSession(ro)", new TokenCommand.OpenSession(mine, false, "node1"));
        commands.put("OpenSession(rw)", new TokenCommand.OpenSession(mine, true, "node1"));
        commands.put("CloseSession", new TokenCommand.CloseSession(mine, FIRST));
        commands.put("CloseParkedSession", new TokenCommand.CloseParkedSession(FIRST, mine.request()));
        commands.put("CloseAllSessions", new TokenCommand.CloseAllSessions(mine));
        commands.put("FindResult", new TokenCommand.FindResult(mine));
        commands.put("Attach(same node)", new TokenCommand.Attach(APP, FIRST, "node1"));
        commands.put("Attach(new node)", new TokenCommand.Attach(APP, FIRST, "node2"));
        commands.put("Detach", new TokenCommand.Detach(APP, "node1"));
        commands.put("End", new TokenCommand.End(APP, "node1"));
        commands.put(
                "EvictApplication",
                new TokenCommand.EvictApplication(
                        APP, TokenBuilder.cause(OTHER, FRESH).request()));
        commands.put(
                "EvictSession",
                new TokenCommand.EvictSession(
                        FIRST, TokenBuilder.cause(OTHER, FRESH).request()));
        commands.put(
                "UnlockPin(user)",
                new TokenCommand.UnlockPin(
                        Role.USER, TokenBuilder.cause(OTHER, FRESH).request()));
        commands.put(
                "UnlockPin(SO)",
                new TokenCommand.UnlockPin(
                        Role.SECURITY_OFFICER, TokenBuilder.cause(OTHER, FRESH).request()));
        commands.put(
                "BlankToken",
                new TokenCommand.BlankToken(
                        "0123456789abcdef", TokenBuilder.cause(OTHER, FRESH).request()));
        commands.put(
                "ConfigureToken",
                new TokenCommand.ConfigureToken(
                        "0123456789abcdef", "other", 12, TokenPolicy.Change.NONE, mine.request()));
        WrappedSecret pin = new WrappedSecret(TokenBuilder.INPUT, 1, TokenBuilder.INPUT);
        commands.put(
                "CreateToken(empty slot)",
                new TokenCommand.CreateToken(mine, "", "new", "ff", 0, pin, pin, Optional.empty(), Optional.empty()));
        commands.put(
                "CreateToken(replacing)",
                new TokenCommand.CreateToken(
                        mine, "0123456789abcdef", "new", "ff", 0, pin, pin, Optional.empty(), Optional.empty()));
        commands.put("ReserveEncryptions", new TokenCommand.ReserveEncryptions(TokenBuilder.INPUT, 1_000));
        commands.put(
                "CreateObjects(public)",
                new TokenCommand.CreateObjects(mine, FIRST, List.of(TokenBuilder.newObject(false)), TokenBuilder.BY));
        commands.put(
                "CreateObjects(private)",
                new TokenCommand.CreateObjects(mine, FIRST, List.of(TokenBuilder.newObject(true)), TokenBuilder.BY));
        commands.put(
                "ReportUses",
                new TokenCommand.ReportUses(new UsageReport(
                        "node1/00",
                        1,
                        List.of(new UsageReport.Entry(PUBLIC_OBJECT, new UseTally(1, TokenBuilder.BY))))));
        commands.put("ChangeObject(public)", change(mine, PUBLIC_OBJECT, false));
        commands.put("ChangeObject(private)", change(mine, PRIVATE_OBJECT, true));
        commands.put("ChangeObject(to private)", change(mine, PUBLIC_OBJECT, true));
        commands.put(
                "DestroyObject(public)", new TokenCommand.DestroyObject(mine, FIRST, PUBLIC_OBJECT, TokenBuilder.BY));
        commands.put(
                "DestroyObject(private)", new TokenCommand.DestroyObject(mine, FIRST, PRIVATE_OBJECT, TokenBuilder.BY));
        commands.put(
                "DestroyObject(none)",
                new TokenCommand.DestroyObject(mine, FIRST, ObjectHandle.ofToken(77), TokenBuilder.BY));
        commands.put("Duplicate", new TokenCommand.Duplicate(PRIVATE_OBJECT, false));
        Optional<Requester.InSession> session = Optional.of(new Requester.InSession(FIRST, mine));
        KeyChange suspension = new KeyChange.SetState(KeyState.SUSPENDED, "test", 0);
        commands.put("ChangeKey(suspend without a session)", changeKey(Optional.empty(), suspension));
        commands.put("ChangeKey(suspend)", changeKey(session, suspension));
        commands.put(
                "ChangeKey(limit)",
                changeKey(
                        session,
                        new KeyChange.SetLimits(new LimitChange.SetLimits(
                                LimitedOperation.SIGN,
                                Optional.of(9L),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()))));
        commands.put("ChangeKey(schedule deletion)", changeKey(session, new KeyChange.ScheduleDeletion(1_000, false)));
        commands.put("ChangeKey(cancel deletion)", changeKey(session, new KeyChange.CancelDeletion()));
        commands.put("ChangeKey(disable)", changeKey(session, new KeyChange.SetHold(KeyHold.APPLICATION, true)));
        commands.put("ChangeKey(destroy)", changeKey(session, new KeyChange.Destroy(true)));
        commands.put("ChangeKey(destroy if due)", changeKey(Optional.empty(), new KeyChange.DestroyIfDue()));
        return commands;
    }

    private static TokenCommand changeKey(Optional<Requester.InSession> session, KeyChange change) {
        return new TokenCommand.ChangeKey(new KeyCommand.Apply(requester(session), PRIVATE_OBJECT, change), CLOCK);
    }

    private static Requester requester(Optional<Requester.InSession> session) {
        return new Requester(
                TokenBuilder.BY.user(), Requester.grantsOf(AccessPolicy.UNRESTRICTED, TokenBuilder.SLOT), session);
    }

    private static TokenCommand change(Cause cause, ObjectHandle object, boolean isPrivate) {
        return new TokenCommand.ChangeObject(
                cause, FIRST, TokenBuilder.newObject(isPrivate).withHandle(object));
    }

    @Test
    void decidesEveryCommandInEveryStateAsTheTableSpecifies() {
        String table = states().entrySet().stream()
                .map(state -> "# " + state.getKey() + "\n"
                        + commands().entrySet().stream()
                                .map(it -> it.getKey() + ": "
                                        + shown(KeyMachine.decide(state.getValue(), it.getValue(), ObjectReader.NONE))
                                        + "\n")
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
        Golden.verify(Path.of("src/test/resources/io/craton/hsm/core/token/decisions.txt"), table + rotationTable());
    }

    /** A rotation reads attributes, so it has states of its own, in which the first object is a secret key. */
    private static String rotationTable() {
        StringBuilder table = new StringBuilder();
        rotationStates().forEach((name, state) -> {
            table.append("\n# ").append(name).append('\n');
            rotations(state)
                    .forEach((what, command) -> table.append(what)
                            .append(": ")
                            .append(shown(KeyMachine.decide(state, command, new PlainObjects(state))))
                            .append('\n'));
        });
        return table.toString();
    }

    private static Map<String, TokenState> rotationStates() {
        Requester operator = requester(Optional.empty());
        Map<String, TokenState> states = new LinkedHashMap<>();
        states.put("key with one version", withKey(true));
        states.put("key with one version, read-only session", withKey(false));
        states.put("key with a staged version", withKey(true, addVersion(operator, 1, Staging.ALWAYS, 2)));
        states.put("rotated key", withKey(true, addVersion(operator, 1, Staging.NEVER, 2)));
        states.put(
                "suspended key",
                withKey(
                        true,
                        new KeyCommand.Apply(
                                operator, PUBLIC_OBJECT, new KeyChange.SetState(KeyState.SUSPENDED, "test", 0))));
        return states;
    }

    private static TokenState withKey(boolean readWrite, KeyCommand... changes) {
        TokenBuilder token = readyWith(readWrite);
        token.evolve(new TokenEvent.ObjectsCreated(
                Optional.of(token.next(APP)), List.of(secretKey(1).withHandle(PUBLIC_OBJECT)), TokenBuilder.BY));
        for (KeyCommand change : changes) {
            Decision<TokenEvent> decision = KeyMachine.decide(
                    token.state(), new TokenCommand.ChangeKey(change, CLOCK), new PlainObjects(token.state()));
            ((Decision.Accepted<TokenEvent>) decision).events().forEach(token::evolve);
        }
        return token.state();
    }

    private static Map<String, TokenCommand> rotations(TokenState state) {
        Requester by = requester(Optional.of(new Requester.InSession(FIRST, TokenBuilder.cause(APP, FRESH))));
        Map<String, KeyCommand> changes = new LinkedHashMap<>();
        changes.put("rotate version 1", addVersion(by, 1, Staging.IF_NEEDED, 3));
        changes.put("rotate version 2", addVersion(by, 2, Staging.IF_NEEDED, 3));
        changes.put("stage after version 1", addVersion(by, 1, Staging.ALWAYS, 3));
        changes.put(
                "rotate version 1 to the objects of version 2",
                addVersion(requester(Optional.empty()), 1, Staging.NEVER, 2));
        changes.put(
                "complete the newest version",
                new KeyCommand.Apply(
                        by, Collections.max(state.objects().keySet()), new KeyChange.CompleteRotation(0, false)));
        changes.put(
                "schedule rotation of the newest version",
                new KeyCommand.Apply(
                        by, Collections.max(state.objects().keySet()), new KeyChange.SetSchedule(1_000, 0, false, 0)));
        changes.put("remove schedule", new KeyCommand.Apply(by, PUBLIC_OBJECT, new KeyChange.RemoveSchedule()));
        Map<String, TokenCommand> commands = new LinkedHashMap<>();
        changes.forEach(
                (name, change) -> commands.put("ChangeKey(" + name + ")", new TokenCommand.ChangeKey(change, CLOCK)));
        return commands;
    }

    private static KeyCommand addVersion(Requester by, int ifVersion, Staging staging, long uid) {
        VersionOptions terms = new VersionOptions(ifVersion, 1_000, staging);
        return new KeyCommand.AddVersion(
                by, PUBLIC_OBJECT, Optional.of(terms), Optional.empty(), List.of(secretKey(uid)));
    }

    private static NewObject secretKey(long uid) {
        return PlainObjects.of(
                uid,
                Attributes.builder()
                        .put(ObjectClass.SECRET_KEY)
                        .put(KeyType.AES)
                        .put(AttributeType.VALUE_LEN, 32)
                        .put(AttributeType.LABEL, Octets.ofHex("6b6579"))
                        .build());
    }

    @Test
    void refusesSessionsOfAnotherApplicationInEveryState() {
        Cause theirs = TokenBuilder.cause(OTHER, FRESH);
        List<TokenCommand> foreign = List.of(
                new TokenCommand.CountPinTry(
                        theirs, new PinUse.ForLogin(FIRST, Role.USER), TokenLimits.MAX_PIN_TRIES_OF_OWNER),
                new TokenCommand.CountPinTry(
                        theirs, new PinUse.ForChange(FIRST, Role.USER), TokenLimits.MAX_PIN_TRIES_OF_OWNER),
                new TokenCommand.LogIn(theirs, FIRST, Role.USER, LOGIN_KEY),
                new TokenCommand.CountPinTry(theirs, new PinUse.ForUse(FIRST), TokenLimits.MAX_PIN_TRIES_OF_OWNER),
                new TokenCommand.LogInForUse(theirs, FIRST, PRIVATE_OBJECT, 1, 0),
                new TokenCommand.LogOut(theirs, FIRST),
                new TokenCommand.LogInWithoutPin(theirs, FIRST, LOGIN_KEY),
                new TokenCommand.SetUserPin(theirs, FIRST, NEW_PIN),
                new TokenCommand.ChangePin(theirs, FIRST, Role.USER, NEW_PIN),
                new TokenCommand.CloseSession(theirs, FIRST),
                new TokenCommand.Attach(OTHER, FIRST, "node2"),
                new TokenCommand.CreateObjects(theirs, FIRST, List.of(TokenBuilder.newObject(false)), TokenBuilder.BY),
                change(theirs, PUBLIC_OBJECT, false),
                new TokenCommand.DestroyObject(theirs, FIRST, PUBLIC_OBJECT, TokenBuilder.BY));
        states().forEach((name, state) -> {
            if (state.identity().isPresent()) {
                assertThat(foreign)
                        .as(name)
                        .allSatisfy(command -> assertThat(KeyMachine.decide(state, command, ObjectReader.NONE))
                                .isEqualTo(Decision.refused(Fault.SESSION_HANDLE_INVALID)));
            }
        });
    }

    @Test
    void repeatsEveryRequestWithItsFirstResultAndChangesNothing() {
        states().forEach((name, state) -> commands().forEach((what, command) -> {
            if (command instanceof TokenCommand.Requested requested
                    && KeyMachine.decide(state, command, ObjectReader.NONE)
                            instanceof Decision.Accepted<TokenEvent>(var events, Result result)
                    && !events.isEmpty()) {
                TokenState after = state;
                for (TokenEvent event : events) {
                    after = TokenMachine.evolve(after, event);
                }
                Decision<TokenEvent> repeat = KeyMachine.decide(after, command, ObjectReader.NONE);
                Decision<TokenEvent> expected = result instanceof Result.TryCounted
                        ? new Decision.Accepted<>(List.of(), result)
                        : new Decision.Repeated<>(result, false);
                assertThat(repeat).as("%s: %s", name, what).isEqualTo(expected);
                assertThat(after.resultOf(requested.cause().request()).map(RecordedResult::result))
                        .contains(result);
            }
        }));
    }

    private static String shown(Decision<TokenEvent> decision) {
        return switch (decision) {
            case Decision.Refused<TokenEvent>(Fault fault, var _) -> fault.name();
            case Decision.Repeated<TokenEvent>(Result result, boolean _) -> "repeated " + result;
            case Decision.Accepted<TokenEvent>(var events, Result result) ->
                events.stream()
                                .map(event -> event.getClass().getSimpleName())
                                .collect(Collectors.joining(" ", "[", "] "))
                        + shown(result);
        };
    }

    private static String shown(Result result) {
        return switch (result) {
            case Result.Nothing() -> "ok";
            case Result.Session(SessionHandle handle) -> "session " + handle.counter();
            case Result.Objects(List<ObjectHandle> handles) when handles.isEmpty() -> "no objects";
            case Result.Objects(List<ObjectHandle> handles) ->
                "objects "
                        + handles.stream()
                                .map(handle -> String.valueOf(handle.value() >>> 1))
                                .collect(Collectors.joining(","));
            case Result.TryCounted() -> "counted";
            case Result.Failed(Fault fault) -> "failed " + fault;
        };
    }
}
