package io.craton.hsm.core.keyring;

import io.craton.hsm.core.Octets;

/** A change of the cluster keys. */
public sealed interface ClusterKeyEvent {
    /** @param sealed the new key, sealed under the active key */
    record Begun(Octets id, Octets sealed) implements ClusterKeyEvent {}

    /** The node has stored the key in its key ring on disk. */
    record Stored(Octets id, String node) implements ClusterKeyEvent {}

    /** From now on, every node seals data under this key. */
    record Activated(Octets id) implements ClusterKeyEvent {}

    /** The node no longer seals or persists anything under another key. */
    record Used(Octets id, String node) implements ClusterKeyEvent {}

    /** All other keys are removed from all key rings. */
    record Finished(Octets id) implements ClusterKeyEvent {}
}
