package io.craton.hsm.ops.setup.cluster;

/** The TCP ports of a node, which follow each other from {@code first}. Not all of them are enabled. */
public record Ports(int first) {
    /** The ports of a node that has a machine to itself. */
    public static final Ports STANDARD = new Ports(7101);

    static final int COUNT = 10;

    public int raft() {
        return first;
    }

    public int actor() {
        return first + 1;
    }

    public int admin() {
        return first + 2;
    }

    public int console() {
        return first + 3;
    }

    public int jmx() {
        return first + 4;
    }

    public int gateway() {
        return first + 5;
    }

    public int health() {
        return first + 7;
    }

    /** The port before it is that of the join server. */
    public int kms() {
        return first + 9;
    }

    /** Its registered port on a machine of its own. Other nodes have no join server, and use that port. */
    public int kmip() {
        return equals(STANDARD) ? 5696 : first + 8;
    }
}
