package io.craton.hsm.core.token;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.LOGIN_KEY;
import static io.craton.hsm.core.token.TokenBuilder.NEW_PIN;
import static io.craton.hsm.core.token.TokenBuilder.OTHER;
import static io.craton.hsm.core.token.TokenBuilder.PIN;
import static io.craton.hsm.core.token.TokenBuilder.PUBLIC_OBJECT;
import static io.craton.hsm.core.token.TokenBuilder.SLOT;
import static io.craton.hsm.core.token.TokenBuilder.cause;
import static io.craton.hsm.core.token.TokenBuilder.newObject;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

final class TokenMachineTest {
    private static final SessionHandle FIRST = SessionHandle.of(SLOT, 1);

    @Test
    void anySplitIntoSnapshotAndTailGivesTheSameState() {
        for (long seed = 0; seed < 25; seed++) {
            List<TokenWalk.Step> steps = TokenWalk.of(seed, 150);
            List<TokenEvent> events = TokenWalk.eventsOf(steps);
            TokenState blank = steps.getFirst().before();
            TokenState whole = steps.getLast().after();
            for (int split = 0; split <= events.size(); split += 7) {
                TokenState snapshot = fold(blank, events.subList(0, split));
                TokenState recovered = TokenStateCodec.decode(TokenStateCodec.encode(snapshot));
                assertThat(fold(recovered, events.subList(split, events.size())))
                        .as("seed %d, split at %d", seed, split)
                        .isEqualTo(whole);
            }
        }
    }

    @Test
    void appliesAnyEventInAnyStateWithoutFailing() {
        for (long seed = 0; seed < 25; seed++) {
            List<TokenEvent> events = new ArrayList<>(TokenWalk.eventsOf(TokenWalk.of(seed, 150)));
            Collections.shuffle(events, new java.util.Random(seed));
            TokenState state = TokenState.blank(SLOT);
            for (TokenEvent event : events) {
                TokenState next = TokenMachine.evolve(state, event);
                assertThat(next.stamp()).isBetween(state.stamp(), state.stamp() + 1);
                assertThat(next.sessionCounter()).isGreaterThanOrEqualTo(state.sessionCounter());
                assertThat(next.objectCounter()).isGreaterThanOrEqualTo(state.objectCounter());
                state = next;
            }
        }
    }

    @Test
    void sealsAgainWhatIsThereAndChangesNothingElse() {
        Octets seal = Octets.ofHex("5ea1");
        for (TokenWalk.Step step : TokenWalk.of(11, 300)) {
            TokenState state = step.after();
            List<StoredObject> sealed = state.objects().values().stream()
                    .map(it -> new StoredObject(
                            it.handle(),
                            it.uid(),
                            it.isPrivate(),
                            it.attributes(),
                            Optional.of(new SealedMaterial(seal))))
                    .toList();
            TokenState after =
                    TokenMachine.evolve(state, new TokenEvent.Resealed(sealed, Optional.of(seal), Optional.empty()));
            assertThat(after.objects().values()).containsExactlyElementsOf(sealed);
            assertThat(after.loginKey()).isEqualTo(state.loginKey().map(_ -> seal));
            List<StoredObject> former = List.copyOf(state.objects().values());
            assertThat(TokenMachine.evolve(after, new TokenEvent.Resealed(former, state.loginKey(), Optional.empty())))
                    .isEqualTo(state);
            assertThat(TokenMachine.evolve(
                            TokenState.blank(SLOT),
                            new TokenEvent.Resealed(sealed, Optional.of(seal), Optional.empty())))
                    .isEqualTo(TokenState.blank(SLOT));
        }
    }

    @Test
    void decidesWithoutChangingAnythingAndAlikeEveryTime() {
        for (TokenWalk.Step step : TokenWalk.of(7, 500)) {
            assertThat(KeyMachine.decide(step.before(), step.command(), ObjectReader.NONE))
                    .isEqualTo(step.decision());
        }
    }

