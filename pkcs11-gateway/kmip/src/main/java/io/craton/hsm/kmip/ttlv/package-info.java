/** The items that KMIP messages consist of, their binary encoding, and the numbers of the standard. */
@NullMarked
package io.craton.hsm.kmip.ttlv;

import org.jspecify.annotations.NullMarked;
