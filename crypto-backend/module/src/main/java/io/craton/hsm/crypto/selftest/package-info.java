/** Known-answer tests of the backends. */
@NullMarked
package io.craton.hsm.crypto.selftest;

import org.jspecify.annotations.NullMarked;
