package io.craton.hsm.core.session;

import io.craton.hsm.core.Octets;
import java.util.Optional;

/**
 * A request that changes a session.
 *
 * @param sequence the number assigned by the application; equal in every retry
 * @param content the digest of the request, if it has one
 */
public record SessionRequest(long sequence, Optional<Octets> content) {
    /** A request without a content digest. */
    public SessionRequest(long sequence) {
        this(sequence, Optional.empty());
    }
}
