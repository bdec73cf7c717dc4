package io.craton.hsm.core.id;

/** The name of an application's residency on a node: {@code NODE/RUN/NUMBER}, where a run is one process of the node. */
public final class ResidencyName {
    private ResidencyName() {}

    /** The {@code NODE/RUN} part of a name. */
    public static String run(String name) {
        int end = name.lastIndexOf('/');
        return end < 0 ? name : name.substring(0, end);
    }

    /** Whether the earlier residency was on the same node, and ended when that node was restarted. */
    public static boolean endedWithRestart(String earlier, String present) {
        return node(earlier).equals(node(present)) && !run(earlier).equals(run(present));
    }

    private static String node(String name) {
        int end = name.indexOf('/');
        return end < 0 ? name : name.substring(0, end);
    }
}
