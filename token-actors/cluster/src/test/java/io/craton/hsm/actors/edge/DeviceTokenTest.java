package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.actors.device.DeviceReport;
import io.craton.hsm.actors.device.Devices;
import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceSetup;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceSettings;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Template;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tokens in SoftHSM2. To the cluster, a call that stops for good at a request to the device is a killed node. */
@ExtendWith(FakeCluster.Shared.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DeviceTokenTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final DeviceBinding DEVICE = new DeviceBinding("softhsm", Arrangement.SHARED);
    private static final byte[] DIGEST = new byte[32];

    private enum Victim {
        ONE_CALL,
        ALL_CALLS,
        RECONCILER
    }

    /** Stops the threads that reach a step. Each request has two: before the device gets it, and before the answer returns. */
    private record Stop(
            AtomicInteger stepsLeft,
            Victim victim,
            CompletableFuture<Boolean> reached,
            CompletableFuture<Boolean> resumed) {
        Stop(int step, Victim victim) {
            this(new AtomicInteger(step), victim, new CompletableFuture<>(), new CompletableFuture<>());
        }

        void pass() {
            boolean isReconciler = Thread.currentThread().getName().endsWith("reconciler");
            if (isReconciler == (victim == Victim.RECONCILER)
                    && (stepsLeft.getAndDecrement() == 0 || victim == Victim.ALL_CALLS)) {
                reached.complete(true);
                resumed.join();
            }
        }
    }

    private final FakeCluster cluster;
    private volatile Stop stop = new Stop(-1, Victim.ONE_CALL);
    private volatile boolean isDown;
    private DeviceTransport helper;
    private DeviceSetup setup;
    private DeviceCustodian custodian;
    private List<String> foreign;
    private SlotId slot;
    private TestApplication user;
    private SessionHandle session;

    DeviceTokenTest(FakeCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        SoftHsm store = SoftHsm.create(directory);
        store.run("p11 --keypairgen --key-type EC:prime256v1 --usage-sign --label theirs --id 01");
        helper = new DeviceSettings.Local(
                        SoftHsm.MODULE,
                        SoftHsm.LABEL,
                        store.pinFile(),
                        DeviceProfile.SOFTHSM,
                        store.environment(),
                        List.of(),
                        4,
                        TIMEOUT)
                .open();
        setup = new DeviceSetup(
                DEVICE.name(),
                DEVICE.arrangement(),
                Optional.empty(),
                Set.of(),
                TIMEOUT,
                Optional.of(this::exchange),
                Map::of);
        custodian = cluster.attach(setup);
        foreign = labels();
        user = new TestApplication(cluster, "n2");
        user.actAs(Principal.operator("ann"));
        slot = newToken(cluster);
        session = user.openLoggedIn(slot);
    }

    private byte[] exchange(byte[] request, Duration timeout) throws IOException {
        if (isDown) {
            throw new IOException("unplugged");
        }
        Stop now = stop;
        now.pass();
        byte[] reply = helper.exchange(request, timeout);
        now.pass();
        return reply;
    }

    private SlotId newToken(FakeCluster cluster) {
        SlotId fresh = cluster.freshSlot();
        Call call = new TestApplication(cluster, "n1").call();
        try (NewToken token = new NewToken(
                "",
                "device",
                0,
                user.pin(TestApplication.SO_PIN),
                user.pin(TestApplication.USER_PIN),
                false,
                Optional.of(DEVICE))) {
            done(cluster.admin("n1").tokenManager().create(fresh, token, call.request(), call.deadlineNanos()));
        }
        keepDeleted(cluster, fresh, 0);
        return fresh;
    }

    private void keepDeleted(FakeCluster cluster, SlotId token, int days) {
        TestApplication operator = new TestApplication(cluster, "n1");
        Call call = operator.call();
        var change = new TokenPolicy.Change(Optional.empty(), List.of(), List.of(), Optional.of(days));
        String serial = done(operator.at().ask(operator.call(), new HsmRequest.GetToken(token)))
                .serial();
        done(cluster.admin("n1")
                .tokenManager()
                .configure(
                        token, new TokenCommand.ConfigureToken(serial, change, call.request()), call.deadlineNanos()));
    }

    @AfterEach
    void leavesOnlyForeignObjects() {
        resume();
        isDown = false;
        custodian.refresh();
        cluster.moveAllClocks(Duration.ZERO);
        user.actAs(Principal.operator("ann"));
        user.find(session).forEach(this::destroy);
        awaitKeys(0);
        assertThat(labels()).containsExactlyInAnyOrderElementsOf(foreign);
    }

    @AfterAll
    void end() {
        cluster.detach(DEVICE);
        helper.close();
        user.close(session);
        cluster.consensus().lead("n1");
    }

    private void resume() {
        stop.resumed().complete(true);
    }

    private List<String> labels() {
        try {
            return new DeviceClient(helper, TIMEOUT)
                    .find(new Pkcs11Template(), Cryptoki.CKA_LABEL).stream()
                            .map(it -> it.attributes().text(Cryptoki.CKA_LABEL).orElse(""))
                            .toList();
        } catch (Pkcs11Exception e) {
            throw new AssertionError(e);
        }
    }

    private DeviceLedger.Page ledger() {
        List<DeviceEntry> live = new ArrayList<>();
        List<PendingKey> pending = new ArrayList<>();
        for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
            String after = next.get();
            DeviceLedger.Page page = ((TokenReply.LedgerRead)
                            cluster.ask(slot, to -> new TokenMessage.ReadLedger(DEVICE, after, to)))
                    .page();
            live.addAll(page.live());
            pending.addAll(page.pending());
            next = page.last();
        }
        return new DeviceLedger.Page(live, pending, Optional.empty());
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(check);
    }

    /** Waits until the device has this many keys of the cluster, and no work on token keys is left. */
    private void awaitKeys(int count) {
        eventually(() -> {
            assertThat(ledger().pending())
                    .allMatch(it ->
                            it.stage() == PendingKey.Stage.SWEPT || it.session().isPresent());
            assertThat(labels().stream().filter(it -> !foreign.contains(it)).distinct())
                    .hasSize(count);
        });
    }

    private void assertNothingUnknownOrMissing() {
        DeviceReport report = cluster.survey(DEVICE);
        assertThat(report.isComplete()).isTrue();
        assertThat(report.unknown()).isEmpty();
        assertThat(report.missing()).isEmpty();
    }

    private <R> Outcome<R> ask(HsmRequest<R> request) {
        return user.at().ask(user.call(), request);
    }

    private void destroy(ObjectHandle object) {
        done(ask(new HsmRequest.DestroyObject(session, object)));
    }

    private void assertSigns(ObjectHandle privateKey, ObjectHandle publicKey) {
        done(user.verify(
                session,
                Mechanism.ECDSA,
                publicKey,
                DIGEST,
                done(user.sign(session, Mechanism.ECDSA, privateKey, DIGEST))));
    }

    private byte[] encrypt(ObjectHandle key) {
        return done(user.encrypt(session, Mechanism.AES_ECB, MechanismParameters.None.NONE, key, DIGEST));
    }

    private static Attributes.Builder aes(boolean onToken) {
        return Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.SENSITIVE, true);
    }

    private Template withValue(Attributes.Builder key) {
        return Template.of(key.build(), Map.of(AttributeType.VALUE, user.pin("0123456789abcdef")));
    }

    private void electAnotherLeader() {
        cluster.leadElsewhereThan("n2");
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Background.NOW);
    }

    /** False if the work ends before the step. */
    private boolean stops(CompletableFuture<?> work) {
        CompletableFuture.anyOf(work, stop.reached())
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
        stop.stepsLeft().set(-1);
        return stop.reached().isDone();
    }

    @Test
    @Tag("full")
    void cleansUpAfterAKillAtEachStepOfAGenerationAndAfterItsLateEnd() {
        int steps = 0;
        int orphans = 0;
        for (; ; steps++) {
            Call call = user.call(DeviceLedger.MAX_WORK);
            stop = new Stop(steps, Victim.ONE_CALL);
            CompletableFuture<Outcome<KeyPairHandles>> generation =
                    inBackground(() -> user.ecPair(call, session, true));
            if (!stops(generation)) {
                KeyPairHandles pair = done(generation.join());
                assertSigns(pair.privateKey(), pair.publicKey());
                break;
            }
            orphans += labels().size() > foreign.size() ? 1 : 0;
            assertNothingUnknownOrMissing();
            cluster.moveAllClocks(DeviceLedger.MAX_WORK.plusMinutes(1));
            electAnotherLeader();
            awaitKeys(0);
            cluster.moveAllClocks(Duration.ofHours(1));
            electAnotherLeader();
            eventually(() -> assertThat(ledger().pending()).isEmpty());
            cluster.moveAllClocks(Duration.ZERO);

            resume();
            assertThat(generation.join().isDone()).as("step %d", steps).isFalse();
            eventually(() -> assertThat(ledger().pending()).isNotEmpty());
            awaitKeys(0);
            assertThat(user.find(session)).isEmpty();
        }
        assertThat(orphans).isStrictlyBetween(0, steps);
    }

    @Test
    @Tag("full")
    void finishesADestructionAfterAKillOfTheLeaderAtEachStep() {
        List<Stop> killed = new ArrayList<>();
        try {
            while (true) {
                KeyPairHandles pair = user.ecPair(session, true);
                stop = new Stop(killed.size(), Victim.RECONCILER);
                destroy(pair.privateKey());
                eventually(() -> assertThat(stop.reached().isDone()
                                || ledger().pending().stream().allMatch(it -> it.stage() == PendingKey.Stage.SWEPT))
                        .isTrue());
                stop.stepsLeft().set(-1);
                if (!stop.reached().isDone()) {
                    break;
                }
                killed.add(stop);
                assertNothingUnknownOrMissing();
                electAnotherLeader();
                awaitKeys(0);
            }
        } finally {
            killed.forEach(it -> it.resumed().complete(true));
        }
        assertThat(killed).hasSizeGreaterThan(3);
    }

    @Test
    @Tag("full")
    void removesAGeneratedKeyWhoseCommitFails() {
        String journal = TokenJournal.persistenceId(cluster.consensus().viewOf("n1"), slot, 1);
        stop = new Stop(0, Victim.ONE_CALL);
        CompletableFuture<Outcome<KeyPairHandles>> generation =
                inBackground(() -> user.ecPair(user.call(Duration.ofSeconds(15)), session, true));
        assertThat(stops(generation)).isTrue();

        cluster.log().hold(journal);
        try {
            resume();
            assertRefused(generation.join(), Fault.DEVICE_ERROR);
            assertThat(labels()).hasSizeGreaterThan(foreign.size());
        } finally {
            cluster.log().lose(journal);
        }

        eventually(() -> assertThat(labels()).hasSameSizeAs(foreign));
        assertThat(user.find(session)).isEmpty();
    }

    @Test
    @Tag("full")
    void usesAndDestroysAKeyAfterTheClusterKeyWasReplaced() throws IOException {
        try (FakeCluster own = FakeCluster.ofOneNode()) {
            own.attach(setup);
            TestApplication owner = new TestApplication(own, "n1");
            SessionHandle there = owner.openLoggedIn(newToken(own));
            // Only a public object is sealed under the cluster key itself.
            ObjectHandle key = owner.create(there, withValue(aes(true).put(AttributeType.PRIVATE, false)));

            own.replaceKey();
            eventually(() -> assertThat(own.sealing("n1").tokens(1, List.of())).hasValue(0));
            own.deleteFormerKeys();

            done(owner.encrypt(there, Mechanism.AES_ECB, MechanismParameters.None.NONE, key, DIGEST));
            assertThat(own.survey(DEVICE))
                    .extracting(DeviceReport::keys, DeviceReport::undestroyed)
                    .containsExactly(1, 0);
            done(owner.at().ask(owner.call(), new HsmRequest.DestroyObject(there, key)));
            awaitKeys(0);
        }
    }

    @Test
    void countsADeviceAsUpAsSoonAsItAnswersARequest() {
        ObjectHandle key = user.ecPair(session, true).privateKey();
        isDown = true;
        custodian.refresh();
        isDown = false;

        eventually(() -> assertThat(
                        user.sign(session, Mechanism.ECDSA, key, DIGEST).isDone())
                .isTrue());

        assertThat(custodian.status().own().orElseThrow().isUp()).isTrue();
    }

    @Test
    void keepsOneKeyIfARequestIsRepeatedOnAnotherNode() {
        Call call = user.call();
        stop = new Stop(0, Victim.ONE_CALL);
        CompletableFuture<Outcome<KeyPairHandles>> first = inBackground(() -> user.ecPair(call, session, true));
        assertThat(stops(first)).isTrue();
        user.moveTo("n3");
        KeyPairHandles pair = done(user.ecPair(user.again(call), session, true));
        resume();

        assertThat(done(first.join())).isEqualTo(pair);
        awaitKeys(1);
        assertSigns(pair.privateKey(), pair.publicKey());
    }

    @Test
    void keepsImportedCopiedRotatedAndUnwrappedKeysInTheDevice() {
        done(ask(new HsmRequest.CheckObject(KeyScope.of(session), withValue(aes(true)))));
        awaitKeys(0);
        ObjectHandle imported = user.create(session, withValue(aes(true).put(AttributeType.EXTRACTABLE, true)));
        byte[] expected = encrypt(imported);
        ObjectHandle copy = done(ask(new HsmRequest.CopyObject(
                session,
                imported,
                Template.of(Attributes.builder()
                        .put(AttributeType.LABEL, text("copy"))
                        .build()))));
        destroy(imported);
        awaitKeys(1);
        assertThat(encrypt(copy)).isEqualTo(expected);

        Attributes wrapping = aes(true)
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.WRAP, true)
                .put(AttributeType.UNWRAP, true)
                .put(AttributeType.ENCRYPT, false)
                .put(AttributeType.DECRYPT, false)
                .build();
        OperationSpec use = new OperationSpec(
                Mechanism.AES_KEY_WRAP,
                MechanismParameters.None.NONE,
                done(ask(new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(wrapping)))));
        byte[] wrapped = done(ask(new HsmRequest.WrapKey(session, use, copy)));
        assertThat(encrypt(done(ask(new HsmRequest.UnwrapKey(
                        session, use, wrapped, Template.of(aes(true).build()))))))
                .isEqualTo(expected);
        ObjectHandle second = done(ask(new KeyRequest.Rotate(session, copy, 1, 0, Staging.NEVER)))
                .objects()
                .getFirst();
        assertThat(encrypt(second)).isNotEqualTo(expected);
        done(ask(new KeyRequest.AddVersion(session, second, 2, 0, Staging.NEVER, List.of(withValue(aes(true))))));
        awaitKeys(5);
        assertNothingUnknownOrMissing();

        done(ask(new KeyRequest.Change(KeyScope.of(session), second, new KeyChange.Destroy(true))));
        awaitKeys(2);
    }

    @Test
    void removesSessionKeysWhenTheyEndAndCopiesNoneToTheToken() {
        SessionHandle other = user.open(slot);
        ObjectHandle first = user.create(other, withValue(aes(false)));
        ObjectHandle second = user.create(other, withValue(aes(false)));
        ObjectHandle readable = user.create(
                other, withValue(aes(false).put(AttributeType.SENSITIVE, false).put(AttributeType.EXTRACTABLE, true)));
        user.create(session, withValue(aes(false)));
        awaitKeys(3);
        for (ObjectHandle key : List.of(first, readable)) {
            assertRefused(
                    ask(new HsmRequest.CopyObject(
                            session,
                            key,
                            Template.of(Attributes.builder()
                                    .put(AttributeType.TOKEN, true)
                                    .build()))),
                    Fault.ACTION_PROHIBITED);
        }

        destroy(first);
        awaitKeys(2);
        assertThat(encrypt(second)).isEqualTo(encrypt(readable));
        user.close(other);
        awaitKeys(1);
        user.logout(session);
        awaitKeys(0);
        done(user.login(session, Role.USER, TestApplication.USER_PIN));
    }

    @Test
    void keepsADeletedKeyInTheDeviceUntilItIsErased() {
        KeyPairHandles pair = user.ecPair(session, true);
        keepDeleted(cluster, slot, 7);
        try {
            destroy(pair.privateKey());
            electAnotherLeader();
            assertNothingUnknownOrMissing();
            done(ask(new KeyRequest.Change(
                    KeyScope.of(session), pair.privateKey(), new KeyChange.Undelete(Optional.empty()))));
            assertSigns(pair.privateKey(), pair.publicKey());

            destroy(pair.privateKey());
            awaitKeys(1);
            done(ask(new KeyRequest.Change(KeyScope.of(session), pair.privateKey(), new KeyChange.Erase())));
            awaitKeys(0);
        } finally {
            keepDeleted(cluster, slot, 0);
        }
    }

    @Test
    void neverDestroysAnAdoptedKey() {
        KeyRequest.Adopt adopt = new KeyRequest.Adopt(session, text("theirs"), Octets.EMPTY, Attributes.NONE);
        List<ObjectHandle> first = done(ask(adopt));
        List<ObjectHandle> second = done(ask(adopt));
        first.forEach(this::destroy);
        awaitKeys(0);

        assertSigns(second.getFirst(), second.getLast());
        user.restrict("web", AccessPolicy.UNRESTRICTED);
        assertRefused(ask(adopt), Fault.ACTION_PROHIBITED);
    }

    @Test
    void recordsNoIntentWithoutTheGrant() {
        ObjectHandle key = user.create(session, withValue(aes(true).put(AttributeType.LABEL, text("web"))));
        List<PendingKey> before = ledger().pending();
        user.restrict(
                "web", new AccessPolicy(List.of(Grant.parse("slot=all label=web allow=use,create")), Rates.UNLIMITED));

        assertRefused(user.ecPair(user.call(), session, true), Fault.ACTION_PROHIBITED);
        assertRefused(ask(new KeyRequest.Rotate(session, key, 1, 0, Staging.NEVER)), Fault.ACTION_PROHIBITED);
        assertRefused(
                ask(new KeyRequest.AddVersion(session, key, 1, 0, Staging.NEVER, List.of(withValue(aes(true))))),
                Fault.ACTION_PROHIBITED);
        assertThat(ledger().pending()).isSubsetOf(before);
    }

    @Test
    void servesSoftwareTokensAndRevokesKeysWhileTheDeviceHangs() {
        ObjectHandle key = user.ecPair(session, true).privateKey();
        stop = new Stop(0, Victim.ALL_CALLS);
        HsmRequest.Sign sign = new HsmRequest.Sign(
                session, new OperationSpec(Mechanism.ECDSA, MechanismParameters.None.NONE, key), Slice.of(DIGEST));
        int permits = Devices.NONE.permits(DEVICE);
        List<CompletableFuture<Outcome<byte[]>>> hanging = Stream.generate(user::call)
                .limit(permits + 1)
                .map(call -> inBackground(() -> user.at().ask(call, sign)))
                .toList();
        eventually(() -> assertThat(stop.stepsLeft()).hasValueLessThanOrEqualTo(-permits));

        SessionHandle software = user.openLoggedIn(cluster.commonSlot());
        done(user.sign(software, Mechanism.ECDSA, user.ecPair(software, false).privateKey(), DIGEST));
        user.close(software);
        destroy(key);
        resume();

        hanging.forEach(it -> assertRefused(it.join(), Fault.KEY_HANDLE_INVALID));
    }

    @Test
    @Tag("full")
    void removesTheKeysOfADeletedTokenWhenTheDeviceReturns() {
        SlotId doomed = newToken(cluster);
        SessionHandle there = user.openLoggedIn(doomed);
        user.ecPair(there, true);
        isDown = true;
        custodian.refresh();
        Call call = user.call();
        assertThat(user.ecPair(call, there, true))
                .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR, KeyRefusal.DEVICE_UNAVAILABLE));
        user.close(there);
        done(cluster.admin("n1")
                .blankToken(
                        doomed,
                        done(ask(new HsmRequest.GetToken(doomed))).serial(),
                        call.request(),
                        call.deadlineNanos()));
        electAnotherLeader();
        assertThat(cluster.survey(DEVICE))
                .extracting(DeviceReport::undestroyed, DeviceReport::pending)
                .containsExactly(1, 0);

        isDown = false;
        custodian.refresh();
        awaitKeys(0);
    }

    @Test
    @Tag("full")
    void reportsNoServiceOrKeyAsApproved() {
        try (FakeCluster approved = FakeCluster.inApprovedMode()) {
            approved.attach(setup);
            TestApplication operator = new TestApplication(approved, "n1");
            operator.actAs(Principal.operator("ann"));
            SessionHandle there = operator.openLoggedIn(newToken(approved));
            ObjectHandle key = done(operator.at()
                            .ask(
                                    operator.call(),
                                    new KeyRequest.Adopt(there, text("theirs"), Octets.EMPTY, Attributes.NONE)))
                    .getFirst();
            assertThat(done(operator.at()
                            .ask(
                                    operator.call(),
                                    new HsmRequest.GetAttributes(
                                            there, key, List.of(AttributeType.VENDOR_FIPS_APPROVED)))))
                    .containsExactly(new AttributeAnswer.Value(AttributeValue.of(false)));
            assertThat(operator.find(
                            there,
                            Attributes.builder()
                                    .put(AttributeType.VENDOR_FIPS_APPROVED, true)
                                    .build()))
                    .isEmpty();

            for (HsmRequest<?> request : List.of(
                    new HsmRequest.Sign(
                            there,
                            new OperationSpec(Mechanism.ECDSA_SHA256, MechanismParameters.None.NONE, key),
                            Slice.of(DIGEST)),
                    new HsmRequest.CreateObject(there, withValue(aes(false))),
                    new KeyRequest.Rotate(there, key, 1, 0, Staging.NEVER),
                    new KeyRequest.Change(KeyScope.of(there), key, new KeyChange.Destroy(true)))) {
                Call call = operator.call();
                done(operator.at().ask(call, request));
                assertThat(call.indicator().value()).contains(false);
            }
            operator.close(there);
            awaitKeys(0);
        }
    }
}
