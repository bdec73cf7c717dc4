/**
 * The session state machine: the part of a session that survives the failure of its node, as a pure function of
 * commands and events.
 */
@NullMarked
package io.craton.hsm.core.session;

import org.jspecify.annotations.NullMarked;
