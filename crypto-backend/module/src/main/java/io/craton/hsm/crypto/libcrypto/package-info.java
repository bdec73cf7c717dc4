/** The backend on a shared libcrypto, which is OpenSSL 3 or AWS-LC (ADR 3). */
@NullMarked
package io.craton.hsm.crypto.libcrypto;

import org.jspecify.annotations.NullMarked;
