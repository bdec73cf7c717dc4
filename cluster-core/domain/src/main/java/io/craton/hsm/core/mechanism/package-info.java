/** The algorithms and mechanisms, their parameters, and the policy that decides which of them a node serves. */
@NullMarked
package io.craton.hsm.core.mechanism;

import org.jspecify.annotations.NullMarked;
