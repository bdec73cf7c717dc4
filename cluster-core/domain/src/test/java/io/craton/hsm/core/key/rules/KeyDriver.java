package io.craton.hsm.core.key.rules;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.SLOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.RestoreRecords;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.AvailabilityRules;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenBuilder;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Makes changes of signing keys as the token's leader does, for users who have all rights. */
public final class KeyDriver {
    private static final SessionHandle SESSION = SessionHandle.of(SLOT, 1);
    private static final List<String> GRANTS = List.of("slot=all keys=all allow=use,create,destroy,lifecycle");

    private TokenBuilder token = loggedIn();
    private long nowMillis = TimeUnit.DAYS.toMillis(1);
    private long uids;

    private static TokenBuilder loggedIn() {
        return TokenBuilder.ready().withSession(true).loggedIn(Role.USER);
    }

    public TokenState state() {
        return token.state();
    }

    public TokenKeys keys() {
        return new TokenKeys(state(), new PlainObjects(state()));
    }

    public long nowMillis() {
        return nowMillis;
    }

    public KeyClock clock() {
        return new KeyClock(nowMillis, true, 0);
    }

    public void advance(long millis) {
        nowMillis += millis;
    }

    public void restart() {
        TokenState before = state();
        assertThat(token.restarted()).isEqualTo(before);
    }

    /** Returns the result, or the refusal. */
    public Object change(KeyUser by, ObjectHandle key, KeyChange change) {
        return done(new KeyCommand.Apply(requester(by), key, change));
    }

    /** The value stands for the public key. */
    public ObjectHandle create(KeyUser by, String name, String value) {
        return store(by, privateKey(name, value));
    }

    public ObjectHandle copy(KeyUser by, ObjectHandle source, String name) {
        token.done(new TokenCommand.Duplicate(source, false));
        Attributes copy = named(keys().part(source).orElseThrow().attributes().toBuilder(), name)
                .build();
        return store(by, KeyCopies.linked(copy, source));
    }

    public ObjectHandle store(KeyUser by, Attributes object) {
        Object result = done(new TokenCommand.CreateObjects(
                token.next(APP), SESSION, sealed(object), new UserAndTime(by, nowMillis), GRANTS));
        assertThat(result).isInstanceOf(Result.Objects.class);
        return ((Result.Objects) result).handles().getFirst();
    }

    public Object addVersion(KeyUser by, ObjectHandle key, String value) {
        return addVersion(by, key, value, VersionOptions.NEXT.staging(Staging.NEVER));
    }

    /** The new version has the limits that the current one shows, as it has on a node. */
    public Object addVersion(KeyUser by, ObjectHandle key, String value, VersionOptions options) {
        Attributes version = KeyLimits.of(key(key).main().attributes()).applyTo(privateKey(value, value));
        return done(
                new KeyCommand.AddVersion(requester(by), key, Optional.of(options), Optional.empty(), sealed(version)));
    }

    public static KeyChange limit(long total, long used) {
        Optional<Long> none = Optional.empty();
        return new KeyChange.SetLimits(
                new LimitChange.SetLimits(LimitedOperation.SIGN, Optional.of(total), none, Optional.of(used), none));
    }

    public KeyQuestion.Answer ask(KeyQuestion question) {
        return new KeyViews(keys(), requester(new KeyUser("anne", true)), clock()).answer(question);
    }

    public Key key(ObjectHandle part) {
        return ((KeyQuestion.Found) ask(new KeyQuestion.Find(new KeySelector.WithHandle(part)))).key();
    }

    public Availability availability(ObjectHandle part) {
        return new AvailabilityRules(
                        nowMillis,
                        true,
                        false,
                        _ -> {
                            throw new AssertionError("the token has no device");
                        },
                        it -> it.limits().orElseThrow())
                .of(key(part).selectedVersion());
    }

    public long changedMillis(ObjectHandle part) {
        return key(part).versions().stream()
                .mapToLong(Key.Version::changedMillis)
                .max()
                .orElseThrow();
    }

    /** Moves the keys into a new token through a backup. Returns their new handles. */
    public UnaryOperator<ObjectHandle> backUpAndRestore() {
        UnaryOperator<ObjectHandle> number = handle -> ObjectHandle.ofToken((handle.value() >>> 1) + 3);
        List<TokenPart> parts = TokenPart.of(state(), Set.of())
                .map(part -> RestoreRecords.decode(RestoreRecords.encode(part)).renumbered(number))
                .toList();
        TokenState before = state();
        token = new TokenBuilder();
        RequestId by = token.next(APP).request();
        token.evolve(new TokenEvent.Restoring(by, new RestoreStep.Begin((int) before.objectCounter() + 3)));
        parts.forEach(part -> token.evolve(new TokenEvent.Restoring(by, new RestoreStep.Add(part))));
        token.evolve(new TokenEvent.Restoring(
                by, new RestoreStep.Finish(before.identity().orElseThrow())));
        new NothingToConvert().next(keys()).forEach(token::evolve);
        token.withSession(true).loggedIn(Role.USER);
        return number;
    }

    private Requester requester(KeyUser by) {
        return new Requester(by, GRANTS, Optional.of(new Requester.InSession(SESSION, token.next(APP))));
    }

    private Object done(KeyCommand command) {
        return done(new TokenCommand.ChangeKey(command, clock()));
    }

    public Object done(TokenCommand command) {
        return done(new LimitDecisions(0)
                .completed(keys(), KeyMachine.decide(state(), command, new PlainObjects(state()))));
    }

    /** The events pass through their stored form. */
    public Object done(Decision<TokenEvent> decision) {
        if (!(decision instanceof Decision.Accepted<TokenEvent>(var events, Result result))) {
            return decision;
        }
        events.forEach(event -> token.evolve(TokenEventCodec.decode(TokenEventCodec.encode(event))));
        return result;
    }

    private List<NewObject> sealed(Attributes object) {
        return List.of(PlainObjects.of(++uids, object));
    }

    public static Attributes privateKey(String name, String value) {
        return named(Attributes.builder(), name)
                .put(ObjectClass.PRIVATE_KEY)
                .put(KeyType.EC)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.MODIFIABLE, true)
                .put(AttributeType.DESTROYABLE, true)
                .put(AttributeType.SIGN, true)
                .put(AttributeType.PUBLIC_KEY_INFO, text(value))
                .build();
    }

    private static Attributes.Builder named(Attributes.Builder object, String name) {
        return object.put(AttributeType.LABEL, text(name)).put(AttributeType.ID, text("id of " + name));
    }

    public static Octets text(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
