@NullMarked
package io.craton.hsm.core.residency;

import org.jspecify.annotations.NullMarked;
