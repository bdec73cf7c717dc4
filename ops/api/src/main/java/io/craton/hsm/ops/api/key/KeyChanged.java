package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.HasMessage;

/** A change that is in force on all nodes. */
public record KeyChanged(String words) implements HasMessage {}
