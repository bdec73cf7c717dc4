package io.craton.hsm.core.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.SessionEventCodec;
import io.craton.hsm.core.codec.SessionStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.session.SessionBuffer.Answer;
import io.craton.hsm.core.session.SessionBuffer.Caller;
import io.craton.hsm.core.session.SessionBuffer.VersionedEvent;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class SessionBufferTest {
    private static final SessionHandle HANDLE = SessionHandle.of(new SlotId(3), 7);
    private static final Caller ACCEPTING = new Caller(0, 0, Optional.of(() -> Octets.ofHex("01")));
    private static final Caller WAITING = new Caller(0, 0, Optional.empty());

    private SessionState journal = SessionState.fresh(HANDLE);
    private SessionBuffer buffer = new SessionBuffer(journal, _ -> {});
    private long sequence = 10;

    private static SessionCommand creation(long sequence, int count, int bytes) {
        NewObject object =
                new NewObject(Octets.wrap(new byte[16]), false, Octets.wrap(new byte[bytes]), Optional.empty());
        return new SessionCommand.CreateObjects(new SessionRequest(sequence), Collections.nCopies(count, object));
    }

    private Answer create(int count, int bytes) {
        return buffer.execute(creation(++sequence, count, bytes), ACCEPTING);
    }

    private Answer destroyNewest() {
        ObjectHandle newest = buffer.state().objects().lastKey();
        return buffer.execute(new SessionCommand.DestroyObject(new SessionRequest(++sequence), newest), ACCEPTING);
    }

    /** Writes everything through the codecs, and checks that the journal arrives at the same state. */
    private List<SessionEvent> commit() {
        List<SessionEvent> written = new ArrayList<>();
        while (!buffer.isCommitted()) {
            for (SessionEvent event : buffer.nextWrite()) {
                journal = SessionMachine.evolve(journal, SessionEventCodec.decode(SessionEventCodec.encode(event)));
                written.add(event);
            }
            buffer.written();
        }
        assertThat(SessionStateCodec.decode(SessionStateCodec.encode(journal))).isEqualTo(buffer.state());
        return written;
    }

    private void startReceipts() {
        assertThat(create(1, 1).needsCommit()).isTrue();
        destroyNewest();
        commit();
    }

    private void crashAndTakeOver() {
        buffer = new SessionBuffer(journal, _ -> {});
        assertThat(buffer.takeOver("next", 0)).isTrue();
        commit();
    }

    @Test
    void keepsObjectsUpToTheSizeOfASessionAndRefusesOneMoreByte() {
        int bytes = 64 * 1024;
        for (int i = 0; i < SessionLimits.MAX_BYTES / bytes; i++) {
            assertThat(create(1, bytes).outcome().isDone()).isTrue();
        }
        commit();
        assertThat(create(1, 1).outcome()).isEqualTo(Outcome.refused(Fault.DEVICE_MEMORY));

        destroyNewest();
        assertThat(create(1, bytes).outcome().isDone()).isTrue();
    }

    @Test
    void answersARepeatedCreationAndDestroysObjectsWithoutAskingForMemory() {
        SessionCommand creation = creation(++sequence, 1, 100);
        Answer first = buffer.execute(creation, WAITING, _ -> true);

        assertThat(buffer.execute(creation, WAITING, _ -> false).outcome()).isEqualTo(first.outcome());
        assertThat(buffer.execute(creation(++sequence, 1, 100), WAITING, _ -> false)
                        .outcome())
                .isEqualTo(Outcome.refused(Fault.DEVICE_MEMORY));
        SessionCommand destruction = new SessionCommand.DestroyObject(
                new SessionRequest(++sequence), buffer.state().objects().lastKey());
        assertThat(buffer.execute(destruction, WAITING, _ -> false).outcome().isDone())
                .isTrue();
    }

    @Test
    void writesPlainEventsUntilAClientAcceptsAReceipt() {
        assertThat(buffer.execute(creation(1, 1, 1), WAITING).needsCommit()).isTrue();
        create(1, 1);

        assertThat(commit())
                .extracting(event -> event.getClass().getSimpleName())
                .containsExactly("ObjectsCreated", "ChangesMerged");
    }

    @Test
    void recordsTheMovesOfItsTakeoverEvenIfAnOutdatedRequestChangesItFirst() {
        assertThat(buffer.takeOver("present", 2)).isTrue();
        commit();

        startReceipts();

        assertThat(new SessionBuffer(journal, _ -> {}).takeOver("former", 1)).isFalse();
    }

    @Test
    void neverWritesObjectsThatAreDestroyedBeforeTheWrite() {
        startReceipts();
        for (int i = 0; i < 100; i++) {
            create(1, 1);
            destroyNewest();
        }

        assertThat(commit()).singleElement().isInstanceOfSatisfying(SessionEvent.ChangesMerged.class, merged -> {
            assertThat(merged.stored()).isEmpty();
            assertThat(merged.removed()).isEmpty();
        });
    }

    @Test
    void issuesReceiptsUpToTheLimitAndSkipsTheirNumbersAfterACrash() {
        startReceipts();
        long lastVersion = 0;
        for (int i = 0; i < SessionLimits.MAX_OPEN_RECEIPTS / 2; i++) {
            assertThat(buffer.isHalfFull()).isEqualTo(4 * i >= SessionLimits.MAX_OPEN_RECEIPTS);
            var _ = create(1, 1).receipt().orElseThrow();
            lastVersion = destroyNewest().receipt().orElseThrow().version();
        }
        assertThat(create(1, 1).needsCommit()).isTrue();

        crashAndTakeOver();

        assertThat(buffer.awaits(lastVersion)).isTrue();
        assertThat(buffer.awaits(lastVersion + 1)).isFalse();
    }

    @Test
    void issuesNoHandleBeyondThoseThatTheNextCopySkips() {
        startReceipts();
        for (int i = 0; i < SessionLimits.MAX_OPEN_RECEIPTS / 32; i++) {
            var _ = create(32, 1).receipt().orElseThrow();
        }
        ObjectHandle last = buffer.state().objects().lastKey();
        assertThat(create(1, 1).receipt()).isEmpty();

        crashAndTakeOver();
        create(1, 1);

        assertThat(buffer.state().objects().firstKey()).isGreaterThan(last);
    }

    @Test
    void boundsTheSizeOfReceiptsAndWrites() {
        startReceipts();
        assertThat(create(1, SessionLimits.MAX_RECEIPT_BYTES).receipt()).isEmpty();
        commit();
        int bytes = 0;
        for (int i = 0; i < 200; i++) {
            bytes += create(1, 15_000)
                    .receipt()
                    .map(receipt -> SessionEventCodec.encode(receipt.event()).length)
                    .orElse(0);
        }

        assertThat(bytes).isBetween(SessionLimits.MAX_OPEN_BYTES / 2, SessionLimits.MAX_OPEN_BYTES);
        assertThat(commit()).hasSize(3);
    }

    @Test
    void hasRoomForEveryCreationEvenIfAllDestructionsAreLost() {
        startReceipts();
        while (buffer.state().objects().size() < SessionLimits.MAX_OBJECTS - 8) {
            create(8, 1);
        }
        commit();
        List<VersionedEvent> creations = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            buffer.execute(
                    new SessionCommand.DestroyObject(
                            new SessionRequest(++sequence),
                            buffer.state().objects().firstKey()),
                    ACCEPTING);
            create(1, 1).receipt().ifPresent(creations::add);
        }

        crashAndTakeOver();
        creations.forEach(buffer::restore);
        commit();

        assertThat(creations).isNotEmpty();
        assertThat(journal.objects()).hasSize(SessionLimits.MAX_OBJECTS - 8 + creations.size());
    }

    @Test
    void ignoresACreationThatIsPresentedAfterItsDestruction() {
        startReceipts();
        VersionedEvent creation = create(1, 1).receipt().orElseThrow();
        VersionedEvent destruction = destroyNewest().receipt().orElseThrow();

        crashAndTakeOver();
        buffer.restore(destruction);
        buffer.restore(creation);

        assertThat(buffer.state().objects()).isEmpty();
    }

    @Test
    void executesASlowRequestOnceAfterItsNeighboursHaveDisplacedAllResults() {
        startReceipts();
        SessionCommand slow = creation(++sequence, 1, 1);
        for (int i = 0; i < SessionLimits.MAX_RESULTS; i++) {
            create(1, 1);
        }

        assertThat(buffer.execute(slow, ACCEPTING).outcome().isDone()).isTrue();
        assertThat(buffer.execute(slow, ACCEPTING).outcome()).isEqualTo(Outcome.<Result>refused(Fault.DEVICE_ERROR));
    }

    @Test
    void continuesWithWideHandlesUntilThoseAreUsedUp() {
        startReceipts();
        for (long counter : List.of(SessionLimits.MAX_OBJECTS_EVER, ObjectHandle.LAST_SESSION_OBJECT - 1)) {
            journal = journal.with(journal.objects(), counter - 1);
            buffer = new SessionBuffer(journal, _ -> {});
            create(2, 1);
            commit();
        }

        assertThat(journal.objects().keySet()).hasSize(4).allSatisfy(object -> {
            assertThat(object.isWellFormed() && object.isSessionObject() && !object.isBuiltIn())
                    .isTrue();
            assertThat(object.owner(HANDLE)).isEqualTo(HANDLE);
        });
        assertThat(create(1, 1).outcome()).isEqualTo(Outcome.<Result>refused(Fault.DEVICE_MEMORY));
    }

    @Test
    void refusesChangesWhileTheJournalIsStuck() {
        startReceipts();
        for (int i = 0; i < SessionLimits.MAX_UNCOMMITTED_CHANGES / 2; i++) {
            create(1, 1);
            assertThat(destroyNewest().outcome().isDone()).isTrue();
        }

        assertThat(create(1, 1).outcome()).isEqualTo(Outcome.<Result>refused(Fault.DEVICE_ERROR));
    }

    @Test
    void resumesAfterAFailedWriteUnlessAnotherCopyHasWritten() {
        startReceipts();
        create(1, 1);
        List<SessionEvent> write = buffer.nextWrite();
        create(1, 1);

        assertThat(buffer.resume(journal)).isTrue();
        assertThat(buffer.nextWrite()).isEqualTo(write);

        journal = SessionMachine.evolve(journal, write.getFirst());
        assertThat(buffer.resume(journal)).isTrue();
        assertThat(buffer.nextWrite()).isNotEqualTo(write);

        SessionBuffer fenced = buffer;
        crashAndTakeOver();
        assertThat(fenced.resume(journal)).isFalse();
    }

    @Test
    void countsDestroyedObjectsUntilTheirDestructionIsCommitted() {
        int bytes = SessionLimits.MAX_RECEIPT_BYTES - 1024;
        startReceipts();
        for (int i = 0; i < 10; i++) {
            create(1, bytes);
            assertThat(destroyNewest().needsCommit()).isFalse();
        }
        assertThat(buffer.footprint().heapBytes()).isGreaterThan(10L * bytes);

        commit();

        assertThat(buffer.footprint().heapBytes()).isLessThan(bytes);
    }

    @Test
    void answersTheDestructionOfALargeObjectWhenItsMemoryIsFree() {
        startReceipts();
        create(1, SessionLimits.MAX_RECEIPT_BYTES + 1);
        commit();

        assertThat(destroyNewest().needsCommit()).isTrue();
    }

    @Test
    void queuesFurtherVersionsOfAnObjectOnlyIfThereIsRoom() {
        create(1, 1_000);
        commit();
        StoredObject object = buffer.state().objects().firstEntry().getValue();
        Supplier<Outcome<Result>> change = () -> buffer.execute(
                        new SessionCommand.ChangeObject(new SessionRequest(++sequence), object), WAITING, _ -> false)
                .outcome();

        assertThat(change.get().isDone()).isTrue();
        assertThat(change.get()).isEqualTo(Outcome.refused(Fault.DEVICE_MEMORY));
        commit();
        assertThat(change.get().isDone()).isTrue();
    }
}
