package io.craton.hsm.actors.edge.session;

import static io.craton.hsm.actors.edge.StateFixture.DATA;
import static io.craton.hsm.actors.edge.StateFixture.day;
import static io.craton.hsm.actors.edge.StateFixture.flags;
import static io.craton.hsm.actors.edge.StateFixture.use;
import static io.craton.hsm.actors.edge.StateFixture.with;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.StateFixture;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Attempts to use a key despite its state: with leases, copies, changed dates and wrong clocks. */
@ExtendWith(FakeCluster.Shared.class)
class KeyStateGateTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Fault REFUSED = Fault.KEY_FUNCTION_NOT_PERMITTED;

    /** One token for all tests, which nobody else logs in to. */
    private static @Nullable SlotId slot;

    private final FakeCluster cluster;
    private final StateFixture keys;

    KeyStateGateTest(FakeCluster cluster) {
        cluster.consensus().lead("n1");
        if (slot == null) {
            slot = cluster.freshSlot();
            TestApplication.initialize(cluster, slot);
        }
        this.cluster = cluster;
        this.keys = new StateFixture(cluster, slot);
    }

    @AfterEach
    void repair() {
        cluster.heal("n2");
        cluster.moveAllClocks(Duration.ZERO);
        keys.app.close(keys.session);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void enforcesDatesThatNoApplicationCanExtend(boolean onToken) {
        ObjectHandle ended = keys.macKey(onToken, with(AttributeType.END_DATE, day(-2)));
        ObjectHandle future = keys.macKey(onToken, with(AttributeType.START_DATE, day(3)));

        for (Octets date : List.of(Octets.EMPTY, day(1))) {
            assertRefused(keys.set(ended, with(AttributeType.END_DATE, date)), Fault.ATTRIBUTE_READ_ONLY);
            assertRefused(keys.set(future, with(AttributeType.START_DATE, date)), Fault.ATTRIBUTE_READ_ONLY);
            assertRefused(keys.copy(ended, false, with(AttributeType.END_DATE, date)), Fault.ATTRIBUTE_READ_ONLY);
        }
        assertRefused(
                keys.set(
                        ended,
                        Attributes.builder()
                                .put(AttributeType.VENDOR_KEY_STATE, KeyState.ACTIVE.id())
                                .build()),
                Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(keys.mac(ended), REFUSED);
        assertRefused(keys.mac(future), REFUSED);
        assertRefused(keys.mac(done(keys.copy(ended, false, Attributes.NONE))), REFUSED);
    }

    @Test
    void letsEarlierAndLaterCopiesFollowTheirOriginalEvenAfterItIsDestroyed() {
        ObjectHandle key = keys.macKey(true, Attributes.NONE);
        ObjectHandle onToken = done(keys.copy(key, true, Attributes.NONE));
        ObjectHandle inSession = done(keys.copy(key, false, Attributes.NONE));
        List<ObjectHandle> copies = new ArrayList<>(List.of(
                onToken,
                inSession,
                done(keys.copy(onToken, false, Attributes.NONE)),
                done(keys.copy(inSession, true, Attributes.NONE))));
        copies.forEach(copy -> done(keys.mac(copy)));

        done(keys.change(key, KeyState.SUSPENDED));
        copies.add(done(keys.copy(key, true, Attributes.NONE)));
        copies.forEach(copy -> assertRefused(keys.mac(copy), REFUSED));
        assertThat(keys.stateOf(inSession)).isEqualTo(KeyState.SUSPENDED);

        done(keys.change(key, KeyState.ACTIVE));
        copies.forEach(copy -> done(keys.mac(copy)));

        done(keys.change(key, KeyState.COMPROMISED));
        done(keys.ask(new HsmRequest.DestroyObject(keys.session, key)));
        copies.forEach(copy -> assertRefused(keys.mac(copy), REFUSED));
        assertRefused(keys.change(onToken, KeyState.ACTIVE), Fault.ACTION_PROHIBITED);
    }

    @Test
    void finishesNoSignatureThatBeganBeforeTheSuspensionOrTheEndDate() {
        ObjectHandle suspended = keys.macKey(true, Attributes.NONE);
        List<ObjectHandle> all = List.of(
                suspended,
                done(keys.copy(suspended, false, Attributes.NONE)),
                keys.macKey(false, with(AttributeType.END_DATE, day(3))));
        for (int i = 0; i < all.size(); i++) {
            done(keys.ask(new HsmRequest.BeginOperation(
                    keys.session, i + 1, Operation.SIGN, use(Mechanism.AES_CMAC, all.get(i)))));
        }

        done(keys.change(suspended, KeyState.SUSPENDED));
        cluster.moveAllClocks(YEAR);

        for (int i = 0; i < all.size(); i++) {
            assertThat(keys.ask(new HsmRequest.FinishOperation(keys.session, i + 1))
                            .isDone())
                    .isFalse();
        }
    }

    @Test
    void answersASuspensionOnlyWhenANodeThatDidNotHearItHasStoppedSigning() {
        ObjectHandle key = keys.macKey(true, Attributes.NONE);
        List<ObjectHandle> all = List.of(key, done(keys.copy(key, false, Attributes.NONE)));
        all.forEach(each -> done(keys.mac(each)));
        cluster.loseMessagesOf("n2");
        cluster.consensus().lead("n3");

        done(keys.change(key, KeyState.SUSPENDED, 0));

        for (ObjectHandle each : all) {
            HsmRequest.Sign sign = new HsmRequest.Sign(keys.session, use(Mechanism.AES_CMAC, each), Slice.of(DATA));
            assertThat(keys.app
                            .at()
                            .ask(keys.app.call(Duration.ofMillis(200)), sign)
                            .isDone())
                    .isFalse();
        }
        cluster.heal("n2");
        all.forEach(each -> assertRefused(keys.mac(each), REFUSED));
    }

    @Test
    void refusesASuspendedKeyThatNeedsThePinForEachUse() {
        Attributes curve = flags(AttributeType.TOKEN)
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        ObjectHandle key = done(keys.ask(new HsmRequest.GenerateKeyPair(
                        keys.session,
                        Mechanism.EC_KEY_PAIR_GEN,
                        Template.of(curve),
                        Template.of(flags(AttributeType.TOKEN, AttributeType.ALWAYS_AUTHENTICATE)
                                .build()))))
                .privateKey();
        done(keys.ask(new HsmRequest.LoginForUse(keys.session, key, 1, keys.app.pin(TestApplication.USER_PIN))));

        done(keys.change(key, KeyState.SUSPENDED));

        OperationSpec use = new OperationSpec(
                Mechanism.ECDSA, None.NONE, key, Optional.of(new OperationSpec.Login(1, Octets.EMPTY)));
        assertRefused(keys.ask(new HsmRequest.Sign(keys.session, use, Slice.of(DATA))), REFUSED);
    }

    @Test
    void suspendsAPrivateKeyWhileNobodyIsLoggedIn() {
        KeyPairHandles pair = keys.app.ecPair(keys.session, true);
        keys.app.logout(keys.session);

        assertThat(done(keys.change(pair.publicKey(), KeyState.SUSPENDED)))
                .containsExactly(pair.publicKey(), pair.privateKey());

        done(keys.app.login(keys.session, Role.USER, TestApplication.USER_PIN));
        assertRefused(keys.app.sign(keys.session, Mechanism.ECDSA, pair.privateKey(), DATA), REFUSED);
        assertThat(done(keys.change(pair.publicKey(), KeyState.DEACTIVATED)))
                .containsExactly(pair.publicKey(), pair.privateKey());
    }

    @Test
    void doesNotEndASuspensionThatTheOperatorHasNotSeen() {
        ObjectHandle key = keys.macKey(true, Attributes.NONE);
        done(keys.change(key, KeyState.SUSPENDED));

        assertRefused(keys.change(key, KeyState.ACTIVE, keys.changedMillis(key) - 1), Fault.ACTION_PROHIBITED);
        assertRefused(
                keys.change(done(keys.copy(key, true, Attributes.NONE)), KeyState.ACTIVE), Fault.ACTION_PROHIBITED);
        assertRefused(keys.mac(key), REFUSED);
    }

    @Test
    void reportsTheStateOfAKeyThatVerifies() {
        ObjectHandle key = keys.macKey(true, Attributes.NONE);
        HsmRequest.Verify verify =
                new HsmRequest.Verify(keys.session, use(Mechanism.AES_CMAC, key), Slice.of(DATA), done(keys.mac(key)));
        done(keys.change(key, KeyState.COMPROMISED));
        Call call = keys.app.call();

        done(keys.app.at().ask(call, verify));

        assertThat(call.names().keyState()).contains(KeyState.COMPROMISED);
    }

    @ParameterizedTest
    @CsvSource({"n1, 1", "n1, -1", "n2, 1", "n2, -1"})
    void ignoresAClockThatJumpsByAYear(String node, int direction) {
        ObjectHandle active = keys.macKey(
                true,
                with(AttributeType.START_DATE, day(-2)).toBuilder()
                        .put(AttributeType.END_DATE, day(3))
                        .build());
        ObjectHandle ended = keys.macKey(true, with(AttributeType.END_DATE, day(-2)));
        ObjectHandle future = keys.macKey(true, with(AttributeType.START_DATE, day(3)));

        cluster.clockOffset(YEAR.multipliedBy(direction), List.of(node));

        done(keys.mac(active));
        assertRefused(keys.mac(ended), REFUSED);
        assertRefused(keys.mac(future), REFUSED);
    }
}
