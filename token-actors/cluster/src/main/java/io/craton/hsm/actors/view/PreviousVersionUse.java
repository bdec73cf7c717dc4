package io.craton.hsm.actors.view;

import io.craton.hsm.core.limit.KeyName;

/**
 * A program that still signs or encrypts with the previous version of a key.
 *
 * @param endMillis when the overlap ends
 * @param isPostponable whether further uses move that end
 */
public record PreviousVersionUse(KeyName key, String user, long endMillis, boolean isPostponable) {}
