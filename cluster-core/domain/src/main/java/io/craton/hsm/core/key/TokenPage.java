package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;

/**
 * A page of a list in the order of handles. The token examines a limited number of objects for it, so it may be short
 * or empty without being the last. Its position needs no state, and stays valid while the token changes.
 */
public interface TokenPage {
    /** The handle after which the next page begins. */
    ObjectHandle reached();

    boolean isLast();
}
