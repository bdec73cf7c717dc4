/** Random number generation: a health-tested entropy source, HMAC_DRBG, and the process-wide generators. */
@NullMarked
package io.craton.hsm.crypto.random;

import org.jspecify.annotations.NullMarked;
