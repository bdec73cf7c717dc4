package io.craton.hsm.core.hsm;

import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.OwnerId;
import java.nio.charset.StandardCharsets;

/**
 * The identity at the other end of an application's connection. A ticket is valid only for the peer that it was issued
 * to.
 */
public sealed interface Peer {
    /** The name and origin of this peer, for operators. */
    default Caller caller() {
        return switch (this) {
            case Named(String name, String origin, long _) -> Caller.application(name, origin);
            case Operator(String name) -> Caller.operator(name);
        };
    }

    /** The owner of the processes of a registered application. */
    static OwnerId ownerOf(RegisteredApplication application) {
        return new Named(application.name(), "", application.generation()).owner();
    }

    /** The owner of this peer's processes. */
    default OwnerId owner() {
        return OwnerId.of(identity());
    }

    /** The bytes that tickets are bound to, the same on every connection. */
    default byte[] identity() {
        return switch (this) {
            case Named(String name, String _, long generation) -> utf8("application:" + generation + ":" + name);
            case Operator(String name) -> utf8("operator:" + name);
        };
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** An operator who uses tokens through the administration API. No process ever presents such a ticket. */
    record Operator(String name) implements Peer {}

    /**
     * A named application. It is the same peer from any address and on every node.
     *
     * @param name not empty
     * @param origin its address or local user on this connection, for logging
     * @param generation distinguishes applications that had the same name at different times
     */
    record Named(String name, String origin, long generation) implements Peer {
        public Named(String name, String origin) {
            this(name, origin, 0);
        }

        public Named {
            if (name.isEmpty()) {
                throw new IllegalArgumentException("the application name is empty");
            }
        }
    }
}
