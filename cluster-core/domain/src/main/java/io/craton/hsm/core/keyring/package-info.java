/**
 * The replicated state of a cluster key replacement: which nodes have the new key, and when it becomes active. It
 * contains only sealed keys.
 */
@NullMarked
package io.craton.hsm.core.keyring;

import org.jspecify.annotations.NullMarked;
