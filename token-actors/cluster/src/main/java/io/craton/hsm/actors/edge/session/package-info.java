/** The sessions on this node, and the leased objects that they reach. */
@NullMarked
package io.craton.hsm.actors.edge.session;

import org.jspecify.annotations.NullMarked;
