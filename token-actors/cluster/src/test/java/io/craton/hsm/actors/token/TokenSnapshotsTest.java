package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.table.MemoryRecords;
import io.craton.hsm.core.table.RecordSnapshot;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenSnapshotsTest {
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);

    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
    private final Map<String, Octets> unreadable = new HashMap<>();
    private MemoryRecords stored = MemoryRecords.EMPTY;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recoversNoTokenWhileARecordThatFailedIsUnreadable(boolean decrypts) {
        KeyStates states = KeyStates.EMPTY.with(List.of(KEY), KeyHold.OPERATOR, true);
        RecordSnapshot intact = (RecordSnapshot) new TokenSnapshots(records("token")).toJournal(tokenWith(states));
        var garbage = states.records().withValues(_ -> new byte[1], _ -> StateRecord.NONE);
        stored = stored.with(records(decrypts ? "token" : "other")
                .snapshot(new byte[1], List.of(garbage))
                .changes());

        KeyStates first = recover(intact);
        assertThatThrownBy(() -> first.of(KEY)).isInstanceOf(RuntimeException.class);
        assertThatThrownBy(() -> recover(intact))
                .isInstanceOf(decrypts ? CorruptRecordException.class : IllegalStateException.class);

        stored = stored.with(intact.changes());
        assertThat(recover(intact).of(KEY).holds()).contains(KeyHold.OPERATOR);
        assertThat(unreadable).isEmpty();
    }

    @Test
    void isDueSoonButNotAtOnceAfterManyEventsWereReplayed() {
        TokenSnapshots snapshots = new TokenSnapshots(records("token"));
        TokenState state = tokenWith(KeyStates.EMPTY);
        TokenEvent event = new TokenEvent.PartsDestroyed(List.of(KEY));
        List<AppliedEvent> events = List.of(new AppliedEvent(state, event, state));
        for (int replayed = 0; replayed < 2 * TokenSnapshots.WRITES; replayed++) {
            snapshots.replayed(state, event);
        }

        for (int write = 0; write < TokenSnapshots.FIRST_WRITES; write++) {
            assertThat(snapshots.writing(events)).isFalse();
        }
        assertThat(snapshots.writing(events)).isTrue();
    }

    @Test
    void isDueAfterAFewSmallWrites() {
        TokenSnapshots snapshots = new TokenSnapshots(records("token"));
        TokenState state = tokenWith(KeyStates.EMPTY);
        TokenEvent event = new TokenEvent.PartsDestroyed(List.of(KEY));
        List<AppliedEvent> events = List.of(new AppliedEvent(state, event, state));
        for (int write = 1; write < TokenSnapshots.WRITES; write++) {
            assertThat(snapshots.writing(events)).isFalse();
            assertThat(snapshots.written(state)).isSameAs(state);
        }

        assertThat(snapshots.writing(events)).isTrue();
        assertThat(snapshots.written(state)).isNotSameAs(state);
        assertThat(snapshots.writing(events)).isFalse();
    }

    private KeyStates recover(RecordSnapshot snapshot) {
        return new TokenSnapshots(records("token"))
                .fromJournal(snapshot)
                .lifecycles()
                .states();
    }

    private SealedRecords records(String id) {
        return new SealedRecords((_, _) -> stored, key, id, unreadable);
    }

    private static TokenState tokenWith(KeyStates states) {
        TokenState it = TokenState.blank(new SlotId(0));
        return new TokenState(
                it.slot(),
                it.identity(),
                it.stored(),
                it.outlines(),
                it.catalog(),
                it.counts(),
                it.applications(),
                it.loginKey(),
                it.stamp(),
                it.sessionCounter(),
                it.objectCounter(),
                it.initialization(),
                it.encryptions(),
                it.usage(),
                it.lifecycles().with(states));
    }
}
