package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The receipts that a client library holds. A malicious one keeps all that it sees, including those of other
 * applications, and presents any of them in any order.
 */
final class ReceiptHolder {
    /** A malicious client presents at most this many receipts at a time. */
    private static final int MAX_CHOSEN = 6;

    /** It chooses among this many of the latest. */
    private static final int RECENT = 12;

    private final World world;
    private final boolean isMalicious;
    private final List<Receipt> held = new ArrayList<>();

    /** Where the receipts were last presented. */
    private long moves;

    private String incarnation = "";

    ReceiptHolder(World world, boolean isMalicious) {
        this.world = world;
        this.isMalicious = isMalicious;
    }

    boolean isMalicious() {
        return isMalicious;
    }

    /** Records where requests go from now on. Returns whether the receipts must be presented there first. */
    boolean connect(long nowMoves, String nowIncarnation) {
        boolean isNew = nowMoves != moves
                || !nowIncarnation.equals(incarnation) && !world.deviates(Deviation.RESTART_UNNOTICED);
        moves = nowMoves;
        incarnation = nowIncarnation;
        return isNew;
    }

    /** Whether the answer must be discarded, because the session may have been taken over without it. */
    boolean isLate(Message.CallAnswer answer, long nowMoves) {
        boolean isCurrent =
                answer.call().moves() == nowMoves && answer.incarnation().equals(incarnation);
        boolean matters = answer.receipt().isPresent() || answer.call().operation() instanceof RoamingCall.LogOut;
        return matters && !isCurrent && !world.deviates(Deviation.LATE_RECEIPT_ACCEPTED);
    }

    void keep(Receipt receipt) {
        held.add(receipt);
    }

    void drop(CommittedVersion committed) {
        held.removeIf(receipt -> !isMalicious
                && receipt.session().equals(committed.session())
                && receipt.version() <= committed.version());
    }

    /** One request for each session. */
    List<RoamingCall.Present> requests() {
        TreeMap<SessionHandle, List<Receipt>> bySession = (isMalicious ? chosen() : held)
                .stream().collect(Collectors.groupingBy(Receipt::session, TreeMap::new, Collectors.toList()));
        return bySession.entrySet().stream()
                .map(own -> new RoamingCall.Present(own.getKey(), own.getValue()))
                .toList();
    }

    private List<Receipt> chosen() {
        List<Receipt> chosen = new ArrayList<>();
        for (int i = held.isEmpty() ? 0 : world.pick(MAX_CHOSEN + 1); i > 0; i--) {
            chosen.add(held.get(held.size() - 1 - world.pick(Math.min(held.size(), RECENT))));
        }
        return chosen;
    }
}
