package io.craton.hsm.ops.api.key;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of objects, oldest first.
 *
 * @param next the cursor of the next page; absent on the last
 */
public record ObjectList(List<ObjectView> objects, @Nullable String next) {}
