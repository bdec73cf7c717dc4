/** What all actors share: the view of the Raft groups, and the marker and limits of messages between nodes. */
@NullMarked
package io.craton.hsm.actors.message;

import org.jspecify.annotations.NullMarked;
