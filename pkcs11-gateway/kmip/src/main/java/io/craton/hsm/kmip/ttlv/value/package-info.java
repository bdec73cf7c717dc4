/** Names for the values of enumerations and masks. Their numbers are in {@code enumerations.txt}. */
@NullMarked
package io.craton.hsm.kmip.ttlv.value;

import org.jspecify.annotations.NullMarked;
