/** The usage limits of keys and their counters. */
@NullMarked
package io.craton.hsm.core.limit;

import org.jspecify.annotations.NullMarked;
