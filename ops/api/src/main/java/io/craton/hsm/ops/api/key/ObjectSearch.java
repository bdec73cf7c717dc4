package io.craton.hsm.ops.api.key;

import org.jspecify.annotations.Nullable;

/**
 * Filters the PKCS#11 objects of a token.
 *
 * @param label matches the whole label
 * @param labelPart matches part of the label, ignoring case
 * @param id matches the whole ID, in hexadecimal
 */
public record ObjectSearch(
        @Nullable String label,
        @Nullable String labelPart,
        @Nullable String id,
        @Nullable String objectClass,
        @Nullable String keyType,
        @Nullable String cursor,
        @Nullable Integer limit) {}
