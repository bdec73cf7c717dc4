package io.craton.hsm.actors.access;

import io.craton.hsm.actors.message.ClusterMessage;
import java.util.List;

/** What applications have taken from their rate limits on the sending node since its last report. */
public record RateReport(List<Taken> applications) implements ClusterMessage {
    /** The amounts are the time in which a bucket regains the calls, so the receiver need not know the rates. */
    public record Taken(String application, long signatureNanos, long operationNanos) {}
}
