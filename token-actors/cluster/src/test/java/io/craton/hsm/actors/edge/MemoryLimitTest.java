package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.memory.HeapExchange;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.memory.NodeMemory.Budget;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One application fills a budget of a cluster with a small heap. Each test must give all memory back. */
@Tag("full")
class MemoryLimitTest {
    private static final long HEAP_BYTES = 48L << 20;
    private static final long DISK_BYTES = 14L << 20;
    private static final int LARGE_BYTES = 60_000;

    /** Far more than any budget has room for. */
    private static final int MAX_ATTEMPTS = 5_000;

    private static FakeCluster cluster;
    private static SlotId slot;

    private final List<TestApplication> applications = new ArrayList<>();
    private final TestApplication greedy = application("greedy", "n2");
    private final TestApplication modest = application("modest", "n2");

    @BeforeAll
    static void start() {
        cluster = FakeCluster.withHeap(HEAP_BYTES);
        slot = cluster.freshSlot();
        new TestApplication(cluster, "n1").initToken(slot);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void shrinkDisks() {
        FakeCluster.NODES.forEach(node -> cluster.memory(node).learnSmallestDisk(DISK_BYTES));
    }

    @AfterEach
    void endApplications() {
        FakeCluster.NODES.forEach(node -> cluster.memory(node).learnSmallestHeap(HEAP_BYTES));
        applications.forEach(
                it -> FakeCluster.NODES.forEach(node -> cluster.service(node).applicationEnded(it.id())));
        for (String node : FakeCluster.NODES) {
            await().pollDelay(Duration.ZERO)
                    .until(() -> use(node, Budget.SESSIONS).usedBytes() == 0);
        }
        await().pollDelay(Duration.ZERO)
                .until(() -> ofTokens(Budget.TOKEN_SESSIONS).usedBytes() == 0);
        assertThat(ofTokens(Budget.TOKEN_OBJECTS).usedBytes()).isLessThan(LARGE_BYTES);
    }

    private TestApplication application(String name, String node) {
        TestApplication application = new TestApplication(cluster, node, new Peer.Named(name, ""));
        applications.add(application);
        return application;
    }

    private static MemoryBudget.Use use(String node, Budget budget) {
        return cluster.memory(node).reports().stream()
                .filter(report -> report.budget() == budget)
                .findFirst()
                .orElseThrow()
                .use();
    }

    private static MemoryBudget.Use ofTokens(Budget budget) {
        return use(cluster.consensus().leader(), budget);
    }

    private static Attributes large(boolean onToken) {
        return Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.PRIVATE, false)
                .put(AttributeType.VALUE, Octets.wrap(new byte[LARGE_BYTES]))
                .build();
    }

    private Outcome<ObjectHandle> create(TestApplication by, SessionHandle session, boolean onToken) {
        by.restrict(by == modest ? "modest" : "greedy", AccessPolicy.UNRESTRICTED);
        return by.at().ask(by.call(), new HsmRequest.CreateObject(session, Template.of(large(onToken))));
    }

    private static void destroy(TestApplication by, SessionHandle session, List<ObjectHandle> objects) {
        objects.forEach(object -> done(by.at().ask(by.call(), new HsmRequest.DestroyObject(session, object))));
    }

    /** The results of the steps before the first one that lacks memory. */
    private static <T> List<T> untilFull(Supplier<Outcome<T>> step) {
        List<T> results = new ArrayList<>();
        Outcome<T> last = step.get();
        while (last.isDone() && results.size() < MAX_ATTEMPTS) {
            results.add(done(last));
            last = step.get();
        }
        assertRefused(last, Fault.DEVICE_MEMORY);
        return results;
    }

    private static void assertThreeQuarters(MemoryBudget.Use use) {
        assertThat(use.usedBytes()).isBetween(use.limitBytes() * 2 / 3, use.limitBytes() * 3 / 4);
    }

