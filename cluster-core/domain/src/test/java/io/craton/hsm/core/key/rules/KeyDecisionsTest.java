package io.craton.hsm.core.key.rules;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.SLOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.PartLedger;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.leader.ReadSet;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenBuilder;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which objects form a key, and what the changes of a key do to them. */
final class KeyDecisionsTest {
    private static final SessionHandle SESSION = SessionHandle.of(SLOT, 1);
    private static final long DAY = TimeUnit.DAYS.toMillis(1);
    private static final String ALL = "keys=all allow=use,create,destroy,lifecycle";

    /** In larger tokens, checking the read sets of each command would take minutes. */
    private static final int MAX_CHECKED_OBJECTS = 64;

    private final TokenBuilder token = TokenBuilder.ready().withSession(true).loggedIn(Role.USER);
    private KeyUser user = new KeyUser("anne", true);
    private List<String> grants = List.of("slot=all " + ALL);
    private KeyClock clock = new KeyClock(DAY, true, 0);
    private boolean needsFreeName;
    private long uids;

    @ParameterizedTest
    @ValueSource(strings = {"012", "021", "102", "120", "201", "210"})
    void makesOneKeyOfPartsThatArriveInAnyOrder(String order) {
        List<Attributes> parts = List.of(privateKey("www"), publicKey("other", "www"), certificate("www"));

        List<ObjectHandle> made =
                order.chars().mapToObj(digit -> create(parts.get(digit - '0'))).toList();

        for (ObjectHandle part : made) {
            assertThat(key(part).handles())
                    .containsExactly(
                            made.get(order.indexOf('0')), made.get(order.indexOf('1')), made.get(order.indexOf('2')));
        }
        assertThat(list()).singleElement().extracting(Key::name).isEqualTo("www");
    }

    @ParameterizedTest
    @ValueSource(strings = {"label=dns-* allow=use,create,destroy", "keys=all allow=create"})
    void keepsAPlantedPublicKeyApartFromTheKeyItCopies(String grant) {
        ObjectHandle victim = create(privateKey("www"));
        actAs("tenant", grant);
        ObjectHandle planted = create(publicKey("dns-old", "www"));
        actAs("anne", ALL);

        assertThat(change(planted, new KeyChange.SetState(KeyState.COMPROMISED, "test", 0)))
                .isEqualTo(objects(planted));
        assertThat(change(planted, new KeyChange.Destroy(true))).isEqualTo(objects(planted));
        assertThat(key(victim).state()).isEqualTo(KeyState.ACTIVE);
    }

    @Test
    void doesNotReportAKeyAsMissingBehindTheObjectsOfAnotherApplication() {
        KeyQuestion find = new KeyQuestion.Find(new KeySelector.WithId(text("id of www")));
        Attributes planted = secret("dns-old").toBuilder()
                .put(AttributeType.ID, text("id of www"))
                .build();
        for (int i = 0; i < TokenKeys.MAX_MATCHES; i++) {
            create(planted);
        }
        actAs("web", "label=www allow=use,create");
        assertThat(ask(find)).isEqualTo(new KeyQuestion.Refused(KeyRefusal.NO_SUCH_KEY));

        needsFreeName = true;
        assertThat(creation(privateKey("www"))).isEqualTo(refused(KeyRefusal.ID_TAKEN));
        needsFreeName = false;
        create(privateKey("www"));

        assertThat(ask(find)).isEqualTo(new KeyQuestion.Refused(KeyRefusal.AMBIGUOUS));
    }

    @Test
    void makesALookupDependOnTheKeyAndItsOriginalsButNotOnOtherKeys() {
        ObjectHandle original = create(privateKey("original"));
        ObjectHandle other = create(privateKey("other"));
        ObjectHandle copy = create(KeyCopies.linked(privateKey("copy"), original));
        KeyQuestion find = new KeyQuestion.Find(KeySelector.name("copy"));

        assertThat(Stream.of(original, other, copy).filter(it -> dependsOn(find, it)))
                .containsExactly(original, copy);
        assertThat(dependsOn(new KeyQuestion.Find(KeySelector.name("missing")), other))
                .isFalse();
        assertThat(dependsOn(new KeyQuestion.ListPage(KeyGroup.ALL, "", copy, 1), other))
                .isTrue();
    }

    private ObjectHandle copyOf(ObjectHandle original, String label) {
        token.done(new TokenCommand.Duplicate(original, false));
        return create(KeyCopies.linked(privateKey(label), original));
    }

    @Test
    void boundsTheCopiesOfAKey() {
        ObjectHandle original = create(privateKey("original"));
        ObjectHandle copy = original;
        for (int i = 0; i < DuplicatedKeys.MAX_COPIES; i++) {
            copy = copyOf(copy, "copy " + i);
        }

        assertThat(creation(KeyCopies.linked(privateKey("one more"), copy)))
                .isEqualTo(refused(KeyRefusal.TOO_MANY_COPIES));
        change(copy, new KeyChange.DestroyObject());
        assertThat(creation(KeyCopies.linked(privateKey("too late"), copy))).isEqualTo(refused(KeyRefusal.NO_SUCH_KEY));
        assertThat(creation(KeyCopies.linked(privateKey("one more"), original))).isInstanceOf(Result.Objects.class);
    }

