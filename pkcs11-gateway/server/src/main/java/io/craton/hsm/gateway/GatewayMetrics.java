package io.craton.hsm.gateway;

/**
 * A gateway's counters since it started, and its current numbers of connections and applications.
 *
 * @param connectionsOpen connections open now
 * @param applicationsPresent applications that are connected or within their grace period
 * @param connectionsAccepted connections accepted, excluding refused ones
 * @param connectionsRefused connections refused because of the connection limit
 * @param connectionsFailed connections ended by an internal error
 * @param applicationsGone applications reported as gone
 * @param requests requests answered, with any result
 * @param requestsFailed requests answered with CKR_DEVICE_ERROR because the service threw an exception
 * @param requestsRefused requests refused because of a per-application limit
 * @param deadlinesMissed requests answered with CKR_DEVICE_ERROR because the service timed out
 * @param handshakesRefused handshakes that were malformed, had an unsupported version or an invalid ticket, or exceeded
 *     the application's connection limit
 * @param handshakesTimedOut connections that sent no handshake in time
 * @param framesTruncated connections that ended inside a frame
 * @param framesOversize frames whose length prefix is out of range
 * @param framesUnknown frames of an unknown type
 * @param framesMalformed frames with malformed fields
 * @param framesStalled connections that stalled inside a frame or did not read a reply
 */
public record GatewayMetrics(
        long connectionsOpen,
        long applicationsPresent,
        long connectionsAccepted,
        long connectionsRefused,
        long connectionsFailed,
        long applicationsGone,
        long requests,
        long requestsFailed,
        long requestsRefused,
        long deadlinesMissed,
        long handshakesRefused,
        long handshakesTimedOut,
        long framesTruncated,
        long framesOversize,
        long framesUnknown,
        long framesMalformed,
        long framesStalled) {}
