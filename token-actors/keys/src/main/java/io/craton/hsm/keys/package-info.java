/** The key service, which every protocol other than PKCS#11 uses. Start reading at {@link KeyService}. */
@NullMarked
package io.craton.hsm.keys;

import org.jspecify.annotations.NullMarked;
