@NullMarked
package io.craton.hsm.core.access;

import org.jspecify.annotations.NullMarked;
