/** The algorithms, and the loaded keys that they run on. Only this package can reach the provider key inside a
 * {@link io.craton.hsm.crypto.engine.UsableKey}. */
@NullMarked
package io.craton.hsm.crypto.engine;

import org.jspecify.annotations.NullMarked;
