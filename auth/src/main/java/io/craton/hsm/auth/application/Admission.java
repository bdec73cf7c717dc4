package io.craton.hsm.auth.application;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.SlotSet;
import java.security.MessageDigest;

/**
 * An admitted peer and what it may do.
 *
 * @param issued the slots to which its certificate restricts it; they stay the same while it is the same peer
 */
public record Admission(Peer peer, AccessPolicy policy, SlotSet issued, ResourceLimits limits)
        implements AllowList.Verdict {
    /** Whether the sessions and tickets of {@code owner} belong to this peer. */
    public boolean continues(Peer owner) {
        return MessageDigest.isEqual(peer.identity(), owner.identity());
    }
}
