package io.craton.hsm.ops.route.application;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.ops.route.OperatorApplication;
import java.util.List;
import java.util.Optional;

/**
 * Closes the sessions of a revoked application at the tokens, and removes its PINs. The gateways close the sessions of their own processes; this also finds the processes of nodes that have failed. Not thread-safe.
 */
final class SessionEviction {
    private static final int PAGE = 500;

    private final AdminService admin;
    private final OperatorApplication operator;
    private final long deadlineNanos;

    SessionEviction(AdminService admin, OperatorApplication operator, long deadlineNanos) {
        this.admin = admin;
        this.operator = operator;
        this.deadlineNanos = deadlineNanos;
    }

    /** Returns whether every token has confirmed. */
    boolean evict(RegisteredApplication application) {
        OwnerId owner = Peer.ownerOf(application);
        // A group without a leader must leave time for the others.
        TokenSlots slots = admin.tokenSlots(deadlineNanos - (deadlineNanos - System.nanoTime()) / 2);
        boolean isComplete = slots.isComplete();
        for (SlotId slot : slots.found()) {
            isComplete &= evict(owner, slot);
            isComplete &= admin.tokenManager()
                    .restrict(slot, new UnattendedChange.PinRemoved(owner), operator.request(), deadlineNanos)
                    .isDone();
        }
        return isComplete;
    }

    private boolean evict(OwnerId owner, SlotId slot) {
        Optional<ApplicationId> after = Optional.empty();
        while (admin.applications(slot, after, PAGE, deadlineNanos)
                instanceof Outcome.Done<Page<ApplicationView>>(Page<ApplicationView> page)) {
            List<ApplicationId> processes =
                    page.entries().stream().map(ApplicationView::application).toList();
            for (ApplicationId process : processes) {
                if (process.owner().equals(owner)
                        && !admin.evictApplication(slot, process, operator.request(), deadlineNanos)
                                .equals(Outcome.OK)) {
                    return false;
                }
            }
            if (page.isLast() || processes.isEmpty()) {
                return true;
            }
            after = Optional.of(processes.getLast());
        }
        return false;
    }
}
