package io.craton.hsm.actors.wire;

import org.apache.pekko.actor.typed.ActorRef;

/** Converts actor references to and from text. Thread-safe. */
interface ActorReferences {
    String pathOf(ActorRef<?> reference);

    /** An unknown path gives a reference to dead letters. Text that is not a path is rejected. */
    ActorRef<?> at(String path);
}
