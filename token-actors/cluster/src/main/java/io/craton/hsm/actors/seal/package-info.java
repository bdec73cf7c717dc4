/** Seals PINs, login keys and objects for transit and storage. */
@NullMarked
package io.craton.hsm.actors.seal;

import org.jspecify.annotations.NullMarked;
