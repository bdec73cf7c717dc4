package io.craton.hsm.core.audit;

/**
 * A problem with a log or its anchors.
 *
 * @param node the node that owns the log
 * @param first the number of the first affected record
 * @param last the number of the last affected record
 * @param words describes the problem; printed after the record numbers
 */
public record Finding(String node, long first, long last, String words) {
    @Override
    public String toString() {
        return node + ", " + (first == last ? "record " + first : "records " + first + " to " + last) + ": " + words;
    }
}
