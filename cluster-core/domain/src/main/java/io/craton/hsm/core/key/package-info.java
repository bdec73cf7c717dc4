/** Keys as people know them: with a name, a type, versions and parts. */
@NullMarked
package io.craton.hsm.core.key;

import org.jspecify.annotations.NullMarked;
