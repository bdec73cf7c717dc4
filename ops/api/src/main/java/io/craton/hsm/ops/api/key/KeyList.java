package io.craton.hsm.ops.api.key;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of keys, with one entry for each version unless the search asks for one for each key.
 *
 * @param token its label
 * @param total the number of matching entries on all pages. Absent if the keys are listed oldest first; a page can
 *     then be short or empty without being the last, and the versions of its last key can exceed the limit.
 * @param next the cursor of the next page; absent on the last
 */
public record KeyList(
        String token,
        List<KeyEntry> keys,
        @Nullable Integer total,
        @Nullable String next) {}
