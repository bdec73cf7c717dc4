/** The AWS KMS API and the XKS proxy API. */
@NullMarked
package io.craton.hsm.kms.aws;

import org.jspecify.annotations.NullMarked;
