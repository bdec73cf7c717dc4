package io.craton.hsm.actors;

import io.craton.hsm.core.audit.Caller;

/**
 * The identity at the other end of an application's connection. A ticket is valid only for the peer that it was issued
 * to, with one exception: a process that started as root may have become any local user.
 */
public sealed interface Peer {
    /** The name and origin of this peer, for operators. A local user without an application is named after the user. */
    default Caller caller() {
        return switch (this) {
            case LocalUser(int uid) -> {
                String user = "user " + Integer.toUnsignedString(uid);
                yield Caller.application(user, user);
            }
            case Named(String name, String origin) -> Caller.application(name, origin);
            case Operator(String name) -> Caller.operator(name);
        };
    }

    /** A process on the node's own machine that runs as that user. */
    record LocalUser(int uid) implements Peer {
        public static final LocalUser ROOT = new LocalUser(0);
    }

    /** An operator who uses tokens through the administration API. No process ever presents such a ticket. */
    record Operator(String name) implements Peer {}

    /**
     * An application named in the configuration. It is the same peer from any address, and on every node that gives it
     * the same name.
     *
     * @param name not empty
     * @param origin its address or local user on this connection, for logging
     */
    record Named(String name, String origin) implements Peer {
        public Named {
            if (name.isEmpty()) {
                throw new IllegalArgumentException("the application name is empty");
            }
        }
    }
}
