package io.craton.hsm.core.residency;

/** Whether an application is on a node. */
public sealed interface Presence permits Presence.Absent, Residency {
    /** The node has no state for the application. */
    enum Absent implements Presence {
        ABSENT
    }
}
