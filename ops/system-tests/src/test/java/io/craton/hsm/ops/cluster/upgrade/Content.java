package io.craton.hsm.ops.cluster.upgrade;

/**
 * What users store through one interface of 1.0.0, and the answers that they rely on. {@link #create} must use only
 * what 1.0.0 offers. {@link #check} may change only where a release's changelog tells users to change.
 */
interface Content {
    void create(String node) throws Exception;

    /** Can be repeated. */
    void check(String node) throws Exception;

    /** The same after the restore of a token backup, whose keys count as imported. */
    default void checkAsImported(String node) throws Exception {
        check(node);
    }
}
