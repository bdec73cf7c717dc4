package io.craton.hsm.core.fault;

/** Why this node cannot carry out a valid request. PKCS#11 has no codes of its own for these causes. */
public enum NodeRefusal implements Reason.WithFault {
    QUEUE_FULL(Fault.DEVICE_MEMORY, "The application has too many operations waiting on this node. Try again later."),

    /** Its fault makes the client library try another node. A change may have been made. */
    AUDIT_LOG_FAILED(Fault.NO_MAJORITY, "This node cannot write its audit log. Try another node.");

    private final Fault fault;
    private final String text;

    NodeRefusal(Fault fault, String text) {
        this.fault = fault;
        this.text = text;
    }

    @Override
    public Fault fault() {
        return fault;
    }

    /** Whole sentences for the caller. */
    public String text() {
        return text;
    }
}
