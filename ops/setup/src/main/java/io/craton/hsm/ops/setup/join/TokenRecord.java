package io.craton.hsm.ops.setup.join;

import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.Ports;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster keeps of a {@link JoinToken}. It is not enough to join.
 *
 * @param secretDigest SHA-256; the secret is random, so a slow hash would add nothing
 * @param claim null until a machine has used the token; it never changes afterwards
 */
public record TokenRecord(
        String id,
        String secretDigest,
        long expiresEpochSeconds,
        State state,
        @Nullable Claim claim) {
    /** A token only moves forward through these states. */
    public enum State {
        /** Any machine with the secret can claim it. */
        UNUSED,
        /** The machine of the claim can get its files. */
        CLAIMED,
        /** The machine has its files and never gets them again. It can ask to be added. */
        ADDING,
        /** The node was added to the cluster. */
        USED,
        REVOKED
    }

    /**
     * The machine that uses a token.
     *
     * @param keyDigest SHA-256 of the node's public key
     */
    public record Claim(String name, String host, String keyDigest) {
        Node node() {
            return new Node(name, host, Ports.STANDARD);
        }
    }

    public Instant expires() {
        return Instant.ofEpochSecond(expiresEpochSeconds);
    }

    /** Whether a join can begin or continue with this token. */
    public boolean openAt(Instant now) {
        return state != State.USED && state != State.REVOKED && now.isBefore(expires());
    }

    /** The state as {@code join-token list} shows it. */
    public String describe(Instant now) {
        return switch (state) {
            case USED, REVOKED -> state.name().toLowerCase(Locale.ROOT);
            case UNUSED -> openAt(now) ? "unused" : "expired";
            case CLAIMED, ADDING -> openAt(now) ? "joining" : "expired";
        };
    }

    TokenRecord claimed(Claim by, Instant until) {
        return new TokenRecord(id, secretDigest, until.getEpochSecond(), State.CLAIMED, by);
    }

    TokenRecord in(State next) {
        return new TokenRecord(id, secretDigest, expiresEpochSeconds, next, claim);
    }
}
