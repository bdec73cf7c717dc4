package io.craton.hsm.core.key;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;

/**
 * A page of a token's scheduled rotations and deletions that are due.
 *
 * @param token its label
 * @param nextInMillis the time until something else is due; empty if nothing is planned
 * @param next where the next page begins; empty on the last
 */
public record DueKeys(String token, List<Due> due, Optional<Long> nextInMillis, Optional<HandleIndex.Entry> next) {
    /**
     * @param name empty if the token cannot read it
     * @param isDeletion false for a rotation
     * @param obstacle why it cannot be carried out now, as far as that is known without an attempt
     */
    public record Due(ObjectHandle key, String name, boolean isDeletion, Optional<KeyRefusal> obstacle) {}
}
