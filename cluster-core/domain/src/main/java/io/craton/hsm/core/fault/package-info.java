/** The closed set of faults, and the result type that carries them. */
@NullMarked
package io.craton.hsm.core.fault;

import org.jspecify.annotations.NullMarked;
