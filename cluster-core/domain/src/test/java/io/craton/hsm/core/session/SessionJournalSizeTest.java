package io.craton.hsm.core.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.StoredObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SessionJournalSizeTest {
    private static final SessionHandle HANDLE = SessionHandle.of(new SlotId(0), 1);
    private static final Octets LARGE = Octets.wrap(new byte[(int) SessionJournalSize.SLACK_BYTES / 2]);

    private final SessionJournalSize size = new SessionJournalSize();
    private SessionState state = SessionState.fresh(HANDLE);

    private boolean compactsAfter(SessionEvent event) {
        state = SessionMachine.evolve(state, event);
        size.applied(event);
        return size.compactsTo(state);
    }

    private boolean create(int number) {
        StoredObject object =
                new StoredObject(ObjectHandle.ofSession(HANDLE, number), Octets.EMPTY, false, LARGE, Optional.empty());
        return compactsAfter(new SessionEvent.ObjectsCreated(new SessionRequest(number), List.of(object)));
    }

    private boolean destroy(int number) {
        return compactsAfter(new SessionEvent.ObjectDestroyed(
                new SessionRequest(100 + number), ObjectHandle.ofSession(HANDLE, number)));
    }

    @Test
    void compactsAJournalOnlyWhenMostOfItsObjectsAreGone() {
        assertThat(IntStream.rangeClosed(1, 20).filter(this::create)).isEmpty();

        assertThat(IntStream.rangeClosed(1, 20).filter(this::destroy)).containsExactly(12, 18);
    }
}
