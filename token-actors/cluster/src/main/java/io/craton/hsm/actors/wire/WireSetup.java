package io.craton.hsm.actors.wire;

import org.apache.pekko.actor.setup.Setup;

/** Replaces an actor system's {@linkplain MessageRegistry#standard standard} message registry. */
public final class WireSetup extends Setup {
    private final MessageRegistry registry;

    public WireSetup(MessageRegistry registry) {
        this.registry = registry;
    }

    MessageRegistry registry() {
        return registry;
    }
}
