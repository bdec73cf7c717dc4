package io.craton.hsm.gateway;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A connection's current phase, published by its thread without reading a clock and watched by another thread. The
 * published word changes with every step, so a word that stays the same for too long means that the peer has stalled.
 */
final class Progress {
    /** The phases of a connection. All except IDLE and WORKING have a time limit. */
    enum Phase {
        /** From accepting the connection to the handshake reply. */
        HANDSHAKE,
        /** Between frames. */
        IDLE,
        /** Inside a frame. */
        READING,
        /** The service is executing a request, under its own deadline. */
        WORKING,
        /** A reply is being sent. */
        WRITING
    }

    private static final int PHASE_BITS = 3;
    private static final Phase[] PHASES = Phase.values();
    private static final VarHandle WORD = word();

    @SuppressWarnings("unused") // through WORD
    private long word = Phase.HANDSHAKE.ordinal();

    /** Used only by the connection's thread. */
    private long steps;

    private boolean handshakeDone;
    private Phase phase = Phase.HANDSHAKE;

    /** Used only by the watching thread. */
    private long seenWord = -1;

    private long seenSinceNanos;

    private static VarHandle word() {
        try {
            return MethodHandles.lookup().findVarHandle(Progress.class, "word", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /**
     * Enters a phase. Re-entering the current phase is not progress, so a peer that trickles bytes stalls like one that
     * sends none. The connection stays in HANDSHAKE until the handshake is done.
     */
    void enter(Phase next) {
        if (handshakeDone && next != phase) {
            phase = next;
            WORD.setOpaque(this, ++steps << PHASE_BITS | next.ordinal());
        }
    }

    void handshakeDone() {
        handshakeDone = true;
        enter(Phase.IDLE);
    }

    Phase phase() {
        return PHASES[(int) ((long) WORD.getOpaque(this) & (1 << PHASE_BITS) - 1)];
    }

    /** A lower bound on how long the current step has lasted. Must always be called by the same thread. */
    long stalledNanos(long nowNanos) {
        long now = (long) WORD.getOpaque(this);
        if (now != seenWord) {
            seenWord = now;
            seenSinceNanos = nowNanos;
        }
        return nowNanos - seenSinceNanos;
    }
}
