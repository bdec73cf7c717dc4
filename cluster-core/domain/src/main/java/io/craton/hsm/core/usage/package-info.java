/** Who created and used the keys of a token, as part of the token's replicated state. */
@NullMarked
package io.craton.hsm.core.usage;

import org.jspecify.annotations.NullMarked;
