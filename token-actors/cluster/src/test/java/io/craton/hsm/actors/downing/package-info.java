@NullMarked
package io.craton.hsm.actors.downing;

import org.jspecify.annotations.NullMarked;
