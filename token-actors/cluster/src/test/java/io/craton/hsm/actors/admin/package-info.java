@NullMarked
package io.craton.hsm.actors.admin;

import org.jspecify.annotations.NullMarked;
