/** The token state machine: the replicated state of one token, as a pure function of commands and events. */
@NullMarked
package io.craton.hsm.core.token;

import org.jspecify.annotations.NullMarked;
