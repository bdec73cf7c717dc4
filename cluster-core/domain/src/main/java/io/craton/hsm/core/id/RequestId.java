package io.craton.hsm.core.id;

/**
 * Identifies a request and is equal in all its retries. It consists of the application and a unique number that starts
 * at 1. A change is stored with the id of its request, so a retry finds the first result.
 */
public record RequestId(ApplicationId application, long sequence) {
    public RequestId {
        if (sequence < 1) {
            throw new IllegalArgumentException("request sequence below 1: " + sequence);
        }
    }
}
