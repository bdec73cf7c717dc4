package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.data;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.session.Residencies;
import io.craton.hsm.actors.edge.session.SessionChanges;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.journal.MemoryLog;
import io.craton.hsm.actors.session.SessionActor;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.PresentedReceipts;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionLimits;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Changes of session objects that are answered before they are committed. */
@ExtendWith(FakeCluster.Shared.class)
class ReceiptTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration BRIEFLY = Duration.ofMillis(200);
    private static final byte[] MESSAGE = {1, 2, 3};

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;
    private final SessionHandle session;
    private final String journal;
    private final List<String> held = new ArrayList<>();
    private final List<Receipt> receipts = new ArrayList<>();

    ReceiptTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.commonSlot();
        this.application = new TestApplication(cluster, "n2");
        this.session = application.open(slot);
        this.journal = SessionActor.persistenceId(cluster.consensus().viewOf("n1"), session, 1);
    }

    @AfterEach
    void endApplication() {
        FakeCluster.NODES.forEach(node -> cluster.service(node).applicationEnded(application.id()));
        held.forEach(cluster.log()::lose);
    }

    private Call accepting() {
        Call call = application.call();
        call.receipts().accept();
        return call;
    }

    private <R> R ask(HsmRequest<R> request) {
        Call call = accepting();
        R result = done(application.at().ask(call, request));
        call.receipts().receipt().ifPresent(receipts::add);
        return result;
    }

    private ObjectHandle create(boolean isPrivate) {
        return ask(new HsmRequest.CreateObject(session, data("object", false, isPrivate)));
    }

    /** Changes the session until it answers with receipts, which needs a lease. Leaves nothing uncommitted. */
    private void startReceipts() {
        await().atMost(PATIENCE).until(() -> {
            ObjectHandle object = create(false);
            done(application.at().ask(application.call(), new HsmRequest.DestroyObject(session, object)));
            return !receipts.isEmpty();
        });
        receipts.clear();
    }

    /** The node of the application acknowledges these changes, and never commits them. */
    private void withoutCommit(Runnable changes) {
        startReceipts();
        held.add(MemoryLog.writesOf(application.node(), journal));
        cluster.log().hold(held.getLast());
        changes.run();
    }

    private PresentedReceipts present(List<Receipt> presented) {
        return done(application.at().ask(application.call(), new HsmRequest.PresentReceipts(presented)));
    }

    @Test
    void restoresCreationsAndDestructionsOnTheNextNode() {
        done(application.login(session, Role.USER, TestApplication.USER_PIN));
        ObjectHandle old = create(false);
        List<ObjectHandle> made = new ArrayList<>();
        withoutCommit(() -> {
            made.add(ask(new HsmRequest.GenerateKey(
                    session, Mechanism.GENERIC_SECRET_KEY_GEN, Template.of(TestApplication.aes(false)))));
            ask(new HsmRequest.DestroyObject(session, old));
        });
        byte[] tag = done(application.sign(session, Mechanism.SHA256_HMAC, made.getFirst(), MESSAGE));

        application.moveTo("n3");
        PresentedReceipts answer = present(receipts.reversed());

        assertThat(answer)
                .isEqualTo(new PresentedReceipts(
                        List.of(new CommittedVersion(session, receipts.getLast().version())), 2));
        assertThat(application.find(session, inSessions())).isEqualTo(made);
        done(application.verify(session, Mechanism.SHA256_HMAC, made.getFirst(), MESSAGE, tag));
        assertThat(present(receipts).restored()).isZero();
    }

    private static Attributes inSessions() {
        return Attributes.builder().put(AttributeType.TOKEN, false).build();
    }

    @Test
    void answersARepeatFromTheReceiptOfItsFirstAttempt() {
        withoutCommit(() -> {});
        Call call = accepting();
        ObjectHandle first =
                done(application.at().ask(call, new HsmRequest.CreateObject(session, data("a", false, false))));

        application.moveTo("n3");
        present(List.of(call.receipts().receipt().orElseThrow()));

        assertThat(done(application
                        .at()
                        .ask(application.again(call), new HsmRequest.CreateObject(session, data("a", false, false)))))
                .isEqualTo(first);
    }

    @Test
    void neverReusesTheHandlesOfWithheldReceiptsAndIgnoresThemLater() {
        List<ObjectHandle> lost = new ArrayList<>();
        withoutCommit(() -> lost.addAll(List.of(create(false), create(false))));
        List<Receipt> withheld = List.copyOf(receipts);

        application.moveTo("n3");
        ObjectHandle next = create(false);

        assertThat(next).isGreaterThan(lost.getLast());
        assertThat(present(withheld).restored()).isZero();
        assertThat(application.find(session, inSessions())).containsExactly(next);
    }

    @Test
    void restoresNoPrivateObjectAfterALogout() {
        done(application.login(session, Role.USER, TestApplication.USER_PIN));
        List<ObjectHandle> made = new ArrayList<>();
        withoutCommit(() -> made.addAll(List.of(create(true), create(false))));

        application.moveTo("n3");
        application.logout(session);
        done(application.login(session, Role.USER, TestApplication.USER_PIN));
        present(receipts);

        assertThat(application.find(session, inSessions())).containsExactly(made.getLast());
    }

    @Test
    void aReceiptDoesNotShowItsObject() {
        String label = "only-the-nodes-can-read-this";

        withoutCommit(() -> ask(new HsmRequest.CreateObject(session, data(label, false, false))));

        assertThat(receipts.getFirst().sealed().toByteArray())
                .asString(StandardCharsets.ISO_8859_1)
                .hasSizeGreaterThan(label.length())
                .doesNotContain(label);
    }

    @Test
    void ignoresReceiptsThatWereAlteredOrBelongElsewhere() {
        SessionHandle other = application.open(slot);
        withoutCommit(() -> create(false));
        Receipt real = receipts.getFirst();
        byte[] altered = real.sealed().toByteArray();
        altered[altered.length - 1] ^= 1;
        TestApplication thief = new TestApplication(cluster, "n3");

        application.moveTo("n3");

        assertThat(done(thief.at().ask(thief.call(), new HsmRequest.PresentReceipts(List.of(real)))))
                .isEqualTo(new PresentedReceipts(List.of(CommittedVersion.ofEnded(session)), 0));
        assertThat(present(List.of(
                                new Receipt(session, real.version(), Octets.wrap(altered)),
                                new Receipt(session, real.version(), Octets.ofHex("00")),
                                new Receipt(session, real.version() + 1, real.sealed()),
                                new Receipt(other, real.version(), real.sealed())))
                        .restored())
                .isZero();
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.PresentReceipts(
                                        Collections.nCopies(SessionLimits.MAX_PRESENTED_RECEIPTS + 1, real))),
                Fault.ARGUMENTS_BAD);
        assertThat(present(Collections.nCopies(SessionLimits.MAX_PRESENTED_RECEIPTS, real))
                        .restored())
                .isOne();
    }

    @Test
    void needsNoMajorityForReceiptsThatItKnowsToBeCommitted() {
        startReceipts();
        ObjectHandle object = create(false);
        done(application.at().ask(application.call(), new HsmRequest.DestroyObject(session, object)));
        List<Receipt> committed = List.copyOf(receipts);
        withoutCommit(() -> create(false));
        cluster.consensus().giveUpMajority("n2");
        try {
            application.moveTo("n2");

            assertThat(present(committed).committed())
                    .singleElement()
                    .matches(it -> it.version() >= committed.getLast().version());
            assertRefused(
                    application.at().ask(application.call(), new HsmRequest.PresentReceipts(receipts)),
                    Fault.NO_MAJORITY);
        } finally {
            cluster.heal("n2");
        }
    }

    @Test
    void restoresNothingInAClosedSession() {
        withoutCommit(() -> create(false));

        application.moveTo("n3");
        application.close(session);

        assertThat(present(receipts)).isEqualTo(new PresentedReceipts(List.of(CommittedVersion.ofEnded(session)), 0));
    }

    @Test
    void refusesARequestFromBeforeTheMoveInsteadOfTakingTheSessionBack() {
        Call outdated = application.call();
        application.moveTo("n3");
        withoutCommit(() -> create(false));
        long written = cluster.log().last(journal);

        Outcome<?> answer =
                cluster.service("n1").ask(outdated, new HsmRequest.CreateObject(session, data("late", false, false)));

        assertRefused(answer, Fault.NO_MAJORITY);
        assertThat(cluster.log().last(journal)).isEqualTo(written);
    }

    @Test
    void hidesADestructionUntilTheClientHasItsReceipt() {
        ObjectHandle object = create(false);
        withoutCommit(() -> {});
        Call destruction = accepting();
        done(application.at().ask(destruction, new HsmRequest.DestroyObject(session, object)));
        HsmRequest<?> read = new HsmRequest.GetPublicAttributes(session, object);

        assertRefused(application.at().ask(concurrentWith(destruction), read), Fault.DEVICE_ERROR);
        assertRefused(
                application
                        .at()
                        .ask(
                                concurrentWith(destruction),
                                new HsmRequest.FindObjects(session, Template.of(inSessions()), FoundObjects.START, 1)),
                Fault.DEVICE_ERROR);
        assertRefused(application.at().ask(application.call(), read), Fault.OBJECT_HANDLE_INVALID);
        assertThat(application.find(session, inSessions())).isEmpty();
    }

    @Test
    void retriesAStoppedCopyWithoutRecursion() throws Exception {
        ObjectHandle object = create(false);
        withoutCommit(() -> {});
        Call destruction = accepting();
        done(application.at().ask(destruction, new HsmRequest.DestroyObject(session, object)));
        List<HsmRequest<?>> reads = List.of(
                new HsmRequest.GetPublicAttributes(session, object),
                new HsmRequest.FindObjects(session, Template.of(inSessions()), FoundObjects.START, 1));

        try (AutoCloseable _ = stoppedButStillOpen()) {
            for (HsmRequest<?> read : reads) {
                FutureTask<Outcome<?>> answer =
                        new FutureTask<>(() -> application.at().ask(concurrentWith(destruction), read));
                Thread caller = Thread.ofPlatform().start(answer);
                do {
                    assertThat(Arrays.stream(caller.getStackTrace())
                                    .filter(frame -> frame.getClassName().matches(".*Object(Resolver|Finder)"))
                                    .count())
                            .isLessThan(20);
                } while (!caller.join(Duration.ofMillis(10)));
                assertRefused(answer.get(), Fault.DEVICE_ERROR);
            }
        }
    }

    /** Prolongs the moment in which a copy has stopped writing, and calls still find it. */
    private AutoCloseable stoppedButStillOpen() throws ReflectiveOperationException {
        Field registry = ResealingService.class.getDeclaredField("registry");
        Field phase = SessionChanges.class.getDeclaredField("phase");
        AccessibleObject.setAccessible(new Field[] {registry, phase}, true);
        Residencies residencies = ((SessionRegistry) registry.get(cluster.sealing(application.node()))).residencies();
        SessionChanges changes =
                Objects.requireNonNull(residencies.session(session)).changes();
        Object serving = phase.get(changes);
        Object stopped = Arrays.stream(phase.getType().getEnumConstants())
                .filter(each -> each.toString().equals("STOPPED"))
                .findFirst()
                .orElseThrow();
        phase.set(changes, stopped);
        return () -> phase.set(changes, serving);
    }

    private Call concurrentWith(Call unanswered) {
        Call next = application.call(BRIEFLY);
        return new Call(
                next.principal(),
                next.application(),
                next.sequence(),
                unanswered.sequence(),
                next.deadlineNanos(),
                next.moves());
    }

    @Test
    void keepsAcknowledgedChangesWhenAWriteFails() {
        startReceipts();
        cluster.log().hold(journal);
        ObjectHandle kept = create(false);
        assertRefused(
                application
                        .at()
                        .ask(application.call(BRIEFLY), new HsmRequest.CreateObject(session, data("b", false, false))),
                Fault.DEVICE_ERROR);
        long written = cluster.log().last(journal);

        cluster.log().lose(journal);

        await().atMost(PATIENCE).until(() -> cluster.log().last(journal) > written);
        application.moveTo("n3");
        assertThat(application.find(session, inSessions())).contains(kept);
    }

    @Test
    void commitsThousandsOfChangesInAFewEvents() {
        startReceipts();
        long before = cluster.log().last(journal);
        int keys = SessionLimits.MAX_OPEN_RECEIPTS;

        for (int i = 0; i < keys; i++) {
            ask(new HsmRequest.DestroyObject(session, create(false)));
        }

        assertThat(cluster.log().last(journal) - before).isLessThanOrEqualTo(2L * keys - receipts.size() + 64);
        assertThat(receipts).hasSizeGreaterThan(keys);
    }

    @Test
    void givesNoReceiptForAChangeOfAttributesOrAPairWithATokenKey() {
        ObjectHandle object = create(false);
        startReceipts();

        ask(new HsmRequest.SetAttributes(
                session,
                object,
                Template.of(Attributes.builder()
                        .put(AttributeType.LABEL, TestApplication.text("new"))
                        .build())));
        done(application.login(session, Role.USER, TestApplication.USER_PIN));
        KeyPairHandles pair = ask(new HsmRequest.GenerateKeyPair(
                session,
                Mechanism.EC_KEY_PAIR_GEN,
                Template.of(Attributes.builder()
                        .put(AttributeType.TOKEN, true)
                        .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                        .build()),
                Template.of(inSessions())));

        assertThat(receipts).isEmpty();
        ask(new HsmRequest.DestroyObject(session, pair.publicKey()));
    }

    @Test
    void resealsTheReceiptKeyWithTheClusterKey() throws IOException {
        startReceipts();
        cluster.replaceKey();
        ResealingService sealing = cluster.sealing("n2");

        await().atMost(PATIENCE).until(() -> sealing.sessions(1, Set.of()) == 0);

        List<Octets> keys = new ArrayList<>();
        withoutCommit(() -> create(false));
        for (Object event : cluster.consensus().viewOf("n1").history(journal)) {
            if (event instanceof SessionEvent.ChangesMerged merged) {
                keys.add(merged.receipts().key());
            }
        }
        assertThat(keys.getLast()).isNotEqualTo(keys.getFirst());
        application.moveTo("n3");
        assertThat(present(receipts).restored()).isOne();
    }
}
