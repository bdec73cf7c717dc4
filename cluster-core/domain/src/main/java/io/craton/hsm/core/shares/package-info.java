/** Shamir's secret sharing, with shares that can be checked one by one. */
@NullMarked
package io.craton.hsm.core.shares;

import org.jspecify.annotations.NullMarked;
