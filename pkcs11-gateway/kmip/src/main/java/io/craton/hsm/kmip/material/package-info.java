/** The algorithms and key formats of KMIP. */
@NullMarked
package io.craton.hsm.kmip.material;

import org.jspecify.annotations.NullMarked;
