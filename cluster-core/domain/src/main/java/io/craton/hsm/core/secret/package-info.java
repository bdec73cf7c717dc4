/** The interfaces for holding and reading secret bytes. */
@NullMarked
package io.craton.hsm.core.secret;

import org.jspecify.annotations.NullMarked;
