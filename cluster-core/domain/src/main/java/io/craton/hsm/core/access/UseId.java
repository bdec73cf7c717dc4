package io.craton.hsm.core.access;

import io.craton.hsm.core.Octets;
import java.util.Optional;

/**
 * Identifies a use on approval, so that its repetition after a failure is not counted again. It covers the whole input,
 * so a caller that reuses an ID gets nothing that it has not had.
 *
 * @param call a digest of the request's ID, and of the key, operation, mechanism and parameters
 * @param input a digest; empty at the start of a signature in several parts
 * @param attempt differs between a use and its repetition
 */
public record UseId(Octets call, Optional<Octets> input, long attempt) {
    /** Also true if that depends on input that is not known yet. */
    public boolean mayRepeat(UseId earlier) {
        return call.equals(earlier.call)
                && attempt != earlier.attempt
                && (input.isEmpty() || input.equals(earlier.input));
    }
}