    private static KeyChange.SetLimits limit() {
        return limit(2);
    }

    private static KeyChange.SetLimits limit(long uses) {
        Optional<Long> none = Optional.empty();
        return new KeyChange.SetLimits(
                new LimitChange.SetLimits(LimitedOperation.SIGN, Optional.of(uses), none, none, none));
    }

    private boolean dependsOn(KeyQuestion question, ObjectHandle object) {
        ReadSet readSet = ReadSet.of(keysIn(token.state()), question);
        ask(readSet.keys(), question);
        return readSet.overlaps(ReadSet.marksOf(object, token.state()).collect(Collectors.toSet()));
    }

    @Test
    void endsAPageAfterReadingLargeObjectsThatDoNotMatch() {
        for (int i = 0; i < 40; i++) {
            create(secret("large " + i).toBuilder()
                    .put(AttributeType.VALUE, Octets.wrap(new byte[60_000]))
                    .build());
        }

        KeyPage page = ((KeyQuestion.Listed)
                        ask(new KeyQuestion.ListPage(KeyGroup.ALL, "other", new ObjectHandle(0), 1)))
                .page();

        assertThat(page.isLast()).isFalse();
    }

    @Test
    void doesNotGiveAPrivateKeyToAPublicKeyThatWasPlantedBeforeIt() {
        actAs("tenant", "label=dns-* allow=use,create");
        ObjectHandle planted = create(publicKey("dns-old", "www"));
        actAs("anne", ALL);

        ObjectHandle key = create(privateKey("www"));

        assertThat(key(key).handles()).containsExactly(key);
        assertThat(key(planted).handles()).containsExactly(planted);
    }

    @Test
    void addsNoIndestructiblePartToAKeyThatTheApplicationMayNotDestroy() {
        ObjectHandle key = create(privateKey("www"));
        actAs("tenant", "label=www allow=sign,create");
        create(certificate("www").toBuilder()
                .put(AttributeType.DESTROYABLE, false)
                .build());
        actAs("anne", ALL);

        assertThat(change(key, new KeyChange.Destroy(true))).isEqualTo(objects(key));
    }

    @Test
    void addsNothingToAKeyThatItsCreatorHasLost() {
        actAs("tenant", "label=www allow=use,create");
        ObjectHandle key = create(privateKey("www"));
        actAs("tenant", "label=dns-* allow=use,create");
        create(publicKey("dns-old", "www"));
        actAs("anne", ALL);

        assertThat(key(key).handles()).containsExactly(key);
    }

    @Test
    void letsAnApplicationAddACertificateToAKeyThatItManages() {
        ObjectHandle key = create(privateKey("www"));
        actAs("web", "label=www allow=use,create");

        ObjectHandle certificate = create(certificate("www"));

        assertThat(key(key).handles()).containsExactly(key, certificate);
    }

    @Test
    void stopsASecondImportOfAPrivateKeyButDoesNotDestroyIt() {
        ObjectHandle first = create(privateKey("www"));
        ObjectHandle second =
                create(part(ObjectClass.PRIVATE_KEY, "again", "www").build());

        assertThat(change(first, new KeyChange.SetState(KeyState.COMPROMISED, "test", 0)))
                .isEqualTo(objects(first, second));
        assertThat(change(first, new KeyChange.Destroy(true))).isEqualTo(objects(first));
    }

    @Test
    void stopsMoreVersionsThanOneEventHolds() {
        ObjectHandle first = create(privateKey("www"));
        for (int version = 1; version <= KeyStates.MAX_KEYS_AT_ONCE; version++) {
            Attributes next =
                    part(ObjectClass.PRIVATE_KEY, "v" + version, "v" + version).build();
            VersionOptions terms = new VersionOptions(version, DAY, Staging.NEVER);
            // Checking the read sets of each step would take long.
            var added = (Decision.Accepted<TokenEvent>) decide(new TokenCommand.ChangeKey(
                    new KeyCommand.AddVersion(inSession(), first, Optional.of(terms), Optional.empty(), sealed(next)),
                    clock));
            added.events().forEach(token::evolve);
        }

        change(first, ofAllVersions(KeyState.COMPROMISED, 0));

        assertThat(statesOf(first)).hasSize(KeyStates.MAX_KEYS_AT_ONCE + 1).containsOnly(KeyState.COMPROMISED);
    }

    @Test
    void endsTheSuspensionOfVersionsThatHaveExpiredOrNotStartedAndLeavesTheirDates() {
        ObjectHandle first = create(privateKey("www"));
        addVersion(first, 1, privateKey("second"));
        addVersion(
                first,
                2,
                privateKey("third").toBuilder()
                        .put(AttributeType.VENDOR_START_TIME, 5 * DAY)
                        .build(),
                Staging.ALWAYS);
        change(first, ofAllVersions(KeyState.SUSPENDED, 0));
        clock = new KeyClock(6 * DAY, true, 0);
        assertThat(statesOf(first)).containsExactly(KeyState.DEACTIVATED, KeyState.SUSPENDED, KeyState.SUSPENDED);

        clock = new KeyClock(3 * DAY, true, 0);
        change(first, ofAllVersions(KeyState.ACTIVE, DAY));
        change(first, ofAllVersions(KeyState.ACTIVE, DAY));

        assertThat(statesOf(first)).containsExactly(KeyState.DEACTIVATED, KeyState.ACTIVE, KeyState.PRE_ACTIVE);
        assertThat(key(first).versions()).noneMatch(it -> it.status().record().isSuspendedByOperator());
    }

