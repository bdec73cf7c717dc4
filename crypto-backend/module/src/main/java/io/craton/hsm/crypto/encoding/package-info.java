/** DER encodings of keys and curve points. */
@NullMarked
package io.craton.hsm.crypto.encoding;

import org.jspecify.annotations.NullMarked;
