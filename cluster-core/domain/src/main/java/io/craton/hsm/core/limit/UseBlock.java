package io.craton.hsm.core.limit;

/**
 * The uses that a token has reserved for a node in answer to its latest request.
 *
 * @param holder the name of the node, a slash, and a random name of its process
 * @param sequence the number of the request
 * @param size 0 if nothing is reserved
 * @param day the only day on which the block may be used, counted from the epoch in UTC
 */
public record UseBlock(String holder, long sequence, long size, int day) {
    public String node() {
        return nodeOf(holder);
    }

    public static String nodeOf(String holder) {
        return holder.substring(0, Math.max(0, holder.lastIndexOf('/')));
    }

    UseBlock emptied() {
        return new UseBlock(holder, sequence, 0, day);
    }
}
