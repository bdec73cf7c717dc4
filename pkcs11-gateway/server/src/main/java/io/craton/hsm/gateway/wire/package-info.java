/**
 * The wire protocol: frames, bounded readers and writers, and the messages and constants generated from {@code
 * src/main/schema}. It does not interpret messages.
 */
@NullMarked
package io.craton.hsm.gateway.wire;

import org.jspecify.annotations.NullMarked;
