package io.craton.hsm.core.health;

/**
 * Work that is waiting on a node. If the same backlog is found again later, that work has made no progress.
 *
 * @param source tells apart the queues of one kind; compared with {@code equals}, and named in the log by {@code
 *     toString}
 * @param position changes whenever the queue completes any work
 */
public record Backlog(Work work, Object source, long position) {
    /** The kinds of work. A stall of an earlier kind can cause stalls of the later ones. */
    public enum Work {
        /** All the work of a replica that has stopped. */
        REPLICA("one of its replicas has stopped"),
        DISK("its disk does not complete writes"),
        APPLY("it does not apply committed changes"),
        COMMIT("it cannot commit changes"),
        ACTOR("one of its actors is stuck");

        private final String symptom;

        Work(String symptom) {
            this.symptom = symptom;
        }

        /** Describes a node on which this work has stalled. */
        String symptom() {
            return symptom;
        }
    }
}
