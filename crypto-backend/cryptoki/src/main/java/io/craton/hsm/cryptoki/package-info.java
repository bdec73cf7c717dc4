/** A client for the PKCS#11 modules of other vendors, on 64-bit Linux. */
@NullMarked
package io.craton.hsm.cryptoki;

import org.jspecify.annotations.NullMarked;
