@NullMarked
package io.craton.hsm.actors.health;

import org.jspecify.annotations.NullMarked;