    @Test
    void aLateActivationEndsNoLaterSuspensionOfAnyVersion() {
        ObjectHandle first = create(privateKey("www"));
        addVersion(first, 1, privateKey("second"));
        change(key(first).current().handle(), new KeyChange.SetState(KeyState.SUSPENDED, "test", 0));
        clock = new KeyClock(DAY + 1, true, 0);
        change(first, new KeyChange.SetState(KeyState.SUSPENDED, "test", 0));

        assertThat(change(first, ofAllVersions(KeyState.ACTIVE, DAY))).isInstanceOf(Decision.Refused.class);
        assertThat(statesOf(first)).containsOnly(KeyState.SUSPENDED);
    }

    private static KeyChange ofAllVersions(KeyState to, long liftsMillis) {
        return new KeyChange.SetState(to, "test", liftsMillis, false, true);
    }

    private List<KeyState> statesOf(ObjectHandle part) {
        return key(part).versions().stream().map(Key.Version::state).toList();
    }

    @Test
    void coversNoKeyOnWhichAnApplicationLacksTheRight() {
        ObjectHandle foreign = create(privateKey("www"));
        ObjectHandle own = create(part(ObjectClass.PRIVATE_KEY, "own", "www").build());
        ObjectHandle used = create(privateKey("used"));
        KeyChange stop = new KeyChange.SetState(KeyState.DEACTIVATED, "test", 0);
        actAs("tenant", "label=own allow=lifecycle", "label=used allow=use");

        assertThat(change(own, stop)).isEqualTo(objects(own));
        assertThat(change(used, stop)).isEqualTo(refused(KeyRefusal.NOT_GRANTED));
        assertThat(change(own, new KeyChange.ScheduleDeletion(DAY, false))).isEqualTo(refused(KeyRefusal.NOT_GRANTED));
        assertThat(change(foreign, stop)).isEqualTo(refused(KeyRefusal.NO_SUCH_KEY));
        assertThat(list()).extracting(Key::name).containsExactly("own", "used");
    }

    @Test
    void refusesATakenNameOrIdOnlyIfAskedTo() {
        create(certificate("www"));
        needsFreeName = true;
        create(privateKey("www"));

        assertThat(creation(part(ObjectClass.PRIVATE_KEY, "www", "new")
                        .put(AttributeType.ID, text("free"))
                        .build()))
                .isEqualTo(refused(KeyRefusal.NAME_TAKEN));
        assertThat(creation(part(ObjectClass.PUBLIC_KEY, "free", "new")
                        .put(AttributeType.ID, text("id of www"))
                        .build()))
                .isEqualTo(refused(KeyRefusal.ID_TAKEN));
        assertThat(ask(new KeyQuestion.Find(KeySelector.name("www")))).isInstanceOf(KeyQuestion.Found.class);

        needsFreeName = false;
        create(part(ObjectClass.PRIVATE_KEY, "www", "new").build());
        assertThat(ask(new KeyQuestion.Find(KeySelector.name("www"))))
                .isEqualTo(new KeyQuestion.Refused(KeyRefusal.AMBIGUOUS));
    }

    @Test
    void replacesTheCertificatesOfAKeyInOneChange() {
        ObjectHandle key = create(privateKey("www"));
        ObjectHandle former = create(certificate("www"));

        assertThat(done(new KeyCommand.ReplaceCertificates(
                        inSession(), KeyTarget.of(key), sealed(certificate("other")))))
                .isEqualTo(refused(KeyRefusal.WRONG_CERTIFICATE));
        List<ObjectHandle> added = ((Result.Objects) done(new KeyCommand.ReplaceCertificates(
                        inSession(), KeyTarget.of(key), sealed(certificate("ca"), certificate("www")))))
                .handles();

        assertThat(key(key).handles()).containsExactly(key, added.getLast());
        assertThat(token.state().objects().keySet()).contains(added.getFirst()).doesNotContain(former);
    }

    @Test
    void addsAVersionToASecretOnlyIfTheCurrentOneIsTheExpectedOne() {
        ObjectHandle first = create(secret("db"));

        addVersion(first, 1, secret("ignored"));

        assertThat(addVersion(first, 1, secret("db"))).isEqualTo(refused(KeyRefusal.NOT_CURRENT));
        assertThat(addVersion(first, 2, privateKey("db"))).isEqualTo(refused(KeyRefusal.OTHER_KIND));
        assertThat(key(first).versions()).extracting(Key.Version::label).containsExactly("db.v1", "db");
        assertThat(key(first).main().attributes().has(AttributeType.VALUE)).isFalse();
    }

