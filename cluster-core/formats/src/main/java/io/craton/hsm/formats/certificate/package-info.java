/** Client certificates that need no CA, because the cluster trusts their fingerprints. */
@NullMarked
package io.craton.hsm.formats.certificate;

import org.jspecify.annotations.NullMarked;
