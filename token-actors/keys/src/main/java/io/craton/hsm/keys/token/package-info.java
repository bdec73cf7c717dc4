/** The requests of the key service to one token, and the texts of their refusals. */
@NullMarked
package io.craton.hsm.keys.token;

import org.jspecify.annotations.NullMarked;
