/**
 * TLS material from PEM files that can be replaced at run time. Uses only the JDK. This I/O is in the domain module
 * because its users, from {@code raft} to {@code craton-device}, share no other.
 */
@NullMarked
package io.craton.hsm.core.tls;

import org.jspecify.annotations.NullMarked;
