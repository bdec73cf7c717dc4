package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.hsm.Peer;
import java.security.MessageDigest;

/** An admitted peer, and the registered application whose grants apply to it. */
public record Admission(Peer.Named peer, RegisteredApplication application) implements AllowList.Verdict {
    /** Whether the sessions and tickets of {@code owner} belong to this peer. */
    public boolean continues(Peer owner) {
        return MessageDigest.isEqual(peer.identity(), owner.identity());
    }
}
