package io.craton.hsm.core.token;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.PIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.device.LedgerCommand;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.device.PendingKey.Stage;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.memory.TokenFootprint;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.time.ClusterTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DeviceDecisionsTest {
    private static final DeviceBinding LUNA = new DeviceBinding("luna", Arrangement.SHARED);
    private static final Decision<TokenEvent> REFUSED = Decision.refused(Fault.DEVICE_ERROR);

    private final TokenBuilder token = new TokenBuilder();
    private SessionHandle session = create("", Optional.of(LUNA));
    private long epoch;

    private SessionHandle create(String replaces, Optional<DeviceBinding> device) {
        token.done(new TokenCommand.CloseAllSessions(token.next(APP)));
        token.done(new TokenCommand.CreateToken(
                token.next(APP), replaces, "t", "ff", 0, PIN, PIN, Optional.empty(), device));
        return token.open(APP, true);
    }

    private DeviceLedger ledger() {
        return token.state().lifecycles().devices();
    }

    private Decision<TokenEvent> apply(Decision<TokenEvent> decision) {
        if (decision instanceof Decision.Accepted<TokenEvent> it) {
            it.events().forEach(event -> token.evolve(TokenEventCodec.decode(TokenEventCodec.encode(event))));
        }
        return decision;
    }

    private Decision<TokenEvent> apply(LedgerCommand command) {
        return apply(DeviceDecisions.decide(
                token.state(), command, KeyClock.of(ClusterTime.of(() -> Instant.EPOCH), epoch)));
    }

    private Decision<TokenEvent> intend(String label) {
        return apply(new LedgerCommand.Intend(label, LUNA, 1_000, Optional.empty()));
    }

    private void advance() {
        apply(new LedgerCommand.Advance(List.copyOf(ledger().pending().values())));
    }

    private Decision<TokenEvent> store(String label) {
        return store(key(label));
    }

    private static NewObject key(String label) {
        Octets bytes = Octets.wrap(new byte[16]);
        return new NewObject(
                bytes,
                false,
                bytes,
                Optional.of(new SealedMaterial(bytes, Optional.of(new DeviceEntry(label, bytes)))));
    }

    private Decision<TokenEvent> store(NewObject object) {
        return apply(KeyMachine.decide(
                token.state(),
                new TokenCommand.CreateObjects(token.next(APP), session, List.of(object), TokenBuilder.BY),
                ObjectReader.NONE));
    }

    private void assertPending(Stage... stages) {
        assertThat(ledger().pending().values()).extracting(PendingKey::stage).containsExactly(stages);
    }

    /** Decoding derives the live keys from the objects, so this also finds a wrong count. */
    @AfterEach
    void survivesASnapshot() {
        assertThat(token.restarted()).isEqualTo(token.state());
    }

    @Test
    void refusesSoftwareKeysInADeviceTokenAndTheReverse() {
        assertThat(store(TokenBuilder.newObject(false))).isEqualTo(REFUSED);
        intend("a");
        session = create("ff", Optional.empty());

        assertThat(store("a")).isEqualTo(REFUSED);
        assertThat(intend("b")).isEqualTo(REFUSED);
        assertThat(store(TokenBuilder.newObject(false))).isInstanceOf(Decision.Accepted.class);
    }

    @Test
    void sessionKeysLeaveRoomForTokenKeys() {
        List<PendingKey> destroyed = IntStream.range(0, DeviceLedger.MAX_PENDING_FOR_SESSIONS)
                .mapToObj(i -> PendingKey.tombstone("k" + i, LUNA))
                .toList();
        token.evolve(new TokenEvent.DeviceLedgerChanged(Optional.of(LUNA), destroyed, List.of()));

        assertThat(apply(new LedgerCommand.Intend("a", LUNA, 1_000, Optional.of(session))))
                .isEqualTo(Decision.refused(Fault.DEVICE_MEMORY));
        assertThat(intend("b")).isInstanceOf(Decision.Accepted.class);
    }

    @Test
    void storesAKeyOnlyWhileItsIntentIsOpen() {
        assertThat(store("a")).isEqualTo(REFUSED);
        intend("a");
        for (Stage stage : List.of(Stage.TOMBSTONE, Stage.SWEPT)) {
            advance();
            assertPending(stage);
            assertThat(intend("a")).isEqualTo(REFUSED);
            assertThat(store("a")).isEqualTo(REFUSED);
        }
        advance();
        assertPending();

        apply(new LedgerCommand.Release("a", LUNA));
        assertPending(Stage.TOMBSTONE);
    }

    @Test
    void keepsAKeyUntilItsLastCopyIsDestroyed() {
        intend("a");
        LedgerCommand lateExpiry =
                new LedgerCommand.Advance(List.copyOf(ledger().pending().values()));
        store("a");
        store("a");
        apply(lateExpiry);
        apply(new LedgerCommand.Release("a", LUNA));
        token.done(new TokenCommand.DestroyObject(token.next(APP), session, ObjectHandle.ofToken(1), TokenBuilder.BY));
        assertPending();

        token.evolve(new TokenEvent.PartsDestroyed(List.of(ObjectHandle.ofToken(2))));
        // The first one can still be undeleted.
        assertPending();

        token.evolve(new TokenEvent.DeletionsErased(List.of(ObjectHandle.ofToken(1)), true));
        assertPending(Stage.TOMBSTONE);
        assertThat(store("a")).isEqualTo(REFUSED);
    }

    @Test
    void countsANewVersionAndItsRenamedPredecessorOnce() {
        intend("a");
        store("a");
        intend("b");
        token.evolve(new TokenEvent.KeyRotated(
                List.of(key("a").withHandle(ObjectHandle.ofToken(1)), key("b").withHandle(ObjectHandle.ofToken(2))),
                List.of(),
                Optional.of(TokenBuilder.BY)));
        apply(new LedgerCommand.Release("b", LUNA));

        assertPending();
        assertThat(ledger().live().values())
                .extracting(DeviceLedger.Live::references)
                .containsExactly(1, 1);
    }

    @Test
    void keepsItsDeviceWhenItIsInitialisedAndItsTombstonesWhenItIsDeleted() {
        intend("a");
        store("a");
        token.done(new TokenCommand.CloseAllSessions(token.next(APP)));
        token.done(new TokenCommand.InitializeToken(token.next(APP), false, "t", "ee", PIN));
        assertThat(token.state().device()).contains(LUNA);

        token.done(new TokenCommand.BlankToken("ee", token.next(APP).request()));
        assertThat(token.state().device()).isEmpty();
        assertThat(ledger().pending().values()).containsExactly(PendingKey.tombstone("a", LUNA));
    }

    @Test
    void forgetsTheIntentsOfARestoredBackupWithoutATombstone() {
        intend("a");
        epoch++;
        advance();

        assertPending();
    }

    @Test
    void boundsChargesAndPagesItsKeys() {
        intend("500a");
        store("500a");
        long bytes = TokenFootprint.of(token.state()).heapBytes();
        token.evolve(new TokenEvent.DeviceLedgerChanged(
                Optional.of(LUNA),
                IntStream.range(1, DeviceLedger.MAX_PENDING)
                        .mapToObj(i -> PendingKey.tombstone(Integer.toString(i), LUNA))
                        .toList(),
                List.of()));

        assertThat(intend("last")).isInstanceOf(Decision.Accepted.class);
        assertThat(intend("more")).isEqualTo(Decision.refused(Fault.DEVICE_MEMORY));
        assertThat(TokenFootprint.of(token.state()).heapBytes() - bytes).isGreaterThan(100L * DeviceLedger.MAX_PENDING);
        int listed = 0;
        for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
            DeviceLedger.Page page = ledger().page(LUNA, after.get());
            listed += page.live().size() + page.pending().size();
            after = page.last();
        }
        assertThat(listed).isEqualTo(DeviceLedger.MAX_PENDING + 1);
    }
}
