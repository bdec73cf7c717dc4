package io.craton.hsm.ops.api.key;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A PKCS#11 object of a token. Never shows key material.
 *
 * @param objectClass for instance {@code private-key}
 * @param id hexadecimal
 * @param uses what the key may be used for
 * @param attributes all public ones; absent in lists
 */
public record ObjectView(
        String object,
        @Nullable String objectClass,
        @Nullable String label,
        @Nullable String id,
        @Nullable String keyType,
        @Nullable Long keyBits,
        boolean isPrivate,
        boolean sensitive,
        boolean extractable,
        List<String> uses,
        @Nullable List<Attribute> attributes) {

    /** @param value flags and numbers as text, bytes in hexadecimal, classes and types by name */
    public record Attribute(String type, String value) {}
}
