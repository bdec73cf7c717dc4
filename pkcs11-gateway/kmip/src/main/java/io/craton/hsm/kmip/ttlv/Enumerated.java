package io.craton.hsm.kmip.ttlv;

/** A value of an enumeration. The Java enum is named after its tag, and {@link TagRegistry} has the numbers. */
public interface Enumerated {
    String name();

    default int code() {
        return TagRegistry.of(this).code();
    }

    /** The value under its usual tag. */
    default Ttlv item() {
        return TagRegistry.of(this).tag().of(this);
    }
}
