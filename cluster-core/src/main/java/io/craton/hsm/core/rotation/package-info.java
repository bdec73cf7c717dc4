/** The versions of keys and their rotation schedules. */
@NullMarked
package io.craton.hsm.core.rotation;

import org.jspecify.annotations.NullMarked;
