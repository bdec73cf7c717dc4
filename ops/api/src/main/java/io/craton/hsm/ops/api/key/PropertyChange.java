package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.ops.api.OnRecord;
import org.jspecify.annotations.Nullable;

/**
 * Changes a property that describes a key, for all its versions.
 *
 * @param property the {@linkplain KeyProperty#field name} of one of the {@link KeyProperty#descriptions}
 * @param set the entries to add or overwrite, separated by commas
 * @param remove the names of the entries to remove, separated by commas
 * @param replace whether to remove all entries that are not in {@code set}; default false
 */
public record PropertyChange(
        String property,
        @Nullable String set,
        @Nullable String remove,
        @Nullable Boolean replace) implements OnRecord {}
