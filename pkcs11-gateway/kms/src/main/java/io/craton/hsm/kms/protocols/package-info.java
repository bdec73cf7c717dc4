/** The list of the protocols that the KMS listener serves. */
@NullMarked
package io.craton.hsm.kms.protocols;

import org.jspecify.annotations.NullMarked;
