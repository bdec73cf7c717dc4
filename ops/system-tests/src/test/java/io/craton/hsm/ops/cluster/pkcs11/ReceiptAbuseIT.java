package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Slice;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.Wire.Receipt;
import io.craton.hsm.ops.cluster.GatewayConnection.RefusedException;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A malicious client gains nothing from receipts beyond its own objects. In each test it has moved before its node
 * could commit, so that its receipts are the only record of its changes.
 */
@Tag("cluster")
@Tag("full")
class ReceiptAbuseIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int DEMO_SLOT = 0;
    private static final int CHANGES = 5;

    private static TestCluster cluster;

    private final List<ReceiptClient> clients = new ArrayList<>();

    /**
     * The uncommitted changes of a session, in this order: the creation of {@code open}, {@code secret} (a private
     * object) and {@code brief}, then the destruction of {@code brief} and of {@code old}, whose creation is committed.
     */
    private record Changes(long session, long old, long open, long secret, long brief, List<Receipt> receipts) {}

    /** A client that has just moved, with the changes of each of its sessions. */
    private record Moved(ReceiptClient client, List<Changes> sessions) {
        Changes changes() {
            return sessions.getFirst();
        }

        List<Receipt> receipts() {
            return changes().receipts();
        }

        int restoredBy(List<Receipt> presented) throws IOException {
            return client.present(presented).restored();
        }

        List<Long> objects() throws IOException {
            return client.objects(changes().session());
        }

        void assertThatItsOwnReceiptsStillWork() throws IOException {
            for (Changes each : sessions) {
                assertThat(restoredBy(each.receipts())).isEqualTo(CHANGES);
                assertThat(client.objects(each.session()))
                        .contains(each.open(), each.secret())
                        .doesNotContain(each.old(), each.brief());
            }
        }
    }

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared().withOwnToken("receipts");
    }

    @AfterEach
    void sayGoodbye() throws IOException {
        for (ReceiptClient client : clients) {
            client.close();
        }
    }

    private Moved moved() {
        return moved(List.of(cluster.slot()));
    }

    /** On a busy machine the commit can come first, or the node can be without a lease. Then it tries again. */
    private Moved moved(List<Integer> slots) {
        return Awaitility.await()
                .atMost(PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> changeAndMove(slots), ReceiptAbuseIT::isUncommitted);
    }

    private Moved changeAndMove(List<Integer> slots) throws IOException {
        ReceiptClient client = new ReceiptClient(cluster);
        clients.add(client);
        List<Long> sessions = new ArrayList<>();
        for (int slot : slots) {
            sessions.add(client.open(slot));
            if (slots.indexOf(slot) == sessions.size() - 1) {
                client.logIn(sessions.getLast());
            }
        }
        List<Changes> changes = new ArrayList<>();
        for (long session : sessions) {
            changes.add(change(client, session));
        }
        client.move();
        return new Moved(client, changes);
    }

    private static Changes change(ReceiptClient client, long session) throws IOException {
        long old = client.create(session, false); // The first change of a session waits for its commit.
        long open = client.create(session, false);
        long secret = client.create(session, true);
        long brief = client.create(session, false);
        client.destroy(session, brief);
        client.destroy(session, old);
        return new Changes(session, old, open, secret, brief, client.takeReceipts());
    }

    private static boolean isUncommitted(Moved moved) {
        return moved.sessions().stream().allMatch(each -> {
            try {
                return each.receipts().size() == CHANGES
                        && moved.client().committed(each.session())
                                < each.receipts().getFirst().version();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void aReplayedReceiptTakesEffectOnce() throws IOException {
        Moved it = moved();
        assertThat(it.restoredBy(Stream.concat(it.receipts().stream(), it.receipts().stream())
                        .toList()))
                .isEqualTo(CHANGES);
        it.client().destroy(it.changes().session(), it.changes().open());
        List<Receipt> destruction = it.client().takeReceipts();
        assertThat(it.restoredBy(it.receipts())).isZero();

        it.client().move();
        assertThat(it.restoredBy(it.receipts())).isZero();
        it.client().present(destruction);
        assertThat(it.restoredBy(it.receipts())).isZero();
        assertThat(it.objects()).containsExactly(it.changes().secret());
    }

    @Test
    void theOrderWithinARequestDoesNotMatter() throws IOException {
        Moved it = moved();
        assertThat(it.restoredBy(it.receipts().reversed())).isEqualTo(CHANGES);
        assertThat(it.objects())
                .containsExactly(it.changes().open(), it.changes().secret());
    }

    @Test
    void aCreationIsVoidAfterTheDestructionWasPresented() throws IOException {
        Moved it = moved();
        it.client().present(List.of(it.receipts().get(3)));
        assertThat(it.restoredBy(it.receipts().subList(0, 3))).isZero();
        assertThat(it.objects()).containsExactly(it.changes().old());
    }

    @Test
    void withheldReceiptsAreVoidAfterTheNextChangeAndTheirHandlesAreNotReused() throws IOException {
        Moved it = moved();
        long next = it.client().create(it.changes().session(), false);
        assertThat(next).isGreaterThan(it.changes().brief());
        assertThat(it.restoredBy(it.receipts())).isZero();
        assertThat(it.objects()).containsExactly(it.changes().old(), next);
    }

    @Test
    void aWithheldReceiptDoesNotCarryAPrivateObjectPastALogout() throws IOException {
        Moved it = moved();
        it.client().here().ask(new Request.Logout(it.changes().session()), Reply.Logout.class);
        it.client().logIn(it.changes().session());
        it.client().present(it.receipts());
        assertThat(it.objects()).containsExactly(it.changes().open());
    }

    @Test
    void receiptsEndWithTheirSession() throws IOException {
        Moved it = moved();
        long closed = it.changes().session();
        long other = it.client().open(cluster.slot());
        it.client().here().ask(new Request.CloseSession(closed), Reply.CloseSession.class);
        assertThat(it.client().present(it.receipts()))
                .isEqualTo(new Reply.PresentReceipts(List.of(new Wire.CommittedVersion(closed, Long.MAX_VALUE)), 0));
        assertThat(it.client().objects(other)).isEmpty();
    }

    @Test
    void truncatedAndForgedReceiptsChangeNothing() throws IOException {
        Moved it = moved();
        Receipt real = it.receipts().get(1);
        byte[] sealed = real.sealed().copy();
        List<Receipt> forged = new ArrayList<>();
        for (int i = 0; i < sealed.length; i++) {
            byte[] flipped = sealed.clone();
            flipped[i] ^= (byte) (1 << i % Byte.SIZE);
            forged.add(withContent(real, flipped));
            forged.add(withContent(real, Arrays.copyOf(sealed, i)));
        }
        byte[] noise = new byte[Wire.MAX_RECEIPT_BYTES];
        new Random(real.version()).nextBytes(noise);
        forged.add(withContent(real, noise));
        forged.add(withContent(real, Arrays.copyOf(sealed, sealed.length + 1)));
        for (long version : new long[] {real.version() - 1, real.version() + 1, 0, -1, Long.MAX_VALUE}) {
            forged.add(new Receipt(real.session(), version, real.sealed()));
        }
        for (long session : new long[] {0, -1, real.session() | 0xff, real.session() + (1L << 32)}) {
            forged.add(new Receipt(session, real.version(), real.sealed()));
        }

        assertThat(it.restoredBy(forged)).isZero();
        assertThat(it.objects()).containsExactly(it.changes().old());
        it.assertThatItsOwnReceiptsStillWork();
    }

    private static Receipt withContent(Receipt receipt, byte[] sealed) {
        return new Receipt(receipt.session(), receipt.version(), Slice.of(sealed));
    }

    /** Puts the sealed changes of one session into the receipts that another one is waiting for. */
    private static List<Receipt> swapped(Changes from, Changes to) {
        return IntStream.range(0, CHANGES)
                .mapToObj(i -> withContent(
                        to.receipts().get(i), from.receipts().get(i).sealed().copy()))
                .toList();
    }

    @Test
    void aReceiptIsVoidInAnotherSessionAndOnAnotherToken() throws IOException {
        Moved it = moved(List.of(cluster.slot(), cluster.slot(), DEMO_SLOT));
        assertThat(it.restoredBy(swapped(it.changes(), it.sessions().get(1)))).isZero();
        assertThat(it.restoredBy(swapped(it.changes(), it.sessions().get(2)))).isZero();
        it.assertThatItsOwnReceiptsStillWork();
    }

    @Test
    void stolenReceiptsGiveAnotherApplicationNothing() throws IOException {
        Moved victim = moved();
        Moved thief = moved();
        assertThat(thief.restoredBy(swapped(victim.changes(), thief.changes()))).isZero();
        assertThat(thief.restoredBy(victim.receipts())).isZero();
        assertThat(thief.objects()).containsExactly(thief.changes().old());
        victim.assertThatItsOwnReceiptsStillWork();
    }

    /** The former node must neither commit its changes nor take the session back. */
    @Test
    void aRequestFromBeforeTheMoveCannotForkTheSession() throws IOException {
        Moved it = moved();
        Request late = ReceiptClient.creation(it.changes().session(), false);
        assertThatThrownBy(() -> it.client().first().ask(late, Reply.CreateObject.class))
                .isInstanceOf(RefusedException.class);
        it.assertThatItsOwnReceiptsStillWork();
        assertThat(it.objects()).hasSize(2);
    }
}
