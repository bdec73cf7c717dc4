/** The interface through which every call reaches the tokens: requests, their answers, and who makes them. */
@NullMarked
package io.craton.hsm.core.hsm;

import org.jspecify.annotations.NullMarked;
