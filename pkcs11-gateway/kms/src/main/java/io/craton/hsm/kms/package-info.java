/** The KMS listener: what all key management protocols for applications share. Each protocol has a subpackage. */
@NullMarked
package io.craton.hsm.kms;

import org.jspecify.annotations.NullMarked;
