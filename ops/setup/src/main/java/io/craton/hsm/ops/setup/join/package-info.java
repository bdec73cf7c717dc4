/** Join tokens, and the protocol with which a machine gets the files of a new node (ADR 13). */
@NullMarked
package io.craton.hsm.ops.setup.join;

import org.jspecify.annotations.NullMarked;
