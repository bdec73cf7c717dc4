@NullMarked
package io.craton.hsm.actors.access;

import org.jspecify.annotations.NullMarked;
