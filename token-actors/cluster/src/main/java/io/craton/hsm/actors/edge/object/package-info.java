/** Creates, finds, changes, wraps and derives objects. */
@NullMarked
package io.craton.hsm.actors.edge.object;

import org.jspecify.annotations.NullMarked;