    @Test
    void refusesTokenObjectsOverTheBudgetWhileOthersGoOn() {
        SessionHandle session = greedy.open(slot);
        List<ObjectHandle> objects = untilFull(() -> create(greedy, session, true));
        assertThreeQuarters(ofTokens(Budget.TOKEN_OBJECTS));
        Attributes longLabel = Attributes.builder()
                .put(AttributeType.LABEL, Octets.wrap(new byte[4_000]))
                .build();
        AtomicInteger next = new AtomicInteger();
        untilFull(() -> greedy.at()
                .ask(
                        greedy.call(),
                        new HsmRequest.SetAttributes(
                                session, objects.get(next.getAndIncrement()), Template.of(longLabel))));
        for (KeyEdit edit : List.of(
                new KeyEdit.SetAwsPolicy("x".repeat(4_000), true),
                new KeyEdit.SetTags(Map.of("note", "x".repeat(1_000)), false))) {
            KeyChange longText = new KeyChange.Edit(List.of(edit), false);
            next.set(0);
            untilFull(() -> greedy.at()
                    .ask(
                            greedy.call(),
                            new KeyRequest.Change(
                                    KeyScope.of(session), objects.get(next.getAndIncrement()), longText)));
        }

        destroy(greedy, greedy.open(slot), List.of(objects.removeFirst()));
        objects.add(done(create(greedy, session, true)));
        objects.add(done(create(modest, modest.open(slot), true)));
        destroy(greedy, session, objects);
    }

    @Test
    void aNewLeaderCountsTheTokensThatItHasNotLoaded() {
        SlotId second = cluster.freshSlot();
        greedy.initToken(second);
        SessionHandle first = greedy.open(slot);
        List<ObjectHandle> objects = untilFull(() -> create(greedy, first, true));
        greedy.close(first);
        SessionHandle other = greedy.open(second);

        cluster.leadElsewhereThan(cluster.consensus().leader());
        List<ObjectHandle> more = untilFull(() -> create(greedy, other, true));

        assertThat(more).hasSizeLessThanOrEqualTo(2);
        destroy(greedy, other, more);
        destroy(greedy, greedy.open(slot), objects);
    }

    @Test
    void refusesToRestoreATokenThatHasNoRoom() {
        SessionHandle session = greedy.open(slot);
        List<ObjectHandle> objects = untilFull(() -> create(greedy, session, true));
        TokenState backup = cluster.inReplica("n1", slot);
        SlotId target = cluster.freshSlot();
        RequestId by = greedy.call().request();
        ObjectHandle following = ObjectHandle.ofToken(backup.objectCounter() + 1);
        RestoreStep add =
                new RestoreStep.Add(TokenPart.of(backup, Set.of()).toList().getFirst());

        restore(target, by, following, new RestoreStep.Begin((int) backup.objectCounter()));
        assertThat(restore(target, by, following, add)).isEqualTo(new TokenReply.Refusal(Fault.DEVICE_MEMORY));

        destroy(greedy, session, objects);
        assertThat(restore(target, by, following, add)).isInstanceOf(TokenReply.Answer.class);
        assertThat(ofTokens(Budget.TOKEN_OBJECTS).usedBytes()).isGreaterThan(LARGE_BYTES);
        restore(target, by, following, new RestoreStep.Cancel());
    }

    private static TokenReply restore(SlotId target, RequestId by, ObjectHandle following, RestoreStep step) {
        Octets event = Octets.wrap(TokenEventCodec.encode(new TokenEvent.Restoring(by, step)));
        return cluster.ask(target, replyTo -> new TokenMessage.RestoreToken(event, following, replyTo));
    }

    @Test
    void theSmallestHeapLimitsTokensEvenWhileItsNodeIsDown() throws UnavailableException {
        assertHalvesTokens(new NodeMemory(cluster.consensus().viewOf("n3"), HEAP_BYTES / 2, 0));
    }

    @Test
    void aSmallDiskLimitsTokensAndSessionsLikeASmallHeap() throws UnavailableException {
        NodeMemory small = new NodeMemory(cluster.consensus().viewOf("n3"), HEAP_BYTES, 4 * HEAP_BYTES);

        assertHalvesTokens(small);
        assertThat(small.reports())
                .filteredOn(report -> report.budget() == Budget.SESSIONS)
                .extracting(report -> report.use().limitBytes())
                .containsExactly(Budget.SESSIONS.bytesAt(HEAP_BYTES / 2));
    }

