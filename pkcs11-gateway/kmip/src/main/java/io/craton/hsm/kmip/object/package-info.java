/** The objects of a token with the identifiers, states and attributes of KMIP. */
@NullMarked
package io.craton.hsm.kmip.object;

import org.jspecify.annotations.NullMarked;