    @Test
    void replacesOnlyDestroyableDataAndKeepsItsNumber() {
        ObjectHandle first = create(secret("db"));
        addVersion(first, 1, secret("db"));
        ObjectHandle second = key(first).current().handle();
        Attributes fixed = secret("fixed").toBuilder()
                .put(AttributeType.DESTROYABLE, false)
                .build();

        addVersion(second, 2, secret("db"), Staging.REPLACE);

        assertThat(key(first).versions()).extracting(Key.Version::number).containsExactly(1, 2);
        assertThat(key(first).name()).isEqualTo("db");
        assertThat(token.state().object(second)).isEmpty();
        assertThat(addVersion(create(fixed), 1, fixed, Staging.REPLACE)).isEqualTo(refused(KeyRefusal.NOT_DESTROYABLE));
        assertThat(addVersion(create(privateKey("www")), 1, privateKey("next"), Staging.REPLACE))
                .isEqualTo(refused(KeyRefusal.NOT_DESTROYABLE));
    }

    @Test
    void stagesASuppliedVersionThatLacksTheCertificate() {
        ObjectHandle first = create(privateKey("www"));
        create(certificate("www"));

        assertThat(addVersion(first, 1, privateKey("www"))).isEqualTo(refused(KeyRefusal.ID_TAKEN));
        addVersion(first, 1, privateKey("next"));

        assertThat(key(first).versions()).extracting(Key.Version::label).containsExactly("www", "www.v2");
    }

    @Test
    void answersARetryWithItsFirstResultEvenAfterALaterChange() {
        ObjectHandle key = create(privateKey("www"));
        KeyCommand schedule = new KeyCommand.Apply(inSession(), key, new KeyChange.ScheduleDeletion(DAY, false));
        KeyCommand destroy = new KeyCommand.Apply(inSession(), key, new KeyChange.Destroy(true));
        done(schedule);
        change(key, new KeyChange.CancelDeletion());

        assertThat(decide(new TokenCommand.ChangeKey(schedule, clock))).isInstanceOf(Decision.Repeated.class);
        done(destroy);
        assertThat(decide(new TokenCommand.ChangeKey(destroy, clock)))
                .isEqualTo(new Decision.Repeated<>(objects(key), false));
    }

    @Test
    void destroysAllVersionsWhenTheDeletionIsDueAndWasNotCancelled() {
        ObjectHandle first = create(secret("db"));
        ObjectHandle kept = create(secret("kept"));
        change(first, new KeyChange.ScheduleDeletion(DAY, false));
        change(kept, new KeyChange.ScheduleDeletion(DAY, false));
        addVersion(first, 1, secret("db"));
        change(kept, new KeyChange.CancelDeletion());
        assertThat(destroyIfDue(first)).isEqualTo(refused(KeyRefusal.NOT_DUE));

        clock = new KeyClock(2 * DAY, false, 0);
        assertThat(destroyIfDue(first)).isEqualTo(refused(KeyRefusal.NOT_DUE));
        clock = new KeyClock(2 * DAY, true, 0);
        assertThat(destroyIfDue(kept)).isEqualTo(refused(KeyRefusal.NOT_DUE));
        destroyIfDue(first);

        assertThat(token.state().objects().keySet()).containsExactly(kept);
        assertThat(token.state().lifecycles().versions().deletions()).isEmpty();
    }

    @Test
    void letsOnlyAnOperatorShortenAWaitingPeriod() {
        ObjectHandle first = create(secret("db"));
        addVersion(first, 1, secret("db"));
        actAs("shop", ALL);
        change(first, new KeyChange.ScheduleDeletion(7 * DAY, false));

        assertThat(Stream.of(
                                new KeyChange.Destroy(true),
                                new KeyChange.Destroy(false),
                                new KeyChange.Purge(),
                                new KeyChange.ScheduleDeletion(DAY, true),
                                new KeyChange.ScheduleDeletion(90 * DAY, true, true))
                        .map(it -> change(first, it)))
                .containsOnly(refused(KeyRefusal.WAITING_PERIOD));
        assertThat(done(new TokenCommand.DestroyObject(token.next(APP), SESSION, first, TokenBuilder.BY)))
                .isEqualTo(refused(KeyRefusal.WAITING_PERIOD));
        assertThat(addVersion(first, 2, secret("db"), Staging.REPLACE)).isEqualTo(refused(KeyRefusal.WAITING_PERIOD));

        actAs("anne", ALL);
        change(first, new KeyChange.Destroy(true));
        assertThat(token.state().objects()).isEmpty();
    }

    @Test
    void letsNoApplicationCancelPostponeOrBlockTheDeletionOfAnOperator() {
        ObjectHandle key = create(secret("db"));
        actAs("anne", ALL);
        change(key, new KeyChange.ScheduleDeletion(DAY, false));
        actAs("shop", ALL);

        assertThat(Stream.of(
                                new KeyChange.CancelDeletion(),
                                new KeyChange.ScheduleDeletion(90 * DAY, true),
                                edit(new KeyEdit.DeletionProtection(true)))
                        .map(it -> change(key, it)))
                .containsOnly(refused(KeyRefusal.DELETED_BY_OPERATOR));

        actAs("anne", ALL);
        assertThat(change(key, new KeyChange.CancelDeletion())).isEqualTo(objects(key));
    }