    private void assertHalvesTokens(NodeMemory small) throws UnavailableException {
        exchange("n3", small, FakeCluster.NODES);
        exchange("n1", cluster.memory(cluster.consensus().leader()), FakeCluster.NODES);
        assertThat(ofTokens(Budget.TOKEN_STATE).limitBytes()).isEqualTo(Budget.TOKEN_STATE.bytesAt(HEAP_BYTES / 2));
    }

    @Test
    void theSmallestDiskLimitsObjectsUntilItsNodeIsRemoved() throws UnavailableException {
        exchange("n3", new NodeMemory(cluster.consensus().viewOf("n3"), HEAP_BYTES, DISK_BYTES / 2), FakeCluster.NODES);
        NodeMemory leader = cluster.memory(cluster.consensus().leader());
        exchange("n1", leader, FakeCluster.NODES);
        leader.learnSmallestHeap(HEAP_BYTES);
        SessionHandle session = greedy.open(slot);
        List<ObjectHandle> objects = untilFull(() -> create(greedy, session, true));
        assertThat(ofTokens(Budget.TOKEN_OBJECTS).limitBytes()).isEqualTo(Budget.TOKEN_OBJECTS.bytesAt(DISK_BYTES / 2));
        assertThreeQuarters(ofTokens(Budget.TOKEN_OBJECTS));

        exchange("n1", leader, List.of("n1", "n2"));
        objects.add(done(create(greedy, session, true)));
        destroy(greedy, session, objects);
    }

    private static void exchange(String node, NodeMemory memory, List<String> members) throws UnavailableException {
        try (HeapExchange heaps =
                new HeapExchange(cluster.agreed(node, HeapExchange.KIND), memory, node, () -> members)) {
            heaps.exchange();
        }
    }

    @Test
    void refusesSessionObjectsOverTheBudgetUntilTheirSessionIsClosed() {
        SessionHandle session = greedy.open(slot);
        untilFull(() -> create(greedy, session, false));
        assertThreeQuarters(use("n2", Budget.SESSIONS));
        SessionHandle another = greedy.open(slot);
        assertRefused(create(greedy, another, false), Fault.DEVICE_MEMORY);
        done(create(modest, modest.open(slot), false));

        greedy.close(session);

        done(create(greedy, another, false));
    }

    @Test
    void refusesToMoveASessionToANodeWithoutRoomButLetsItsOwnerCloseIt() {
        SessionHandle session = greedy.open(slot);
        ObjectHandle object = untilFull(() -> create(greedy, session, false)).getFirst();
        TestApplication neighbour = application("greedy", "n3");
        SessionHandle there = neighbour.open(slot);
        untilFull(() -> create(neighbour, there, false));

        greedy.moveTo("n3");
        assertRefused(
                greedy.at().ask(greedy.call(), new HsmRequest.GetPublicAttributes(session, object)),
                Fault.DEVICE_MEMORY);
        done(create(modest, modest.open(slot), false));

        neighbour.close(there);
        done(greedy.at().ask(greedy.call(), new HsmRequest.GetPublicAttributes(session, object)));
        greedy.close(session);
    }

    @Test
    void refusesIdleSessionsOverTheBudget() {
        List<SessionHandle> sessions =
                untilFull(() -> greedy.at().ask(greedy.call(), new HsmRequest.OpenSession(slot, true)));

        assertThat(sessions.size() * Footprint.SESSION.heapBytes())
                .isEqualTo(use("n2", Budget.SESSIONS).usedBytes());
        assertThreeQuarters(use("n2", Budget.SESSIONS));
        modest.open(slot);
    }

