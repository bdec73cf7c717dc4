package io.craton.hsm.core.key.rules;

import static io.craton.hsm.core.key.rules.KeyDriver.privateKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.DeletedPage;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.ObjectCounts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is kept of a deleted key, and how it comes back. */
final class UndeletionTest {
    private static final long DAY = TimeUnit.DAYS.toMillis(1);
    private static final KeyUser OPERATOR = new KeyUser("anne", true);
    private static final KeyUser SHOP = new KeyUser("shop", false);
    private static final KeyChange UNDELETE = new KeyChange.Undelete(Optional.empty());

    private final KeyDriver token = new KeyDriver();
    private final ObjectHandle web = token.create(SHOP, "web", "first");

    @Test
    void aKeyComesBackWithItsVersionsLimitsScheduleAndIdentity() {
        ObjectHandle second = rotate(web, "second");
        done(second, KeyDriver.limit(5, 2));
        done(web, new KeyChange.SetState(KeyState.DEACTIVATED, "old", 0));
        Key before = token.key(second);

        done(web, new KeyChange.Destroy(true));
        token.restart();

        assertThat(find("web")).isEqualTo(new KeyQuestion.Refused(KeyRefusal.NO_SUCH_KEY));
        assertThat(token.state().counts()).isEqualTo(ObjectCounts.NONE);
        assertThat(deleted()).singleElement().satisfies(it -> {
            assertThat(it.name()).isEqualTo("web");
            assertThat(it.objects()).isEqualTo(2);
            assertThat(it.eraseMillis()).isEqualTo(token.nowMillis() + 7 * DAY);
        });
        assertThat(token.change(SHOP, second, UNDELETE)).isEqualTo(refused(KeyRefusal.OPERATORS_ONLY));

        done(second, UNDELETE);

        assertThat(find("web")).isEqualTo(new KeyQuestion.Found(before));
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aKeyWhoseNameWasTakenNeedsAnother() {
        done(web, new KeyChange.Destroy(true));
        ObjectHandle successor = token.store(SHOP, with(privateKey("web", "other"), AttributeType.ID, "another ID"));

        assertThat(token.change(OPERATOR, web, UNDELETE)).isEqualTo(refused(KeyRefusal.NAME_TAKEN));
        assertThat(token.state().objects().keySet()).containsExactly(successor);

        done(web, new KeyChange.Undelete(Optional.of("old-web")));
        assertThat(Stream.of(web, successor).map(it -> token.key(it).name())).containsExactly("old-web", "web");
    }

    @Test
    void aKeyWhoseValueWasCompromisedMeanwhileComesBackCompromised() {
        ObjectHandle second = token.create(SHOP, "imported-again", "first");
        done(web, new KeyChange.Destroy(true));
        done(second, new KeyChange.SetState(KeyState.COMPROMISED, "leaked", 0));

        done(web, UNDELETE);

        assertThat(token.key(web).state()).isEqualTo(KeyState.COMPROMISED);
    }

    @Test
    void aKeyDoesNotTakeBackTheIdOfItsSuccessor() {
        done(web, new KeyChange.Destroy(true));
        token.create(SHOP, "web", "other");

        assertThat(token.change(OPERATOR, web, new KeyChange.Undelete(Optional.of("old-web"))))
                .isEqualTo(refused(KeyRefusal.ID_TAKEN));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theHalvesOfAPairThatWentOneByOneComeBackTogether(boolean isPrivateFirst) {
        ObjectHandle half = token.store(SHOP, publicKey("web", "first"));
        for (ObjectHandle object : isPrivateFirst ? List.of(web, half) : List.of(half, web)) {
            done(object, new KeyChange.DestroyObject());
        }

        done(web, UNDELETE);

        assertThat(token.key(web).handles()).containsExactly(web, half);
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aVersionComesBackUnderWhatHasHappenedToItsKey() {
        ObjectHandle second = rotate(web, "second");
        done(web, new KeyChange.Destroy(false));
        token.advance(1);
        done(second, new KeyChange.Rename("shop"));
        done(second, new KeyChange.SetState(KeyState.COMPROMISED, "leak", 0, false, true));
        rotate(second, "third");
        done(second, new KeyChange.Edit(List.of(new KeyEdit.ApprovalRequired(true)), false));
        done(second, new KeyChange.SetHold(KeyHold.OPERATOR, true));

        done(web, UNDELETE);

        Key.Version first = token.key(web).versions().getFirst();
        assertThat(first.label()).isEqualTo("shop.v1");
        assertThat(first.stage()).isEqualTo(Key.Stage.PREVIOUS);
        assertThat(first.constraints().needsApproval()).isTrue();
        assertThat(token.availability(web).obstacles())
                .containsExactly(Obstacle.COMPROMISED, Obstacle.DISABLED_BY_OPERATOR);
    }

    @Test
    void aVersionOrACopyNeedsItsKey() {
        ObjectHandle second = rotate(web, "second");
        ObjectHandle copy = token.copy(SHOP, second, "spare");
        done(web, new KeyChange.Destroy(false));
        done(copy, new KeyChange.Destroy(true));
        done(second, new KeyChange.Destroy(true));

        assertThat(Stream.of(web, copy).map(it -> token.change(OPERATOR, it, UNDELETE)))
                .containsOnly(refused(KeyRefusal.UNDELETE_KEY_FIRST));

        Stream.of(second, web, copy).forEach(it -> done(it, UNDELETE));
        done(second, new KeyChange.SetHold(KeyHold.OPERATOR, true));
        assertThat(Stream.of(second, web, copy))
                .noneMatch(it -> token.availability(it).isEnabled());
    }

    @Test
    void aKeyIsErasedOnTimeAndOnlyByAnAgreedClock() {
        done(web, new KeyChange.Destroy(true));
        token.advance(7 * DAY - 1);
        assertThat(DeletionDecisions.eraseDue(token.state(), token.clock())).isEqualTo(Decision.unchanged());
        token.advance(1);
        assertThat(DeletionDecisions.eraseDue(token.state(), new KeyClock(token.nowMillis(), false, 0)))
                .isEqualTo(Decision.unchanged());
        assertThat(token.change(OPERATOR, web, UNDELETE)).isEqualTo(refused(KeyRefusal.NOT_AMONG_DELETED));

        token.done(DeletionDecisions.eraseDue(token.state(), token.clock()));

        assertNothingIsStored();
    }

    @Test
    void anOperatorErasesAKeyEarly() {
        done(web, new KeyChange.Destroy(true));
        assertThat(token.change(SHOP, web, new KeyChange.Erase())).isEqualTo(refused(KeyRefusal.OPERATORS_ONLY));

        done(web, new KeyChange.Erase());

        assertNothingIsStored();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "6, 1", "7, 0"})
    void aShortWaitingPeriodDoesNotEraseAKeyEarly(int days, int kept) {
        done(web, new KeyChange.ScheduleDeletion(days * DAY, false));
        token.advance(days * DAY);

        done(web, new KeyChange.DestroyIfDue());

        assertThat(deleted()).hasSize(kept);
    }

    @Test
    void aProgramThatCreatesAndDeletesAllDayDisplacesOnlyWhatLivedAsBriefly() {
        token.advance(TimeUnit.HOURS.toMillis(2));
        ObjectHandle ofOther = token.create(OPERATOR, "other", "other");
        Stream.of(web, ofOther).forEach(it -> token.change(SHOP, it, new KeyChange.Destroy(true)));
        Attributes large = with(privateKey("brief", "brief"), AttributeType.SUBJECT, "x".repeat(60_000));
        long fitting = DeletedKeys.MAX_QUEUED_BYTES / 60_000;

        ObjectHandle last = web;
        for (int i = 0; i < fitting + 20; i++) {
            last = token.store(SHOP, large);
            token.change(SHOP, last, new KeyChange.Destroy(true));
        }

        assertThat(token.state().stored().size()).isBetween((int) fitting - 10, (int) fitting + 2);
        Stream.of(web, ofOther, last).forEach(it -> done(it, UNDELETE));
    }

    @Test
    void theCountsOfAKeyThatWasDeletedBeforeARestoreAreUnknown() {
        done(web, KeyDriver.limit(5, 0));
        done(web, new KeyChange.Destroy(true));

        TokenState restored = TokenMachine.evolve(token.state(), new TokenEvent.ObjectsUndeleted(List.of(web), 1));

        assertThat(restored.lifecycles().limitsOf(web).status(0).isBlocked()).isTrue();
    }

    private void assertNothingIsStored() {
        assertThat(token.state().stored()).isEmpty();
        assertThat(token.state().lifecycles().deleted()).isEqualTo(DeletedKeys.NONE);
    }

    private ObjectHandle rotate(ObjectHandle key, String value) {
        return ((Result.Objects) token.addVersion(OPERATOR, key, value))
                .handles()
                .getFirst();
    }

    private void done(ObjectHandle key, KeyChange change) {
        assertThat(token.change(OPERATOR, key, change)).isInstanceOf(Result.class);
    }

    private KeyQuestion.Answer find(String name) {
        return token.ask(new KeyQuestion.Find(KeySelector.name(name)));
    }

    private List<DeletedPage.Entry> deleted() {
        return ((KeyQuestion.DeletedListed) token.ask(new KeyQuestion.ListDeleted(Optional.empty(), TokenKeys.START)))
                .page()
                .entries();
    }

    private static Attributes publicKey(String name, String value) {
        return privateKey(name, value).toBuilder()
                .put(ObjectClass.PUBLIC_KEY)
                .remove(AttributeType.SIGN)
                .build();
    }

    private static Attributes with(Attributes key, AttributeType type, String text) {
        return key.toBuilder().put(type, KeyDriver.text(text)).build();
    }

    private static Object refused(KeyRefusal reason) {
        return Decision.refused(reason);
    }
}
