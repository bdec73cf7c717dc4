package io.craton.hsm.core.hsm;

import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.secret.Secret;

/** The result of reading one attribute (PKCS#11 3.2, section 5.7.5). */
public sealed interface AttributeAnswer {
    record Value(AttributeValue value) implements AttributeAnswer {}

    /** Readable key material. The receiver closes it. */
    record Material(Secret value) implements AttributeAnswer {}

    /** The object has the attribute, but it may not be read. */
    record Sensitive() implements AttributeAnswer {}

    /** The object does not have the attribute. */
    record Absent() implements AttributeAnswer {}
}
