/** The parameters and public keys of stateful hash-based signatures: HSS, XMSS and XMSS^MT (SP 800-208). */
@NullMarked
package io.craton.hsm.core.object.stateful;

import org.jspecify.annotations.NullMarked;
