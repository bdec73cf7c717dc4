/** Assembles the actors of a node. */
@NullMarked
package io.craton.hsm.actors;

import org.jspecify.annotations.NullMarked;
