/**
 * Calls to servers and other programs, each with one deadline and a limit in bytes. This I/O is in the domain module
 * because its users, from {@code auth} to the command line, share no other.
 */
@NullMarked
package io.craton.hsm.core.outbound;

import org.jspecify.annotations.NullMarked;
