package io.craton.hsm.ops.chaos;

import java.time.Duration;

/**
 * One task of a probe, from its first attempt until an attempt succeeded. Times are nanoseconds on a common clock.
 *
 * @param node the node that the probe uses; for a probe that knows all nodes, the one that it used first
 */
record Step(int node, Client client, Task task, long start, long end) {
    enum Client {
        PKCS11,
        VAULT,
        AWS,
        KMIP,
        OPERATOR,
        /** A PKCS#11 application that knows all nodes. It must be served even if its first node is sick. */
        MOVING_PKCS11
    }

    enum Task {
        CREATE_KEY,
        /** The node may have to ask the leader for the key. */
        FIRST_USE,
        USE,
        WRITE_SECRET,
        EDIT_KEY,
        /** Destroys or disables the key. */
        REVOKE_KEY,
        REVOKE_CREDENTIAL,
        ADD_CREDENTIAL,
        /** Whatever the probe has been trying since its last success. */
        UNFINISHED
    }

    /** An unfinished step is recorded from the last success, but the probe does not wait during its own pause. */
    Step withoutPause(Duration pause) {
        return task == Task.UNFINISHED
                ? new Step(node, client, task, Math.min(start + pause.toNanos(), end), end)
                : this;
    }

    Duration duration() {
        return Duration.ofNanos(end - start);
    }
}
