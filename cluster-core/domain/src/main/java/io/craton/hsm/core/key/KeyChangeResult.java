package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;

/**
 * The result of a change of a key.
 *
 * @param key as this change has left it, whatever came after it; empty if the selected version no longer exists. A
 *     repeated request gets the key as it is now.
 * @param objects those that were created or destroyed, or that a change of state covers. A retry gets the first 64.
 */
public record KeyChangeResult(Optional<Key> key, List<ObjectHandle> objects, KeyReport report) {}
