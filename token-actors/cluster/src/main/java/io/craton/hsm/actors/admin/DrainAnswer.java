package io.craton.hsm.actors.admin;

import io.craton.hsm.core.fault.Fault;

/** The result of a request to drain a node or to stop draining it. */
public sealed interface DrainAnswer {
    record Done() implements DrainAnswer {}

    record NoSuchNode() implements DrainAnswer {}

    /** @param words the reason, including the quorum numbers, as one sentence without a full stop */
    record Refused(String words) implements DrainAnswer {}

    /** The node failed or did not answer in time. */
    record Failed(Fault fault) implements DrainAnswer {}
}
