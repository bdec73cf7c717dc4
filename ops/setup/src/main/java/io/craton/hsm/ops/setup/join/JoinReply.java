package io.craton.hsm.ops.setup.join;

import io.craton.hsm.ops.setup.cluster.NodeFile;
import java.util.Map;

/** The listener's answer to a {@link JoinRequest}. */
sealed interface JoinReply {
    /** All files of the node except its private key. */
    record Files(Map<NodeFile, byte[]> files) implements JoinReply {
        @Override
        public String toString() {
            return "Files" + files.keySet();
        }
    }

    /** The node is a member, and gets its vote when it has caught up. */
    record Added() implements JoinReply {}

    /** The same request may succeed later. */
    record Wait(String reason) implements JoinReply {}

    record Refused(String reason) implements JoinReply {}
}
