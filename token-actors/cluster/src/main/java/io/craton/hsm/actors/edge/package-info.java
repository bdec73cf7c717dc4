/** The edge: the part of a node that serves calls. This package assembles it and dispatches the requests. */
@NullMarked
package io.craton.hsm.actors.edge;

import org.jspecify.annotations.NullMarked;
