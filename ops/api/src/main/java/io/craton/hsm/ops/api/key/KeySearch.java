package io.craton.hsm.ops.api.key;

import org.jspecify.annotations.Nullable;

/**
 * Filters and sorts the keys of a token.
 *
 * @param search part of the label, ignoring case, or a whole ID in hexadecimal
 * @param label the whole label, which is found at once in a token of any size
 * @param kind for example {@code key-pair}, {@code secret-key} or {@code certificate}
 * @param usage for example {@code sign}
 * @param state a level of availability, or one of its obstacles
 * @param unusedDays only keys without a recorded use in this number of days
 * @param tags only keys with all these tags: {@code NAME=VALUE} or {@code NAME}, separated by commas
 * @param sort a column, with a leading minus for descending order; default {@code label}. A large token, and a
 *     search by {@code label}, have only the order {@code handle}.
 * @param perKey one entry for each key, with the uses of all its versions. It describes the current version, or the
 *     newest one that matches if the current one does not.
 */
public record KeySearch(
        @Nullable String search,
        @Nullable String label,
        @Nullable String kind,
        @Nullable String keyType,
        @Nullable String usage,
        @Nullable String state,
        @Nullable Integer unusedDays,
        @Nullable String tags,
        @Nullable String sort,
        @Nullable Boolean perKey,
        @Nullable String cursor,
        @Nullable Integer limit) {

    /** The order in which a token stores its keys. */
    public static final String OLDEST_FIRST = "handle";
}
