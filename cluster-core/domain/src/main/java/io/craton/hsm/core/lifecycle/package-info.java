/** The states of keys according to SP 800-57, as part of the replicated state of a token. */
@NullMarked
package io.craton.hsm.core.lifecycle;

import org.jspecify.annotations.NullMarked;
