package io.craton.hsm.kmip.ttlv;

/** A value of an enumeration. The Java enum is named after its tag, and {@link Vocabulary} has the numbers. */
public interface Enumerated {
    String name();

    default int code() {
        return Vocabulary.of(this).code();
    }

    /** The value under its usual tag. */
    default Ttlv item() {
        return Vocabulary.of(this).tag().of(this);
    }
}
