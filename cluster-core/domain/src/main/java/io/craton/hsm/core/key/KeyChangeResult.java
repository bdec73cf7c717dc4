package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;

/**
 * The result of a change of a key.
 *
 * @param key as it is after the change; empty if the part that the request named no longer exists
 * @param objects those that were created or destroyed, or that a change of state covers. A retry gets the first 64.
 */
public record KeyChangeResult(Optional<Key> key, List<ObjectHandle> objects) {}
