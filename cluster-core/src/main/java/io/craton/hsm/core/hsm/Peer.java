package io.craton.hsm.core.hsm;

import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.OwnerId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The identity at the other end of an application's connection. A ticket is valid only for the peer that it was issued
 * to, with one exception: a process that started as root may have become any local user.
 */
public sealed interface Peer {
    /** The name and origin of this peer, for operators. A local user without an application is named after the user. */
    default Caller caller() {
        return switch (this) {
            case LocalUser user -> Caller.application("user " + user.name(), "user " + user.name());
            case Named(String name, String origin, long _) -> Caller.application(name, origin);
            case Operator(String name) -> Caller.operator(name);
        };
    }

    /** The owner of the processes of a registered application. Those that a wildcard admits have other owners. */
    static OwnerId ownerOf(RegisteredApplication application) {
        return new Named(application.name(), "", application.generation()).owner();
    }

    /** The owner of this peer's processes. */
    default OwnerId owner() {
        return OwnerId.of(identity());
    }

    /**
     * The bytes that tickets are bound to, the same on every connection. A text is longer than a user ID, so the
     * encodings cannot collide.
     */
    default byte[] identity() {
        return switch (this) {
            case LocalUser(int uid, long generation, String _) ->
                generation == 0
                        ? ByteBuffer.allocate(Integer.BYTES).putInt(uid).array()
                        : utf8("user:" + generation + ":" + uid);
            case Named(String name, String _, long generation) ->
                utf8(generation == 0 ? "name:" + name : "application:" + generation + ":" + name);
            case Operator(String name) -> utf8("operator:" + name);
        };
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * A process on the node's own machine that runs as that user.
     *
     * @param generation as for {@link Named}, of the entry that admits any local user
     */
    record LocalUser(int uid, long generation, String name) implements Peer {
        /** A user without a name. */
        public LocalUser(int uid, long generation) {
            this(uid, generation, Integer.toUnsignedString(uid));
        }

        public LocalUser(int uid) {
            this(uid, 0);
        }
    }

    /** An operator who uses tokens through the administration API. No process ever presents such a ticket. */
    record Operator(String name) implements Peer {}

    /**
     * A named application. It is the same peer from any address and on every node.
     *
     * @param name not empty
     * @param origin its address or local user on this connection, for logging
     * @param generation distinguishes applications that had the same name at different times; 0 for those from the
     *     configuration file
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
