package io.craton.hsm.core.limit;

/** The messages about signing with HSS and XMSS keys that all interfaces show to operators. */
public final class StatefulSigning {
    /** Shown before an operator turns it on. */
    public static final String RISK =
            "An HSS or XMSS key must never use one of its one-time keys twice: anyone who sees"
                    + " both signatures can forge others. This happens if nodes are started from disk snapshots, virtual machine"
                    + " snapshots or copies of their data directories. The cluster cannot detect that unless a node with newer"
                    + " data is running, so a cluster of one node never can. After a restore or recovery, these keys can never"
                    + " sign again.";

    /** Why a signature was refused, without a full stop. */
    public static final String OFF = "Signing with stateful keys (HSS, XMSS) is off for this token";

    public static final String NEXT_STEP =
            "To read about the risk and turn it on, run 'craton-admin token stateful-signing on'.";

    private StatefulSigning() {}
}
