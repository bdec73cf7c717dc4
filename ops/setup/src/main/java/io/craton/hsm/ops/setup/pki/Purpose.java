package io.craton.hsm.ops.setup.pki;

/** The two CAs of a cluster. Each signs one kind of certificate, so that no holder can act as another kind. */
public enum Purpose {
    NODES("node", "cluster", "ca"),
    OPERATORS("operator", "operators", "operators");

    private final String holder;
    private final String title;
    private final String stem;

    Purpose(String holder, String title, String stem) {
        this.holder = holder;
        this.title = title;
        this.stem = stem;
    }

    /** The word for the holder of a certificate. */
    public String holder() {
        return holder;
    }

    /** The word for the CA in its subject. */
    public String title() {
        return title;
    }

    /** The name of the CA's files, without the extension. */
    public String stem() {
        return stem;
    }
}
