@NullMarked
package io.craton.hsm.ops.conversion;

import org.jspecify.annotations.NullMarked;