    @Test
    void neverHandsOutAHandleTwiceNotEvenAfterInitialisingAgain() {
        for (long seed = 0; seed < 25; seed++) {
            Set<Object> handles = new HashSet<>();
            for (TokenEvent event : TokenWalk.eventsOf(TokenWalk.of(seed, 400))) {
                switch (event) {
                    case TokenEvent.SessionOpened it ->
                        assertThat(handles.add(it.session())).isTrue();
                    case TokenEvent.ObjectsCreated it ->
                        it.objects()
                                .forEach(object ->
                                        assertThat(handles.add(object.handle())).isTrue());
                    case TokenEvent _ -> {}
                }
            }
        }
    }

    @Test
    void holdsTheLoginKeyExactlyWhileSomeoneIsLoggedIn() {
        for (long seed = 0; seed < 25; seed++) {
            assertThat(TokenWalk.of(seed, 300))
                    .allSatisfy(step -> assertThat(step.after().loginKey().isPresent())
                            .isEqualTo(step.after().somebodyIsLoggedIn()));
        }
    }

    @Test
    void raisesTheStampWheneverALoginEndsOrAnObjectChangesOrGoes() {
        for (long seed = 0; seed < 25; seed++) {
            for (TokenWalk.Step step : TokenWalk.of(seed, 300)) {
                boolean objectTaken = step.before().objects().entrySet().stream()
                        .anyMatch(it ->
                                !it.getValue().equals(step.after().objects().get(it.getKey())));
                boolean loginEnded = step.before().applications().keySet().stream()
                        .anyMatch(it -> step.before().login(it).isPresent()
                                && step.after().login(it).isEmpty());
                if (objectTaken || loginEnded) {
                    assertThat(step.after().stamp())
                            .as("%s", step.command())
                            .isGreaterThan(step.before().stamp());
                }
            }
        }
    }

    @Test
    void setsTheCounterBackWhenThePinWasRightAndOnlyThen() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        Cause wrong = life.next(APP);
        life.done(countUserTry(wrong));
        life.done(new TokenCommand.FailPinTry(wrong));
        assertThat(userTries(life)).isEqualTo(1);

