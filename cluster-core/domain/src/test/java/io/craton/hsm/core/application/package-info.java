@NullMarked
package io.craton.hsm.core.application;

import org.jspecify.annotations.NullMarked;
