/** The exchange of health reports between the nodes. */
@NullMarked
package io.craton.hsm.actors.health;

import org.jspecify.annotations.NullMarked;