    @Test
    void endsAPurgeableWaitingPeriodOnlyByAPurge() {
        ObjectHandle key = create(secret("db"));
        actAs("shop", ALL);
        assertThat(change(key, new KeyChange.Purge())).isEqualTo(refused(KeyRefusal.NOT_DELETED));
        change(key, new KeyChange.ScheduleDeletion(90 * DAY, true, true));

        assertThat(change(key, new KeyChange.Destroy(true))).isEqualTo(refused(KeyRefusal.WAITING_PERIOD));
        assertThat(change(key, new KeyChange.Purge())).isEqualTo(objects(key));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void letsAnApplicationCancelOnlyTheKindOfDeletionThatItsInterfaceSchedules(boolean isPurgeable) {
        ObjectHandle key = create(secret("db"));
        actAs("shop", ALL);
        change(key, new KeyChange.ScheduleDeletion(DAY, true, isPurgeable));

        assertThat(change(key, new KeyChange.CancelDeletion(!isPurgeable)))
                .isEqualTo(refused(KeyRefusal.NOT_RECOVERABLE));
        assertThat(change(key, new KeyChange.CancelDeletion(isPurgeable))).isEqualTo(objects(key));

        change(key, new KeyChange.ScheduleDeletion(DAY, true, isPurgeable));
        actAs("anne", ALL);
        assertThat(change(key, new KeyChange.CancelDeletion())).isEqualTo(objects(key));
    }

    @Test
    void cancelsADeletionAndDisablesTheKeyInOneChange() {
        ObjectHandle key = create(privateKey("www"));
        actAs("shop", ALL);
        change(key, new KeyChange.ScheduleDeletion(DAY, true, true));
        assertThat(change(key, new KeyChange.CancelDeletion(false, true)))
                .isEqualTo(refused(KeyRefusal.NOT_RECOVERABLE));
        assertThat(key(key).current().holds()).containsExactly(KeyHold.DELETION);

        change(key, new KeyChange.CancelDeletion(true, true));

        assertThat(key(key).deletion()).isEmpty();
        assertThat(key(key).current().holds()).containsExactly(KeyHold.APPLICATION);
    }

    @Test
    void refusesToCancelAndDisableIfAnotherCallerHasRecoveredTheKey() {
        ObjectHandle key = create(privateKey("www"));
        actAs("shop", ALL);
        KeyChange cancellation = new KeyChange.CancelDeletion(true, true);
        change(key, new KeyChange.ScheduleDeletion(DAY, true, true));
        change(key, new KeyChange.CancelDeletion(true));

        assertThat(change(key, cancellation)).isEqualTo(refused(KeyRefusal.NOT_DELETED));

        change(key, new KeyChange.ScheduleDeletion(DAY, true, true));
        change(key, cancellation);
        assertThat(change(key, cancellation)).isEqualTo(objects());
    }

    @Test
    void appliesTheRulesOfAKeyToItsTemporaryCopy() {
        ObjectHandle key = create(wrappingKey());
        KeyChange wrap = new KeyChange.UseCopy(Operation.WRAP, Mechanism.AES_KEY_WRAP, 16);
        assertThat(change(key, wrap)).isInstanceOf(Result.class);

        assertThat(change(key, new KeyChange.UseCopy(Operation.WRAP, Mechanism.AES_GCM, 16)))
                .isEqualTo(Decision.refused(KeyRule.MECHANISM_NOT_ALLOWED));
        assertThat(change(key, new KeyChange.UseCopy(Operation.UNWRAP, Mechanism.AES_KEY_WRAP, 16)))
                .isEqualTo(Decision.refused(KeyRule.OPERATION_NOT_PERMITTED));
        change(key, new KeyChange.SetHold(KeyHold.APPLICATION, true));
        assertThat(change(key, wrap)).isEqualTo(refused(KeyRefusal.DISABLED));
        actAs("shop", "keys=all allow=sign");
        assertThat(change(key, wrap)).isEqualTo(refused(KeyRefusal.NOT_GRANTED));
    }

    @Test
    void countsTheUseOfACopyAgainstAllLimitsOrNone() {
        ObjectHandle key = create(wrappingKey());
        Optional<Long> none = Optional.empty();
        change(
                key,
                new KeyChange.SetLimits(
                        new LimitChange.SetLimits(LimitedOperation.WRAP, Optional.of(1L), none, none, none)));
        change(
                key,
                new KeyChange.SetLimits(
                        new LimitChange.SetLimits(LimitedOperation.PROTECT_BYTES, Optional.of(40L), none, none, none)));
        IntFunction<Object> wrap =
                bytes -> change(key, new KeyChange.UseCopy(Operation.WRAP, Mechanism.AES_KEY_WRAP, bytes));

        assertThat(wrap.apply(48)).isEqualTo(Decision.refused(Fault.KEY_EXHAUSTED));
        assertThat(wrap.apply(16)).isInstanceOf(Result.class);
        assertThat(wrap.apply(16)).isEqualTo(Decision.refused(Fault.KEY_EXHAUSTED));
    }

    private static Attributes wrappingKey() {
        return part(ObjectClass.SECRET_KEY, "kek", "")
                .put(AttributeType.WRAP, true)
                .put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(List.of(Mechanism.AES_KEY_WRAP)))
                .build();
    }

