/** DER and X.509 certificates, for the nodes and the command line. Signatures are made by the caller. */
@NullMarked
package io.craton.hsm.core.x509;

import org.jspecify.annotations.NullMarked;
