/** What the token's leader must know of AWS KMS, to check a request of that API in the decision that carries it out. */
@NullMarked
package io.craton.hsm.core.aws;

import org.jspecify.annotations.NullMarked;
