/** The parts of keys as single objects, each with its own identifier, state and metadata. */
@NullMarked
package io.craton.hsm.keys.managed;

import org.jspecify.annotations.NullMarked;
