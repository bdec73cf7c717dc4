/** TLS material from PEM files that can be replaced at run time. Uses only the JDK. */
@NullMarked
package io.craton.hsm.core.tls;

import org.jspecify.annotations.NullMarked;
