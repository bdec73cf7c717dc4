package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import java.util.Optional;

/**
 * The recorded result of a request.
 *
 * @param content the digest of the request; empty if it was recorded before the cluster had {@code RECORDED_REQUESTS}
 */
public record RecordedResult(Result result, Optional<Octets> content) {
    /** Decides a later request with the same number, whose digest is {@code asked}. */
    public <E> Decision<E> again(Optional<Octets> asked) {
        return differ(content, asked)
                ? Decision.refused(Fault.REQUEST_NUMBER_REUSED)
                : new Decision.Repeated<>(result, content.isPresent() && asked.isPresent());
    }

    /** Whether two requests are known to ask for different things. */
    public static boolean differ(Optional<Octets> content, Optional<Octets> other) {
        return content.isPresent() && other.isPresent() && !content.equals(other);
    }
}
