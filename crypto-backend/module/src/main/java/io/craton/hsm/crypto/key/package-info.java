/** Generation, import and export of keys. */
@NullMarked
package io.craton.hsm.crypto.key;

import org.jspecify.annotations.NullMarked;
