package io.craton.hsm.gateway.wire;

/**
 * The header of every request.
 *
 * @param flags 0 or {@link #RECEIPT}; unknown flags are ignored
 * @param sequence the client's request number, from 1; unchanged when the request is resent; 0 for a handshake
 * @param oldestUnanswered the lowest request number for which this process still awaits a reply
 * @param deadlineMillis how long the client will wait, counted from when it sent the frame
 */
public record RequestHeader(int type, int flags, long sequence, long oldestUnanswered, int deadlineMillis) {
    /** The client keeps and presents receipts, so the reply need not wait for the commit of a session's change. */
    public static final int RECEIPT = 1;

    /** Bytes on the wire, without the frame's length prefix. */
    public static final int BYTES = 2 + 2 + 8 + 8 + 4;

    public static RequestHeader read(WireReader in) throws MalformedFrameException {
        return new RequestHeader(in.u16(), in.u16(), in.u64(), in.u64(), in.u32());
    }
}