    @Test
    void letsNoApplicationRenameAKeyOrUndoARotation() {
        ObjectHandle first = create(privateKey("www"));
        addVersion(first, 1, privateKey("next"));
        actAs("shop", ALL);

        assertThat(change(first, new KeyChange.Rename("web"))).isEqualTo(refused(KeyRefusal.OPERATORS_ONLY));
        assertThat(change(first, new KeyChange.UndoRotation(2, 0))).isEqualTo(refused(KeyRefusal.OPERATORS_ONLY));

        actAs("anne", ALL);
        change(first, new KeyChange.UndoRotation(2, 0));
        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(token.state())))
                .isEqualTo(token.state());
        assertThat(key(first).versions()).extracting(Key.Version::label).containsExactly("www", "www.v2");
    }

    @Test
    void undoesNoRotationAgainstAConstraint() {
        ObjectHandle first = create(privateKey("www"));
        addVersion(first, 1, privateKey("next"));
        KeyChange undo = new KeyChange.UndoRotation(2, 0);

        change(first, edit(new KeyEdit.MinEncryptionVersion(2)));
        assertThat(change(first, undo)).isEqualTo(refused(KeyRefusal.UNDO_CONSTRAINED));

        change(first, edit(new KeyEdit.MinEncryptionVersion(0)));
        change(key(first).current().handle(), edit(new KeyEdit.PermittedOperations(List.of(Operation.VERIFY))));
        assertThat(change(first, undo)).isEqualTo(refused(KeyRefusal.UNDO_CONSTRAINED));
    }

    @Test
    void givesTheNameOfARotatedKeyOnlyToItsOwnCopies() {
        ObjectHandle first = create(privateKey("www"));
        addVersion(first, 1, privateKey("next"));
        ObjectHandle other = create(privateKey("other"));
        Attributes copy = part(ObjectClass.PRIVATE_KEY, "www", "copy").build();

        assertThat(creation(copy.toBuilder()
                        .put(AttributeType.VENDOR_COPY_OF, Octets.EMPTY)
                        .build()))
                .isEqualTo(refused(KeyRefusal.NAME_TAKEN));
        assertThat(creation(KeyCopies.linked(copy, other))).isEqualTo(refused(KeyRefusal.NAME_TAKEN));
        assertThat(creation(KeyCopies.linked(copy, first))).isInstanceOf(Result.Objects.class);
    }

    @Test
    void givesNoNewObjectTheIdentityOfAKey() {
        ObjectHandle key = create(privateKey("www").toBuilder()
                .putText(AttributeType.UNIQUE_ID, "b".repeat(32))
                .build());

        assertThat(creation(StableIdentity.inherited(
                        privateKey("other"), key(key).main().attributes())))
                .isEqualTo(refused(KeyRefusal.OTHER_IDENTITY));
    }

    private static KeyChange edit(KeyEdit edit) {
        return new KeyChange.Edit(List.of(edit), false);
    }

    @Test
    void holdsADeletionAfterARestoreUntilItIsScheduledAgain() {
        ObjectHandle key = create(secret("db"));
        change(key, new KeyChange.ScheduleDeletion(0, false));
        clock = new KeyClock(DAY, true, 1);

        assertThat(destroyIfDue(key)).isEqualTo(refused(KeyRefusal.DELETION_HELD));
        change(key, new KeyChange.ScheduleDeletion(0, false));
        assertThat(destroyIfDue(key)).isEqualTo(objects(key));
    }

    @Test
    void refusesToDestroyAKeyWithAPartThatIsNotDestroyable() {
        ObjectHandle key = create(privateKey("www"));
        create(certificate("www").toBuilder()
                .put(AttributeType.DESTROYABLE, false)
                .build());

        assertThat(change(key, new KeyChange.Destroy(false))).isEqualTo(refused(KeyRefusal.NOT_DESTROYABLE));
        assertThat(change(key, new KeyChange.ScheduleDeletion(DAY, false)))
                .isEqualTo(refused(KeyRefusal.NOT_DESTROYABLE));
    }

    @Test
    void leavesTheCertificateToThePublicKeyOfADestroyedPrivateKey() {
        ObjectHandle key = create(privateKey("www"));
        ObjectHandle certificate = create(certificate("www"));
        ObjectHandle publicKey = create(publicKey("www", "www"));

        token.done(new TokenCommand.DestroyObject(token.next(APP), SESSION, key, TokenBuilder.BY));

        assertThat(key(certificate).handles()).containsExactly(publicKey, certificate);
    }

    @Test
    void recordsNoMorePartsThanAVersionCanHave() {
        ObjectHandle key = create(privateKey("www"));
        IntStream.range(1, Key.MAX_PARTS).forEach(_ -> create(certificate("www")));

        ObjectHandle further = create(certificate("www"));

        assertThat(key(key).handles()).hasSize(Key.MAX_PARTS).doesNotContain(further);
    }

    @Test
    void keepsPartsAndDeletionsInSnapshotsAndTokenBackups() {
        ObjectHandle certificate = create(certificate("www"));
        ObjectHandle key = create(privateKey("www"));
        change(key, new KeyChange.ScheduleDeletion(DAY, false));
        TokenState state = token.state();
        UnaryOperator<ObjectHandle> moved = handle -> new ObjectHandle(handle.value() + 100);

        KeyLifecycles restored = TokenPart.of(state, Set.of())
                .toList()
                .getFirst()
                .renumbered(moved)
                .addedTo(TokenState.blank(SLOT))
                .lifecycles();

        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(state))).isEqualTo(state);
        assertThat(restored.parts().companionsOf(moved.apply(key)))
                .containsExactly(new PartRecord(moved.apply(certificate), moved.apply(key), true));
        assertThat(restored.versions().deletionOf(moved.apply(key)).map(ScheduledDeletion::isHeld))
                .contains(true);
        assertThat(TokenPart.of(
                                state,
                                state.objects().values().stream()
                                        .filter(it -> it.material().isPresent())
                                        .map(StoredObject::handle)
                                        .collect(Collectors.toSet()))
                        .toList()
                        .getFirst()
                        .lifecycles()
                        .parts())
                .isEqualTo(PartLedger.EMPTY);
    }

    @Test
    void listsADueDeletionBehindManyThatAreHeld() {
        scheduleDeletions("held", DueScan.STEP + 1);
        clock = new KeyClock(2 * DAY, true, 1);
        ObjectHandle due = create(secret("due"));
        change(due, new KeyChange.ScheduleDeletion(0, false));
        change(create(secret("later")), new KeyChange.ScheduleDeletion(DAY, false));
        TokenKeys keys = new TokenKeys(token.restarted(), new PlainObjects(token.state()));
        DueScan scan = new DueScan(clock, HandleIndex.Entry.START);

        assertThat(scan.step(keys)).isEmpty();
        DueKeys all = scan.step(keys).orElseThrow();

        assertThat(all.due()).hasSize(DueScan.STEP + 2).first().returns(due, DueKeys.Due::key);
        assertThat(all.nextInMillis()).contains(DAY);
    }

    @Test
    void listsAnyNumberOfDueDeletionsInPages() {
        scheduleDeletions("held", DueScan.MAX_READ);
        clock = new KeyClock(2 * DAY, true, 1);
        scheduleDeletions("due", DueScan.MAX_DUE + 1);

        DueKeys held = dueAfter(HandleIndex.Entry.START);
        DueKeys full = dueAfter(held.next().orElseThrow());
        DueKeys last = dueAfter(full.next().orElseThrow());

        assertThat(held.due())
                .hasSize(DueScan.MAX_DUE)
                .allMatch(it -> it.obstacle().isPresent());
        assertThat(full.due())
                .hasSize(DueScan.MAX_DUE)
                .allMatch(it -> it.obstacle().isEmpty());
        assertThat(last.due()).extracting(DueKeys.Due::name).containsExactly("due" + DueScan.MAX_DUE);
        assertThat(last.next()).isEmpty();
    }

    private void scheduleDeletions(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            change(create(secret(prefix + i)), new KeyChange.ScheduleDeletion(0, false));
        }
    }

    private DueKeys dueAfter(HandleIndex.Entry after) {
        TokenKeys keys = new TokenKeys(token.state(), new PlainObjects(token.state()));
        DueScan scan = new DueScan(clock, after);
        return Stream.generate(() -> scan.step(keys))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }

    private void actAs(String name, String... allowed) {
        user = new KeyUser(name, name.equals("anne"));
        grants = Stream.of(allowed).map(grant -> "slot=all " + grant).toList();
    }

    private Requester inSession() {
        return new Requester(user, grants, Optional.of(new Requester.InSession(SESSION, token.next(APP))));
    }

    private Decision<TokenEvent> decide(TokenCommand command) {
        return KeyMachine.decide(token.state(), command, new PlainObjects(token.state()));
    }

    /** The result of an accepted command, or else the decision. Every event must survive the journal. */
    private Object done(TokenCommand command) {
        Decision<TokenEvent> decision = decide(command);
        if (!(decision instanceof Decision.Accepted<TokenEvent> accepted)) {
            return decision;
        }
        TokenState before = token.state();
        accepted.events().forEach(event -> token.evolve(TokenEventCodec.decode(TokenEventCodec.encode(event))));
        if (before.objects().size() <= MAX_CHECKED_OBJECTS) {
            assertReadSetsShow(before, accepted.events());
        }
        if (before.objects().size() <= CachedLookups.MAX_OBJECTS) {
            CachedLookups.assertRevokedIfAltered(
                    before, accepted, token.state(), lookupsOfFirstObjects(keysIn(before)), this::ask);
        }
        return accepted.result();
    }

    /** A lookup waits only for the revocations that overlap its read set, so no other one may change its answer. */
    private void assertReadSetsShow(TokenState before, List<TokenEvent> events) {
        TokenState after = token.state();
        Set<Long> marks = events.stream()
                .flatMap(event -> event instanceof TokenEvent.KeyEvent it ? it.revoked().stream() : Stream.empty())
                .flatMap(object -> Stream.of(before, after).flatMap(it -> ReadSet.marksOf(object, it)))
                .collect(Collectors.toSet());
        if (marks.isEmpty()) {
            return;
        }
        TokenKeys earlier = keysIn(before);
        for (KeyQuestion question : lookupsOfFirstObjects(earlier)) {
            ReadSet readSet = ReadSet.of(keysIn(after), question);
            if (!ask(readSet.keys(), question).equals(ask(earlier, question))) {
                assertThat(readSet.overlaps(marks))
                        .as("%s after %s", question, events)
                        .isTrue();
            }
        }
    }

    private static List<KeyQuestion> lookupsOfFirstObjects(TokenKeys keys) {
        return keys.state().objects().keySet().stream()
                .limit(16)
                .flatMap(object -> keys.part(object).stream())
                .flatMap(part -> {
                    String name = new String(part.label().toByteArray(), StandardCharsets.UTF_8);
                    return Stream.<KeyQuestion>of(
                            new KeyQuestion.Find(new KeySelector.WithHandle(part.handle())),
                            new KeyQuestion.Find(new KeySelector.WithId(part.bytes(AttributeType.ID))),
                            new KeyQuestion.Find(KeySelector.name(name)),
                            new KeyQuestion.Find(new KeySelector.WithPermanentName(name)),
                            new KeyQuestion.Search(part.label(), new ObjectHandle(0)));
                })
                .toList();
    }

    private Object done(KeyCommand command) {
        return done(new TokenCommand.ChangeKey(command, clock));
    }

    private Object change(ObjectHandle key, KeyChange change) {
        return done(new KeyCommand.Apply(inSession(), key, change));
    }

    private Object destroyIfDue(ObjectHandle key) {
        return done(
                new KeyCommand.Apply(new Requester(user, grants, Optional.empty()), key, new KeyChange.DestroyIfDue()));
    }

    private Object addVersion(ObjectHandle key, int ifVersion, Attributes main) {
        return addVersion(key, ifVersion, main, Staging.IF_NEEDED);
    }

    private Object addVersion(ObjectHandle key, int ifVersion, Attributes main, Staging staging) {
        VersionOptions terms = new VersionOptions(ifVersion, DAY, staging);
        return done(new KeyCommand.AddVersion(inSession(), key, Optional.of(terms), Optional.empty(), sealed(main)));
    }

    private Object creation(Attributes object) {
        return needsFreeName
                ? done(new KeyCommand.Create(inSession(), sealed(object), KeyCreation.DEFAULT))
                : done(new TokenCommand.CreateObjects(
                        token.next(APP), SESSION, sealed(object), new UserAndTime(user, DAY), grants));
    }

    private ObjectHandle create(Attributes object) {
        return ((Result.Objects) creation(object)).handles().getFirst();
    }

    private List<NewObject> sealed(Attributes... objects) {
        return Stream.of(objects).map(object -> PlainObjects.of(++uids, object)).toList();
    }

    private KeyQuestion.Answer ask(KeyQuestion question) {
        return ask(keysIn(token.state()), question);
    }

    private KeyQuestion.Answer ask(TokenKeys keys, KeyQuestion question) {
        return new KeyViews(keys, inSession(), clock).answer(question);
    }

    private static TokenKeys keysIn(TokenState state) {
        return new TokenKeys(state, new PlainObjects(state));
    }

    private Key key(ObjectHandle part) {
        return ((KeyQuestion.Found) ask(new KeyQuestion.Find(new KeySelector.WithHandle(part)))).key();
    }

    /** Reads one key at a time. */
    private List<Key> list() {
        List<Key> keys = new ArrayList<>();
        KeyPage page = new KeyPage("", List.of(), new ObjectHandle(0), false, Optional.empty(), 0, false);
        while (!page.isLast()) {
            page = ((KeyQuestion.Listed) ask(new KeyQuestion.ListPage(KeyGroup.ALL, "", page.reached(), 1))).page();
            keys.addAll(page.keys());
        }
        return keys;
    }

    private static Result objects(ObjectHandle... handles) {
        return new Result.Objects(List.of(handles));
    }

    private static Object refused(KeyRefusal reason) {
        return Decision.refused(reason);
    }

    /** @param value stands for the public key */
    private static Attributes.Builder part(ObjectClass objectClass, String label, String value) {
        return Attributes.builder()
                .put(objectClass)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.DESTROYABLE, true)
                .put(AttributeType.PRIVATE, objectClass == ObjectClass.PRIVATE_KEY)
                .put(AttributeType.LABEL, text(label))
                .put(AttributeType.ID, text("id of " + label))
                .put(AttributeType.PUBLIC_KEY_INFO, text(value));
    }

    private static Attributes privateKey(String name) {
        return part(ObjectClass.PRIVATE_KEY, name, name).build();
    }

    private static Attributes publicKey(String label, String value) {
        return part(ObjectClass.PUBLIC_KEY, label, value).build();
    }

    private static Attributes certificate(String name) {
        return part(ObjectClass.CERTIFICATE, name, name).build();
    }

    private static Attributes secret(String label) {
        return part(ObjectClass.DATA, label, "")
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.VALUE, text("hunter2"))
                .remove(AttributeType.ID)
                .remove(AttributeType.PUBLIC_KEY_INFO)
                .build();
    }

    private static Octets text(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