    @Test
    void refusesProcessesThatMakeATokenRememberTheirResults() {
        AtomicInteger sequence = new AtomicInteger();
        cluster.memory(cluster.consensus().leader()).learnSmallestHeap(HEAP_BYTES / 8);
        List<TestApplication> processes = new ArrayList<>();
        untilFull(() -> {
            if (sequence.incrementAndGet() % 100 == 1) {
                processes.add(application("greedy", "n1"));
                return processes
                        .getLast()
                        .at()
                        .ask(processes.getLast().call(), new HsmRequest.OpenSession(slot, true))
                        .map(_ -> true);
            }
            // It never confirms that it has received an answer.
            Call call = new Call(
                    processes.getLast().principal(),
                    processes.getLast().id(),
                    sequence.get(),
                    0,
                    greedy.call().deadlineNanos(),
                    0);
            return processes
                    .getLast()
                    .at()
                    .ask(call, new HsmRequest.CloseAllSessions(slot))
                    .map(_ -> true);
        });

        assertThreeQuarters(ofTokens(Budget.TOKEN_SESSIONS));
        modest.close(modest.open(slot));
    }

    @ParameterizedTest
    @EnumSource(names = {"AES_GCM", "AES_GMAC"})
    void refusesTheInputOfUnfinishedOperationsOverTheBudget(Mechanism mechanism) {
        SessionHandle session = greedy.open(slot);
        ObjectHandle key = publicAesKey(session);
        Octets iv = Octets.wrap(new byte[12]);
        boolean isGcm = mechanism == Mechanism.AES_GCM;
        OperationSpec use = new OperationSpec(
                mechanism,
                isGcm ? new MechanismParameters.Gcm(iv, Octets.EMPTY, 128) : new MechanismParameters.Iv(iv),
                key);
        Operation operation = isGcm ? Operation.DECRYPT : Operation.SIGN;
        Slice part = Slice.of(new byte[LARGE_BYTES]);
        long before = use("n2", Budget.SESSIONS).usedBytes();

        done(greedy.at().ask(greedy.call(), new HsmRequest.BeginOperation(session, 1, operation, use)));
        List<byte[]> parts =
                untilFull(() -> greedy.at().ask(greedy.call(), new HsmRequest.UpdateOperation(session, 1, part)));

        assertThat((long) parts.size() * LARGE_BYTES).isBetween(1L, Budget.SESSIONS.bytesAt(HEAP_BYTES));
        assertThat(use("n2", Budget.SESSIONS).usedBytes()).isLessThanOrEqualTo(before);
    }

    @Test
    void chargesTheAdditionalDataOfOperationsThatHaveOnlyBegun() {
        SessionHandle session = greedy.open(slot);
        MechanismParameters gcm =
                new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.wrap(new byte[LARGE_BYTES]), 128);
        OperationSpec use = new OperationSpec(Mechanism.AES_GCM, gcm, publicAesKey(session));
        AtomicInteger number = new AtomicInteger();
        Supplier<Outcome<Outcome.Unit>> begin = () -> greedy.at()
                .ask(
                        greedy.call(),
                        new HsmRequest.BeginOperation(session, number.incrementAndGet(), Operation.DECRYPT, use));

        untilFull(begin);
        done(greedy.at().ask(greedy.call(), new HsmRequest.CancelOperation(session, 1)));

        done(begin.get());
    }

    private ObjectHandle publicAesKey(SessionHandle session) {
        Attributes template = TestApplication.aes(false).toBuilder()
                .put(KeyType.AES)
                .put(AttributeType.PRIVATE, false)
                .put(AttributeType.DECRYPT, true)
                .put(AttributeType.SIGN, true)
                .build();
        return done(greedy.at()
                .ask(greedy.call(), new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(template))));
    }

    @Test
    void readsMoreTokenObjectsThanTheCacheHasRoomFor() {
        SessionHandle session = greedy.open(slot);
        List<ObjectHandle> objects = untilFull(() -> create(greedy, session, true));

        for (ObjectHandle object : objects) {
            done(greedy.at().ask(greedy.call(), new HsmRequest.GetPublicAttributes(session, object)));
        }

        MemoryBudget.Use caches = use("n2", Budget.CACHES);
        assertThat((long) objects.size() * LARGE_BYTES).isGreaterThan(caches.limitBytes());
        assertThat(caches.usedBytes()).isBetween(1L, caches.limitBytes() * 3 / 4);
        destroy(greedy, session, objects);
    }
}
