/** The key service, which every protocol other than PKCS#11 adapts. */
@NullMarked
package io.craton.hsm.keys;

import org.jspecify.annotations.NullMarked;
