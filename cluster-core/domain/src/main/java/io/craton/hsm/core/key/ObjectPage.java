package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;

/**
 * Some objects of a token, oldest first. A page may be short or empty without being the last.
 *
 * @param objects with their labels, IDs and short attributes
 * @param reached the handle after which the next page begins
 */
public record ObjectPage(List<Key.Part> objects, ObjectHandle reached, boolean isLast) implements TokenPage {}
