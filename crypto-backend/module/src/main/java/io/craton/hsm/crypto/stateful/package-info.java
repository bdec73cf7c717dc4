/**
 * Creates HSS and XMSS signatures as a function of the key, an index and the message. The signers of providers keep
 * their own state and advance one index at a time, so they cannot sign with any index on any node. HSS is verified
 * by the providers.
 */
@NullMarked
package io.craton.hsm.crypto.stateful;

import org.jspecify.annotations.NullMarked;