        Cause right = life.next(APP);
        life.done(countUserTry(right));
        assertThat(userTries(life)).isEqualTo(2);
        life.done(new TokenCommand.LogIn(right, FIRST, Role.USER, LOGIN_KEY));
        assertThat(userTries(life)).isZero();
    }

    /** Its session was closed while the PIN was being checked. */
    @Test
    void doesNotChargeARightPinWhoseUseIsRefused() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        Cause request = life.next(APP);
        life.done(new TokenCommand.CountPinTry(
                request, new PinUse.ForLogin(FIRST, Role.USER), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        life.done(new TokenCommand.CloseSession(life.next(APP), FIRST));
        TokenCommand login = new TokenCommand.LogIn(request, FIRST, Role.USER, LOGIN_KEY);
        Result refused = new Result.Failed(Fault.SESSION_HANDLE_INVALID);
        assertThat(life.done(login)).isEqualTo(refused);
        assertThat(KeyMachine.decide(life.state(), login, ObjectReader.NONE))
                .isEqualTo(new Decision.Repeated<>(refused, false));
        PinRecord pin = life.state().identity().orElseThrow().pin(Role.USER).orElseThrow();
        assertThat(pin).isEqualTo(PinRecord.fresh(pin.wrapped()));
    }

    /** Otherwise the token would permanently remember an application that an operator has evicted in the meantime. */
    @Test
    void recordsNoRefusalForAnApplicationThatIsGone() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        Cause request = life.next(APP);
        life.done(new TokenCommand.CountPinTry(
                request, new PinUse.ForLogin(FIRST, Role.USER), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        life.done(new TokenCommand.EvictApplication(APP, life.next(OTHER).request()));
        life.done(new TokenCommand.LogIn(request, FIRST, Role.USER, LOGIN_KEY));
        assertThat(life.state().application(APP)).isEmpty();
        assertThat(userTries(life)).isZero();
    }

    @Test
    void doesNotChargeAPinTryAgainWhenItsCheckWasCutShort() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        Cause request = life.next(APP);
        life.done(countUserTry(request));
        TokenState recovered = TokenStateCodec.decode(TokenStateCodec.encode(life.state()));
        assertThat(KeyMachine.decide(recovered, countUserTry(request), ObjectReader.NONE))
                .isEqualTo(new Decision.Accepted<>(List.of(), new Result.TryCounted()));
        assertThat(userTries(life)).isEqualTo(1);
    }

    @Test
    void answersAFailedTryAgainWithItsFailureAndNoNewTry() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        Cause request = life.next(APP);
        life.done(countUserTry(request));
        life.done(new TokenCommand.FailPinTry(request));
        Decision<TokenEvent> failed = new Decision.Repeated<>(new Result.Failed(Fault.PIN_INCORRECT), false);
        assertThat(KeyMachine.decide(life.state(), countUserTry(request), ObjectReader.NONE))
                .isEqualTo(failed);
        assertThat(KeyMachine.decide(
                        life.state(), new TokenCommand.LogIn(request, FIRST, Role.USER, LOGIN_KEY), ObjectReader.NONE))
                .isEqualTo(failed);
    }

    @Test
    void forgetsAnApplicationPermanentlyWhenItGoesDuringItsPinCheck() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        Cause request = life.next(APP);
        life.done(countUserTry(request));
        life.done(new TokenCommand.Detach(APP, "node1"));
        assertThat(life.done(new TokenCommand.FailPinTry(request))).isEqualTo(new Result.Failed(Fault.PIN_INCORRECT));
        assertThat(life.state().application(APP)).isEmpty();
    }

    @Test
    void refusesALateCopyOfARequestWhoseResultWasReleased() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        TokenCommand early = create(life.next(APP));
        life.done(early);
        Cause later = life.next(APP);
        Cause lettingGo = new Cause(later.request(), later.request().sequence());
        life.done(create(lettingGo));
        assertRefused(life, early, Fault.DEVICE_ERROR);
        assertThat(life.state().objects()).hasSize(2);
    }

    @Test
    void executesAnEarlierRequestThatComesAfterALaterOne() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        Cause first = life.next(APP);
        life.done(create(life.next(APP)));
        life.done(create(first));
        assertThat(life.state().objects()).hasSize(2);
    }

    @Test
    void remembersResultsUpToTheLimitAndRefusesWhatItHadToForget() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        List<Cause> causes = new ArrayList<>();
        for (int i = 0; i < TokenLimits.MAX_RESULTS_PER_APPLICATION; i++) {
            causes.add(life.next(APP));
            life.done(create(causes.get(i)));
        }
        assertThat(KeyMachine.decide(life.state(), create(causes.getFirst()), ObjectReader.NONE))
                .isInstanceOf(Decision.Repeated.class);
        life.done(create(life.next(APP)));
        assertRefused(life, create(causes.getFirst()), Fault.DEVICE_ERROR);
        assertThat(KeyMachine.decide(life.state(), create(causes.get(1)), ObjectReader.NONE))
                .isInstanceOf(Decision.Repeated.class);
    }

    @Test
    void opensSessionsUpToTheLimitAndRefusesOneMore() {
        TokenBuilder life = TokenBuilder.ready();
        int ofOneOwner = TokenLimits.MAX_SESSIONS - TokenLimits.MAX_SESSIONS / TokenLimits.RESERVED_DIVISOR;
        for (int i = 0; i < ofOneOwner; i++) {
            life.evolve(new TokenEvent.SessionOpened(life.next(APP), SessionHandle.of(SLOT, i + 1), true, "node1"));
        }
        assertRefused(life, new TokenCommand.OpenSession(life.next(APP), true, "node1"), Fault.SESSION_COUNT);
        for (int i = ofOneOwner; i < TokenLimits.MAX_SESSIONS; i++) {
            life.open(OTHER, true);
        }
        assertThat(life.state().sessionCount()).isEqualTo(TokenLimits.MAX_SESSIONS);
        assertRefused(life, new TokenCommand.OpenSession(life.next(OTHER), true, "node1"), Fault.SESSION_COUNT);
        life.done(new TokenCommand.CloseSession(life.next(APP), FIRST));
        assertThat(life.open(APP, true).counter()).isEqualTo(TokenLimits.MAX_SESSIONS + 1);
    }

    @Test
    void admitsApplicationsUpToTheLimitAndRefusesOneMore() {
        TokenBuilder life = TokenBuilder.ready();
        life.open(APP, true);
        for (int i = life.state().applications().size(); i < TokenLimits.MAX_APPLICATIONS; i++) {
            life.evolve(new TokenEvent.ApplicationAttached(manyth(i), "node1"));
        }
        assertRefused(life, new TokenCommand.OpenSession(cause(OTHER, 1), true, "node1"), Fault.SESSION_COUNT);
        assertThat(life.open(APP, true)).isNotNull();
    }

    @Test
    void createsObjectsUpToTheLimitsAndRefusesOneMore() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        List<NewObject> most = Collections.nCopies(TokenLimits.MAX_OBJECTS_AT_ONCE, newObject(false));
        List<NewObject> tooMany = Collections.nCopies(TokenLimits.MAX_OBJECTS_AT_ONCE + 1, newObject(false));
        life.done(new TokenCommand.CreateObjects(life.next(APP), FIRST, most, TokenBuilder.BY));
        assertRefused(
                life,
                new TokenCommand.CreateObjects(life.next(APP), FIRST, tooMany, TokenBuilder.BY),
                Fault.ARGUMENTS_BAD);

        life.claimObjects(TokenLimits.MAX_OBJECTS - 1);
        assertRefused(
                life,
                new TokenCommand.CreateObjects(life.next(APP), FIRST, most.subList(0, 2), TokenBuilder.BY),
                Fault.DEVICE_MEMORY);
        life.done(create(life.next(APP)));
        assertRefused(life, create(life.next(APP)), Fault.DEVICE_MEMORY);
    }

    @Test
    void initialisesWithALabelOfThirtyTwoBytesAndRefusesOneMore() {
        TokenBuilder life = new TokenBuilder();
        assertRefused(
                life,
                new TokenCommand.InitializeToken(life.next(APP), true, "ä".repeat(16) + "x", "0", PIN),
                Fault.ARGUMENTS_BAD);
        life.done(new TokenCommand.InitializeToken(life.next(APP), true, "ä".repeat(16), "0", PIN));
    }

    @Test
    void initialisingAgainTakesObjectsLoginsAndTheUserPinAway() {
        TokenBuilder life = TokenBuilder.ready().withObjects();
        long stamp = life.state().stamp();
        life.done(new TokenCommand.InitializeToken(life.next(APP), false, "new", "0123456789abcdef", NEW_PIN));
        assertThat(life.state().objects()).isEmpty();
        assertThat(life.state().applications()).isEmpty();
        assertThat(life.state().identity().orElseThrow().userPin()).isEmpty();
        assertThat(life.state().stamp()).isGreaterThan(stamp);
        assertThat(life.state().object(PUBLIC_OBJECT)).isEmpty();
    }

    @Test
    void logsOutWithTheLastSessionOfAnApplication() {
        TokenBuilder life =
                TokenBuilder.ready().withSession(true).withSession(true).loggedIn(Role.USER);
        life.done(new TokenCommand.CloseSession(life.next(APP), FIRST));
        assertThat(life.state().login(APP)).contains(Role.USER);
        long stamp = life.state().stamp();
        life.done(new TokenCommand.CloseSession(life.next(APP), SessionHandle.of(SLOT, 2)));
        assertThat(life.state().login(APP)).isEmpty();
        assertThat(life.state().loginKey()).isEmpty();
        assertThat(life.state().stamp()).isGreaterThan(stamp);
    }

    @Test
    void keepsAnApplicationWhileAnyOfItsNodesIsConnected() {
        TokenBuilder life = TokenBuilder.ready().withSession(true).loggedIn(Role.USER);
        life.done(new TokenCommand.Attach(APP, FIRST, "node2"));
        life.done(new TokenCommand.Detach(APP, "node1"));
        assertThat(life.state().login(APP)).contains(Role.USER);
        life.done(new TokenCommand.Detach(APP, "node2"));
        assertThat(life.state().application(APP)).isEmpty();
        assertThat(life.state().loginKey()).isEmpty();
    }

    @Test
    void anApplicationThatIsBackAfterARestartOfItsNodeEndsWithItsStayThere() {
        TokenBuilder life = TokenBuilder.ready();
        life.done(new TokenCommand.OpenSession(life.next(APP), true, "n1/a/1"));
        life.done(new TokenCommand.Attach(APP, FIRST, "n2/c/1"));
        life.done(new TokenCommand.Attach(APP, FIRST, "n1/b/1"));
        assertThat(nodes(life)).containsExactly("n1/b/1", "n2/c/1");
        life.done(new TokenCommand.Attach(APP, FIRST, "n1/b/2"));
        assertThat(nodes(life)).as("the end of the first is on its way").containsExactly("n1/b/1", "n1/b/2", "n2/c/1");
        life.done(new TokenCommand.OpenSession(life.next(APP), true, "n2/d/1"));
        assertThat(nodes(life)).containsExactly("n1/b/1", "n1/b/2", "n2/d/1");
    }

    private static Set<String> nodes(TokenBuilder life) {
        return life.state().application(APP).orElseThrow().nodes();
    }

    @Test
    void anEndedApplicationIsAttachedToNoNode() {
        TokenBuilder life = TokenBuilder.ready().withSession(true).loggedIn(Role.USER);
        life.done(new TokenCommand.Attach(APP, FIRST, "node2"));
        life.done(new TokenCommand.End(APP, "node1"));
        assertThat(life.state().application(APP)).isEmpty();
        assertThat(life.state().loginKey()).isEmpty();
        assertThat(KeyMachine.decide(life.state(), new TokenCommand.End(APP, "node1"), ObjectReader.NONE))
                .isEqualTo(Decision.unchanged());
    }

    /** The first answer was lost when the node that relayed it failed. */
    @Test
    void aSessionWhoseOpeningIsRepeatedThroughAnotherNodeOutlivesTheFirst() {
        TokenBuilder life = TokenBuilder.ready();
        Cause cause = life.next(APP);
        life.done(new TokenCommand.OpenSession(cause, true, "node1"));
        TokenCommand repeated = new TokenCommand.OpenSession(cause, true, "node2");
        assertThat(life.done(repeated)).isEqualTo(new Result.Session(FIRST));
        assertThat(KeyMachine.decide(life.state(), repeated, ObjectReader.NONE))
                .isEqualTo(new Decision.Repeated<>(new Result.Session(FIRST), false));
        life.done(new TokenCommand.Detach(APP, "node1"));
        assertThat(life.state().hasSession(APP, FIRST)).isTrue();
    }

    @Test
    void anEvictedApplicationHasNothingLeftAndTheOthersKeepEverything() {
        TokenBuilder life = TokenBuilder.ready().withSession(true).loggedIn(Role.USER);
        life.done(new TokenCommand.OpenSession(life.next(OTHER), true, "node1"));
        long stamp = life.state().stamp();
        life.done(new TokenCommand.EvictApplication(APP, life.next(OTHER).request()));
        assertThat(life.state().application(APP)).isEmpty();
        assertThat(life.state().loginKey()).isEmpty();
        assertThat(life.state().stamp()).isGreaterThan(stamp);
        assertThat(life.state().application(OTHER).orElseThrow().sessions()).hasSize(1);
    }

    @Test
    void anEvictedLastSessionLogsOut() {
        TokenBuilder life = TokenBuilder.ready().withSession(true).loggedIn(Role.USER);
        long stamp = life.state().stamp();
        life.done(new TokenCommand.EvictSession(FIRST, life.next(OTHER).request()));
        assertThat(life.state().hasSession(APP, FIRST)).isFalse();
        assertThat(life.state().login(APP)).isEmpty();
        assertThat(life.state().stamp()).isGreaterThan(stamp);
    }

    @Test
    void evictingWhatIsNotThereChangesNothing() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        TokenState before = life.state();
        life.done(new TokenCommand.EvictApplication(OTHER, life.next(OTHER).request()));
        life.done(new TokenCommand.EvictSession(
                SessionHandle.of(SLOT, 99), life.next(OTHER).request()));
        assertThat(life.state()).isEqualTo(before);
    }

    @Test
    void theSameRandomLifeIsTheSameEveryTime() {
        RandomGenerator seeds = RandomGeneratorFactory.of("L64X128MixRandom").create(1);
        long seed = seeds.nextLong();
        assertThat(TokenWalk.of(seed, 100)).isEqualTo(TokenWalk.of(seed, 100));
    }

    private static TokenState fold(TokenState from, List<TokenEvent> events) {
        TokenState state = from;
        for (TokenEvent event : events) {
            state = TokenMachine.evolve(state, event);
        }
        return state;
    }

    private static io.craton.hsm.core.id.ApplicationId manyth(int number) {
        byte[] id = new byte[io.craton.hsm.core.id.ApplicationId.BYTES];
        id[14] = (byte) (number >> 8);
        id[15] = (byte) number;
        return new io.craton.hsm.core.id.ApplicationId(io.craton.hsm.core.Octets.wrap(id));
    }

    private static int userTries(TokenBuilder life) {
        return life.state()
                .identity()
                .flatMap(it -> it.pin(Role.USER))
                .map(PinRecord::tries)
                .orElseThrow();
    }

    private static TokenCommand countUserTry(Cause cause) {
        return new TokenCommand.CountPinTry(
                cause, new PinUse.ForLogin(FIRST, Role.USER), TokenLimits.MAX_PIN_TRIES_OF_OWNER);
    }

    private static TokenCommand create(Cause cause) {
        return new TokenCommand.CreateObjects(cause, FIRST, List.of(newObject(false)), TokenBuilder.BY);
    }

    private static void assertRefused(TokenBuilder life, TokenCommand command, Fault fault) {
        assertThat(KeyMachine.decide(life.state(), command, ObjectReader.NONE)).isEqualTo(Decision.refused(fault));
    }

    /** Requests with the same number from two applications are different requests. */
    @Test
    void distinguishesRequestsOfDifferentApplications() {
        TokenBuilder life = TokenBuilder.ready().withSession(true);
        life.evolve(new TokenEvent.SessionOpened(cause(OTHER, 50), SessionHandle.of(SLOT, 2), true, "node1"));
        assertThat(life.state().resultOf(new RequestId(OTHER, 50))).isPresent();
        assertThat(life.state().resultOf(new RequestId(APP, 50))).isEmpty();
    }

    @Test
    void refusesAnotherRequestUnderTheNumberOfAnEarlierOne() {
        TokenBuilder life = TokenBuilder.ready().withSession(true).withObjects();
        RequestId request = new RequestId(APP, 60);
        Octets content = Octets.ofHex("01010101010101010101010101010101");
        Cause creating = new Cause(request, 0, Optional.of(content));
        life.evolve(new TokenEvent.ObjectsCreated(Optional.of(creating), List.of(), TokenBuilder.BY));

        Cause destroying = new Cause(request, 0, Optional.of(Octets.ofHex("02020202020202020202020202020202")));
        assertThat(KeyMachine.decide(
                        life.state(),
                        new TokenCommand.DestroyObject(destroying, FIRST, PUBLIC_OBJECT, TokenBuilder.BY),
                        ObjectReader.NONE))
                .isEqualTo(Decision.refused(Fault.REQUEST_NUMBER_REUSED));
        Result made = new Result.Objects(List.of());
        assertThat(KeyMachine.decide(life.state(), new TokenCommand.FindResult(creating), ObjectReader.NONE))
                .isEqualTo(new Decision.Repeated<>(made, true));
        assertThat(KeyMachine.decide(
                        life.state(), new TokenCommand.FindResult(new Cause(request, 0)), ObjectReader.NONE))
                .as("of before the cluster recorded what was asked for")
                .isEqualTo(new Decision.Repeated<>(made, false));
    }

    @Test
    void findsNoResultOfARequestThatWasNotExecuted() {
        TokenState state = TokenBuilder.ready().withSession(true).state();
        assertThat(KeyMachine.decide(state, new TokenCommand.FindResult(cause(APP, 60)), ObjectReader.NONE))
                .isEqualTo(Decision.unchanged());
    }
}
