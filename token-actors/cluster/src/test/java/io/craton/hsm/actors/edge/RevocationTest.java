package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.Waiting;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lease.LeaseDurations;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Once a revocation is acknowledged, no node uses the revoked access. The owner is on n2, the lease holder on n3. */
@ExtendWith(FakeCluster.Shared.class)
class RevocationTest {
    private static final byte[] DATA = {1, 2, 3};
    private static final long OPERATION = 1;

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication owner;
    private final TestApplication holder;
    private final SessionHandle owning;
    private final SessionHandle holding;
    private final ObjectHandle key;

    RevocationTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.commonSlot();
        this.owner = new TestApplication(cluster, "n2");
        this.holder = new TestApplication(cluster, "n3");
        this.owning = owner.openLoggedIn(slot);
        this.holding = holder.openLoggedIn(slot);
        this.key = owner.hmacKey(owning, true);
    }

    @BeforeEach
    void letTheHolderSign() {
        if (!cluster.consensus().leads("n1")) {
            cluster.consensus().lead("n1");
        }
        done(sign(holder, holding));
    }

    @AfterEach
    void healEverything() {
        FakeCluster.NODES.forEach(cluster.consensus()::wakeUp);
        cluster.consensus().lost().clear();
        cluster.heal("n3");
    }

    /** The requests of such a node may still arrive, and every lease would delay the next revocation. */
    @Test
    void grantsNoLeaseOverALinkThatIsKnownToBeBroken() {
        cluster.consensus().lost().add("n3");
        Duration second = Duration.ofSeconds(1);
        await().until(() -> !holder.at()
                .ask(holder.call(second), new HsmRequest.Sign(holding, hmac(), Slice.of(DATA, 0, 3)))
                .isDone());
        done(sign(owner, owning));

        cluster.consensus().lost().clear();
        done(sign(holder, holding));
    }

    @Test
    void neverUsesADestroyedKeyAfterTheDestructionIsAcknowledged() {
        AtomicBoolean acknowledged = new AtomicBoolean();
        AtomicBoolean usedAfterwards = new AtomicBoolean();
        Thread signing = Thread.ofPlatform().start(() -> {
            boolean usable = true;
            while (usable) {
                boolean before = acknowledged.get();
                usable = sign(holder, holding).isDone();
                if (before && usable) {
                    usedAfterwards.set(true);
                }
            }
        });
        done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, key)));
        acknowledged.set(true);
        await().until(() -> !signing.isAlive());
        assertThat(usedAfterwards).isFalse();
        assertRefused(sign(holder, holding), Fault.KEY_HANDLE_INVALID);
        assertRefused(sign(owner, owning), Fault.KEY_HANDLE_INVALID);
    }

    @Test
    void endsOperationsInPartsWithTheKey() {
        begin(holder, holding);
        done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, key)));
        assertRefused(finish(holder, holding, holder.call()), Fault.KEY_HANDLE_INVALID);
    }

    @Test
    void endsOperationsWithPrivateKeysAtTheLogout() {
        begin(holder, holding);
        begin(owner, owning);
        holder.logout(holding);
        assertThat(finish(holder, holding, holder.call()).isDone()).isFalse();
        assertRefused(sign(holder, holding), Fault.KEY_HANDLE_INVALID);
        done(finish(owner, owning, owner.call()));
    }

    /** An active operation keeps its key even if other requests fetch the same key meanwhile. */
    @Test
    void keepsAnOperationInPartsWhileOthersFetchTheSameKey() {
        begin(holder, holding);
        TestApplication other = new TestApplication(cluster, "n3");
        SessionHandle session = other.openLoggedIn(slot);
        done(sign(other, session));
        other.logout(session);
        done(sign(holder, holding));
        done(finish(holder, holding, holder.call()));
    }

    @Test
    void waitsForALeaseToRunOutIfItsHolderCannotBeReached() {
        begin(holder, holding);
        cluster.cut("n3");
        long started = System.nanoTime();
        done(sign(holder, holding));
        done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, key)));
        Duration took = Duration.ofNanos(System.nanoTime() - started);
        assertThat(took).isGreaterThan(LeaseDurations.DURATION.minus(LeaseDurations.RENEWAL.multipliedBy(2)));
        Duration soon = Duration.ofMillis(300);
        assertRefused(
                holder.at().ask(holder.call(soon), new HsmRequest.Sign(holding, hmac(), Slice.of(DATA, 0, 3))),
                Fault.DEVICE_ERROR);
        assertThat(finish(holder, holding, holder.call(soon)).isDone()).isFalse();
        cluster.heal("n3");
        assertRefused(sign(holder, holding), Fault.KEY_HANDLE_INVALID);
    }

    /** After any reply has shown that the key is gone, it never signs again. */
    @Test
    void hidesADestructionWhileAnIsolatedNodeCanStillSign() {
        cluster.cut("n3");
        AtomicBoolean told = new AtomicBoolean();
        AtomicBoolean usedAfterwards = new AtomicBoolean();
        Thread signing = Thread.ofPlatform().start(() -> {
            boolean usable = true;
            while (usable) {
                boolean before = told.get();
                usable = signsAtOnce();
                if (before && usable) {
                    usedAfterwards.set(true);
                }
            }
        });
        Thread destroying = Thread.ofPlatform()
                .start(() -> done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, key))));
        TestApplication reader = new TestApplication(cluster, "n1");
        SessionHandle reading = reader.openLoggedIn(slot);
        await().atMost(LeaseDurations.DURATION.multipliedBy(3))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    boolean found = reader.find(reading).contains(key);
                    told.compareAndSet(false, !found || !sign(reader, reading).isDone());
                    return told.get();
                });
        assertRefused(
                reader.at().ask(reader.call(), new HsmRequest.DestroyObject(reading, key)),
                Fault.OBJECT_HANDLE_INVALID);
        await().until(() -> !signing.isAlive() && !destroying.isAlive());
        assertThat(usedAfterwards).isFalse();
    }

    /** Private objects are indexed by other terms than public ones. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delaysOnlyTheSearchesThatWouldHaveFoundADestroyedObject(boolean isPrivate) throws Exception {
        String keptLabel = "kept " + isPrivate;
        String goneLabel = "gone " + isPrivate;
        ObjectHandle kept = owner.create(owning, TestApplication.data(keptLabel, true, isPrivate));
        TestApplication reader = new TestApplication(cluster, "n1");
        SessionHandle reading = reader.openLoggedIn(slot);

        try (ExecutorService background = Executors.newSingleThreadExecutor()) {
            Waiting.assertDoesNotWaitFor(LeaseDurations.DURATION.dividedBy(2), () -> {
                cluster.heal("n3");
                ObjectHandle gone = background
                        .submit(() -> owner.create(owning, TestApplication.data(goneLabel, true, isPrivate)))
                        .get();
                done(sign(reader, reading));
                done(sign(holder, holding));
                long stamp = reader.at().stamp(reader.id(), slot);
                cluster.cut("n3");
                background.execute(
                        () -> done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, gone))));
                await().pollInterval(Duration.ofMillis(1))
                        .until(() -> reader.at().stamp(reader.id(), slot) > stamp);
                return () ->
                        assertThat(reader.find(reading, labelled(keptLabel))).containsExactly(kept);
            });

            assertThat(reader.find(reading, labelled(goneLabel))).isEmpty();
            assertThat(signsAtOnce())
                    .as("the isolated node still has its lease")
                    .isFalse();
        }
    }

    private static Attributes labelled(String label) {
        return Attributes.builder()
                .put(AttributeType.LABEL, TestApplication.text(label))
                .build();
    }

    private boolean signsAtOnce() {
        return holder.at()
                .ask(holder.call(Duration.ofMillis(100)), new HsmRequest.Sign(holding, hmac(), Slice.of(DATA)))
                .isDone();
    }

    /** A new leader of the shared cluster is busy for seconds, because it loads the tokens of all earlier tests. */
    @Test
    void keepsNoChangeWaitingAfterLeadershipWasHandedOver() throws Exception {
        try (FakeCluster quiet = FakeCluster.ofThreeNodes()) {
            new RevocationTest(quiet).assertDestroysAtOnceAfterHandOver();
        }
    }

    private void assertDestroysAtOnceAfterHandOver() throws Exception {
        Waiting.assertDoesNotWaitFor(LeaseDurations.DURATION.dividedBy(2), () -> {
            ObjectHandle leased = owner.hmacKey(owning, true);
            done(holder.sign(holding, Mechanism.SHA256_HMAC, leased, DATA));
            cluster.consensus().lead(cluster.consensus().leads("n1") ? "n2" : "n1");
            done(owner.at().ask(owner.call(), new HsmRequest.OpenSession(slot, true)));
            return () -> {
                done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, leased)));
                assertRefused(holder.sign(holding, Mechanism.SHA256_HMAC, leased, DATA), Fault.KEY_HANDLE_INVALID);
            };
        });
    }

    @Test
    void getsNothingFromALeaderThatDoesNotKnowItIsDeposed() {
        TestApplication onOldLeader = new TestApplication(cluster, "n1");
        SessionHandle session = onOldLeader.openLoggedIn(slot);
        done(sign(onOldLeader, session));
        long refused = cluster.log().refused();
        cluster.consensus().leadBehindTheBackOfTheOldOne("n2");
        assertRefused(
                onOldLeader.at().ask(onOldLeader.call(Duration.ofSeconds(1)), new HsmRequest.OpenSession(slot, true)),
                Fault.DEVICE_ERROR);
        assertThat(cluster.log().refused()).as("the fence").isGreaterThan(refused);
        done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, key)));
        Call call = onOldLeader.call(Duration.ofSeconds(1));
        assertRefused(
                onOldLeader.at().ask(call, new HsmRequest.Sign(session, hmac(), Slice.of(DATA, 0, 3))),
                Fault.DEVICE_ERROR);
        cluster.consensus().wakeUp("n1");
        assertRefused(sign(onOldLeader, session), Fault.KEY_HANDLE_INVALID);
    }

    @Test
    void aDeposedLeaderDescribesNoKey() {
        TestApplication onOldLeader = new TestApplication(cluster, "n1");
        SessionHandle session = onOldLeader.openLoggedIn(slot);
        KeySelector key = new KeySelector.WithHandle(onOldLeader.hmacKey(session, true));
        cluster.consensus().leadBehindTheBackOfTheOldOne("n2");

        assertRefused(
                onOldLeader
                        .at()
                        .ask(onOldLeader.call(Duration.ofSeconds(1)), new KeyRequest.Find(KeyScope.of(session), key)),
                Fault.DEVICE_ERROR);
    }

    @Test
    void keepsSigningUnderItsLeaseWithoutALeader() {
        cluster.cut("n3");
        for (int i = 0; i < 100; i++) {
            done(sign(holder, holding));
        }
        cluster.heal("n3");
        done(sign(holder, holding));
    }

    @Test
    void movesTheStampOnEveryNodeThatHoldsALease() {
        long before = holder.at().stamp(holder.id(), slot);
        done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(owning, key)));
        assertThat(holder.at().stamp(holder.id(), slot)).isGreaterThan(before);
        assertThat(owner.at().stamp(owner.id(), slot)).isEqualTo(holder.at().stamp(holder.id(), slot));
    }

    private OperationSpec hmac() {
        return new OperationSpec(Mechanism.SHA256_HMAC, None.NONE, key);
    }

    private Outcome<byte[]> sign(TestApplication who, SessionHandle session) {
        return who.sign(session, Mechanism.SHA256_HMAC, key, DATA);
    }

    private void begin(TestApplication who, SessionHandle session) {
        done(who.at().ask(who.call(), new HsmRequest.BeginOperation(session, OPERATION, Operation.SIGN, hmac())));
        done(who.at().ask(who.call(), new HsmRequest.UpdateOperation(session, OPERATION, Slice.of(DATA, 0, 3))));
    }

    private static Outcome<byte[]> finish(TestApplication who, SessionHandle session, Call call) {
        return who.at().ask(call, new HsmRequest.FinishOperation(session, OPERATION));
    }
}
